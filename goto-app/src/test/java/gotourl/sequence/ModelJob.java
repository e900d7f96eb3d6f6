package gotourl.sequence;

import gotourl.sequence.ModelLink.OtherCode;
import java.util.Objects;

/** An import, a replacement or an undo, which a later undo can revert. */
record ModelJob(Model before, Model after) {
  /** Runs a change as a job. */
  static void run(Model model, Runnable change) {
    Model before = model.snapshot();
    change.run();
    model.jobs.add(new ModelJob(before, model.snapshot()));
  }

  /**
   * Undoes this job. Links that the job created are moved to the trash, and links that it changed
   * are reverted. Links that have changed again since the job are skipped.
   */
  void undo(Model model) {
    for (ModelLink left : after.links) {
      model.withId(left.id).ifPresent(link -> undo(link, left));
    }
  }

  private void undo(ModelLink link, ModelLink left) {
    boolean isAsLeft = link.latest() == left.latest();
    ModelLink old = before.withId(link.id).orElse(null);
    if (old == null || old.reuses != left.reuses) {
      if (isAsLeft && !link.isTrashed()) {
        link.save(link.content().withTrash(Trash.UNDONE));
      }
      return;
    }
    Content previous = link.history.get(old.latest());
    boolean hasPrevious =
        previous.shown().equals(link.content().shown())
            && (isAsLeft || old.aliases().stream().allMatch(link::has));
    if (old.latest() == left.latest() || hasPrevious) {
      revertCodes(link, old, left);
    } else if (isAsLeft) {
      revertCodes(link, old, left);
      link.addVersion(previous);
      link.baseline = old.baseline;
    }
  }

  /**
   * Trashes the codes that the job added, and reverts the codes that it changed. {@code old} is the
   * link before the job, and {@code left} is the link as the job left it.
   */
  private static void revertCodes(ModelLink link, ModelLink old, ModelLink left) {
    left.otherCodes.forEach((url, code) -> {
      if (link.otherCodes.containsKey(url)
          && Objects.equals(link.codeVersions.get(url), left.codeVersions.get(url))) {
        OtherCode trashed = code.trash().isTrashed() ? code : code.withTrash(Trash.UNDONE);
        link.saveCode(url, old.otherCodes.getOrDefault(url, trashed));
      }
    });
  }
}

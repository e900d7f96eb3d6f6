package gotourl.sequence;

import gotourl.sequence.ModelLink.OtherCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies one import to the model. Each "row" here is a whole link with all its codes, because the
 * rows of one link in a file succeed or fail together.
 */
final class ModelImport {
  enum OnConflict {
    KEEP,
    REPLACE,
    UPDATE,
    RENAME,
    FAIL;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  enum Source {
    /**
     * Goto's own export format. An imported link keeps its code even if an existing code differs
     * from it only in separators, such as "a-b" and "a_b".
     */
    GOTO,
    CSV,

    /**
     * A handwritten spreadsheet. If an alias cannot be added to its link, it is imported like a
     * separate row with the same target.
     */
    ROWS
  }

  private final Model model;
  private final Source source;
  private final OnConflict onConflict;

  /**
   * The links that this import has already written, or that a row has named by their current code.
   * If several rows match the same link, the first row wins.
   */
  private final Set<ModelLink> written = new HashSet<>();

  /**
   * The rows that would change a link, but that match it by an alias or a previous code. They are
   * applied last, so that a row with the link's current code takes precedence.
   */
  private final List<ModelLink> deferred = new ArrayList<>();

  private boolean hasStopped;

  private ModelImport(Model model, Source source, OnConflict onConflict) {
    this.model = model;
    this.source = source;
    this.onConflict = onConflict;
  }

  /**
   * Imports links as a job, and returns false if the server should stop the import at a conflict.
   * In that case, the model still imports the remaining links, because the test completes the
   * import on the server with a second job. Such an import is not added to the jobs that can be
   * undone.
   */
  static boolean run(Model model, Source source, OnConflict onConflict, List<ModelLink> rows) {
    ModelImport run = new ModelImport(model, source, onConflict);
    ModelJob.run(
        model,
        () -> {
          rows.forEach(row -> run.add(row, true));
          run.deferred.forEach(row -> run.add(row, false));
        });
    if (run.hasStopped) {
      model.jobs.removeLast();
    }
    return !run.hasStopped;
  }

  private void add(ModelLink row, boolean mayDefer) {
    ModelLink holder = claim(row.url, row, null).orElse(null);
    if (holder == null) {
      addLeftovers(row, create(row, row.url));
    } else if (appliesTo(holder, row)) {
      if (mayDefer && !holder.url.equals(row.url) && row.otherCodes.isEmpty()) {
        deferred.add(row);
      } else {
        change(holder, row);
        addLeftovers(row, holder);
      }
    } else if (hasSameTarget(holder, row)) {
      addLeftovers(row, holder);
    } else if (onConflict == OnConflict.RENAME) {
      addLeftovers(row, rename(row));
    } else {
      hasStopped |= onConflict == OnConflict.FAIL;
      if (holder.url.equals(row.url) && onConflict == OnConflict.UPDATE) {
        written.add(holder);
      }
      addLeftovers(row, null);
    }
  }

  /** Returns whether a row may change the link that has its code, unless an earlier row has won. */
  private boolean appliesTo(ModelLink link, ModelLink row) {
    return switch (onConflict) {
      case REPLACE -> true;
      case UPDATE ->
          Baseline.comesFrom(link, row) || hasSameTarget(link, row) || written.contains(link);
      case KEEP, RENAME, FAIL -> false;
    };
  }

  /**
   * Returns the link that prevents a row from using this short URL, if there is one. A code that is
   * in the trash because an import was undone is freed first, unless the row is itself trashed.
   */
  private Optional<ModelLink> claim(Url url, ModelLink row, @Nullable ModelLink claimant) {
    while (true) {
      Url code =
          source == Source.GOTO || model.find(url).isPresent()
              ? url
              : model.otherSpelling(url, claimant).orElse(url);
      Optional<ModelLink> holder = model.find(code);
      if (row.isTrashed() || holder.filter(link -> link.isUndone(code)).isEmpty()) {
        return holder;
      }
      model.release(holder.get(), code);
    }
  }

  private ModelLink create(ModelLink row, Url url) {
    ModelLink link = model.create(url, row.content());
    link.createdAt = row.createdAt;
    link.visitsCounted = row.visitsCounted;
    // The values of a later version were edited in Goto, so they do not come from a source.
    link.baseline = row.version() == 1 ? Baseline.of(row) : null;
    addCodes(link, row);
    if (source != Source.ROWS) {
      link.origin = row.origin;
      model.reviveShares(link);
    }
    written.add(link);
    return link;
  }

  private void change(ModelLink link, ModelLink row) {
    if (!written.add(link)) {
      return;
    }
    if (onConflict == OnConflict.UPDATE) {
      update(link, row);
    } else {
      replace(link, row);
    }
  }

  /** Adds the row's new codes too, but never changes or removes one. */
  private void update(ModelLink link, ModelLink row) {
    Baseline.Merge merge = Baseline.merge(link, row);
    boolean hasNewBaseline = link.baseline != null && !link.baseline.equals(merge.baseline());
    if (addCodes(link, row) || !merge.content().equals(link.content()) || hasNewBaseline) {
      link.addVersion(merge.content());
      link.baseline = merge.baseline();
      model.tags.addAll(merge.content().tags());
    }
  }

  private void replace(ModelLink link, ModelLink row) {
    Content content = row.content().replacing(link.content());
    if (addCodes(link, row) || !content.shown().equals(link.content().shown())) {
      link.addVersion(content);
      model.tags.addAll(content.tags());
    }
    row.otherCodes.forEach((url, state) -> {
      OtherCode code = link.otherCodes.get(url);
      if (code != null && source != Source.ROWS) {
        link.saveCode(url, code.withStateOf(state));
      }
    });
  }

  private ModelLink rename(ModelLink row) {
    for (int suffix = 2; ; suffix++) {
      Url url = row.url.withCode(row.url.code() + "-" + suffix);
      Optional<ModelLink> holder = claim(url, row, null);
      if (holder.isEmpty()) {
        return create(row, url);
      }
      if (hasSameTarget(holder.get(), row)) {
        return holder.get();
      }
    }
  }

  /**
   * Adds the row's aliases and previous codes to the link if they are free, and returns whether any
   * were added.
   */
  private boolean addCodes(ModelLink link, ModelLink row) {
    int before = link.otherCodes.size();
    row.otherCodes.forEach((url, code) -> {
      if (!link.has(url) && link.hasRoomForCode() && claim(url, row, link).isEmpty()) {
        link.saveCode(url, url.domain() == link.url.domain() ? code : code.asPrevious());
      }
    });
    return link.otherCodes.size() > before;
  }

  /**
   * Handles a row's aliases and previous codes after the row itself has been imported. If the link
   * has such a code but an undo has trashed it, the code is restored. If the link does not have the
   * code, it counts as a conflict, except in a spreadsheet, where it is imported like a separate
   * row.
   */
  private void addLeftovers(ModelLink row, @Nullable ModelLink link) {
    for (Url code : row.otherCodes.keySet()) {
      if (link != null && link.has(code)) {
        restoreIfUndone(link, code, row);
      } else if (source == Source.ROWS) {
        add(new ModelLink(row.id, code, row.content()), true);
      } else {
        hasStopped |= onConflict == OnConflict.FAIL;
      }
    }
  }

  private static void restoreIfUndone(ModelLink link, Url url, ModelLink row) {
    OtherCode code = link.otherCodes.get(url);
    OtherCode imported = Objects.requireNonNull(row.otherCodes.get(url));
    if (code != null && code.trash() == Trash.UNDONE && !imported.trash().isTrashed()) {
      link.saveCode(url, code.withStateOf(imported));
    }
  }

  private static boolean hasSameTarget(ModelLink link, ModelLink row) {
    return link.content().target().equals(row.content().target());
  }
}

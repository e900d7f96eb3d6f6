package gotourl.transfer;

import gotourl.concurrent.BatchRunner;
import gotourl.link.LinkStore;
import gotourl.transfer.UndoLogReader.Announced;
import gotourl.transfer.UndoLogReader.Saved;
import gotourl.transfer.model.Report;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the links that a killed job had saved, from its undo log. */
final class SavedLinks {

  private long added;
  private long replaced;

  private SavedLinks() {}

  static Report count(UndoLogReader log, LinkStore store) throws IOException {
    ChangedLinks changed = new ChangedLinks(log, store, ChangedLinks.PART_LINKS);
    List<Announced> last = log.read(_ -> {});
    Map<Long, Saved> unrecorded = new HashMap<>();
    BatchRunner.map(last, each -> find(changed, each))
        .forEach(found -> found.ifPresent(link -> unrecorded.put(link.number(), link)));

    SavedLinks counts = new SavedLinks();
    var _ =
        log.read(link -> {
          unrecorded.remove(link.number());
          // A link that the job has created and then changed counts once.
          if (link.isNew() || link.number() < log.nextNumber()) {
            counts.add(link);
          }
        });
    unrecorded.values().forEach(counts::add);
    return new Report(counts.added, 0, counts.replaced, 0, 0, 0);
  }

  private static Optional<Saved> find(ChangedLinks changed, Announced link) {
    try {
      return changed.find(link, () -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void add(Saved link) {
    if (link.isNew()) {
      added++;
    } else {
      replaced++;
    }
  }
}

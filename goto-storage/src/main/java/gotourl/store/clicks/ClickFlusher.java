package gotourl.store.clicks;

import gotourl.store.clicks.column.RecentClicks;
import java.io.IOException;

/**
 * Writes full blocks of recent clicks to delta files, and deletes their journal files. This may run
 * during a merge, which can take much longer than the intake can queue blocks. Thread-safe.
 */
final class ClickFlusher {
  private final ClickIntake intake;
  private final ClickFiles files;
  private final ClickMerger merger;
  private final ClickJournal journal;
  private boolean isClean;

  ClickFlusher(ClickIntake intake, ClickFiles files, ClickMerger merger, ClickJournal journal) {
    this.intake = intake;
    this.files = files;
    this.merger = merger;
    this.journal = journal;
  }

  /** Flushes all full blocks, and returns the position up to which clicks are then in files. */
  synchronized long flush() throws IOException {
    cleanUp();
    for (RecentClicks oldest = intake.oldestWaiting();
        oldest != null;
        oldest = intake.oldestWaiting()) {
      merger.seal(oldest);
      intake.sealed();
      trimJournal();
    }
    return files.sealed();
  }

  /** Deletes files left by a crash. This is deferred so that startup needs no writable disk. */
  private void cleanUp() throws IOException {
    if (!isClean) {
      merger.cleanUp();
      trimJournal();
      isClean = true;
    }
  }

  /** Deletes the journal files whose clicks are all in click files. */
  synchronized void trimJournal() throws IOException {
    journal.deleteBefore(files.sealed());
  }
}

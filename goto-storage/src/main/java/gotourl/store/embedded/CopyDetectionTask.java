package gotourl.store.embedded;

import gotourl.journal.CopyDetector;
import gotourl.journal.Disk;
import gotourl.store.embedded.table.StoreTables;
import java.io.IOException;

/**
 * Marks a restored or copied data directory as independent of the original (a new timeline). It
 * first waits until the journal has durably saved the records that prevent the two directories from
 * generating the same short codes.
 */
final class CopyDetectionTask implements Maintenance.Task {

  private final Disk disk;
  private final StoreTables tables;

  /** Whether the directory has been marked as a new timeline. Guarded by {@code this}. */
  private boolean isMarked;

  CopyDetectionTask(Disk disk, StoreTables tables) {
    this.disk = disk;
    this.tables = tables;
  }

  @Override
  public synchronized void perform() throws IOException {
    if (!isMarked && !tables.needsFork()) {
      CopyDetector.begin(disk);
      isMarked = true;
    }
  }

  /**
   * Makes the next reservation of codes start a new timeline, even if the server restarts first.
   */
  synchronized void forkAtNextClaim() throws IOException {
    tables.forkAtNextClaim();
    CopyDetector.end(disk);
    isMarked = false;
  }
}

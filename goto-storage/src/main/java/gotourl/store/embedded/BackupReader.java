package gotourl.store.embedded;

import gotourl.journal.Disk;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import gotourl.journal.JournalCopy;
import gotourl.journal.OverlayDisk;
import gotourl.journal.SyncPolicy;
import gotourl.store.embedded.record.RecordCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;

/**
 * Opens a backup as a read-only store. The backup stays unchanged: no byte is written, no lock is
 * taken, and {@code goto backup} can still update it.
 */
public final class BackupReader {

  /** The store is never written to, so one queue slot is enough. */
  private static final int MAX_SAVE_QUEUE = 1;

  private BackupReader() {}

  /**
   * Opens a backup for listing, searching and reading links.
   *
   * @param scratch an empty scratch directory for a copy of the last segment (at most 64 MiB). It
   *     can be deleted once the store is closed
   * @throws OpenException with a one-line message if this is not a backup or it is too damaged
   */
  public static EmbeddedStore open(Path backup, Path scratch) throws OpenException {
    try (FileDisk backupDisk = StoreBackup.source(backup)) {
      if (!JournalCopy.hasSegments(backupDisk)) {
        throw new OpenException(backup + " is not a backup; it contains no links");
      }
    } catch (IOException e) {
      throw failed(backup, e);
    }
    try {
      Disk disk = OverlayDisk.ofJournal(FileDisk.openExisting(backup), FileDisk.open(scratch));
      EmbeddedStore store =
          StoreOpener.open(
              disk,
              Journal.Options.of(RecordCodec.CONTENT, SyncPolicy.NEVER),
              new EmbeddedStore.Options(backup, SyncPolicy.NEVER, MAX_SAVE_QUEUE, false),
              Long.MAX_VALUE,
              InstantSource.system(),
              new SecureRandom(),
              List.of(disk));
      store.startReading();
      return store;
    } catch (IOException e) {
      throw failed(backup, e);
    }
  }

  private static OpenException failed(Path backup, IOException e) {
    return new OpenException("cannot read " + backup + ": " + StoreBackup.reason(e), e);
  }
}

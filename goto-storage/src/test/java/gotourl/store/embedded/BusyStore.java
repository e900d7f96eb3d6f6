package gotourl.store.embedded;

import gotourl.journal.DirectoryLock;
import gotourl.journal.FileDisk;
import gotourl.journal.Journal;
import gotourl.journal.SyncPolicy;
import gotourl.store.embedded.record.RecordCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Opens stores on a real disk with tiny limits, so that they compact and write checkpoints
 * constantly.
 */
public final class BusyStore {

  private static final long SEGMENT_BYTES = 1 << 14;
  private static final int BATCH_BYTES = 1 << 14;
  private static final long MIN_CHECKPOINT_BYTES = 1 << 12;

  /**
   * A retention setting that keeps no old versions of links. Compaction can then drop deletion
   * records (tombstones) as early as possible.
   */
  public static final Retention NO_HISTORY = new Retention(Duration.ZERO, 0);

  public static final Retention SHORT_HISTORY = new Retention(Duration.ofDays(1), 1);

  private BusyStore() {}

  /** Opens a store and starts all its threads. */
  public static EmbeddedStore open(Path directory, Retention retention)
      throws IOException, OpenException {
    EmbeddedStore store = openWithoutThreads(directory, retention);
    store.start();
    return store;
  }

  /** Opens a store and starts only its save thread. The caller runs maintenance and searches. */
  static EmbeddedStore openToMaintain(Path directory) throws IOException, OpenException {
    EmbeddedStore store = openWithoutThreads(directory, SHORT_HISTORY);
    store.startSaving();
    return store;
  }

  private static EmbeddedStore openWithoutThreads(Path directory, Retention retention)
      throws IOException, OpenException {
    FileDisk disk = FileDisk.open(directory);
    return StoreOpener.open(
        disk,
        new Journal.Options(RecordCodec.CONTENT, SyncPolicy.ALWAYS, SEGMENT_BYTES, BATCH_BYTES),
        new EmbeddedStore.Options(
            directory, SyncPolicy.ALWAYS, 16_384, false, false, retention, false),
        MIN_CHECKPOINT_BYTES,
        InstantSource.system(),
        new SecureRandom(),
        List.of(disk, DirectoryLock.acquire(directory)));
  }
}

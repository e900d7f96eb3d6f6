package gotourl.store.embedded;

import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.Journal;
import gotourl.journal.SaveLoop;
import gotourl.journal.SealedSegments.SealedSegment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Selects every segment for compaction after a tombstone has erased its link's history. One pass
 * covers all such links, and the pause after it grows with the journal, because a server may delete
 * them all day. Not thread-safe.
 */
final class HistoryErasure {

  /** An empty file that exists while a checkpoint covers tombstones that no pass has completed. */
  static final String FILE = "erasure-due";

  private static final Duration MIN_PAUSE = Duration.ofSeconds(10);
  private static final Duration MAX_PAUSE = Duration.ofDays(1);

  /** The bytes of the journal for each second of pause, which is a megabyte a minute. */
  private static final long BYTES_PER_SECOND = (1 << 20) / 60;

  private static final long IDLE = -1;

  private final Disk disk;
  private final Journal journal;
  private final SaveLoop saveLoop;
  private final AtomicBoolean isDue;

  private boolean hasReadFile;
  private long nextNanos = System.nanoTime();

  /** The number of the last segment that the running pass has read. */
  private long readThrough = IDLE;

  HistoryErasure(Disk disk, Journal journal, SaveLoop saveLoop, AtomicBoolean isDue) {
    this.disk = disk;
    this.journal = journal;
    this.saveLoop = saveLoop;
    this.isDue = isDue;
  }

  /** Returns the next segment to compact, oldest first, or null if no pass is due. */
  @Nullable SealedSegment next() throws IOException {
    if (readThrough == IDLE && !tryBegin()) {
      return null;
    }
    List<SealedSegment> all = journal.sealedSegments().list();
    for (SealedSegment each : all) {
      if (each.number() > readThrough) {
        return each;
      }
    }
    if (!isDue.get() && disk.list().contains(FILE)) {
      disk.delete(FILE);
    }
    long seconds = all.stream().mapToLong(SealedSegment::bytes).sum() / BYTES_PER_SECOND;
    nextNanos =
        System.nanoTime()
            + TimeUnit.SECONDS.toNanos(
                Math.clamp(seconds, MIN_PAUSE.toSeconds(), MAX_PAUSE.toSeconds()));
    readThrough = IDLE;
    return null;
  }

  void continueAfter(SealedSegment segment) {
    readThrough = segment.number();
  }

  private boolean tryBegin() throws IOException {
    if (!hasReadFile && disk.list().contains(FILE)) {
      isDue.set(true);
    }
    hasReadFile = true;
    if (System.nanoTime() - nextNanos < 0 || !isDue.getAndSet(false)) {
      return false;
    }
    journal.rollSoon();
    if (!new SaveLoopTask() {}.run(saveLoop)) { // Running an empty task starts the new segment.
      isDue.set(true);
      return false;
    }
    readThrough = 0;
    return true;
  }

  /**
   * Notes an unfinished erasure, because a start does not read the tombstones before a checkpoint.
   */
  void beforeCheckpoint() throws IOException {
    if (isDue.get() || readThrough != IDLE) {
      DiskFiles.write(disk, FILE, "");
    }
  }
}

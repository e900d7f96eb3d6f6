package gotourl.store.embedded.table;

import gotourl.journal.Segments;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Counts and reports damage found on disk. Thread-safe. */
public final class DamageLog {

  private static final Logger LOG = System.getLogger(DamageLog.class.getName());

  private static final int MAX_REPORTED = 1000;

  private final Segments segments;

  private final Set<Long> reported = ConcurrentHashMap.newKeySet();

  private final AtomicLong reads = new AtomicLong();

  private volatile boolean isFound;

  DamageLog(Segments segments) {
    this.segments = segments;
  }

  /**
   * Records that data on disk is damaged or lost. This disables checkpoints, because a checkpoint
   * would hide the damage from the next startup. Compaction also stops assuming that missing frames
   * were deleted.
   */
  public void markDamaged() {
    isFound = true;
  }

  public boolean isDamaged() {
    return isFound;
  }

  /** Counts a failed read, and logs the damaged frame the first time that it is read. */
  void report(long position) {
    markDamaged();
    reads.incrementAndGet();
    if (reported.size() < MAX_REPORTED && reported.add(position)) {
      LOG.log(
          Level.ERROR,
          "{0}: the frame has an invalid checksum, so its link is not served",
          segments.describe(position));
    }
  }

  /** Returns the number of reads that hit a damaged frame. */
  public long reads() {
    return reads.get();
  }

  /** Returns the number of damaged frames found by reads, up to {@link #MAX_REPORTED}. */
  public int frames() {
    return reported.size();
  }
}

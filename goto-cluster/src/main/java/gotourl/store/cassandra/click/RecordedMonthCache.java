package gotourl.store.cassandra.click;

import java.time.Instant;
import java.util.Arrays;

/**
 * Caches which month is already recorded as having clicks for a link, to avoid repeated writes. A
 * hash collision evicts the entry, which only causes an extra write. Thread-safe.
 */
final class RecordedMonthCache {

  /** The number of slots (2 MB), enough for the frequently clicked links. */
  private static final int SIZE = 1 << 18;

  /** The 64-bit golden ratio, used for Fibonacci hashing. */
  private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;

  /** The bits that hold the month in an entry, enough to tell days and months apart until 2500. */
  private static final int MONTH_BITS = 18;

  private final long[] months = new long[SIZE];
  private long revision;

  /** The time up to which a deletion may hide the write that records a month. */
  private Instant deletedUntil = Instant.MIN;

  /** Forgets everything if the revision of the {@link DeletionLog} has changed. */
  synchronized void validate(long currentRevision, Instant now) {
    if (currentRevision != revision) {
      revision = currentRevision;
      deletedUntil = now.plus(ClickTimes.MAX_SKEW);
      Arrays.fill(months, 0);
    }
  }

  synchronized boolean has(LinkMonth key) {
    return months[slot(key.link())] == entry(key.link(), key.month());
  }

  /** Remembers a month that was recorded with this write timestamp. */
  synchronized void add(LinkMonth key, Instant written) {
    if (written.isAfter(deletedUntil)) {
      months[slot(key.link())] = entry(key.link(), key.month());
    }
  }

  /** Packs a link and month. The result is never 0, because no click is in month 0. */
  private static long entry(long link, int month) {
    return (link << MONTH_BITS) | (month & ((1 << MONTH_BITS) - 1));
  }

  private static int slot(long link) {
    return (int) ((link * GAMMA) >>> Integer.SIZE) & (SIZE - 1);
  }
}

package gotourl.store.embedded.table;

import gotourl.journal.Position;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts the bytes of superseded frames in each segment. This is an upper bound for what compaction
 * can free, since history and tombstones may still be needed. Thread-safe.
 */
public final class SupersededBytes {

  private final AtomicLongArray byOrdinal = new AtomicLongArray(Position.MAX_ORDINALS);
  private final AtomicLong total = new AtomicLong();

  void add(long position, int bytes) {
    byOrdinal.addAndGet(Position.ordinal(position), bytes);
    total.addAndGet(bytes);
  }

  public long of(int ordinal) {
    return byOrdinal.get(ordinal);
  }

  /** Returns the sum of all bytes ever added. */
  public long total() {
    return total.get();
  }

  void put(int ordinal, long bytes) {
    byOrdinal.set(ordinal, bytes);
  }

  /** Resets the count when an ordinal is released or assigned to a new segment. */
  public void clear(int ordinal) {
    byOrdinal.set(ordinal, 0);
  }
}

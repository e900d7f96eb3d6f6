package gotourl.metrics;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counters that a single thread increments and any thread reads, identified by index. An increment
 * is a plain load and store, without a lock or a fence. Readers may see a slightly old value, but
 * never a torn one.
 */
public final class ThreadCounters {

  /**
   * The number of unused longs around the counters. Two cache lines of padding avoid false sharing
   * with another thread's memory.
   */
  private static final int PADDING = 16;

  private final AtomicLongArray counts;

  public ThreadCounters(int size) {
    counts = new AtomicLongArray(PADDING + size);
  }

  /** Increments a counter. Only the owning thread may call this. */
  public void add(int which) {
    add(which, 1);
  }

  /** Adds to a counter. Only the owning thread may call this. */
  public void add(int which, long more) {
    int at = PADDING + which;
    counts.setOpaque(at, counts.getPlain(at) + more);
  }

  /** Returns the current value. Thread-safe. */
  public long get(int which) {
    return counts.getOpaque(PADDING + which);
  }
}

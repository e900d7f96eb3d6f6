package gotourl.store.clicks.query;

import gotourl.click.Periods;
import gotourl.store.clicks.column.EarliestClicks;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Counts each visitor once per UTC day, in the period of their first click, in limited memory.
 *
 * <p>As in {@link ValueCounts}, each pass covers one range of keys, and the range shrinks when the
 * table is full. The caller offers the same clicks in each pass. Not thread-safe.
 *
 * <pre>
 * entry   day, 17 bits | visitor, 32 bits | extended period, 14 bits
 * </pre>
 */
public final class FirstVisits {

  private static final int PERIOD_BITS = 14;
  private static final int INITIAL_SLOTS = 1 << 8;

  /** The number of periods that an entry can tell apart, besides the two catch-all periods. */
  public static final int MAX_PERIODS = (1 << PERIOD_BITS) - 2;

  /** The number of keys sampled to choose the new end of a range. */
  private static final int SAMPLE_SIZE = 256;

  /** The heap bytes per slot, including 50% for the old table during a resize. */
  private static final int SLOT_BYTES = Long.BYTES * 3 / 2;

  private final Periods extended;
  private final long[] visitors;
  private final long maxSlots;

  /** A hash table with linear probing, in which 0 is a free slot. */
  private long[] entries = new long[INITIAL_SLOTS];

  /** The first entry that each click of a batch meets in the table. */
  private final long[] preloaded = new long[256];

  private int size;
  private long from;
  private long until = Long.MAX_VALUE;

  /** Creates a counter that adds each period's visitor count to {@code visitors}. */
  public FirstVisits(Periods periods, long[] visitors, long maxBytes) {
    long[] starts = periods.starts();
    this.extended =
        new Periods(
            LongStream.concat(
                    LongStream.concat(LongStream.of(Long.MIN_VALUE / 2), Arrays.stream(starts)),
                    LongStream.of(Long.MAX_VALUE / 2))
                .toArray());
    this.visitors = visitors;
    this.maxSlots = maxBytes / SLOT_BYTES;
  }

  /**
   * Returns the periods plus one catch-all period at each end. A visitor whose first click of the
   * day falls into a catch-all period is not counted.
   */
  public Periods extendedPeriods() {
    return extended;
  }

  /** Returns the first day that the current pass covers. */
  public long firstDay() {
    return from >>> Integer.SIZE;
  }

  /** Returns the last day of the current pass. The day moves earlier if memory runs out. */
  public long lastDay() {
    return (until - 1) >>> Integer.SIZE;
  }

  /**
   * Records a click.
   *
   * @param day the click's UTC day, counted from any fixed day
   * @param visitor the visitor ID, which must not be 0
   * @param period the click's index in {@link #extendedPeriods}
   */
  public void offer(long day, int visitor, int period) {
    put(entry(time(day, period), visitor));
  }

  /** Returns the part of an {@link #entry} that depends on the time of the click. */
  static long time(long day, int period) {
    return day << (Integer.SIZE + PERIOD_BITS) | period;
  }

  static long entry(long time, int visitor) {
    return time | Integer.toUnsignedLong(visitor) << PERIOD_BITS;
  }

  /**
   * Records clicks, each given as an {@link #entry}. Their slots are first loaded in a loop without
   * branches, in which the cache misses overlap.
   */
  void offerAll(long[] clicks, int count) {
    for (int at = 0; at < count; at += preloaded.length) {
      int length = Math.min(preloaded.length, count - at);
      for (int i = 0; i < length; i++) {
        preloaded[i] = entries[home(key(clicks[at + i]))];
      }
      for (int i = 0; i < length; i++) {
        put(clicks[at + i]);
      }
    }
  }

  private void put(long entry) {
    long key = key(entry);
    if (key < from || key >= until) {
      return;
    }
    int slot = slot(key);
    if (entries[slot] != 0) {
      entries[slot] = Math.min(entries[slot], entry);
      return;
    }
    entries[slot] = entry;
    if (++size > entries.length / 4 * 3) {
      if (2L * entries.length <= maxSlots) {
        grow();
      } else {
        shrinkRange();
      }
    }
  }

  private static long key(long entry) {
    return entry >>> PERIOD_BITS;
  }

  private int home(long key) {
    return (int) EarliestClicks.mix(key) & (entries.length - 1);
  }

  private int slot(long key) {
    int mask = entries.length - 1;
    int slot = home(key);
    while (entries[slot] != 0 && key(entries[slot]) != key) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] old = entries;
    entries = new long[2 * old.length];
    for (long entry : old) {
      if (entry != 0) {
        entries[slot(key(entry))] = entry;
      }
    }
  }

  /** Defers about a quarter of the keys to a later pass, and rehashes the other keys in place. */
  private void shrinkRange() {
    long[] sample =
        Arrays.stream(entries).filter(entry -> entry != 0).limit(SAMPLE_SIZE).sorted().toArray();
    until = key(sample[sample.length * 3 / 4]);
    // Start at a free slot, so that each collision chain is reinserted in its original order.
    int free = 0;
    while (entries[free] != 0) {
      free++;
    }
    size = 0;
    for (int i = 1; i < entries.length; i++) {
      int slot = (free + i) & (entries.length - 1);
      long entry = entries[slot];
      entries[slot] = 0;
      if (entry != 0 && key(entry) < until) {
        entries[slot(key(entry))] = entry;
        size++;
      }
    }
  }

  /**
   * Counts the visitors of this pass, and returns whether another pass is needed. If not, the
   * counter can be used for other days.
   */
  public boolean endPass() {
    int used = 0;
    for (long entry : entries) { // Skips free slots without an unpredictable branch.
      entries[used] = entry;
      used += Long.signum(entry);
    }
    for (int i = 0; i < used; i++) {
      int period = (int) (entries[i] & ((1 << PERIOD_BITS) - 1)) - 1;
      if (period >= 0 && period < visitors.length) {
        visitors[period]++;
      }
    }
    Arrays.fill(entries, 0);
    size = 0;
    boolean isComplete = until == Long.MAX_VALUE;
    from = isComplete ? 0 : until;
    until = Long.MAX_VALUE;
    return !isComplete;
  }
}

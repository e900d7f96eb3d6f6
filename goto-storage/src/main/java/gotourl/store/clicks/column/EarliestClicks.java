package gotourl.store.clicks.column;

import static gotourl.store.clicks.column.ClickBlock.BATCH_ROWS;

import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;

/**
 * An off-heap hash table that keeps the smallest value for each key. With times as values, it finds
 * each visitor's first click. Two keys that differ only in their lowest bit form a pair: one
 * visitor's clicks as a human and as a bot.
 *
 * <p>If the keys do not fit, the clicks are scanned several times. Each pass covers one range of
 * hashes. A pass that fills the table is repeated with a smaller range. Not thread-safe.
 */
public final class EarliestClicks {

  /** The limit on slots, which then take 8 MiB. */
  private static final int MAX_SLOTS = 1 << 19;

  /** Even the smallest table has room for another batch when it counts as full. */
  private static final int MIN_SLOTS = 8 * BATCH_ROWS;

  /** The number of keys that fit into one pass. */
  public static final int MAX_KEYS = maxKeys(MAX_SLOTS);

  /** The exclusive upper limit of {@link #hash}. */
  private static final long HASHES = 1L << 62;

  /** How full a pass is planned to be, so that it rarely has to be repeated. */
  private static final double PLANNED_LOAD = 0.9;

  public interface Clicks {
    /** Passes all clicks to {@link #offer}. */
    void scan() throws InterruptedIOException;
  }

  public interface Results {
    void accept(long[] values, int count);
  }

  private final ProgressCheck progress;

  /** A key and a value for each slot. Values have 1 added, so that 0 can mark a free slot. */
  private final LongBuffer table;

  /** A copy of one batch of slots. */
  private final long[] copied = new long[2 * BATCH_ROWS];

  /** The slot at which the search for each key of a batch starts. */
  private final int[] homes = new int[BATCH_ROWS];

  private final long[] firstValues = new long[BATCH_ROWS];
  private final long[] secondValues = new long[BATCH_ROWS];

  /** The number of slots in use, which is a power of two. */
  private int slots;

  private int size;
  private boolean hasPairs;

  /** The range of hashes in this pass. */
  private long from;

  private long until;

  /** The number of clicks in this pass, and how many came before the table was full. */
  private long offered;

  private long accepted;

  /** Creates a table for about this many keys. More keys are allowed, but take more passes. */
  public EarliestClicks(long keys, Arena arena, ProgressCheck progress) {
    this.progress = progress;
    this.table =
        arena
            .allocate(2L * Long.BYTES * slots(keys), 2 * Long.BYTES)
            .asByteBuffer()
            .order(ByteOrder.nativeOrder())
            .asLongBuffer();
  }

  /** Returns a power of two that leaves half of the slots free if possible. */
  private static int slots(long keys) {
    return Math.clamp(4 * Long.highestOneBit(keys), MIN_SLOTS, MAX_SLOTS);
  }

  private static int maxKeys(int slots) {
    return slots / 4 * 3;
  }

  /** Mixes the bits of a key so that keys are spread evenly over passes and slots. */
  public static long mix(long key) {
    long mixed = (key ^ key >>> 32) * 0xD6E8_FEB8_6659_FD93L;
    mixed = (mixed ^ mixed >>> 32) * 0xD6E8_FEB8_6659_FD93L;
    return mixed ^ mixed >>> 32;
  }

  /** Returns the same hash for both keys of a pair. */
  private static long hash(long key) {
    return mix(key | 1) >>> 2;
  }

  /**
   * Finds the smallest value of each key. The table can then be used for other clicks.
   *
   * @param count about the number of clicks. Few clicks use only a part of the table, which stays
   *     in the CPU cache.
   * @param first receives the smaller value of each pair, and the values of unpaired keys
   * @param second receives the greater value of each pair
   */
  public void find(long count, Clicks clicks, Results first, Results second)
      throws InterruptedIOException {
    slots = Math.min(slots(count), table.capacity() / 2);
    from = 0;
    until = HASHES;
    while (from < HASHES) {
      clicks.scan();
      double keys = Math.max(1, size);
      long width = until - from;
      if (accepted == offered) {
        report(first, second);
        from = until;
      } else {
        keys *= (double) offered / accepted;
      }
      clear();
      double planned = Math.ceil(width * PLANNED_LOAD * maxKeys(slots) / keys);
      until = from + Math.min((long) planned, HASHES - from);
    }
  }

  private void clear() throws InterruptedIOException {
    Arrays.fill(copied, 0);
    for (int slot = 0; size > 0 && slot < slots; slot += BATCH_ROWS) {
      progress.check();
      table.put(2 * slot, copied);
    }
    size = 0;
    hasPairs = false;
    offered = 0;
    accepted = 0;
  }

  /**
   * Offers up to {@link ClickBlock#BATCH_ROWS} keys with non-negative values, and overwrites the
   * arrays.
   */
  public void offer(long[] keys, long[] values, int count) {
    offered += count;
    if (size <= maxKeys(slots)) {
      accepted += count;
      int kept = until - from == HASHES ? count : retainInRange(keys, values, count);
      findHomes(keys, kept);
      preload(kept);
      putAll(keys, values, kept);
    }
  }

  private int retainInRange(long[] keys, long[] values, int count) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      long hash = hash(keys[i]);
      keys[kept] = keys[i];
      values[kept] = values[i];
      // The sign bits replace a branch that the CPU could not predict.
      kept += (int) ((~(hash - from) & (hash - until)) >>> (Long.SIZE - 1));
    }
    return kept;
  }

  private int home(long key) {
    return (int) hash(key) & (slots - 1);
  }

  private void findHomes(long[] keys, int count) {
    for (int i = 0; i < count; i++) {
      homes[i] = home(keys[i]);
    }
  }

  /**
   * Loads a batch's slots into the CPU cache. In a loop without branches the cache misses overlap,
   * whereas {@link #putAll} would wait for each one. The copies themselves are not needed.
   */
  private void preload(int count) {
    for (int i = 0; i < count; i++) {
      copied[i] = table.get(2 * homes[i]);
    }
  }

  private void putAll(long[] keys, long[] values, int count) {
    for (int i = 0; i < count; i++) {
      put(slot(keys[i], homes[i]), keys[i], values[i] + 1);
    }
  }

  private void put(int slot, long key, long stored) {
    long old = table.get(2 * slot + 1);
    if (old == 0) {
      table.put(2 * slot, key);
      size++;
    } else if (old <= stored) {
      return;
    }
    table.put(2 * slot + 1, stored);
  }

  /** Returns the slot of a key, or the free slot where it belongs. */
  private int slot(long key, int home) {
    int slot = home;
    while (table.get(2 * slot + 1) != 0 && table.get(2 * slot) != key) {
      // The search for the later key of a pair always passes the earlier one.
      hasPairs |= table.get(2 * slot) == (key ^ 1);
      slot = (slot + 1) & (slots - 1);
    }
    return slot;
  }

  private void report(Results first, Results second) throws InterruptedIOException {
    for (int slot = 0; size > 0 && slot < slots; slot += BATCH_ROWS) {
      progress.check();
      table.get(2 * slot, copied);
      if (hasPairs) {
        second.accept(secondValues, takeSecondValues());
      }
      first.accept(firstValues, takeValues());
    }
  }

  /** Moves the greater value of each pair from the copied slots, and returns their number. */
  private int takeSecondValues() {
    int count = 0;
    for (int at = 0; at < copied.length; at += 2) {
      long partner = copied[at] ^ 1;
      long other = copied[at + 1] == 0 ? 0 : table.get(2 * slot(partner, home(partner)) + 1);
      if (other != 0 && other < copied[at + 1]) {
        secondValues[count++] = copied[at + 1] - 1;
        copied[at + 1] = 0;
      }
    }
    return count;
  }

  private int takeValues() {
    int count = 0;
    for (int at = 1; at < copied.length; at += 2) {
      firstValues[count] = copied[at] - 1;
      count += Long.signum(copied[at]);
    }
    return count;
  }
}

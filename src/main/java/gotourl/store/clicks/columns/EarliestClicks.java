package gotourl.store.clicks.columns;

import static gotourl.store.clicks.columns.ClickBlock.BATCH_ROWS;

import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.nio.LongBuffer;

/**
 * An off-heap hash table that keeps the smallest value for each key. With times as values, it finds
 * each visitor's first click. Two keys that differ only in their lowest bit form a pair: one
 * visitor's clicks as a human and as a bot.
 *
 * <p>If the keys do not fit, the clicks are scanned several times. Each pass covers one range of
 * hashes, and the range shrinks when the table is full. Not thread-safe.
 */
public final class EarliestClicks {

  /** The number of keys that fit into one pass. With room for one more batch, they take 6 MiB. */
  public static final int MAX_KEYS = (1 << 18) - BATCH_ROWS;

  /** The exclusive upper limit of {@link #hash}. */
  private static final long HASHES = 1L << 62;

  /** How full a further pass is planned to be, so that its range rarely has to shrink. */
  private static final double PLANNED_LOAD = 0.95;

  public interface Clicks {
    /** Passes all clicks to {@link #offer}. */
    void scan() throws InterruptedIOException;
  }

  public interface Results {
    void accept(long[] values, int count);
  }

  private final int maxKeys;
  private final Progress progress;
  private final MemorySegment slotMemory;

  /** The position after each key's entry, or 0 for a free slot. */
  private final IntBuffer slots;

  /** The keys, each followed by its value. */
  private final LongBuffer entries;

  private final long[] firstValues = new long[BATCH_ROWS];
  private final long[] secondValues = new long[BATCH_ROWS];
  private int mask;
  private int size;
  private boolean hasPairs;

  /** The range of hashes in this pass. */
  private long from;

  private long until;

  /** Creates a table for about this many keys. More keys are allowed, but take more passes. */
  public EarliestClicks(long keys, Arena arena, Progress progress) {
    this.maxKeys = Math.clamp(keys, BATCH_ROWS, MAX_KEYS);
    this.progress = progress;
    this.slotMemory = arena.allocate((long) slots(maxKeys) * Integer.BYTES, Integer.BYTES);
    this.slots = slotMemory.asByteBuffer().order(ByteOrder.nativeOrder()).asIntBuffer();
    this.entries =
        arena
            .allocate(2L * Long.BYTES * (maxKeys + BATCH_ROWS), Long.BYTES)
            .asByteBuffer()
            .order(ByteOrder.nativeOrder())
            .asLongBuffer();
  }

  /** Returns a power of two that leaves at least half of the slots free. */
  private static int slots(int keys) {
    return 4 * Integer.highestOneBit(keys + BATCH_ROWS - 1);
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
   * @param count the number of clicks or more. Few clicks use only a part of the table, which stays
   *     in the CPU cache.
   * @param first receives the smaller value of each pair, and the values of unpaired keys
   * @param second receives the greater value of each pair
   */
  public void find(long count, Clicks clicks, Results first, Results second)
      throws InterruptedIOException {
    mask = slots((int) Math.min(count, maxKeys)) - 1;
    from = 0;
    until = HASHES;
    while (from < HASHES) {
      clear();
      clicks.scan();
      for (int entry = 0; entry < size; entry += BATCH_ROWS) {
        progress.check();
        report(entry, Math.min(BATCH_ROWS, size - entry), first, second);
      }
      long width = (long) Math.ceil((until - from) * PLANNED_LOAD * maxKeys / Math.max(1, size));
      from = until;
      until += Math.min(width, HASHES - from);
    }
  }

  private void clear() {
    slotMemory.asSlice(0, (mask + 1L) * Integer.BYTES).fill((byte) 0);
    size = 0;
    hasPairs = false;
  }

  /** Offers up to {@link ClickBlock#BATCH_ROWS} clicks, and overwrites the arrays. */
  public void offer(long[] keys, long[] values, int count) throws InterruptedIOException {
    while (size > maxKeys) {
      shrink();
    }
    putAll(keys, values, until - from == HASHES ? count : retainInRange(keys, values, count));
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

  private void putAll(long[] keys, long[] values, int count) {
    for (int i = 0; i < count; i++) {
      put(keys[i], values[i]);
    }
  }

  private void put(long key, long value) {
    int slot = slot(key);
    int end = slots.get(slot);
    if (end == 0) {
      end = 2 * ++size;
      slots.put(slot, end);
      entries.put(end - 2, key);
    } else if (entries.get(end - 1) <= value) {
      return;
    }
    entries.put(end - 1, value);
  }

  /** Returns the slot of a key, or the free slot where it belongs. */
  private int slot(long key) {
    for (int slot = (int) hash(key) & mask; ; slot = (slot + 1) & mask) {
      int end = slots.get(slot);
      long difference = end == 0 ? 0 : entries.get(end - 2) ^ key;
      if (difference == 0) {
        return slot;
      }
      hasPairs |= difference == 1; // The later key of a pair always passes the earlier one.
    }
  }

  /** Leaves the upper half of the range to a later pass. */
  private void shrink() throws InterruptedIOException {
    until = from + (until - from) / 2;
    int before = size;
    clear();
    long[] keys = new long[BATCH_ROWS];
    long[] values = new long[BATCH_ROWS];
    for (int entry = 0; entry < before; entry += BATCH_ROWS) {
      progress.check();
      int count = Math.min(BATCH_ROWS, before - entry);
      copy(2 * entry, count, keys);
      copy(2 * entry + 1, count, values);
      putAll(keys, values, retainInRange(keys, values, count));
    }
  }

  /** Copies the keys or the values of consecutive entries. */
  private void copy(int position, int count, long[] into) {
    for (int i = 0; i < count; i++) {
      into[i] = entries.get(position + 2 * i);
    }
  }

  private void report(int entry, int count, Results first, Results second) {
    copy(2 * entry + 1, count, firstValues);
    int seconds = hasPairs ? separatePairs(entry, count) : 0;
    first.accept(firstValues, count - seconds);
    second.accept(secondValues, seconds);
  }

  /** Moves the greater value of each pair to {@link #secondValues}, and returns their number. */
  private int separatePairs(int entry, int count) {
    int seconds = 0;
    for (int i = 0; i < count; i++) {
      long value = firstValues[i];
      int other = slots.get(slot(entries.get(2 * (entry + i)) ^ 1));
      if (other != 0 && entries.get(other - 1) < value) {
        secondValues[seconds++] = value;
      } else {
        firstValues[i - seconds] = value;
      }
    }
    return seconds;
  }
}

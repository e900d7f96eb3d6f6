package gotourl.store.embedded.index;

import static gotourl.store.embedded.index.OffHeap.WORD_BYTES;

import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.util.BitSet;
import java.util.function.IntToLongFunction;

/**
 * An off-heap array of longs that has room only for a fixed set of indexes, at 8 to 16 bytes each.
 * A lookup reads three words. One thread writes, and any thread may read.
 *
 * <pre>
 * array   a node for every 1,024 indexes | a node for every 32 that have a value | values
 * node    position of the first child u32 | one bit for each of 32 possible children
 * </pre>
 *
 * Reading a freed array is safe, but gives any result. So a reader must check afterwards that the
 * array has not been replaced.
 */
public final class SparseArray {

  private static final int SHIFT = 5;
  private static final int CHILDREN = 1 << SHIFT;
  private static final int ABSENT = -1;

  private final WordHeap heap;
  private final long address;
  private final int words;
  private final int size;

  /** Creates an array with the values at these indexes, which must be below {@code length}. */
  public SparseArray(WordHeap heap, int length, BitSet indexes, IntToLongFunction values) {
    BitSet groups = new BitSet();
    indexes.stream().forEach(index -> groups.set(index >>> SHIFT));
    int roots = Math.ceilDiv(length, CHILDREN * CHILDREN);
    int node = roots - 1;
    int value = roots + groups.cardinality();
    this.heap = heap;
    this.size = indexes.cardinality();
    this.words = value + size;
    long[] all = new long[words];
    int group = ABSENT;
    for (int index = indexes.nextSetBit(0); index >= 0; index = indexes.nextSetBit(index + 1)) {
      if (index >>> SHIFT != group) {
        group = index >>> SHIFT;
        addChild(all, group >>> SHIFT, group, ++node);
      }
      addChild(all, node, index, value);
      all[value++] = values.applyAsLong(index);
    }
    this.address = heap.add(all);
  }

  private static void addChild(long[] all, int node, int index, int position) {
    if (all[node] == 0) {
      all[node] = (long) position << Integer.SIZE;
    }
    all[node] |= Integer.toUnsignedLong(bit(index));
  }

  private static int bit(int index) {
    return 1 << (index & (CHILDREN - 1));
  }

  /** Returns the number of indexes that have room. */
  public int size() {
    return size;
  }

  /** Returns the value, or 0 if the index has no room. */
  public long get(int index) {
    int position = position(index);
    return position == ABSENT ? 0 : word(position);
  }

  /** Sets a value. Returns false if the index has no room. */
  public boolean trySet(int index, long value) {
    int position = position(index);
    if (position == ABSENT) {
      return false;
    }
    try {
      OffHeap.setRelease(address + (long) position * WORD_BYTES, value);
      return true;
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Returns the offsets in a range whose values are not 0. Both arguments are multiples of 32. */
  public BitSet nonZero(int from, int count) {
    BitSet offsets = new BitSet();
    for (int offset = 0; offset < count; offset += CHILDREN) {
      int node = node(from + offset);
      for (int bits = node == ABSENT ? 0 : (int) word(node); bits != 0; bits &= bits - 1) {
        int found = offset + Integer.numberOfTrailingZeros(bits);
        offsets.set(found, get(from + found) != 0);
      }
    }
    return offsets;
  }

  /** Frees the memory. The caller must have published the array's replacement. */
  public void free() {
    VarHandle.fullFence(); // Readers must see the replacement before the memory is reused.
    heap.free(address, words);
  }

  private int position(int index) {
    int node = node(index);
    return node == ABSENT ? ABSENT : child(node, index);
  }

  private int node(int index) {
    return child(index >>> (2 * SHIFT), index >>> SHIFT);
  }

  private int child(int position, int index) {
    long node = word(position);
    int child = (int) (node >>> Integer.SIZE) + Integer.bitCount((int) node & (bit(index) - 1));
    // A freed array may point anywhere.
    return ((int) node & bit(index)) != 0 && child >= 0 && child < words ? child : ABSENT;
  }

  private long word(int position) {
    try {
      return OffHeap.wordAcquire(address + (long) position * WORD_BYTES);
    } finally {
      Reference.reachabilityFence(this);
    }
  }
}

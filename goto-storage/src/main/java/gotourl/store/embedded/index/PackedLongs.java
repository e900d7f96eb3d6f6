package gotourl.store.embedded.index;

import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * A view of a column of longs, which are stored as their distances from the smallest one. Each
 * takes as many bits as the largest distance needs, so a column of equal values takes none.
 *
 * <pre>
 *   smallest value i64 | count u56 | bits per value u8 | distances, lowest bit first
 * </pre>
 */
public final class PackedLongs {
  private static final int HEADER_WORDS = 2;

  /** {@link #get} reads two words, even if the value takes no bits. */
  private static final int PADDING_WORDS = 2;

  private final long[] words;
  private final int start;
  private final long min;
  private final int size;
  private final int width;
  private final long mask;

  private PackedLongs(long[] words, int at) {
    this.words = words;
    this.start = at + HEADER_WORDS;
    this.min = words[at];
    this.size = (int) (words[at + 1] >>> Byte.SIZE);
    this.width = (int) (words[at + 1] & 0xff);
    this.mask = width == Long.SIZE ? -1 : (1L << width) - 1;
  }

  /** Packs columns into one array. */
  public static long[] pack(List<Builder> columns) {
    columns.forEach(Builder::measure);
    long[] words = new long[columns.stream().mapToInt(Builder::words).sum() + PADDING_WORDS];
    int at = 0;
    for (Builder column : columns) {
      column.write(words, at);
      at += column.words();
    }
    return words;
  }

  /** Returns views of the first {@code count} columns in a result of {@link #pack}. */
  public static PackedLongs[] unpack(long[] words, int count) {
    PackedLongs[] columns = new PackedLongs[count];
    for (int i = 0, at = 0; i < count; i++) {
      columns[i] = new PackedLongs(words, at);
      at += words(columns[i].size, columns[i].width);
    }
    return columns;
  }

  private static int words(int size, int width) {
    return HEADER_WORDS + Math.ceilDiv(size * width, Long.SIZE);
  }

  public int size() {
    return size;
  }

  public long get(int index) {
    int bit = index * width;
    int at = start + (bit >>> 6);
    return min + (((words[at] >>> bit) | ((words[at + 1] << 1) << ~bit)) & mask);
  }

  /** Returns the indexes of the ones in a column of zeros and ones. */
  public BitSet ones() {
    if (width > 0) {
      return BitSet.valueOf(LongBuffer.wrap(words, start, Math.ceilDiv(size, Long.SIZE)));
    }
    BitSet ones = new BitSet(0);
    ones.set(0, min == 0 ? 0 : size);
    return ones;
  }

  /** Returns the index of a value in a sorted column, or -1. */
  public int binarySearch(long value) {
    int low = 0;
    for (int high = size; low < high; ) {
      int middle = (low + high) >>> 1;
      if (get(middle) < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < size && get(low) == value ? low : -1;
  }

  /** Removes the indexes whose values fail a test. */
  public void retain(BitSet indexes, LongPredicate test) {
    if (width == 0) {
      if (!test.test(min)) {
        indexes.clear();
      }
      return;
    }
    long[] bits = indexes.toLongArray();
    for (int word = 0; word < bits.length; word++) {
      for (long rest = bits[word]; rest != 0; rest &= rest - 1) {
        boolean passes = test.test(get(word * Long.SIZE + Long.numberOfTrailingZeros(rest)));
        bits[word] &= passes ? -1 : ~Long.lowestOneBit(rest);
      }
    }
    indexes.and(BitSet.valueOf(bits));
  }

  /** Collects the values of a column. It can be reused. */
  public static final class Builder {
    private long[] values = {};
    private int size;
    private long min;
    private int width;

    /** Starts a column that has this many zeros. */
    public void reset(int zeros) {
      values = values.length < zeros ? new long[zeros] : values;
      Arrays.fill(values, 0, zeros, 0);
      size = zeros;
    }

    public int size() {
      return size;
    }

    public long get(int index) {
      return values[index];
    }

    public void set(int index, long value) {
      values[index] = value;
    }

    public void add(long value) {
      if (size == values.length) {
        values = Arrays.copyOf(values, 2 * size + 1);
      }
      values[size++] = value;
    }

    public long[] sortedDistinct() {
      long[] sorted = Arrays.copyOf(values, size);
      Arrays.sort(sorted);
      int count = 0;
      for (long value : sorted) {
        if (count == 0 || sorted[count - 1] != value) {
          sorted[count++] = value;
        }
      }
      return Arrays.copyOf(sorted, count);
    }

    /** Sets a range of values to those at the same indexes of a column. */
    public void copy(PackedLongs column, int from, int to) {
      if (column.width == 0) {
        Arrays.fill(values, from, to, column.min);
        return;
      }
      for (int i = from; i < to; i++) {
        values[i] = column.get(i);
      }
    }

    public void addAll(PackedLongs column, int from, int to) {
      for (int i = from; i < to; i++) {
        add(column.get(i));
      }
    }

    private void measure() {
      long lowest = size == 0 ? 0 : values[0];
      long highest = lowest;
      for (int i = 0; i < size; i++) {
        lowest = Math.min(lowest, values[i]);
        highest = Math.max(highest, values[i]);
      }
      min = lowest;
      width = Long.SIZE - Long.numberOfLeadingZeros(highest - lowest);
    }

    private int words() {
      return PackedLongs.words(size, width);
    }

    private void write(long[] words, int at) {
      words[at] = min;
      words[at + 1] = (long) size << Byte.SIZE | width;
      for (int i = 0, bit = 0; i < size && width > 0; i++, bit += width) {
        long distance = values[i] - min;
        words[at + HEADER_WORDS + (bit >>> 6)] |= distance << bit;
        words[at + HEADER_WORDS + (bit >>> 6) + 1] |= (distance >>> 1) >>> ~bit;
      }
    }
  }
}

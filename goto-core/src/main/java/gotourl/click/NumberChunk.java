package gotourl.click;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A set of 16-bit numbers in {@link LinkNumbers}. It starts as a sorted array, and becomes a bitmap
 * when that is smaller.
 */
final class NumberChunk {

  static final int NONE = -1;

  private static final int NUMBERS = 1 << Character.SIZE;

  /** The length at which the array is as large as the bitmap. */
  private static final int MAX_ARRAY = NUMBERS / Character.SIZE;

  private static final char[] EMPTY = {};

  private char[] array = EMPTY;
  private long @Nullable [] bitmap;
  private int size;

  int size() {
    return size;
  }

  int bytes() {
    return bitmap == null ? array.length * Character.BYTES : NUMBERS / Byte.SIZE;
  }

  void add(char number) {
    if (has(number)) {
      return;
    }
    if (size == MAX_ARRAY) {
      bitmap = new long[NUMBERS / Long.SIZE];
      for (char each : array) {
        bitmap[each / Long.SIZE] |= 1L << each;
      }
      array = EMPTY;
    }
    if (bitmap == null) {
      insert(number);
    } else {
      bitmap[number / Long.SIZE] |= 1L << number;
    }
    size++;
  }

  private void insert(char number) {
    if (size == array.length) {
      array = Arrays.copyOf(array, Math.min(MAX_ARRAY, size + 1 + size / 2));
    }
    int index = -Arrays.binarySearch(array, 0, size, number) - 1;
    System.arraycopy(array, index, array, index + 1, size - index);
    array[index] = number;
  }

  boolean has(char number) {
    return bitmap == null
        ? Arrays.binarySearch(array, 0, size, number) >= 0
        : (bitmap[number / Long.SIZE] & 1L << number) != 0;
  }

  /** Returns the smallest number that is at least {@code from}, or {@link #NONE}. */
  int ceiling(char from) {
    if (bitmap == null) {
      int found = Arrays.binarySearch(array, 0, size, from);
      int index = found >= 0 ? found : -found - 1;
      return index < size ? array[index] : NONE;
    }
    int word = from / Long.SIZE;
    long bits = bitmap[word] & -1L << from;
    while (bits == 0) {
      if (++word == bitmap.length) {
        return NONE;
      }
      bits = bitmap[word];
    }
    return word * Long.SIZE + Long.numberOfTrailingZeros(bits);
  }

  /** Returns the number at an index, given the number before it or {@link #NONE}. */
  int next(int index, int previous) {
    return bitmap == null ? array[index] : ceiling((char) (previous + 1));
  }

  int get(int index) {
    if (bitmap == null) {
      return array[index];
    }
    int word = 0;
    int skipped = 0;
    while (skipped + Long.bitCount(bitmap[word]) <= index) {
      skipped += Long.bitCount(bitmap[word++]);
    }
    long bits = bitmap[word];
    for (; skipped < index; skipped++) {
      bits &= bits - 1;
    }
    return word * Long.SIZE + Long.numberOfTrailingZeros(bits);
  }
}

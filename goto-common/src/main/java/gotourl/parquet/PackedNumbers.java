package gotourl.parquet;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Bit-packed numbers that are 1, 2, 4, 8, 16 or 32 bits wide. Parquet allows any width, but these
 * widths stay aligned with byte boundaries, so each number can be read on its own.
 */
final class PackedNumbers {

  static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  /** Parquet packs numbers in groups of this size. The last group is padded with zeros. */
  static final int GROUP = 8;

  private PackedNumbers() {}

  /** Returns the bit width needed for numbers below {@code size}. */
  static int width(int size) {
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, size - 1));
    return bits <= 2 ? bits : Integer.highestOneBit(bits - 1) * 2;
  }

  /** Returns the packed size of {@code count} numbers, including padding. */
  static int bytes(int count, int width) {
    return Math.ceilDiv(count, GROUP) * width;
  }

  /** Packs numbers into a new buffer of {@link #bytes} bytes. The array is overwritten. */
  static ByteBuffer pack(int[] numbers, int count, int width, Arena arena) {
    int words = width == Integer.SIZE ? count : packInPlace(numbers, count, width);
    MemorySegment packed = arena.allocate(bytes(count, width) + Integer.BYTES);
    MemorySegment.copy(numbers, 0, packed, INT, 0, words);
    return packed.asByteBuffer().limit(bytes(count, width));
  }

  /** Packs numbers into the first elements of their array, and returns how many those are. */
  private static int packInPlace(int[] numbers, int count, int width) {
    int perWordShift = Integer.numberOfTrailingZeros(Integer.SIZE / width);
    int word = 0;
    // Each number enters the word at the top. Storing unfinished words too saves a branch.
    for (int i = 0; i < count; i++) {
      word = word >>> width | numbers[i] << (Integer.SIZE - width);
      numbers[i >>> perWordShift] = word;
    }
    int words = Math.ceilDiv(count * width, Integer.SIZE);
    numbers[words - 1] >>>= words * Integer.SIZE - count * width;
    return words;
  }
}

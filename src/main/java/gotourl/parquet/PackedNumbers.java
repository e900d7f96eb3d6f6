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

  static final ValueLayout.OfShort SHORT =
      ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  static final ValueLayout.OfLong LONG =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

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

  /**
   * Reads {@code count} numbers, starting at row {@code from}.
   *
   * @param start the offset of the number in row 0
   * @param bytes a scratch buffer that is at least one element longer than {@code into}
   */
  static void unpack(
      MemorySegment file, long start, int width, int from, int count, int[] into, byte[] bytes) {
    switch (width) {
      case 32 -> MemorySegment.copy(file, INT, start + 4L * from, into, 0, count);
      case 16 -> {
        MemorySegment numbers = file.asSlice(start + 2L * from, 2L * count);
        for (int i = 0; i < count; i++) {
          into[i] = numbers.get(SHORT, 2L * i) & 0xffff;
        }
      }
      case 8 -> {
        MemorySegment.copy(file, ValueLayout.JAVA_BYTE, start + from, bytes, 0, count);
        for (int i = 0; i < count; i++) {
          into[i] = bytes[i] & 0xff;
        }
      }
      default -> unpackWithinBytes(file, start, width, from, count, into, bytes);
    }
  }

  private static void unpackWithinBytes(
      MemorySegment file, long start, int width, int from, int count, int[] into, byte[] bytes) {
    int each = Byte.SIZE / width;
    int first = from / each;
    int last = (from + count + each - 1) / each;
    MemorySegment.copy(file, ValueLayout.JAVA_BYTE, start + first, bytes, 0, last - first);
    int skipped = from - first * each;
    int done = 0;
    if (width == 1) {
      done = bits(bytes, skipped, count, into);
    }
    int mask = (1 << width) - 1;
    int perShift = Integer.numberOfTrailingZeros(each);
    int widthShift = Integer.numberOfTrailingZeros(width);
    for (int i = done; i < count; i++) {
      int at = skipped + i;
      into[i] = bytes[at >> perShift] >> ((at & (each - 1)) << widthShift) & mask;
    }
  }

  /**
   * Reads booleans, eight per byte.
   *
   * @param skipped the number of bits to skip in the first byte
   * @return the number of booleans read, which excludes those in a partial last byte
   */
  private static int bits(byte[] bytes, int skipped, int count, int[] into) {
    int at = 0;
    for (int i = skipped; i < Byte.SIZE && i > 0 && at < count; i++) {
      into[at++] = bytes[0] >> i & 1;
    }
    for (int i = skipped > 0 ? 1 : 0; at + Byte.SIZE <= count; i++) {
      int packed = bytes[i];
      into[at] = packed & 1;
      into[at + 1] = packed >> 1 & 1;
      into[at + 2] = packed >> 2 & 1;
      into[at + 3] = packed >> 3 & 1;
      into[at + 4] = packed >> 4 & 1;
      into[at + 5] = packed >> 5 & 1;
      into[at + 6] = packed >> 6 & 1;
      into[at + 7] = packed >> 7 & 1;
      at += Byte.SIZE;
    }
    return at;
  }
}

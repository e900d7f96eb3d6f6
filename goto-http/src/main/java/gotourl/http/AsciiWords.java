package gotourl.http;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Scans ASCII text eight bytes at a time. The text must be followed by a zero byte and seven more
 * bytes of padding, so that scans need no other end condition.
 */
final class AsciiWords {
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** The value 1 in each of the eight bytes. */
  private static final long EACH = 0x0101_0101_0101_0101L;

  private static final long HIGH_BITS = EACH << 7;
  private static final long CASE_BITS = EACH * 0x20;

  private AsciiWords() {}

  /** Returns the position of the first byte that is not printable ASCII or a space. */
  static int skipPrintable(byte[] bytes, int start) {
    for (int at = start; ; at += Long.BYTES) {
      long others = ~between((long) WORD.get(bytes, at), ' ', '~') & HIGH_BITS;
      if (others != 0) {
        return at + Long.numberOfTrailingZeros(others) / Byte.SIZE;
      }
    }
  }

  /** Returns the position of the first byte that is not an ASCII letter or a hyphen. */
  static int skipLettersAndHyphens(byte[] bytes, int start) {
    for (int at = start; ; at += Long.BYTES) {
      long word = (long) WORD.get(bytes, at);
      long others = ~(between(word | CASE_BITS, 'a', 'z') | between(word, '-', '-')) & HIGH_BITS;
      if (others != 0) {
        return at + Long.numberOfTrailingZeros(others) / Byte.SIZE;
      }
    }
  }

  /**
   * Sets the high bit of each byte that is in this range. Only a non-ASCII byte can carry into the
   * next one, so the result is exact up to and including the first byte that is out of range.
   */
  private static long between(long word, char low, char high) {
    return (word + EACH * (0x80 - low)) & ~(word + EACH * (0x7f - high)) & ~word;
  }

  /**
   * Returns up to eight bytes before {@code end}, with the case bit set in each. Of all printable
   * characters, only a letter in either case then equals a letter, and only a hyphen a hyphen.
   */
  static long lowercase(byte[] bytes, int start, int end) {
    int unused = Math.max(0, Long.BYTES - (end - start));
    return ((long) WORD.get(bytes, start) | CASE_BITS) << (unused * Byte.SIZE);
  }
}

package gotourl.store.embedded;

import gotourl.link.code.Accents;
import gotourl.link.url.ReadableUrl;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a text that raw bytes contain only after {@link ReadableUrl#decode} and {@link
 * Accents#fold}, without converting them. It may report false positives.
 *
 * <p>The bytes are read as symbols. A symbol is a character that folding changes, or else one byte,
 * and either may be percent-encoded. A match that {@link TextSearch} misses has a first symbol that
 * is not a plain byte, and before it the text is stored as it is. So the search skips ASCII eight
 * bytes at a time, and compares only around the symbols that occur in the text. Not thread-safe.
 */
final class AccentSearch {
  private static final ValueLayout.OfLong WORD =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  /** The length of a percent-encoded byte. */
  private static final int ESCAPE = 3;

  /** The symbol of a byte is its value, and that of a character is this plus its code point. */
  private static final int CHARACTERS = 0x100;

  /** The folded bytes of each symbol, or null for a character that folding does not change. */
  private static final byte[] @Nullable [] FOLDED =
      IntStream.range(0, CHARACTERS + Accents.END)
          .mapToObj(AccentSearch::fold)
          .toArray(byte[][]::new);

  private final byte[] text;

  /** For each symbol that has been met, the offsets in the text at which it fits. */
  private final int[][] offsets = new int[FOLDED.length][];

  /** The stored length of the symbol that was read last. */
  private int symbolBytes;

  /** Prepares a search for a text that is already folded. */
  AccentSearch(String folded) {
    this.text = folded.getBytes(StandardCharsets.UTF_8);
  }

  private static byte @Nullable [] fold(int symbol) {
    if (symbol < CHARACTERS) {
      return new byte[] {lowercase(symbol)};
    }
    String character = Character.toString(symbol - CHARACTERS);
    String folded = Accents.fold(character);
    return folded.equals(character) ? null : folded.getBytes(StandardCharsets.UTF_8);
  }

  private static byte lowercase(int b) {
    return (byte) (b >= 'A' && b <= 'Z' ? b | 0x20 : b);
  }

  /** Returns the high bit of each byte in a word that may be a percent sign. It misses none. */
  static long percentSigns(long word) {
    long others = word ^ ('%' * ONES);
    return (others - ONES) & ~others & HIGH_BITS;
  }

  /** Returns the high bit of each byte in a word that starts a character of several bytes. */
  static long leadBytes(long word) {
    return word & (word << 1) & HIGH_BITS;
  }

  /** Returns whether the text may lie between {@code from} and {@code to}. */
  boolean isIn(MemorySegment bytes, int from, int to) {
    int at = from;
    for (; at < to - Long.BYTES; at += Long.BYTES) {
      long word = bytes.get(WORD, at);
      // Most random bytes, such as those of checksums, lack the continuation byte.
      long next = bytes.get(WORD, at + 1L);
      long starts = percentSigns(word) | (leadBytes(word) & next & ~(next << 1));
      for (; starts != 0; starts &= starts - 1) {
        if (isAround(bytes, at + Long.numberOfTrailingZeros(starts) / Byte.SIZE, from, to)) {
          return true;
        }
      }
    }
    for (; at < to; at++) {
      if (isAround(bytes, at, from, to)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a match may have its first symbol that is not a plain byte at this offset. */
  private boolean isAround(MemorySegment bytes, int at, int from, int to) {
    int symbol = readSymbol(bytes, at, to);
    if (symbolBytes == 1) {
      return false;
    }
    int next = at + symbolBytes;
    for (int offset : offsets(symbol)) {
      if (at - offset >= from
          && hasPrefix(bytes, at, offset)
          && hasSuffix(bytes, next, to, offset + FOLDED[symbol].length)) {
        return true;
      }
    }
    return false;
  }

  private int[] offsets(int symbol) {
    int[] known = offsets[symbol];
    if (known == null) {
      // The offset is negative if the text starts within a symbol, as "se" does in "ße".
      byte[] folded = FOLDED[symbol];
      known = IntStream.range(1 - folded.length, text.length).filter(i -> fits(folded, i)).toArray();
      offsets[symbol] = known;
    }
    return known;
  }

  /** Returns whether these bytes equal the text at an offset, as far as they overlap it. */
  private boolean fits(byte[] folded, int offset) {
    for (int i = Math.max(0, -offset); i < folded.length && offset + i < text.length; i++) {
      if (folded[i] != text[offset + i]) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the first {@code count} bytes of the text are stored before {@code end}. */
  private boolean hasPrefix(MemorySegment bytes, int end, int count) {
    for (int i = 1; i <= count; i++) {
      if (lowercase(byteAt(bytes, end - i)) != text[count - i]) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the symbols at {@code from} may be the text from an offset on. */
  private boolean hasSuffix(MemorySegment bytes, int from, int to, int offset) {
    int at = from;
    for (int i = offset; i < text.length; at += symbolBytes) {
      if (at == to) {
        return false;
      }
      if (text[i] == '%' && byteAt(bytes, at) == '%') {
        return true; // Whether this escape is decoded depends on its field.
      }
      byte[] folded = FOLDED[readSymbol(bytes, at, to)];
      if (!fits(folded, i)) {
        return false;
      }
      i += folded.length;
    }
    return true;
  }

  /** Returns the symbol at an offset, and sets {@link #symbolBytes}. */
  private int readSymbol(MemorySegment bytes, int at, int to) {
    int escaped = escapedByte(bytes, at, to);
    boolean isEscaped = escaped >= 0 && ReadableUrl.isEncoded(escaped);
    int lead = isEscaped ? escaped : byteAt(bytes, at);
    int step = isEscaped ? ESCAPE : 1;
    symbolBytes = step;
    int count = lead < 0xE0 ? 2 : 3;
    if (!Accents.mayStartWith(lead) || at + count * step > to) {
      return lead;
    }
    int character = lead & 0x1F;
    for (int i = 1; i < count; i++) {
      int next = isEscaped ? escapedByte(bytes, at + i * step, to) : byteAt(bytes, at + i);
      if (next >> 6 != 0b10) {
        return lead;
      }
      character = character << 6 | (next & 0x3F);
    }
    if (FOLDED[CHARACTERS + character] == null) {
      return lead;
    }
    symbolBytes = count * step;
    return CHARACTERS + character;
  }

  /** Returns the value of the percent-encoded byte at an offset, or -1 if there is none. */
  private static int escapedByte(MemorySegment bytes, int at, int to) {
    if (byteAt(bytes, at) != '%' || at + ESCAPE > to) {
      return -1;
    }
    int high = byteAt(bytes, at + 1);
    int low = byteAt(bytes, at + 2);
    return HexFormat.isHexDigit(high) && HexFormat.isHexDigit(low)
        ? HexFormat.fromHexDigit(high) << 4 | HexFormat.fromHexDigit(low)
        : -1;
  }

  private static int byteAt(MemorySegment bytes, int at) {
    return Byte.toUnsignedInt(bytes.get(ValueLayout.JAVA_BYTE, at));
  }
}

package gotourl.store.embedded.record;

import gotourl.link.code.Accents;
import gotourl.link.url.ReadableUrl;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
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
 * and either may be percent-encoded. A match that {@code TextSearch} misses has a first symbol that
 * is not a plain byte, and before it the text is stored as it is. So the search tests eight bytes
 * at a time, and compares only around the symbols that occur in the text. Not thread-safe.
 */
public final class AccentSearch {
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  /** Multiplying by this moves the lowest bit of each byte into the highest byte. */
  private static final long GATHER = 0x0102040810204080L;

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

  /** A copy of the frame, followed by a word of zeros that ends every symbol. */
  private byte[] bytes = {};

  private int length;

  /** The stored length of the symbol that was read last. */
  private int symbolBytes;

  /** Prepares a search for a text that is already folded. */
  public AccentSearch(String folded) {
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
  public boolean isIn(MemorySegment frames, int from, int to) {
    length = to - from;
    if (length + Long.SIZE > bytes.length) {
      bytes = new byte[2 * length + Long.SIZE];
    }
    // The JIT cannot move a segment's checks out of these loops, so a copy is faster.
    MemorySegment.copy(frames, ValueLayout.JAVA_BYTE, from, bytes, 0, length);
    WORD.set(bytes, length, 0L);
    for (int group = 0; group < length; group += Long.SIZE) {
      for (long starts = starts(group); starts != 0; starts &= starts - 1) {
        if (isAround(group + Long.numberOfTrailingZeros(starts))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns a bit for each of 64 bytes, which is set if a longer symbol may start there. */
  private long starts(int group) {
    long starts = 0;
    for (int i = 0; i < Long.SIZE; i += Long.BYTES) {
      long word = (long) WORD.get(bytes, group + i);
      // Most random bytes, such as those of checksums, lack the continuation byte.
      long next = (long) WORD.get(bytes, group + i + 1);
      long marks = percentSigns(word) | (leadBytes(word) & next & ~(next << 1));
      starts |= (((marks >>> 7) * GATHER) >>> 56) << i;
    }
    return starts & (-1L >>> Math.max(0, group + Long.SIZE - length));
  }

  /** Returns whether a match may have its first symbol that is not a plain byte at this offset. */
  private boolean isAround(int at) {
    int symbol = readSymbol(at);
    if (symbolBytes == 1) {
      return false;
    }
    int next = at + symbolBytes;
    for (int offset : offsets(symbol)) {
      if (offset <= at
          && hasPrefix(at, offset)
          && hasSuffix(next, offset + FOLDED[symbol].length)) {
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
      known =
          IntStream.range(1 - folded.length, text.length).filter(i -> fits(folded, i)).toArray();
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
  private boolean hasPrefix(int end, int count) {
    for (int i = 1; i <= count; i++) {
      if (lowercase(byteAt(end - i)) != text[count - i]) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the symbols at {@code from} may be the text from an offset on. */
  private boolean hasSuffix(int from, int offset) {
    int at = from;
    for (int i = offset; i < text.length; at += symbolBytes) {
      if (at == length) {
        return false;
      }
      if (text[i] == '%' && byteAt(at) == '%') {
        return true; // Whether this escape is decoded depends on its field.
      }
      byte[] folded = FOLDED[readSymbol(at)];
      if (!fits(folded, i)) {
        return false;
      }
      i += folded.length;
    }
    return true;
  }

  /** Returns the symbol at an offset, and sets {@link #symbolBytes}. */
  private int readSymbol(int at) {
    int escaped = escapedByte(at);
    boolean isEscaped = escaped >= 0 && ReadableUrl.isEncoded(escaped);
    int lead = isEscaped ? escaped : byteAt(at);
    int step = isEscaped ? ESCAPE : 1;
    symbolBytes = step;
    int count = lead < 0xE0 ? 2 : 3;
    if (!Accents.mayStartWith(lead)) {
      return lead;
    }
    int character = lead & 0x1F;
    for (int i = 1; i < count; i++) {
      int next = isEscaped ? escapedByte(at + i * step) : byteAt(at + i);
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
  private int escapedByte(int at) {
    if (byteAt(at) != '%') {
      return -1;
    }
    int high = byteAt(at + 1);
    int low = byteAt(at + 2);
    return HexFormat.isHexDigit(high) && HexFormat.isHexDigit(low)
        ? HexFormat.fromHexDigit(high) << 4 | HexFormat.fromHexDigit(low)
        : -1;
  }

  private int byteAt(int at) {
    return Byte.toUnsignedInt(bytes[at]);
  }
}

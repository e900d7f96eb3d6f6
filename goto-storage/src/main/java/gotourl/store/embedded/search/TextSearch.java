package gotourl.store.embedded.search;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Finds a string in raw bytes at memory speed, ignoring the bits in which variants of its
 * characters differ.
 *
 * <p>It compares two bytes of the string at eight offsets at once (SWAR). XOR with the repeated
 * byte leaves a zero byte at each match, and OR of both results leaves a zero byte where both
 * match. Setting the ignored bits first makes all variants equal. For ASCII letters that is bit
 * 0x20, which turns no other byte into a letter. The JIT vectorizes the loop over each kilobyte.
 *
 * <p>The two bytes are the rarest in the string, so the rest is seldom compared. If that estimate
 * proves wrong, the search switches to bytes that would have excluded the false matches. The
 * benchmark is {@code TextScan}, and slower alternatives are in {@code bench/alternatives}. Not
 * thread-safe.
 */
final class TextSearch {

  static final long NOT_FOUND = -1;

  private static final int NONE = -1;

  private static final ValueLayout.OfLong WORD =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;
  private static final int CASE_BIT = 0x20;

  /** The number of words compared per step of the slower loop, which locates possible matches. */
  private static final int UNROLLED = 4;

  /**
   * The number of bytes compared at once by the faster loop, which only detects possible matches.
   */
  private static final int CHUNK = 1024;

  /** The number of bytes that the slower loop checks first, because matches tend to cluster. */
  private static final int NEAR = 256;

  /**
   * The bytes of typical URLs, most frequent first (an estimate). The bytes of {@code https://www.}
   * lead, because nearly every frame contains that prefix. Unlisted bytes count as the rarest. A
   * wrong order only slows down the search.
   */
  private static final String COMMON = "/:.wtpsheaoinrmcldgu-fbk012yv=345678?_9%xjqz&";

  /**
   * The number of false matches in one call after which the search picks two other bytes to
   * compare.
   */
  private static final int MAX_FALSE_FINDS = 32;

  /** The text with all ignored bits set. */
  private final byte[] text;

  private final byte[] ignored;

  /** The offsets in the text of the two bytes that are compared first, with {@code near <= far}. */
  private int near;

  private int far;

  /** The offset of a third byte, which only the faster loop compares. */
  private int third;

  private long nearByte;
  private long farByte;
  private long thirdByte;
  private long nearIgnored;
  private long farIgnored;
  private long thirdIgnored;

  /**
   * The number of false matches since {@link #find} was called or the compared bytes last changed.
   */
  private int falseMatches;

  /** The offset in the search text of the byte that was most recently chosen for comparison. */
  private int newest;

  /** The offset in the search text at which the most recent false match differed from the text. */
  private int lastDifference;

  /**
   * Prepares a search that ignores the case of ASCII letters.
   *
   * @param text a non-empty string whose ASCII letters are lowercase
   */
  TextSearch(String text) {
    this(text.getBytes(StandardCharsets.UTF_8));
  }

  private TextSearch(byte[] text) {
    this(text, caseBits(text));
  }

  private TextSearch(byte[] text, byte[] ignored) {
    if (text.length == 0) {
      throw new IllegalArgumentException("the search text must not be empty");
    }
    this.text = text;
    this.ignored = ignored;
    int rarest = rarestExcept(NONE, NONE);
    newest = rarest;
    choose(rarest, rarestExcept(rarest, NONE));
  }

  /**
   * Prepares a search that finds all variants of a string, and possibly some false positives.
   *
   * @param characters the variants of each character, which must have equal lengths
   */
  static TextSearch ofVariants(List<List<byte[]>> characters) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    ByteArrayOutputStream ignored = new ByteArrayOutputStream();
    for (List<byte[]> variants : characters) {
      byte[] first = variants.getFirst();
      byte[] bits = new byte[first.length];
      for (byte[] variant : variants) {
        byte[] caseBits = caseBits(variant);
        for (int i = 0; i < first.length; i++) {
          bits[i] |= (byte) ((variant[i] ^ first[i]) | caseBits[i]);
        }
      }
      for (int i = 0; i < first.length; i++) {
        text.write(first[i] | bits[i]);
        ignored.write(bits[i]);
      }
    }
    return new TextSearch(text.toByteArray(), ignored.toByteArray());
  }

  /**
   * Prepares a search for a whole short code with its length prefix, as stored in frames.
   *
   * @param code a short code whose ASCII letters are lowercase
   */
  static TextSearch ofCode(String code) {
    byte[] bytes = code.getBytes(StandardCharsets.UTF_8);
    byte[] text = new byte[1 + bytes.length];
    text[0] = (byte) bytes.length;
    System.arraycopy(bytes, 0, text, 1, bytes.length);
    byte[] ignored = caseBits(text);
    ignored[0] = 0;
    return new TextSearch(text, ignored);
  }

  private static byte[] caseBits(byte[] text) {
    byte[] bits = new byte[text.length];
    for (int i = 0; i < text.length; i++) {
      bits[i] = (byte) (text[i] >= 'a' && text[i] <= 'z' ? CASE_BIT : 0);
    }
    return bits;
  }

  private void choose(int one, int other) {
    near = Math.min(one, other);
    far = Math.max(one, other);
    nearByte = ONES * (this.text[near] & 0xff);
    farByte = ONES * (this.text[far] & 0xff);
    nearIgnored = ONES * (ignored[near] & 0xff);
    farIgnored = ONES * (ignored[far] & 0xff);
    third = rarestExcept(near, far);
    thirdByte = ONES * (text[third] & 0xff);
    thirdIgnored = ONES * (ignored[third] & 0xff);
  }

  /**
   * Returns the offset of the first occurrence of the text that lies entirely between {@code from}
   * and {@code to}, or {@link #NOT_FOUND}.
   */
  long find(MemorySegment bytes, long from, long to) {
    long lastStart = to - text.length;
    falseMatches = 0;
    long at = skip(bytes, from, to);
    while (at <= lastStep(to)) {
      long found = findNear(bytes, at, lastStart);
      if (found != NOT_FOUND) {
        return found;
      }
      at = skip(bytes, at + (long) UNROLLED * Long.BYTES, to);
    }
    for (; at <= lastStart; at++) {
      if (difference(bytes, at) == NONE) {
        return at;
      }
    }
    return NOT_FOUND;
  }

  /** Returns the last offset at which the unrolled loop can read without passing {@code to}. */
  private long lastStep(long to) {
    return to - far - (long) UNROLLED * Long.BYTES;
  }

  /**
   * Skips ahead to the first group of words that may contain a match, and returns its offset. If
   * there is no such group, returns the offset after the last group.
   */
  private long skip(MemorySegment bytes, long from, long to) {
    long lastStep = lastStep(to);
    long lastNear = Math.min(from + NEAR, lastStep);
    long at = skipSteps(bytes, from, lastNear);
    if (at <= lastNear) {
      return at;
    }
    long lastChunk = to - CHUNK - text.length;
    while (at <= lastChunk && !mayContain(bytes, at)) {
      at += CHUNK;
    }
    return skipSteps(bytes, at, lastStep);
  }

  /**
   * Skips groups of words that cannot contain a match. The loop is kept minimal so that the JIT
   * compiler can eliminate bounds checks.
   */
  private long skipSteps(MemorySegment bytes, long from, long lastStep) {
    long at = from;
    for (; at <= lastStep; at += (long) UNROLLED * Long.BYTES) {
      long zeros =
          zeros(bytes, at)
              | zeros(bytes, at + Long.BYTES)
              | zeros(bytes, at + 2 * Long.BYTES)
              | zeros(bytes, at + 3 * Long.BYTES);
      if (zeros != 0) {
        return at;
      }
    }
    return at;
  }

  /**
   * Returns whether a chunk may contain the text, by checking for three selected bytes of the text
   * at their relative offsets.
   */
  private boolean mayContain(MemorySegment bytes, long chunk) {
    // The JIT only vectorizes this loop if it has no field reads or branches.
    long nears = chunk + near;
    long fars = chunk + far;
    long thirds = chunk + third;
    long nearBits = nearIgnored;
    long farBits = farIgnored;
    long thirdBits = thirdIgnored;
    long nearWanted = nearByte;
    long farWanted = farByte;
    long thirdWanted = thirdByte;
    long zeros = 0;
    for (int i = 0; i < CHUNK; i += Long.BYTES) {
      long all =
          ((bytes.get(WORD, nears + i) | nearBits) ^ nearWanted)
              | ((bytes.get(WORD, fars + i) | farBits) ^ farWanted)
              | ((bytes.get(WORD, thirds + i) | thirdBits) ^ thirdWanted);
      zeros |= (all - ONES) & ~all & HIGH_BITS;
    }
    return zeros != 0;
  }

  /**
   * Checks the possible matches in one iteration of the unrolled loop, and returns the first real
   * one.
   */
  private long findNear(MemorySegment bytes, long step, long lastStart) {
    for (int word = 0; word < UNROLLED; word++) {
      long at = step + (long) word * Long.BYTES;
      long zeros = zeros(bytes, at);
      while (zeros != 0) {
        long start = at + Long.numberOfTrailingZeros(zeros) / Byte.SIZE;
        if (start <= lastStart) {
          int difference = difference(bytes, start);
          if (difference == NONE) {
            return start;
          }
          lastDifference = difference;
          falseMatches++;
        }
        zeros &= zeros - 1;
      }
    }
    if (falseMatches >= MAX_FALSE_FINDS) {
      switchBytes();
    }
    return NOT_FOUND;
  }

  /**
   * Changes which two bytes of the text are compared first. The new pair is the byte at which the
   * last false match differed and the most recently chosen byte.
   */
  private void switchBytes() {
    falseMatches = 0;
    if (lastDifference != newest) {
      choose(newest, lastDifference);
      newest = lastDifference;
    }
  }

  /**
   * Compares the two selected bytes at eight consecutive offsets. In the result, the high bit of a
   * byte is set if both bytes match at that offset. A carry may cause false positives, but never
   * false negatives.
   */
  private long zeros(MemorySegment bytes, long at) {
    long nears = (bytes.get(WORD, at + near) | nearIgnored) ^ nearByte;
    long fars = (bytes.get(WORD, at + far) | farIgnored) ^ farByte;
    long both = nears | fars;
    return (both - ONES) & ~both & HIGH_BITS;
  }

  /** Returns the offset in the text of the first differing byte, or {@link #NONE} if all match. */
  private int difference(MemorySegment bytes, long at) {
    for (int i = 0; i < text.length; i++) {
      byte here = bytes.get(ValueLayout.JAVA_BYTE, at + i);
      if ((byte) (here | ignored[i]) != text[i]) {
        return i;
      }
    }
    return NONE;
  }

  /**
   * Returns the offset of the rarest byte in the text, excluding the offsets {@code one} and {@code
   * other}. Returns {@code one} if the text has no other byte.
   */
  private int rarestExcept(int one, int other) {
    int rarest = NONE;
    for (int i = 0; i < text.length; i++) {
      if (i != one && i != other && (rarest == NONE || rarity(i) > rarity(rarest))) {
        rarest = i;
      }
    }
    return rarest == NONE ? one : rarest;
  }

  /** Returns an estimate of how rare the text is, for comparison with other searches. */
  int rarity() {
    return rarity(near) + rarity(far) + rarity(third);
  }

  /**
   * Estimates how rare a byte of the text is. Each ignored bit, other than the letter case bit,
   * doubles the expected number of matches.
   */
  private int rarity(int at) {
    byte b = text[at];
    int rank = b < 0 ? -1 : COMMON.indexOf(b);
    int bits = Integer.bitCount(ignored[at] & 0xff & ~CASE_BIT);
    return (rank < 0 ? COMMON.length() : rank) - bits * COMMON.length() / Byte.SIZE;
  }
}

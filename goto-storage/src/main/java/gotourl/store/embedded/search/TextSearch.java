package gotourl.store.embedded.search;

import gotourl.store.embedded.table.TextBlock;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Finds a string in raw bytes at memory speed.
 *
 * <p>It compares two bytes of the string at eight offsets at once (SWAR). XOR with the repeated
 * byte leaves a zero byte at each match, and OR of both results leaves a zero byte where both
 * match. The JIT vectorizes the loop over each kilobyte.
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
   * lead, because nearly every link contains that prefix. Unlisted bytes count as the rarest. A
   * wrong order only slows down the search.
   */
  private static final String COMMON = "/:.wtpsheaoinrmcldgu-fbk012yv=345678?_9%xjqz&";

  /**
   * The number of false matches in one call after which the search picks two other bytes to
   * compare.
   */
  private static final int MAX_FALSE_FINDS = 32;

  private final byte[] text;

  /** The offsets in the text of the two bytes that are compared first, with {@code near <= far}. */
  private int near;

  private int far;

  /** The offset of a third byte, which only the faster loop compares. */
  private int third;

  private long nearByte;
  private long farByte;
  private long thirdByte;

  /**
   * The number of false matches since {@link #find} was called or the compared bytes last changed.
   */
  private int falseMatches;

  /** The offset in the search text of the byte that was most recently chosen for comparison. */
  private int newest;

  /** The offset in the search text at which the most recent false match differed from the text. */
  private int lastDifference;

  private TextSearch(byte[] text) {
    this.text = text;
    newest = rarestExcept(NONE, NONE);
    choose(newest, rarestExcept(newest, NONE));
  }

  static TextSearch of(String text) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException("the search text must not be empty");
    }
    return new TextSearch(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Prepares a search for the start of one of the texts in a {@link TextBlock}. */
  static TextSearch ofStart(String start) {
    byte[] bytes = (" " + start).getBytes(StandardCharsets.UTF_8);
    bytes[0] = TextBlock.SEPARATOR;
    return new TextSearch(bytes);
  }

  /** Prepares a search for one of the texts in a {@link TextBlock}. */
  static TextSearch ofWhole(String whole) {
    byte[] bytes = (" " + whole + " ").getBytes(StandardCharsets.UTF_8);
    bytes[0] = bytes[bytes.length - 1] = TextBlock.SEPARATOR;
    return new TextSearch(bytes);
  }

  private void choose(int one, int other) {
    near = Math.min(one, other);
    far = Math.max(one, other);
    nearByte = ONES * (this.text[near] & 0xff);
    farByte = ONES * (this.text[far] & 0xff);
    third = rarestExcept(near, far);
    thirdByte = ONES * (text[third] & 0xff);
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
    long nearWanted = nearByte;
    long farWanted = farByte;
    long thirdWanted = thirdByte;
    long zeros = 0;
    for (int i = 0; i < CHUNK; i += Long.BYTES) {
      long all =
          (bytes.get(WORD, nears + i) ^ nearWanted)
              | (bytes.get(WORD, fars + i) ^ farWanted)
              | (bytes.get(WORD, thirds + i) ^ thirdWanted);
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
    long nears = bytes.get(WORD, at + near) ^ nearByte;
    long fars = bytes.get(WORD, at + far) ^ farByte;
    long both = nears | fars;
    return (both - ONES) & ~both & HIGH_BITS;
  }

  /** Returns the offset in the text of the first differing byte, or {@link #NONE} if all match. */
  private int difference(MemorySegment bytes, long at) {
    for (int i = 0; i < text.length; i++) {
      if (bytes.get(ValueLayout.JAVA_BYTE, at + i) != text[i]) {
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

  private int rarity(int at) {
    int rank = text[at] == TextBlock.SEPARATOR ? 0 : COMMON.indexOf(text[at]);
    return rank < 0 ? COMMON.length() : rank;
  }
}

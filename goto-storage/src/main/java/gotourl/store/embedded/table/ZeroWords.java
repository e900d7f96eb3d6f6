package gotourl.store.embedded.table;

import java.util.Arrays;
import java.util.Optional;

/**
 * Compresses arrays that are mostly zeros, such as an {@link IndexBlock} with few links.
 *
 * <pre>
 *   length | one bit for each word, which is set unless the word is 0 | the words that are not 0
 * </pre>
 */
final class ZeroWords {

  private ZeroWords() {}

  /** Returns the compressed array, or empty unless it is less than half as long. */
  static Optional<long[]> squeeze(long[] words) {
    int at = firstWord(words.length);
    int length = at + (int) Arrays.stream(words).filter(word -> word != 0).count();
    if (2 * length >= words.length) {
      return Optional.empty();
    }
    long[] squeezed = new long[length];
    squeezed[0] = words.length;
    for (int i = 0; i < words.length; i++) {
      if (words[i] != 0) {
        squeezed[1 + i / Long.SIZE] |= 1L << (i % Long.SIZE);
        squeezed[at++] = words[i];
      }
    }
    return Optional.of(squeezed);
  }

  /** Restores the array at the start of {@code buffer}, or of a new one if that is too short. */
  static long[] expand(long[] squeezed, long[] buffer) {
    int length = (int) squeezed[0];
    long[] words = length > buffer.length ? new long[2 * length] : buffer;
    Arrays.fill(words, 0, length, 0);
    int at = firstWord(length);
    for (int first = 0; first < length; first += Long.SIZE) {
      for (long bits = squeezed[1 + first / Long.SIZE]; bits != 0; bits &= bits - 1) {
        words[first + Long.numberOfTrailingZeros(bits)] = squeezed[at++];
      }
    }
    return words;
  }

  private static int firstWord(int length) {
    return 1 + Math.ceilDiv(length, Long.SIZE);
  }
}

package gotourl.store.embedded.index;

import java.util.BitSet;
import java.util.Optional;

/**
 * Tells which link numbers are permanently deleted, so that other tables can free their memory too.
 * A number is released if it has no entry and lies in a <i>thinned</i> range, which has at most a
 * quarter of its entries left. Thread-safe.
 */
public interface ReleasedNumbers {

  ReleasedNumbers NONE = new NumberIndex();

  boolean isThinned(long number);

  boolean isReleased(long number);

  /**
   * Returns the offsets of a range's remaining numbers, or empty if the range is not thinned.
   *
   * @param first a multiple of {@code count}
   * @param count a power of two from 32 to 65,536
   */
  Optional<BitSet> remaining(long first, int count);

  /** Returns a number that changes after more numbers have been released. */
  int revision();
}

package gotourl.store.clicks.column;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Replaces dictionary indexes with new ones. Each new index is computed once, when its entry first
 * occurs. Not thread-safe.
 */
public final class Renumbering {

  private final IntUnaryOperator assign;

  /**
   * The new indexes, each stored with 1 added so that 0 can mark an entry that has not occurred.
   */
  private int[] known;

  /** Creates a mapping for the entries below {@code size}. */
  public Renumbering(int size, IntUnaryOperator assign) {
    this.assign = assign;
    this.known = new int[size];
  }

  /** Extends the mapping to the entries below {@code size}. */
  public void grow(int size) {
    if (known.length < size) {
      known = Arrays.copyOf(known, 2 * size);
    }
  }

  public void apply(int[] entries, int count) {
    for (int at = applyKnown(entries, 0, count); at < count; at = applyKnown(entries, at, count)) {
      known[entries[at]] = assign.applyAsInt(entries[at]) + 1;
    }
  }

  /** Stops at the first new entry and returns its position, which keeps calls out of this loop. */
  private int applyKnown(int[] entries, int from, int count) {
    for (int i = from; i < count; i++) {
      int index = known[entries[i]] - 1;
      if (index < 0) {
        return i;
      }
      entries[i] = index;
    }
    return count;
  }
}

package gotourl.store.embedded.table;

import static gotourl.store.embedded.table.IndexBlock.ROWS;

import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;

/**
 * Counts the changes to each block of link numbers, and remembers which links the latest ones
 * concerned. It takes 520 kB. One thread writes it, and any thread may read it.
 */
final class BlockRevisions {
  /** Beyond two million links, several blocks share each slot. */
  private static final int SLOTS = 2048;

  /** The number of changes that a slot remembers, which is a power of two. */
  static final int KEPT = 64;

  /** The state of a block that a cache has seen. It covers {@code count} numbers. */
  record Version(int revision, int count) {}

  private final AtomicIntegerArray revisions = new AtomicIntegerArray(SLOTS);

  /** A ring for each slot, with the lower bits of the changed numbers. */
  private final AtomicIntegerArray changed = new AtomicIntegerArray(SLOTS * KEPT);

  void add(long number) {
    int revision = of(number);
    changed.setRelease(place(number, revision), (int) number);
    revisions.set(slot(number), revision + 1);
  }

  /** Returns the revision of the block that has this number. */
  int of(long number) {
    return revisions.get(slot(number));
  }

  /** Returns a block's version. Read it before the links, so that it misses no change to them. */
  Version version(long first, long numbersEnd) {
    return new Version(of(first), Math.clamp(numbersEnd - first, 0, ROWS));
  }

  /** Returns the rows that have changed or were added, or all if those are not known. */
  BitSet outdatedRows(long first, @Nullable Version old, Version now) {
    BitSet rows = new BitSet(0);
    rows.set(0, now.count);
    if (old != null) {
      changedRows(first, old.revision, now.revision)
          .ifPresent(changedRows -> {
            rows.clear(0, old.count);
            rows.or(changedRows);
          });
    }
    return rows;
  }

  /**
   * Returns at least the rows that have changed between two revisions, unless they are too many.
   */
  Optional<BitSet> changedRows(long first, int from, int until) {
    BitSet rows = new BitSet(ROWS);
    for (int i = 0; i < Math.min(until - from, KEPT); i++) {
      int row = changed.get(place(first, from + i)) - (int) first;
      if (row >= 0 && row < ROWS) {
        rows.set(row);
      }
    }
    // The writer may have reused a place in the ring meanwhile.
    return Integer.compareUnsigned(of(first) - from, KEPT) < 0
        ? Optional.of(rows)
        : Optional.empty();
  }

  private static int slot(long number) {
    return (int) (number / ROWS % SLOTS);
  }

  private static int place(long number, int revision) {
    return slot(number) * KEPT + (revision & (KEPT - 1));
  }
}

package gotourl.store.clicks.query;

import gotourl.click.LinkNumbers;

/** A hash table from link numbers to their indexes in a {@link LinkNumbers}, for fast scans. */
final class LinkIndexes {

  /** The 64-bit golden ratio, for Fibonacci hashing. */
  private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;

  private final long[] links;

  /** The indexes, each stored with 1 added so that 0 can mark a free slot. */
  private final int[] indexes;

  private final int shift;

  LinkIndexes(LinkNumbers numbers) {
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(2 * numbers.size() + 1);
    this.links = new long[1 << bits];
    this.indexes = new int[1 << bits];
    this.shift = Long.SIZE - bits;
    for (int index = 0; index < numbers.size(); index++) {
      int slot = slot(numbers.get(index));
      links[slot] = numbers.get(index);
      indexes[slot] = index + 1;
    }
  }

  /** Returns the index of a link, or -1 if it is not in the table. */
  int of(long link) {
    return indexes[slot(link)] - 1;
  }

  /** Returns the slot that holds the link, or the free slot where it would be inserted. */
  private int slot(long link) {
    int slot = (int) ((link * GAMMA) >>> shift);
    while (indexes[slot] != 0 && links[slot] != link) {
      slot = (slot + 1) & (indexes.length - 1);
    }
    return slot;
  }
}

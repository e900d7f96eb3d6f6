package gotourl.transfer.dryrun;

import gotourl.memory.NativeLongs;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * An off-heap hash table of file offsets. A slot has only a part of the key's hash, so the caller
 * compares the key in the file. Not thread-safe.
 */
final class OffsetIndex implements AutoCloseable {

  /** The bits of a slot that hold the offset plus one, enough for a file of 256 GB. */
  private static final int OFFSET_BITS = 38;

  private static final long OFFSET_MASK = (1L << OFFSET_BITS) - 1;

  private NativeLongs slots = NativeLongs.shared(1 << 14);
  private int count;

  /** Returns all offsets that may have this hash. */
  List<Long> find(long hash) {
    List<Long> found = new ArrayList<>();
    var _ =
        slotOf(
            hash,
            offset -> {
              found.add(offset);
              return false;
            });
    return found;
  }

  /** Adds an offset, in place of the one that {@code isSameKey} accepts if there is one. */
  void put(long hash, long offset, LongPredicate isSameKey) {
    int at = slotOf(hash, isSameKey);
    count += slots.get(at) == 0 ? 1 : 0;
    slots.set(at, (hash & ~OFFSET_MASK) | (offset + 1));
    if (count > slots.length() / 4 * 3) {
      grow();
    }
  }

  /** Returns the slot of the first accepted offset, or else the free slot that ends the search. */
  private int slotOf(long hash, LongPredicate accepts) {
    int at = home(hash);
    for (long slot = slots.get(at); slot != 0; slot = slots.get(at)) {
      if ((slot ^ hash) >>> OFFSET_BITS == 0 && accepts.test((slot & OFFSET_MASK) - 1)) {
        break;
      }
      at = (at + 1) & (slots.length() - 1);
    }
    return at;
  }

  /** Uses only the bits that a slot stores, so that the table can grow without reading the file. */
  private int home(long hash) {
    return (int) Math.unsignedMultiplyHigh(hash & ~OFFSET_MASK, slots.length());
  }

  private void grow() {
    try (NativeLongs old = slots) {
      slots = NativeLongs.shared(Math.multiplyExact(old.length(), 2));
      for (int i = 0; i < old.length(); i++) {
        long slot = old.get(i);
        if (slot != 0) {
          slots.set(slotOf(slot, _ -> false), slot);
        }
      }
    }
  }

  @Override
  public void close() {
    slots.close();
  }
}

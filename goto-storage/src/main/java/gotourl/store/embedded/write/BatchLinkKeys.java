package gotourl.store.embedded.write;

import gotourl.link.Link;
import gotourl.link.code.LinkKey;
import gotourl.store.embedded.record.LinkKeyHash.HashedKey;
import gotourl.store.embedded.table.LinkTable.Holder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A small hash table of the keys changed by the current batch. Only the save loop may use it.
 *
 * <pre>
 * slot: upper 44 bits of the hash | 20-bit decision number (0 = empty)
 * </pre>
 *
 * <p>The slots hold no references, which saves work for the garbage collector.
 */
final class BatchLinkKeys {

  private static final int DECISION_BITS = 20;

  /** The largest entry number that a slot can hold. The largest batch needs an eighth of this. */
  private static final int MAX_DECISIONS = (1 << DECISION_BITS) - 1;

  private static final int MIN_SLOTS = 1 << 11;

  /** Tables above this size are discarded after a batch, because clearing them is slow. */
  private static final int MAX_SLOTS_KEPT = 1 << 16;

  private static final long REMOVED = -1;

  private long[] slots = new long[MIN_SLOTS];

  // The changed links by 1-based entry number. Changing a key again overwrites its entry.
  private @Nullable Link[] links = new Link[MIN_SLOTS / 2];
  private long[] positions = new long[MIN_SLOTS / 2];

  private int size;

  /** Returns true if the batch has not changed any key with this hash. */
  boolean hasNone(long hash) {
    if (size == 0) {
      return true;
    }
    for (int slot = home(hash); slots[slot] != 0; slot = next(slot)) {
      if (isOf(slots[slot], hash)) {
        return false;
      }
    }
    return true;
  }

  @Nullable Holder get(HashedKey key) {
    int decision = size == 0 ? 0 : decision(slot(key.hash(), key.key()));
    if (decision == 0) {
      return null;
    }
    return positions[decision] == REMOVED
        ? Holder.Nobody.NOBODY
        : new Holder.Held(link(decision), positions[decision]);
  }

  /** Records that the key now belongs to this link, whose frame will be at this position. */
  void put(long hash, Link link, long position) {
    if (size + 1 >= links.length) {
      grow();
    }
    int slot = slot(hash, link.key());
    int decision = decision(slot);
    if (decision == 0) {
      decision = ++size;
      slots[slot] = (hash & (-1L << DECISION_BITS)) | decision;
    }
    links[decision] = link;
    positions[decision] = position;
  }

  /** Records that this link was deleted, which frees its short code. */
  void putRemoved(long hash, Link link) {
    put(hash, link, REMOVED);
  }

  void clear() {
    if (size == 0) {
      return;
    }
    if (slots.length > MAX_SLOTS_KEPT) {
      slots = new long[MIN_SLOTS];
      links = new Link[MIN_SLOTS / 2];
      positions = new long[MIN_SLOTS / 2];
    } else {
      Arrays.fill(slots, 0);
      Arrays.fill(links, 1, size + 1, null);
    }
    size = 0;
  }

  /** Returns the key's slot, or the empty slot where it would be inserted. */
  private int slot(long hash, LinkKey key) {
    int slot = home(hash);
    while (slots[slot] != 0
        && !(isOf(slots[slot], hash) && link(decision(slot)).key().equals(key))) {
      slot = next(slot);
    }
    return slot;
  }

  private Link link(int decision) {
    Link link = links[decision];
    if (link == null) {
      throw new IllegalStateException("no link is recorded for decision " + decision);
    }
    return link;
  }

  private int decision(int slot) {
    return (int) slots[slot] & MAX_DECISIONS;
  }

  private static boolean isOf(long word, long hash) {
    return (word ^ hash) >>> DECISION_BITS == 0;
  }

  /** Returns the first slot to probe, using the low hash bits (the high bits select the shard). */
  private int home(long word) {
    return (int) (word >>> DECISION_BITS) & (slots.length - 1);
  }

  private int next(int slot) {
    return (slot + 1) & (slots.length - 1);
  }

  private void grow() {
    long[] old = slots;
    if (old.length > MAX_DECISIONS) {
      throw new IllegalStateException("too many decisions in one batch: " + size);
    }
    slots = new long[2 * old.length];
    links = Arrays.copyOf(links, slots.length / 2);
    positions = Arrays.copyOf(positions, slots.length / 2);
    for (long word : old) {
      if (word != 0) {
        int slot = home(word);
        while (slots[slot] != 0) {
          slot = next(slot);
        }
        slots[slot] = word;
      }
    }
  }
}

package gotourl.store.embedded.index;

import static gotourl.store.embedded.index.OffHeap.WORD_BYTES;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * One fixed-capacity shard of {@link LinkKeyIndex}: a hash table with open addressing and linear
 * probing.
 *
 * <pre>
 * slot      tag, 24 bits of the hash | position, 40 bits
 * 0         empty: a probe ends here
 * REMOVED   a tombstone: a probe continues, and an insert may reuse it
 * </pre>
 *
 * These invariants make lock-free reads correct:
 *
 * <ul>
 *   <li>An entry never changes its slot. Growing creates a new {@code Shard}.
 *   <li>No slot between an entry's home and its actual slot is empty. A slot therefore becomes
 *       empty again only when the next one is.
 *   <li>At most {@link #maxUsed} slots are non-empty.
 * </ul>
 *
 * An entry's home increases with its tag, so copying the entries in slot order fills a new shard of
 * any capacity from start to end.
 */
final class Shard {

  static final long POSITION_MASK = (1L << 40) - 1;
  static final int TAG_BITS = 24;

  private static final long EMPTY = 0;
  private static final long REMOVED = 1L << 40; // Marks a tombstone. No entry has position 0.

  private final long[] pages;
  private final int capacity;
  private final int maxUsed;

  // The number of live entries. Only the writer thread accesses this field and {@link #removed}.
  private int live;
  private int removed;

  Shard(long[] pages) {
    this.pages = pages;
    capacity = Math.multiplyExact(pages.length, SlotPages.SLOTS);
    maxUsed = maxUsed(pages.length);
  }

  /**
   * Returns the maximum number of used slots, which is 80% of the capacity. At that load factor, an
   * unsuccessful lookup probes 13 slots on average, and a successful lookup probes 3.
   */
  static int maxUsed(int pages) {
    return (int) ((long) pages * SlotPages.SLOTS * 4 / 5);
  }

  static long word(long tag, long position) {
    return (tag << 40) | position;
  }

  /** Looks up a tag. After a miss, the caller must check that this shard is still current. */
  long find(long tag, LinkKeyIndex.Candidate candidate) {
    if (capacity == 0) {
      return LinkKeyIndex.NONE;
    }
    int home = home(tag);
    int page = home >>> SlotPages.SLOTS_SHIFT;
    long address = address(home);
    // The loop is bounded because pages reused by another shard may have no empty slot.
    for (int left = pages.length; left >= 0; left--) {
      for (long end = pages[page] + SlotPages.PAGE_BYTES; address < end; address += WORD_BYTES) {
        long word = OffHeap.wordAcquire(address);
        if (word >>> 40 == tag) {
          long position = accepted(address, word, candidate);
          if (position != LinkKeyIndex.NONE) {
            return position;
          }
        }
        if (word == EMPTY) {
          return LinkKeyIndex.NONE;
        }
      }
      page = page + 1 == pages.length ? 0 : page + 1;
      address = pages[page];
    }
    return LinkKeyIndex.NONE;
  }

  /** Returns true if no entry has this tag. Only the writer may call this. */
  boolean hasNone(long tag) {
    if (capacity == 0) {
      return true;
    }
    int home = home(tag);
    int page = home >>> SlotPages.SLOTS_SHIFT;
    long address = address(home);
    while (true) {
      for (long end = pages[page] + SlotPages.PAGE_BYTES; address < end; address += WORD_BYTES) {
        long word = OffHeap.word(address);
        if (word == EMPTY) {
          return true;
        }
        if (word >>> 40 == tag && word != REMOVED) {
          return false;
        }
      }
      page = page + 1 == pages.length ? 0 : page + 1;
      address = pages[page];
    }
  }

  /** Returns the slot's position if the candidate matches. Retries if the slot changes. */
  private static long accepted(long address, long seen, LinkKeyIndex.Candidate candidate) {
    long tag = seen >>> 40;
    long word = seen;
    while (word >>> 40 == tag && (word & POSITION_MASK) != 0) {
      long position = word & POSITION_MASK;
      if (candidate.isAt(position)) {
        return position;
      }
      long now = OffHeap.wordAcquire(address);
      if (now == word) {
        break;
      }
      word = now; // The entry was moved or removed during the check.
    }
    return LinkKeyIndex.NONE;
  }

  /** Reads the tag's home slot. Other threads than the writer may see any stale value. */
  long touch(long tag) {
    return capacity == 0 ? 0 : OffHeap.word(address(home(tag)));
  }

  boolean isFull() {
    return live + removed >= maxUsed;
  }

  /**
   * Returns whether enough entries were removed that a rebuild would speed up lookups or free
   * pages.
   */
  boolean isSparse() {
    return removed > capacity / 4 || (live < capacity / 4 && pages.length > 1);
  }

  int live() {
    return live;
  }

  int capacity() {
    return capacity;
  }

  long[] pages() {
    return pages;
  }

  /** Adds an entry. The shard must not be full. */
  void add(long word) {
    int home = home(word >>> 40);
    int page = home >>> SlotPages.SLOTS_SHIFT;
    long address = address(home);
    while (true) {
      for (long end = pages[page] + SlotPages.PAGE_BYTES; address < end; address += WORD_BYTES) {
        long existing = OffHeap.word(address);
        if (existing == EMPTY || existing == REMOVED) {
          OffHeap.setRelease(address, word);
          removed -= existing == REMOVED ? 1 : 0;
          live++;
          return;
        }
      }
      page = page + 1 == pages.length ? 0 : page + 1;
      address = pages[page];
    }
  }

  /** Replaces a slot value with one that has the same tag. Returns false if it is not found. */
  boolean move(long from, long to) {
    int slot = slotOf(from);
    if (slot < 0) {
      return false;
    }
    OffHeap.setRelease(address(slot), to);
    return true;
  }

  boolean remove(long word) {
    int slot = slotOf(word);
    if (slot < 0) {
      return false;
    }
    live--;
    if (OffHeap.word(address(next(slot))) == EMPTY) {
      OffHeap.setRelease(address(slot), EMPTY);
      for (int i = previous(slot); OffHeap.word(address(i)) == REMOVED; i = previous(i)) {
        OffHeap.setRelease(address(i), EMPTY);
        removed--;
      }
    } else {
      OffHeap.setRelease(address(slot), REMOVED);
      removed++;
    }
    return true;
  }

  private int slotOf(long word) {
    if (capacity == 0) {
      return -1;
    }
    int slot = home(word >>> 40);
    long address = address(slot);
    while (true) {
      long existing = OffHeap.word(address);
      if (existing == word) {
        return slot;
      }
      if (existing == EMPTY) {
        return -1;
      }
      slot = next(slot);
      address = next(address, slot);
    }
  }

  /** Fills a new, unpublished shard with all entries of another one. */
  void addAll(Shard old) {
    for (long page : old.pages) {
      for (int i = 0; i < SlotPages.PAGE_BYTES; i += WORD_BYTES) {
        long word = OffHeap.word(page + i);
        if (word != EMPTY && word != REMOVED) {
          addUnpublished(word, home(word >>> 40));
        }
      }
    }
  }

  /**
   * Fills a new, unpublished shard with values that are in slot order. Nearly every value is then
   * stored right after the previous one, which keeps branch prediction effective.
   */
  void addAll(long[] words, int count) {
    int rowStart = 0;
    int rowEnd = 0;
    for (int i = 0; i < count; i++) {
      long word = words[i];
      LinkKeyIndex.checkPosition(word & POSITION_MASK);
      int home = home(word >>> 40);
      int from = home < rowStart ? home : Math.max(home, rowEnd);
      int slot = addUnpublished(word, from == capacity ? 0 : from);
      boolean isAsExpected = home >= rowStart && slot == from;
      rowStart = isAsExpected && home <= rowEnd ? rowStart : slot;
      rowEnd = slot + 1;
    }
  }

  /** Stores the word in the first free slot at or after {@code from}, and returns that slot. */
  private int addUnpublished(long word, int from) {
    int slot = from;
    long address = address(slot);
    while (OffHeap.word(address) != EMPTY) {
      slot = next(slot);
      address = next(address, slot);
    }
    OffHeap.set(address, word);
    live++;
    return slot;
  }

  /**
   * Copies the entries in slot order. Returns the number of entries, or -1 if the buffer is too
   * small. Thread-safe.
   */
  int dump(MemorySegment into) {
    long capacityWords = into.byteSize() / WORD_BYTES;
    int count = 0;
    for (long page : pages) {
      for (int i = 0; i < SlotPages.PAGE_BYTES; i += WORD_BYTES) {
        long word = OffHeap.wordAcquire(page + i);
        if (word != EMPTY && word != REMOVED) {
          if (count == capacityWords) {
            return -1;
          }
          into.setAtIndex(ValueLayout.JAVA_LONG_UNALIGNED, count, word);
          count++;
        }
      }
    }
    return count;
  }

  private int home(long tag) {
    return (int) ((tag * capacity) >>> TAG_BITS);
  }

  private long address(int slot) {
    return pages[slot >>> SlotPages.SLOTS_SHIFT]
        + (long) (slot & (SlotPages.SLOTS - 1)) * WORD_BYTES;
  }

  private int next(int slot) {
    return slot + 1 == capacity ? 0 : slot + 1;
  }

  private int previous(int slot) {
    return slot == 0 ? capacity - 1 : slot - 1;
  }

  /**
   * Returns the address of {@code slot}, given the address of the previous slot. This relies on
   * pages being aligned to the page size.
   */
  private long next(long address, int slot) {
    long next = address + WORD_BYTES;
    return (next & (SlotPages.PAGE_BYTES - 1)) == 0 || slot == 0 ? address(slot) : next;
  }
}

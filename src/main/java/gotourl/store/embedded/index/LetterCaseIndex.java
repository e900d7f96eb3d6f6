package gotourl.store.embedded.index;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntConsumer;

/**
 * An off-heap hash table from the hash of a folded code to the {@link LetterCase}s in which it
 * exists. A slot takes 4 bytes and 82% to 90% of the slots are used, so an entry takes less than
 * five bytes.
 *
 * <pre>
 * hash    shard, 10 bits | tag, 20 bits | not used
 * slot    tag, 20 bits | letter case, 12 bits; 0 is an empty slot
 * </pre>
 *
 * There is one writer at a time, and any thread may read. Codes with the same 30 hash bits collide,
 * so the caller must verify each result.
 */
public final class LetterCaseIndex {

  private static final int SHARDS = 1 << 10;
  private static final int SHARD_SHIFT = 54;
  private static final int TAG_BITS = 20;
  private static final int TAG_SHIFT = SHARD_SHIFT - TAG_BITS;

  private static final int EMPTY = 0;

  /** Marks a deleted slot. The value is unambiguous because no entry has the letter case 0. */
  private static final int REMOVED = 1 << LetterCase.BITS;

  private static final VarHandle SLOT = ValueLayout.JAVA_INT.varHandle();

  private final AtomicReferenceArray<Shard> shards = new AtomicReferenceArray<>(SHARDS);
  private final AtomicLong bytes = new AtomicLong();

  public LetterCaseIndex() {
    Shard none = new Shard(0);
    for (int i = 0; i < SHARDS; i++) {
      shards.setPlain(i, none);
    }
    VarHandle.releaseFence();
  }

  /** Visits each letter case that may belong to this hash. Thread-safe and non-blocking. */
  public void find(long hash, IntConsumer found) {
    Shard shard = shards.getAcquire(shardOf(hash));
    int tag = tag(hash);
    for (int i = 0, slot = shard.home(tag); i < shard.capacity; i++, slot = shard.next(slot)) {
      int entry = shard.get(slot);
      if (entry == EMPTY) {
        return;
      }
      if (entry >>> LetterCase.BITS == tag && entry != REMOVED) {
        found.accept(entry & LetterCase.MASK);
      }
    }
  }

  /** Adds an entry unless it already exists. Only the writer may call this. */
  public void add(long hash, int letterCase) {
    int at = shardOf(hash);
    int entry = tag(hash) << LetterCase.BITS | letterCase;
    Shard shard = shards.getPlain(at);
    if (shard.slotOf(entry) >= 0) {
      return;
    }
    if (shard.used == shard.maxUsed) {
      Shard grown = shard.grown();
      shards.setRelease(at, grown);
      bytes.addAndGet((long) (grown.capacity - shard.capacity) * Integer.BYTES);
      shard = grown;
    }
    shard.add(entry);
  }

  /** Removes an entry if it exists. Only the writer may call this. */
  public void remove(long hash, int letterCase) {
    Shard shard = shards.getPlain(shardOf(hash));
    int slot = shard.slotOf(tag(hash) << LetterCase.BITS | letterCase);
    if (slot >= 0) {
      shard.set(slot, REMOVED);
      shard.live--;
    }
  }

  /** Returns the off-heap memory in use. Thread-safe. */
  public long bytes() {
    return bytes.get();
  }

  private static int shardOf(long hash) {
    return (int) (hash >>> SHARD_SHIFT);
  }

  private static int tag(long hash) {
    return (int) (hash >>> TAG_SHIFT) & ((1 << TAG_BITS) - 1);
  }

  /**
   * A fixed-capacity part of the table, using open addressing with linear probing. A full shard is
   * replaced by a larger copy. Lookups in progress continue to use the old shard, which is garbage
   * collected afterwards.
   */
  private static final class Shard {

    private static final int MIN_CAPACITY = 8;

    private final MemorySegment slots;
    private final int capacity;
    private final int maxUsed;

    // The number of non-empty slots, including tombstones. Only the writer thread accesses this
    // field and {@link #live}.
    private int used;
    private int live;

    Shard(int capacity) {
      this.capacity = capacity;
      this.maxUsed = capacity * 9 / 10;
      this.slots = Arena.ofAuto().allocate(ValueLayout.JAVA_INT, capacity);
    }

    int home(int tag) {
      return (int) (((long) tag * capacity) >>> TAG_BITS);
    }

    int next(int slot) {
      return slot + 1 == capacity ? 0 : slot + 1;
    }

    int get(int slot) {
      return (int) SLOT.getAcquire(slots, (long) slot * Integer.BYTES);
    }

    void set(int slot, int entry) {
      SLOT.setRelease(slots, (long) slot * Integer.BYTES, entry);
    }

    int slotOf(int wanted) {
      for (int i = 0, slot = home(wanted >>> LetterCase.BITS); i < capacity; i++) {
        int entry = get(slot);
        if (entry == wanted) {
          return slot;
        }
        if (entry == EMPTY) {
          return -1;
        }
        slot = next(slot);
      }
      return -1;
    }

    void add(int entry) {
      int slot = home(entry >>> LetterCase.BITS);
      int existing = get(slot);
      while (existing != EMPTY && existing != REMOVED) {
        slot = next(slot);
        existing = get(slot);
      }
      set(slot, entry);
      live++;
      used += existing == EMPTY ? 1 : 0;
    }

    /** Returns a copy without tombstones and with space for 10% more entries. */
    Shard grown() {
      Shard copy = new Shard(Math.max(MIN_CAPACITY, live * 10 / 9 * 11 / 10 + 2));
      for (int slot = 0; slot < capacity; slot++) {
        int entry = get(slot);
        if (entry != EMPTY && entry != REMOVED) {
          copy.add(entry);
        }
      }
      return copy;
    }
  }
}

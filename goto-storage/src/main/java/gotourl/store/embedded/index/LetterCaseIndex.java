package gotourl.store.embedded.index;

import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntConsumer;

/**
 * An off-heap hash table from the hash of a folded code to the {@link LetterCase}s in which it
 * exists. A slot takes 4 bytes and up to 90% of the slots are used, so an entry of a large table
 * takes about five bytes.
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

  private final SlabAllocator slabs = new SlabAllocator(this, SystemMemory.ofThisSystem());
  private final SlotPages pages = new SlotPages(slabs);
  private final AtomicReferenceArray<Shard> shards = new AtomicReferenceArray<>(SHARDS);

  /** A write-only field that prevents the JIT from optimizing away {@link #touch}. */
  @SuppressWarnings("UnusedVariable")
  private int touched;

  public LetterCaseIndex() {
    Shard none = new Shard(new long[0]);
    for (int i = 0; i < SHARDS; i++) {
      shards.setPlain(i, none);
    }
    VarHandle.releaseFence();
  }

  /**
   * Visits each letter case that may belong to this hash, possibly more than once. Thread-safe and
   * non-blocking.
   */
  public void find(long hash, IntConsumer found) {
    try {
      boolean isComplete;
      do {
        isComplete = tryFind(shardOf(hash), tag(hash), found);
      } while (!isComplete);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Returns false if the shard was replaced meanwhile, so that its pages may have been reused. */
  private boolean tryFind(int at, int tag, IntConsumer found) {
    Shard shard = shards.getAcquire(at);
    for (int i = 0, slot = shard.home(tag); i < shard.capacity; i++, slot = shard.next(slot)) {
      int entry = shard.get(slot);
      if (entry == EMPTY) {
        break;
      }
      if (entry >>> LetterCase.BITS == tag && entry != REMOVED) {
        if (shards.getAcquire(at) != shard) {
          return false;
        }
        found.accept(entry & LetterCase.MASK);
      }
    }
    return shards.getAcquire(at) == shard;
  }

  /** Prefetches the slots that an {@link #add} of this hash will read. */
  public void touch(long hash) {
    try {
      Shard shard = shards.getAcquire(shardOf(hash));
      if (shard.capacity > 0) {
        int home = shard.home(tag(hash));
        // Most probes of a nearly full table continue in the next cache line.
        int later = Math.min(home + Shard.LINE_SLOTS, shard.capacity - 1);
        touched ^= OffHeap.intAt(shard.address(home)) ^ OffHeap.intAt(shard.address(later));
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Adds an entry unless it already exists. Only the writer may call this. */
  public void add(long hash, int letterCase) {
    int at = shardOf(hash);
    int entry = tag(hash) << LetterCase.BITS | letterCase;
    try {
      Shard shard = shards.getPlain(at);
      if (shard.used < shard.maxUsed) {
        shard.add(entry);
      } else if (shard.slotOf(entry) < 0) {
        rebuild(at).add(entry);
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Replaces a shard with a copy that has no tombstones, and space for 10% more entries. */
  private Shard rebuild(int at) {
    Shard old = shards.getPlain(at);
    int slots = old.live * 10 / 9 * 11 / 10 + 2;
    Shard grown = new Shard(pages.allocate(Math.ceilDiv(slots, Shard.PAGE_SLOTS)));
    grown.addAll(old);
    shards.setRelease(at, grown);
    VarHandle.fullFence(); // Readers must see the new shard before any old page is reused.
    pages.release(old.pages);
    return grown;
  }

  /** Removes an entry if it exists. Only the writer may call this. */
  public void remove(long hash, int letterCase) {
    try {
      Shard shard = shards.getPlain(shardOf(hash));
      int slot = shard.slotOf(tag(hash) << LetterCase.BITS | letterCase);
      if (slot >= 0) {
        shard.set(slot, REMOVED);
        shard.live--;
        if (shard.live < shard.capacity / 4 && shard.pages.length > 1) {
          var _ = rebuild(shardOf(hash));
          pages.discardReleased();
        }
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Returns the off-heap memory in use. Thread-safe. */
  public long bytes() {
    return slabs.bytes();
  }

  private static int shardOf(long hash) {
    return (int) (hash >>> SHARD_SHIFT);
  }

  private static int tag(long hash) {
    return (int) (hash >>> TAG_SHIFT) & ((1 << TAG_BITS) - 1);
  }

  /** A fixed-capacity part of the table, using open addressing with linear probing. */
  private static final class Shard {

    static final int PAGE_SLOTS = SlotPages.PAGE_BYTES / Integer.BYTES;
    static final int LINE_SLOTS = 64 / Integer.BYTES;

    private final long[] pages;
    private final int capacity;
    private final int maxUsed;

    // The number of non-empty slots, including tombstones. Only the writer thread accesses this
    // field and {@link #live}.
    private int used;
    private int live;

    Shard(long[] pages) {
      this.pages = pages;
      this.capacity = pages.length * PAGE_SLOTS;
      this.maxUsed = capacity * 9 / 10;
    }

    int home(int tag) {
      return (int) (((long) tag * capacity) >>> TAG_BITS);
    }

    int next(int slot) {
      return slot + 1 == capacity ? 0 : slot + 1;
    }

    int get(int slot) {
      return OffHeap.intAcquire(address(slot));
    }

    void set(int slot, int entry) {
      OffHeap.setIntRelease(address(slot), entry);
    }

    private long address(int slot) {
      return pages[slot / PAGE_SLOTS] + (long) (slot % PAGE_SLOTS) * Integer.BYTES;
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

    /** Adds an entry unless it exists. The shard must have an empty slot. */
    void add(int entry) {
      int home = home(entry >>> LetterCase.BITS);
      long reusable = 0;
      int page = home / PAGE_SLOTS;
      long address = address(home);
      while (true) {
        for (long end = pages[page] + SlotPages.PAGE_BYTES;
            address < end;
            address += Integer.BYTES) {
          int existing = OffHeap.intAt(address);
          if (existing == entry) {
            return;
          }
          if (existing == EMPTY) {
            OffHeap.setIntRelease(reusable == 0 ? address : reusable, entry);
            live++;
            used += reusable == 0 ? 1 : 0;
            return;
          }
          if (existing == REMOVED && reusable == 0) {
            reusable = address;
          }
        }
        page = page + 1 == pages.length ? 0 : page + 1;
        address = pages[page];
      }
    }

    /** Fills a new, unpublished shard with all entries of another one. */
    void addAll(Shard old) {
      BitSet filled = new BitSet(capacity); // It finds a free slot without probing.
      for (long page : old.pages) {
        for (int i = 0; i < SlotPages.PAGE_BYTES; i += Integer.BYTES) {
          int entry = OffHeap.intAt(page + i);
          if (entry != EMPTY && entry != REMOVED) {
            int slot = filled.nextClearBit(home(entry >>> LetterCase.BITS));
            slot = slot < capacity ? slot : filled.nextClearBit(0);
            filled.set(slot);
            set(slot, entry);
          }
        }
      }
      live = old.live;
      used = old.live;
    }
  }
}

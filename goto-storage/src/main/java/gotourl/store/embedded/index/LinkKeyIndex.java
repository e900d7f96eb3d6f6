package gotourl.store.embedded.index;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * An off-heap hash table from the hash of a key (domain and short code) to the position of its
 * journal frame. Each slot takes 8 bytes, and 64% to 80% of the slots are in use.
 *
 * <p>One thread writes, and any thread may read. The top 9 bits of the hash select one of 512
 * shards, and the next 24 bits are stored in the slot as a tag. Shards grow by 25%, at staggered
 * times. The {@link Candidate} reads the journal to tell apart keys that share these 33 bits.
 *
 * <p>A resized shard is built separately and published with one write. A hit in the old shard is
 * still correct, because it was valid when the lookup began. A miss may be wrong, because another
 * shard may have reused the old pages, so the reader retries if the shard has been replaced.
 */
public final class LinkKeyIndex {

  public static final long NONE = -1;

  /**
   * The number of shards. With 10 million links, growing one shard copies only 20,000 slots, and
   * the list of shards is still small.
   */
  public static final int SHARDS = 512;

  /** The lowest valid position. 0 marks an empty slot, and no frame starts at offset 0. */
  public static final long MIN_POSITION = 1;

  static final long MAX_POSITION = Shard.POSITION_MASK;

  private static final int SHARD_SHIFT = 55;
  private static final int TAG_SHIFT = SHARD_SHIFT - Shard.TAG_BITS;
  private static final double GROWTH = 1.25;
  private static final Shard EMPTY_SHARD = new Shard(new long[0]);

  private final SlabAllocator slabs;
  private final SlotPages pages;
  private final AtomicReferenceArray<Shard> shards = new AtomicReferenceArray<>(SHARDS);
  private final AtomicLong size = new AtomicLong();

  /** A write-only field that prevents the JIT from optimizing away {@link #touch}. */
  @SuppressWarnings("UnusedVariable")
  private long touched;

  public interface Candidate {
    /**
     * Returns whether the frame has the key. A lookup may test several positions, including stale
     * ones, and returns the last match.
     */
    boolean isAt(long position);
  }

  public LinkKeyIndex() {
    this(SystemMemory.ofThisSystem());
  }

  LinkKeyIndex(SystemMemory memory) {
    slabs = new SlabAllocator(this, memory);
    pages = new SlotPages(slabs);
    for (int i = 0; i < SHARDS; i++) {
      shards.setPlain(i, EMPTY_SHARD);
    }
    VarHandle.releaseFence();
  }

  /** Returns the key's position, or {@link #NONE}. Thread-safe and non-blocking. */
  public long find(long hash, Candidate candidate) {
    int at = shardOf(hash);
    Shard shard = shards.getAcquire(at);
    try {
      while (true) {
        long position = shard.find(tag(hash), candidate);
        if (position != NONE) {
          return position;
        }
        // Old pages are reused only after the new shard is published (see the fence in rebuild). If
        // the lookup above read reused pages, this read is guaranteed to see the new shard.
        Shard now = shards.getAcquire(at);
        if (now == shard) {
          return NONE;
        }
        shard = now;
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Reads the position in the first slot that each key can occupy. That is often the key's own
   * frame, but it can be another frame, a stale position or 0. Thread-safe.
   */
  public void guessPositions(long[] hashes, long[] positions, int count) {
    try {
      for (int i = 0; i < count; i++) {
        positions[i] =
            shards.getAcquire(shardOf(hashes[i])).touch(tag(hashes[i])) & Shard.POSITION_MASK;
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Returns true if no key has this hash. Only the writer thread may call this method. */
  public boolean hasNone(long hash) {
    try {
      return shards.getPlain(shardOf(hash)).hasNone(tag(hash));
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Prefetches a key's slot into the CPU cache. The writer thread calls this method for every key
   * in a batch before it starts adding the keys.
   */
  public void touch(long hash) {
    try {
      touched ^= shards.getPlain(shardOf(hash)).touch(tag(hash));
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Adds a key that is not in the index yet. Only the writer may call this. */
  public void add(long hash, long position) {
    try {
      checkPosition(position);
      int at = shardOf(hash);
      Shard shard = shards.getPlain(at);
      if (shard.isFull()) {
        shard = rebuild(at, 1);
      }
      shard.add(Shard.word(tag(hash), position));
      size.setRelease(size.getPlain() + 1);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Changes a key's position. Returns false if the key was not at {@code from}. Only the writer
   * thread may call this method.
   */
  public boolean move(long hash, long from, long to) {
    try {
      checkPosition(from);
      checkPosition(to);
      long tag = tag(hash);
      boolean moved =
          shards.getPlain(shardOf(hash)).move(Shard.word(tag, from), Shard.word(tag, to));
      return moved;
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Removes a key. Returns false if the key was not at this position. Only the writer thread may
   * call this method.
   */
  public boolean remove(long hash, long position) {
    try {
      checkPosition(position);
      int at = shardOf(hash);
      Shard shard = shards.getPlain(at);
      if (!shard.remove(Shard.word(tag(hash), position))) {
        return false;
      }
      size.setRelease(size.getPlain() - 1);
      if (shard.isSparse() && rebuild(at, 0).capacity() < shard.capacity()) {
        pages.discardReleased();
      }
      return true;
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  public long size() {
    return size.getAcquire();
  }

  /** Returns the amount of memory allocated from the operating system. Thread-safe. */
  public long bytes() {
    return slabs.bytes();
  }

  /** Returns the buffer size, in longs, that a dump of this shard needs now. Thread-safe. */
  public int maxWords(int shard) {
    return shards.getAcquire(shard).capacity();
  }

  /**
   * Copies the 64-bit slot values of a shard, in the order that {@link #load} expects. Returns the
   * number of values copied, or -1 if the shard has outgrown the buffer. Thread-safe.
   *
   * <p>Entries that exist during the whole dump are included exactly once. A key that is removed
   * and re-added in the meantime may be included at both positions. Replaying the removal then
   * deletes one of the two entries.
   */
  public int dump(int at, MemorySegment into) {
    Shard shard = shards.getAcquire(at);
    try {
      while (true) {
        int count = shard.dump(into);
        Shard now = shards.getAcquire(at);
        if (now == shard) {
          return count;
        }
        shard = now;
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Fills an empty shard with the slot values from {@link #dump}. Several threads may load
   * different shards at once, but the writer thread must wait until they have finished.
   */
  public void load(int at, long[] words, int count) {
    if (shards.getAcquire(at) != EMPTY_SHARD) {
      throw new IllegalStateException("shard " + at + " has already been loaded");
    }
    Shard shard = new Shard(pages.allocate(pagesFor(at, count)));
    shard.addAll(words, count);
    shards.setRelease(at, shard);
    size.addAndGet(count);
  }

  /**
   * Copies the live entries to a new shard with space for {@code more} entries. The shard may
   * shrink if many were removed. An extra eighth is left free, so that rebuilds stay infrequent.
   */
  private Shard rebuild(int at, int more) {
    Shard old = shards.getPlain(at);
    long entries = old.live() + (long) more;
    Shard grown = new Shard(pages.allocate(pagesFor(at, entries + entries / 8)));
    grown.addAll(old);
    shards.setRelease(at, grown);
    VarHandle.fullFence(); // Readers must see the new shard before any old page is reused.
    pages.release(old.pages());
    return grown;
  }

  /**
   * Returns the number of pages that a shard needs. Capacities grow in 25% steps, which are
   * staggered across the shards so that they do not all fill up at the same time.
   */
  static int pagesFor(int shard, long entries) {
    double size = Math.pow(GROWTH, (double) shard / SHARDS);
    while (Shard.maxUsed((int) Math.round(size)) < entries) {
      size *= GROWTH;
    }
    return (int) Math.round(size);
  }

  static void checkPosition(long position) {
    if (position < MIN_POSITION || position > MAX_POSITION) {
      throw new IllegalArgumentException("invalid frame position: " + position);
    }
  }

  private static int shardOf(long hash) {
    return (int) (hash >>> SHARD_SHIFT);
  }

  private static long tag(long hash) {
    return (hash >>> TAG_SHIFT) & ((1 << Shard.TAG_BITS) - 1);
  }
}

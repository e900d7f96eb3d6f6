package gotourl.store.embedded.index;

import static gotourl.store.embedded.index.SlabAllocator.SLAB_BYTES;

import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An off-heap array from link numbers to 64-bit entries, where 0 means no entry. It is lock-free,
 * with one writer and any number of readers.
 *
 * <p>Link numbers are nearly consecutive, so a chunked array works well. Chunks without entries are
 * not allocated. A chunk with few entries becomes a {@link SparseArray}, so that some long-lived
 * links do not keep the memory of the deleted ones around them. Its slab is then reused, so a
 * reader retries if the chunks have changed during its read.
 */
@SuppressWarnings("ReferenceEquality") // The directory is copied on every change.
public final class NumberIndex implements ReleasedNumbers {

  /** A chunk is as large as a slab. */
  static final int CHUNK_SHIFT = 18;

  private static final int CHUNK = 1 << CHUNK_SHIFT;

  /**
   * Limits the chunk directory to 8 MiB, which still covers far more links than the journal can
   * hold.
   */
  public static final long MAX_NUMBER = ((1L << 20) << CHUNK_SHIFT) - 1;

  private static final long NO_SLAB = 0;

  /** Has either a slab with all entries, or a sparse array. */
  private static final class Chunk {
    final long slab;
    final @Nullable SparseArray sparse;

    /** Only the writer accesses this field. */
    int entries;

    Chunk(long slab, @Nullable SparseArray sparse, int entries) {
      this.slab = slab;
      this.sparse = sparse;
      this.entries = entries;
    }

    long get(int index) {
      return sparse == null ? OffHeap.wordAcquire(address(index)) : sparse.get(index);
    }

    long address(int index) {
      return slab + (long) index * OffHeap.WORD_BYTES;
    }

    boolean isWasteful() {
      return entries <= (sparse == null ? CHUNK / 4 : sparse.size() / 2);
    }

    BitSet used() {
      if (sparse != null) {
        return sparse.nonZero(0, CHUNK);
      }
      BitSet used = new BitSet();
      for (int i = 0; i < CHUNK && entries > 0; i++) {
        if (OffHeap.word(address(i)) != 0) {
          used.set(i);
        }
      }
      return used;
    }
  }

  private final SlabAllocator slabs = new SlabAllocator(this, SystemMemory.ofThisSystem());
  private final WordHeap sparseArrays = new WordHeap();

  /** The slabs of replaced chunks, which are filled with zeros. */
  private final Deque<Long> spareSlabs = new ArrayDeque<>();

  /** The directory, which has null for a chunk that is not allocated. It is copied on write. */
  private volatile @Nullable Chunk[] chunks = new Chunk[0];

  private volatile long end;
  private volatile int revision;

  /** Sets an entry. Only the writer may call this. */
  public void put(long number, long entry) {
    try {
      if (number < 0 || number > MAX_NUMBER) {
        throw new IllegalArgumentException("invalid link number: " + number);
      }
      int index = indexOf(number);
      Chunk chunk = chunkOf(chunks, number);
      long old = chunk == null ? 0 : chunk.get(index);
      if (old != entry) {
        if (chunk == null || chunk.sparse == null || !chunk.sparse.trySet(index, entry)) {
          chunk = dense(number);
          OffHeap.setRelease(chunk.address(index), entry);
        }
        chunk.entries += (entry == 0 ? 0 : 1) - (old == 0 ? 0 : 1);
      }
      raiseEnd(number);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Sets the entries of consecutive unused numbers within one chunk. Only the writer may call this.
   */
  public void load(long first, long[] entries, int count) {
    try {
      long last = first + count - 1;
      if (first < 0 || last > MAX_NUMBER || first >>> CHUNK_SHIFT != last >>> CHUNK_SHIFT) {
        throw new IllegalArgumentException(first + " to " + last + " are not in one chunk");
      }
      int used = 0;
      for (int i = 0; i < count; i++) {
        used += entries[i] == 0 ? 0 : 1;
      }
      if (used > 0) {
        Chunk chunk = dense(first);
        OffHeap.write(entries, count, chunk.address(indexOf(first)));
        chunk.entries += used;
      }
      raiseEnd(last); // Raising the end makes the new entries visible to readers.
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Frees the memory of removed entries. Only the writer may call this. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // There is one writer.
  public void shrink() {
    try {
      for (int at = 0; at < chunks.length && isBeforeLast(at); at++) {
        long slab = shrink(at);
        if (slab != NO_SLAB) {
          FreePages.discard(slab, SLAB_BYTES);
        }
      }
      revision++;
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Replaces a wasteful chunk. If that frees a slab, returns it for the caller to clear. */
  private long shrink(int at) {
    Chunk old = chunks[at];
    if (old == null || !old.isWasteful()) {
      return NO_SLAB;
    }
    BitSet used = old.used();
    replace(
        at,
        used.isEmpty()
            ? null
            : new Chunk(
                NO_SLAB, new SparseArray(sparseArrays, CHUNK, used, old::get), old.entries));
    if (old.sparse == null) {
      spareSlabs.push(old.slab);
      slabs.countIdle(SLAB_BYTES);
    }
    return old.slab;
  }

  /** Returns the number's chunk, after giving it a slab if it has none. */
  private Chunk dense(long number) {
    Chunk old = chunkOf(chunks, number);
    return old != null && old.sparse == null ? old : expand((int) (number >>> CHUNK_SHIFT), old);
  }

  private Chunk expand(int at, @Nullable Chunk old) {
    if (at >= chunks.length && chunks.length > 0) {
      // Recovery thus needs only one slab for a long series of nearly empty chunks.
      long slab = shrink(chunks.length - 1);
      if (slab != NO_SLAB) {
        OffHeap.clear(slab, SLAB_BYTES);
      }
    }
    Chunk chunk = new Chunk(takeSlab(), null, old == null ? 0 : old.entries);
    if (old != null) {
      old.used().stream().forEach(index -> OffHeap.set(chunk.address(index), old.get(index)));
    }
    replace(at, chunk);
    return chunk;
  }

  private long takeSlab() {
    if (spareSlabs.isEmpty()) {
      return slabs.allocate();
    }
    slabs.countIdle(-SLAB_BYTES);
    return spareSlabs.pop();
  }

  private void replace(int at, @Nullable Chunk chunk) {
    @Nullable Chunk[] next = Arrays.copyOf(chunks, Math.max(at + 1, chunks.length));
    Chunk old = next[at];
    next[at] = chunk;
    chunks = next;
    VarHandle.fullFence(); // Readers must see the new chunk before the old one is cleared.
    if (old != null && old.sparse != null) {
      old.sparse.free();
    }
  }

  private void raiseEnd(long number) {
    if (number >= end) {
      end = number + 1;
    }
  }

  /** Returns the entry for any number, or 0 if there is none. Thread-safe. */
  public long get(long number) {
    try {
      while (true) {
        @Nullable Chunk[] all = chunks;
        Chunk chunk = chunkOf(all, number);
        long entry = chunk == null ? 0 : chunk.get(indexOf(number));
        if (all == chunks) {
          return entry;
        }
      }
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  @Override
  public boolean isThinned(long number) {
    if (!isBeforeLast(number >>> CHUNK_SHIFT)) {
      return false;
    }
    Chunk chunk = chunkOf(chunks, number);
    return chunk == null || chunk.sparse != null;
  }

  @Override
  public boolean isReleased(long number) {
    return isThinned(number) && get(number) == 0;
  }

  @Override
  public Optional<BitSet> remaining(long first, int count) {
    while (isBeforeLast(first >>> CHUNK_SHIFT)) {
      @Nullable Chunk[] all = chunks;
      Chunk chunk = chunkOf(all, first);
      Optional<BitSet> found =
          chunk == null
              ? Optional.of(new BitSet())
              : Optional.ofNullable(chunk.sparse).map(each -> each.nonZero(indexOf(first), count));
      if (all == chunks) {
        return found;
      }
    }
    return Optional.empty();
  }

  @Override
  public int revision() {
    return revision;
  }

  /** Returns whether a chunk precedes the one to which new links are added. */
  private boolean isBeforeLast(long at) {
    return at < (end - 1) >> CHUNK_SHIFT;
  }

  /**
   * Returns the first number from {@code number} on whose chunk is allocated, or a number beyond
   * all entries. Thread-safe.
   */
  public long skipUnallocated(long number) {
    @Nullable Chunk[] all = chunks;
    long at = number >>> CHUNK_SHIFT;
    while (at < all.length && all[(int) at] == null) {
      at++;
    }
    return Math.max(number, at << CHUNK_SHIFT);
  }

  /** Returns one more than the highest number that was ever set. Thread-safe. */
  public long end() {
    return end;
  }

  /** Returns the amount of memory allocated from the operating system. Thread-safe. */
  public long bytes() {
    return slabs.bytes() + sparseArrays.bytes();
  }

  private static @Nullable Chunk chunkOf(@Nullable Chunk[] all, long number) {
    long at = number >>> CHUNK_SHIFT;
    return at < all.length ? all[(int) at] : null;
  }

  private static int indexOf(long number) {
    return (int) number & (CHUNK - 1);
  }
}

package gotourl.store.embedded.index;

import java.lang.ref.Reference;
import java.util.Arrays;

/**
 * An off-heap array from link numbers to 64-bit entries, where 0 means no entry. It is lock-free,
 * with one writer and any number of readers.
 *
 * <p>Link numbers are nearly consecutive, so a chunked array works well. Chunks without entries are
 * not allocated, and sparse chunks use only the memory pages that hold their entries.
 */
public final class NumberIndex {

  /** A chunk is as large as a slab. */
  static final int CHUNK_SHIFT = 18;

  private static final int CHUNK = 1 << CHUNK_SHIFT;

  /**
   * Limits the chunk directory to 8 MiB, which still covers far more links than the journal can
   * hold.
   */
  public static final long MAX_NUMBER = ((1L << 20) << CHUNK_SHIFT) - 1;

  private final SlabAllocator slabs = new SlabAllocator(this, SystemMemory.ofThisSystem());

  /**
   * The address of each chunk, or 0 if the chunk is not allocated. The array is copied on write.
   */
  private volatile long[] chunks = new long[0];

  private volatile long end;

  /** Sets an entry. Only the writer may call this. */
  public void put(long number, long entry) {
    try {
      if (number < 0 || number > MAX_NUMBER) {
        throw new IllegalArgumentException("invalid link number: " + number);
      }
      long chunk = chunkOf(number);
      if (chunk == 0 && entry != 0) {
        chunk = addChunk(number);
      }
      if (chunk != 0) {
        OffHeap.setRelease(address(chunk, number), entry);
      }
      raiseEnd(number);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Sets the entries of consecutive numbers within one chunk. Only the writer may call this. */
  public void load(long first, long[] entries, int count) {
    try {
      long last = first + count - 1;
      if (first < 0 || last > MAX_NUMBER || first >>> CHUNK_SHIFT != last >>> CHUNK_SHIFT) {
        throw new IllegalArgumentException(first + " to " + last + " are not in one chunk");
      }
      long chunk = chunkOf(first);
      if (chunk == 0) {
        chunk = addChunk(first);
      }
      for (int i = 0; i < count; i++) {
        OffHeap.set(address(chunk, first + i), entries[i]);
      }
      raiseEnd(last); // Raising the end makes the new entries visible to readers.
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  private long chunkOf(long number) {
    int at = (int) (number >>> CHUNK_SHIFT);
    return at < chunks.length ? chunks[at] : 0;
  }

  private long addChunk(long number) {
    int at = (int) (number >>> CHUNK_SHIFT);
    long[] more = Arrays.copyOf(chunks, Math.max(at + 1, chunks.length));
    more[at] = slabs.allocate();
    chunks = more;
    return more[at];
  }

  private void raiseEnd(long number) {
    if (number >= end) {
      end = number + 1;
    }
  }

  /** Returns the entry for any number, or 0 if there is none. Thread-safe. */
  public long get(long number) {
    try {
      long[] all = chunks;
      long at = number >>> CHUNK_SHIFT;
      if (at >= all.length || number < 0) {
        return 0;
      }
      long chunk = all[(int) at];
      return chunk == 0 ? 0 : OffHeap.wordAcquire(address(chunk, number));
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /**
   * Returns the first number from {@code number} on whose chunk is allocated, or a number beyond
   * all entries. Thread-safe.
   */
  public long skipUnallocated(long number) {
    long[] all = chunks;
    long at = number >>> CHUNK_SHIFT;
    while (at < all.length && all[(int) at] == 0) {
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
    return slabs.bytes();
  }

  private static long address(long chunk, long number) {
    return chunk + (number & (CHUNK - 1)) * OffHeap.WORD_BYTES;
  }
}

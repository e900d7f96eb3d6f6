package gotourl.store.embedded.index;

import java.lang.ref.Reference;

/**
 * Stores arrays of longs off the heap. Their sizes are rounded up by at most an eighth, and the
 * room of a freed array goes to the next one of its size. Not thread-safe.
 */
public final class WordHeap {
  public static final int MAX_WORDS = SlabAllocator.SLAB_BYTES / Long.BYTES;

  /** The number of sizes between one power of two and the next, as a power of two. */
  private static final int STEP_BITS = 3;

  private static final long NO_ADDRESS = 0;

  private final SlabAllocator slabs = new SlabAllocator(this, SystemMemory.ofThisSystem());

  /** The first free array of each size. The first word of a free array points to the next one. */
  private final long[] free = new long[sizeClass(MAX_WORDS) + 1];

  private long next;
  private long slabEnd;
  private long usedWords;

  /** Copies an array of at most {@link #MAX_WORDS} words, and returns the address of the copy. */
  public long add(long[] words) {
    if (words.length > MAX_WORDS) {
      throw new IllegalArgumentException(words.length + " words do not fit in a slab");
    }
    try {
      long address = allocate(words.length);
      OffHeap.write(words, words.length, address);
      usedWords += capacity(words.length);
      return address;
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  private long allocate(int words) {
    long address = free[sizeClass(words)];
    if (address != NO_ADDRESS) {
      free[sizeClass(words)] = OffHeap.word(address);
      return address;
    }
    long bytes = (long) capacity(words) * Long.BYTES;
    if (bytes > slabEnd - next) {
      next = slabs.allocate();
      slabEnd = next + SlabAllocator.SLAB_BYTES;
    }
    next += bytes;
    return next - bytes;
  }

  /** Copies the array at this address to the start of {@code into}. */
  public void read(long address, int words, long[] into) {
    try {
      OffHeap.read(address, into, words);
    } finally {
      Reference.reachabilityFence(this);
    }
  }

  /** Frees an array that {@link #add} has returned. */
  public void free(long address, int words) {
    OffHeap.set(address, free[sizeClass(words)]);
    free[sizeClass(words)] = address;
    usedWords -= capacity(words);
  }

  /** Returns whether moving the arrays to a new heap would free more than half of the memory. */
  public boolean isMostlyFree() {
    return bytes() > 2 * usedWords * Long.BYTES + SlabAllocator.SLAB_BYTES;
  }

  /** Frees all memory at once. No address may be used afterwards. */
  public void release() {
    slabs.release();
  }

  /** Returns the amount of memory allocated from the operating system. Thread-safe. */
  public long bytes() {
    return slabs.bytes();
  }

  private static int capacity(int words) {
    int step = 1 << stepShift(words);
    return Math.max(1, Math.ceilDiv(words, step)) * step;
  }

  private static int sizeClass(int words) {
    int capacity = capacity(words);
    int shift = stepShift(capacity);
    return (shift << STEP_BITS) + (capacity >> shift);
  }

  private static int stepShift(int words) {
    return Math.max(0, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(words) - STEP_BITS);
  }
}

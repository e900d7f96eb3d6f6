package gotourl.store.embedded.index;

import java.util.Arrays;

/**
 * Allocates the pages of a hash table's shards from slabs. A page that a shard no longer needs is
 * reused by the next shard that grows, so growth leaves no holes. Readers may still be reading such
 * a page, which {@link LinkKeyIndex#find} and {@link LetterCaseIndex#find} detect.
 *
 * <p>Pages are 4 KiB, which matches the operating system's page size. The page addresses then take
 * only 0.02 bytes of heap per link. Above about a million links, even the smallest shards can grow
 * by a quarter in whole pages.
 */
final class SlotPages {

  static final int PAGE_BYTES = 4096;
  static final int SLOTS_SHIFT = 9;
  static final int SLOTS = 1 << SLOTS_SHIFT;

  private final SlabAllocator slabs;

  // The unused part of the current slab is [nextFresh, endFresh).
  private long nextFresh;
  private long endFresh;

  /** A stack of released pages. A free list inside the pages would corrupt concurrent reads. */
  private long[] free = new long[64];

  private int freeCount;

  /** The number of pages at the bottom of the stack that have been discarded. */
  private int discarded;

  SlotPages(SlabAllocator slabs) {
    this.slabs = slabs;
  }

  /** Allocates {@code count} zeroed pages, or throws without allocating any if memory runs out. */
  synchronized long[] allocate(int count) {
    long[] taken = new long[count];
    int got = 0;
    try {
      while (got < count) {
        taken[got] = allocate();
        got++;
      }
    } catch (OutOfMemoryError e) {
      release(Arrays.copyOf(taken, got));
      throw e;
    }
    for (long page : taken) {
      OffHeap.clear(page, PAGE_BYTES);
    }
    return taken;
  }

  private long allocate() {
    if (freeCount > 0) {
      if (discarded == freeCount) {
        discarded--;
        slabs.countIdle(-PAGE_BYTES);
      }
      return free[--freeCount];
    }
    if (nextFresh == endFresh) {
      nextFresh = slabs.allocate();
      endFresh = nextFresh + SlabAllocator.SLAB_BYTES;
    }
    long page = nextFresh;
    nextFresh += PAGE_BYTES;
    return page;
  }

  synchronized void release(long[] pages) {
    if (freeCount + pages.length > free.length) {
      free = Arrays.copyOf(free, Math.max(2 * free.length, freeCount + pages.length));
    }
    System.arraycopy(pages, 0, free, freeCount, pages.length);
    freeCount += pages.length;
  }

  /** Returns the released pages to the operating system, after a shard has shrunk. */
  synchronized void discardReleased() {
    for (; discarded < freeCount; discarded++) {
      FreePages.discard(free[discarded], PAGE_BYTES);
      slabs.countIdle(PAGE_BYTES);
    }
  }
}

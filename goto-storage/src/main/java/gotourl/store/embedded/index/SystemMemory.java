package gotourl.store.embedded.index;

import java.lang.foreign.Arena;

/** Allocates large blocks of off-heap memory from the operating system. Not thread-safe. */
sealed interface SystemMemory permits LinuxMemory, SystemMemory.OfArena {

  /** Uses system calls on Linux, and an arena elsewhere. */
  @SuppressWarnings("MustBeClosedChecker") // The arena is closed when the memory is released.
  static SystemMemory ofThisSystem() {
    return LinuxMemory.isSupported() ? new LinuxMemory() : new OfArena(Arena.ofShared());
  }

  /** Allocates zeroed memory and returns its address. */
  long allocate(long bytes);

  /** Frees all allocated memory. Call this only when no reader can access it anymore. */
  void release();

  /** Allocates from an arena, which clears each slab and so causes pauses. */
  record OfArena(Arena arena) implements SystemMemory {

    @Override
    public long allocate(long bytes) {
      return arena.allocate(bytes, SlotPages.PAGE_BYTES).address();
    }

    @Override
    public void release() {
      arena.close();
    }
  }
}

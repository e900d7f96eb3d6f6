package gotourl.store.embedded.index;

import java.lang.ref.Cleaner;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Allocates zeroed memory from the operating system in slabs. Memory is not released while its
 * owner is reachable: a late reader may read outdated words, but never an unmapped address. When
 * the owner is garbage collected, all its memory is released.
 */
final class SlabAllocator {

  /** A slab is large enough to keep system calls rare, and small enough to waste little memory. */
  static final int SLAB_BYTES = 2 << 20;

  private static final Cleaner CLEANER = Cleaner.create();

  private final SystemMemory memory;
  private final Cleaner.Cleanable cleanable;
  private final AtomicLong bytes = new AtomicLong();

  /** Creates an allocator whose slabs are freed when {@code owner} is garbage collected. */
  SlabAllocator(Object owner, SystemMemory memory) {
    this.memory = memory;
    cleanable = CLEANER.register(owner, memory::release);
  }

  /** Returns the address of a new slab. Not thread-safe. */
  long allocate() {
    long address = memory.allocate(SLAB_BYTES);
    bytes.addAndGet(SLAB_BYTES);
    return address;
  }

  /** Leaves unused memory out of {@link #bytes}, or counts it again if the amount is negative. */
  void countIdle(long idleBytes) {
    bytes.addAndGet(-idleBytes);
  }

  /** Frees all slabs at once. The owner must know that no reader is left. */
  void release() {
    cleanable.clean();
  }

  long bytes() {
    return bytes.get();
  }
}

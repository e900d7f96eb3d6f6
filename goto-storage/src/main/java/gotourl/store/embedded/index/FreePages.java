package gotourl.store.embedded.index;

import java.lang.foreign.MemorySegment;

/** Gives unused off-heap memory back without unmapping it, so that a late reader cannot crash. */
public final class FreePages {

  private FreePages() {}

  /**
   * Fills the memory with zeros. On Linux, its whole pages then take no RAM until they are written
   * again.
   */
  public static void discard(MemorySegment memory) {
    memory.fill((byte) 0);
    if (LinuxMemory.isSupported()) {
      LinuxMemory.discard(memory.address(), memory.byteSize());
    }
  }

  static void discard(long address, long bytes) {
    discard(OffHeap.slice(address, bytes));
  }
}

package gotourl.store.embedded.index;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads and writes off-heap memory by absolute address.
 *
 * <p>It uses one memory segment that covers all addresses and is held in a constant. So the
 * compiler knows its bounds and that it never closes, and an access is a single instruction, as
 * with an array. Separate segments would first have to be loaded from the heap, which is one more
 * cache miss in every find. The price is that addresses are not checked: only the indexes of this
 * package may use this class, and they never release memory that is still reachable.
 */
final class OffHeap {

  static final int WORD_BYTES = Long.BYTES;

  @SuppressWarnings("restricted") // The jar's manifest and the launch script enable native access.
  private static final MemorySegment EVERYTHING = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

  /** Holds the segments that the static initializer creates to preload their classes. */
  @SuppressWarnings("UnusedVariable")
  private static final List<MemorySegment> LOADED;

  private static final VarHandle WORD = ValueLayout.JAVA_LONG.varHandle();
  private static final VarHandle INT = ValueLayout.JAVA_INT.varHandle();

  static {
    // Load the heap and mapped MemorySegment classes now. Loading them later would deoptimize all
    // compiled code that accesses a segment, and slow down writes for half a second.
    LOADED =
        List.of(
            MemorySegment.ofArray(new byte[0]),
            MemorySegment.ofArray(new long[0]),
            MemorySegment.ofBuffer(ByteBuffer.allocateDirect(1)));
  }

  private OffHeap() {}

  static long word(long address) {
    return (long) WORD.get(EVERYTHING, address);
  }

  static long wordAcquire(long address) {
    return (long) WORD.getAcquire(EVERYTHING, address);
  }

  static void set(long address, long word) {
    WORD.set(EVERYTHING, address, word);
  }

  static void setRelease(long address, long word) {
    WORD.setRelease(EVERYTHING, address, word);
  }

  static int intAt(long address) {
    return (int) INT.get(EVERYTHING, address);
  }

  static int intAcquire(long address) {
    return (int) INT.getAcquire(EVERYTHING, address);
  }

  static void setIntRelease(long address, int value) {
    INT.setRelease(EVERYTHING, address, value);
  }

  static void read(long address, long[] into, int count) {
    MemorySegment.copy(EVERYTHING, ValueLayout.JAVA_LONG, address, into, 0, count);
  }

  static void write(long[] words, int count, long address) {
    MemorySegment.copy(words, 0, EVERYTHING, ValueLayout.JAVA_LONG, address, count);
  }

  static void clear(long address, long bytes) {
    slice(address, bytes).fill((byte) 0);
  }

  static MemorySegment slice(long address, long bytes) {
    return EVERYTHING.asSlice(address, bytes);
  }
}

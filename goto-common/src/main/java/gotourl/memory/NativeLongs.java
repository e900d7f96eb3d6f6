package gotourl.memory;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.function.Supplier;

/**
 * A zero-initialized, off-heap array of longs. Unless it is {@link #shared}, only the thread that
 * created it may use it, and that thread must close it.
 */
@SuppressWarnings("MustBeClosedChecker") // The arena is closed by this class's close() method.
public final class NativeLongs implements AutoCloseable {

  private final Supplier<Arena> arenas;
  private Arena arena;
  private MemorySegment values;

  public NativeLongs(int length) {
    this(length, Arena::ofConfined);
  }

  /** Creates an array that several threads can use under a lock. It is slower to close. */
  public static NativeLongs shared(int length) {
    return new NativeLongs(length, Arena::ofShared);
  }

  private NativeLongs(int length, Supplier<Arena> arenas) {
    this.arenas = arenas;
    arena = arenas.get();
    values = arena.allocate(JAVA_LONG, length);
  }

  public int length() {
    return (int) (values.byteSize() / Long.BYTES);
  }

  public long get(int index) {
    return values.getAtIndex(JAVA_LONG, index);
  }

  public void set(int index, long value) {
    values.setAtIndex(JAVA_LONG, index, value);
  }

  /** Sets a value. If the index is just past the end, the array first grows by 50%. */
  public void setOrAppend(int index, long value) {
    if (index == length()) {
      try (Arena _ = arena) {
        arena = arenas.get();
        values = arena.allocate(JAVA_LONG, index + 1L + index / 2).copyFrom(values);
      }
    }
    set(index, value);
  }

  public long[] toArray(int count) {
    return values.asSlice(0, (long) count * Long.BYTES).toArray(JAVA_LONG);
  }

  /** Binary-searches a sorted range ({@code to} is exclusive). Returns the index, or -1. */
  public int search(int from, int to, long value) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (get(middle) < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < to && get(low) == value ? low : -1;
  }

  /** Frees the memory. Calling this again has no effect. */
  @Override
  public void close() {
    if (arena.scope().isAlive()) {
      arena.close();
    }
  }
}

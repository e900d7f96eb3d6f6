package gotourl.store.embedded.index;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * An off-heap list of longs, large enough for one entry per frame of a segment. Not thread-safe.
 */
public final class OffHeapLongList {

  /** The number of longs per chunk (64 KiB), which balances wasted space against chunk count. */
  private static final int CHUNK = 1 << 13;

  private final Arena arena;
  private final List<MemorySegment> chunks = new ArrayList<>();
  private long size;

  public OffHeapLongList(Arena arena) {
    this.arena = arena;
  }

  public void add(long value) {
    if (size == (long) chunks.size() * CHUNK) {
      chunks.add(arena.allocate(ValueLayout.JAVA_LONG, CHUNK));
    }
    chunks.getLast().setAtIndex(ValueLayout.JAVA_LONG, size % CHUNK, value);
    size++;
  }

  public long get(long at) {
    return chunks.get((int) (at / CHUNK)).getAtIndex(ValueLayout.JAVA_LONG, at % CHUNK);
  }

  public long size() {
    return size;
  }
}

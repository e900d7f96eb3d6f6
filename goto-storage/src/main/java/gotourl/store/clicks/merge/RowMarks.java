package gotourl.store.clicks.merge;

import java.lang.foreign.Arena;
import java.nio.ByteOrder;
import java.nio.IntBuffer;

/** One bit for each row of a merge's inputs, stored off the heap. Not thread-safe. */
final class RowMarks {

  private static final int WORD_SHIFT = 5;

  private final long rows;
  private final Arena arena;

  /** The bits, which are allocated when the first one is set. */
  private IntBuffer words = IntBuffer.allocate(0);

  RowMarks(long rows, Arena arena) {
    this.rows = rows;
    this.arena = arena;
  }

  boolean isEmpty() {
    return words.capacity() == 0;
  }

  private IntBuffer words() {
    if (isEmpty()) {
      words =
          arena
              .allocate(Math.ceilDiv(rows, Integer.SIZE) * Integer.BYTES, Integer.BYTES)
              .asByteBuffer()
              .order(ByteOrder.nativeOrder())
              .asIntBuffer();
    }
    return words;
  }

  /** Marks the rows whose numbers are in the bits of {@code values} that the mask selects. */
  void setAll(long[] values, int count, long mask) {
    if (count > 0) {
      setAll(words(), values, count, mask);
    }
  }

  private static void setAll(IntBuffer words, long[] values, int count, long mask) {
    for (int i = 0; i < count; i++) {
      long row = values[i] & mask;
      int word = (int) (row >>> WORD_SHIFT);
      words.put(word, words.get(word) | 1 << (int) row);
    }
  }

  /** Reads the marks of consecutive rows as 0 and 1. */
  void read(long from, int count, int[] marks) {
    read(words(), from, count, marks);
  }

  private static void read(IntBuffer words, long from, int count, int[] marks) {
    for (int i = 0; i < count; i++) {
      long row = from + i;
      marks[i] = words.get((int) (row >>> WORD_SHIFT)) >>> (int) row & 1;
    }
  }
}

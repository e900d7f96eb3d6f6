package gotourl.store.clicks.summary;

import static gotourl.store.clicks.column.ClickBlock.BATCH_ROWS;
import static gotourl.store.clicks.column.Month.DAY_SLOTS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.StoredClicks;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Visits one number per click of a month in order of time. A monthly file is sorted by link, so
 * this takes a counting sort outside the heap.
 */
final class TimeSort {

  /**
   * The number of clicks that are sorted at a time, in 64 MiB. A larger month takes several passes.
   */
  private static final long MAX_CLICKS = 1 << 24;

  interface DayVisitor {
    void visit(int day) throws InterruptedIOException;
  }

  private final Month month;
  private final Arena arena;

  /** The number of clicks before each slot, followed by the number of all clicks. */
  private final long[] starts;

  private final int[] slots = new int[BATCH_ROWS];
  private final int[] batch = new int[BATCH_ROWS];

  /** The sorted numbers. They are allocated on first use, because many months need no sort. */
  private MemorySegment numbers = MemorySegment.NULL;

  /** The value of {@link #starts} for the first click in {@link #numbers}. */
  private long offset;

  TimeSort(Month month, int[] clicksBySlot, Arena arena) {
    this.month = month;
    this.arena = arena;
    this.starts = new long[clicksBySlot.length + 1];
    for (int slot = 0; slot < clicksBySlot.length; slot++) {
      starts[slot + 1] = starts[slot] + clicksBySlot[slot];
    }
  }

  int days() {
    return starts.length / DAY_SLOTS;
  }

  long clicks(int fromDay, int untilDay) {
    return starts[untilDay * DAY_SLOTS] - starts[fromDay * DAY_SLOTS];
  }

  /**
   * Passes each day of the month to {@code days}, which can then call {@link #forEach} for that
   * day's slots. Returns false if a reader has aborted the sort.
   */
  boolean tryForEachDay(Function<StoredClicks, Month.Reader> readers, DayVisitor days)
      throws InterruptedIOException {
    if (numbers.byteSize() == 0) {
      long busiest =
          IntStream.range(0, days()).mapToLong(day -> clicks(day, day + 1)).max().orElse(0);
      numbers =
          arena.allocate(
              JAVA_INT,
              Math.max(busiest, Math.min(StoredClicks.totalRows(month.blocks()), MAX_CLICKS)));
    }
    for (int from = 0; from < days(); ) {
      int until = from + 1;
      while (until < days() && clicks(from, until + 1) <= numbers.byteSize() / Integer.BYTES) {
        until++;
      }
      if (!trySort(readers, from * DAY_SLOTS, until * DAY_SLOTS)) {
        return false;
      }
      for (; from < until; from++) {
        days.visit(from);
      }
    }
    return true;
  }

  private boolean trySort(Function<StoredClicks, Month.Reader> readers, int first, int end)
      throws InterruptedIOException {
    offset = starts[first];
    long[] next = starts.clone();
    return month.tryScan(
        readers,
        (slotOf, values, count) -> {
          for (int i = 0; i < count; i++) {
            int slot = slotOf[i];
            if (slot >= first && slot < end) {
              numbers.setAtIndex(JAVA_INT, next[slot]++ - offset, values[i]);
            }
          }
        });
  }

  /** Visits the clicks in one slot of the current day. */
  void forEach(int slot, Month.BatchVisitor visitor) throws InterruptedIOException {
    for (long at = starts[slot]; at < starts[slot + 1]; at += BATCH_ROWS) {
      month.progress().check();
      int count = (int) Math.min(BATCH_ROWS, starts[slot + 1] - at);
      Arrays.fill(slots, 0, count, slot);
      MemorySegment.copy(numbers, JAVA_INT, (at - offset) * Integer.BYTES, batch, 0, count);
      visitor.visit(slots, batch, count);
    }
  }
}

package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.LinkNumbers;
import gotourl.concurrent.TimeSlices;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.StoredClicks;
import gotourl.store.clicks.column.ValueFilter;
import java.lang.foreign.Arena;
import java.nio.ByteOrder;
import java.nio.IntBuffer;

/**
 * Evaluates a query's conditions on links and dimensions once, so that its scans need not repeat
 * that, and can read whole batches. The matching rows are listed off the heap until this object is
 * closed. Not thread-safe.
 */
final class RowSelector implements AutoCloseable {

  /** The number of rows that a query lists, in 96 MiB. Further blocks are scanned whole. */
  private static final int MAX_ROWS = 24 << 20;

  /** Links with at least this many rows on average are quicker to read as ranges. */
  private static final int LONG_RANGE = 128;

  private final Arena arena = Arena.ofConfined();
  private final ClickFilter filter;
  private final Batch values = new Batch();
  private final int[] selected = new int[ClickBlock.BATCH_ROWS];
  private int rowsLeft = MAX_ROWS;

  /** Collects the rows of the current block. */
  private IntBuffer found = IntBuffer.allocate(0);

  /** The number of ranges that the selected links have in the current block. */
  private int ranges;

  RowSelector(ClickFilter filter) {
    this.filter = filter;
  }

  /** Returns a block in which the filter matches the same clicks, and that is quicker to scan. */
  ClickBlock narrow(ClickBlock block) {
    boolean hasSeveralLinks = filter.links() instanceof LinkNumbers links && links.size() > 1;
    if ((filter.values().isEmpty() && !hasSeveralLinks)
        || !(block instanceof StoredClicks stored)
        || stored.rows() > rowsLeft) {
      return block;
    }
    found.clear();
    if (filter.values().isEmpty()) {
      ranges = 0;
      stored.ranges(filter.links(), this::collectAll);
      if (found.position() / LONG_RANGE > ranges) {
        return block;
      }
    } else {
      ValueFilter conditions = stored.valueFilter(filter);
      stored.ranges(filter.links(), (from, until) -> collect(conditions, from, until));
    }
    rowsLeft -= found.flip().limit();
    return new MatchingClicks(stored, allocate(found.limit()).put(found).flip());
  }

  private void collectAll(int from, int until) {
    if (ranges++ % ClickBlock.BATCH_ROWS == 0) {
      TimeSlices.yieldIfDue();
    }
    reserve(until - from);
    for (int row = from; row < until; row++) {
      found.put(row);
    }
  }

  private void collect(ValueFilter conditions, int from, int until) {
    for (int at = from; at < until; at += ClickBlock.BATCH_ROWS) {
      TimeSlices.yieldIfDue();
      int batchRows = Math.min(ClickBlock.BATCH_ROWS, until - at);
      int count = conditions.select(at, batchRows, selected, values);
      for (int i = 0; i < count; i++) {
        selected[i] += at;
      }
      reserve(count);
      found.put(selected, 0, count);
    }
  }

  private void reserve(int rows) {
    if (found.remaining() < rows) {
      found = allocate(2 * (found.position() + rows)).put(found.flip());
    }
  }

  private IntBuffer allocate(int rows) {
    return arena
        .allocate((long) rows * Integer.BYTES, Integer.BYTES)
        .asByteBuffer()
        .order(ByteOrder.nativeOrder())
        .asIntBuffer();
  }

  @Override
  public void close() {
    arena.close();
  }
}

package gotourl.store.clicks.merge;

import gotourl.click.ClickFilter;
import gotourl.click.Periods;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.RecentClicks;
import java.util.List;

/**
 * A view of recent clicks sorted by link and then by arrival, ready to be written to a file. Not
 * thread-safe.
 */
public final class SortedClicks implements ClickBlock {

  private final RecentClicks.View clicks;

  /** Lists the rows of the underlying block in sorted order, starting at {@link #offset}. */
  private final int[] order;

  private final int offset;
  private final int rows;
  private final Batch one = new Batch();

  SortedClicks(RecentClicks.View clicks, int[] order, int offset, int rows) {
    this.clicks = clicks;
    this.order = order;
    this.offset = offset;
    this.rows = rows;
  }

  @Override
  public int rows() {
    return rows;
  }

  @Override
  public long earliest() {
    return clicks.earliest();
  }

  @Override
  public long latest() {
    return clicks.latest();
  }

  @Override
  public boolean isSorted() {
    return true;
  }

  @Override
  public void ranges(ClickFilter.Links selected, RangeVisitor visitor) {
    LinkCursor cursor = links();
    for (int row = 0; row < rows; ) {
      int end = cursor.end(row);
      if (selected.has(cursor.at(row))) {
        visitor.visit(row, end);
      }
      row = end;
    }
  }

  @Override
  public LinkCursor links() {
    return new LinkCursor() {
      @Override
      public long at(int row) {
        return clicks.link(order[offset + row]);
      }

      @Override
      public int end(int row) {
        long link = at(row);
        int end = row + 1;
        while (end < rows && at(end) == link) {
          end++;
        }
        return end;
      }
    };
  }

  @Override
  public PeriodReader periods(Periods periods) {
    PeriodReader reader = clicks.periods(periods);
    return (from, count, batch) -> {
      for (int i = 0; i < count; i++) {
        reader.read(order[offset + from + i], 1, one);
        batch.numbers[i] = one.numbers[0];
      }
    };
  }

  @Override
  public void readMinutes(long start, int from, int count, Batch batch) {
    clicks.gatherMinutes(start, order, offset + from, count, batch.numbers);
  }

  @Override
  public long second(int row, Batch batch) {
    return clicks.second(order[offset + row], batch);
  }

  @Override
  public void read(ClickColumn column, int from, int count, Batch batch) {
    clicks.gather(column, order, offset + from, count, batch.numbers);
  }

  @Override
  public boolean has(ClickColumn column) {
    return clicks.has(column);
  }

  @Override
  public int targets() {
    return clicks.targets();
  }

  @Override
  public List<String> texts(ClickColumn column) {
    return clicks.texts(column);
  }
}

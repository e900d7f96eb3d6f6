package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Periods;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.PeriodTable;
import gotourl.store.clicks.column.StoredClicks;
import gotourl.store.clicks.column.ValueFilter;
import java.nio.IntBuffer;
import java.util.List;

/**
 * A view of the rows of a stored block that have the links and values that a filter asks for. Scans
 * of the view read only those rows of each column. Not thread-safe.
 *
 * @param matches the rows of {@code block}, in ascending order
 */
record MatchingClicks(StoredClicks block, IntBuffer matches) implements ClickBlock {

  /** Returns the stored rows that a range of this view stands for. */
  private int[] storedRows(int from, int count, Batch batch) {
    int[] stored = batch.spare().numbers;
    matches.get(from, stored, 0, count);
    return stored;
  }

  @Override
  public int rows() {
    return matches.limit();
  }

  @Override
  public long earliest() {
    return block.earliest();
  }

  @Override
  public long latest() {
    return block.latest();
  }

  @Override
  public boolean isSorted() {
    return true;
  }

  @Override
  public void ranges(ClickFilter.Links links, RangeVisitor visitor) {
    visitor.visit(0, rows());
  }

  @Override
  public ValueFilter valueFilter(ClickFilter filter) {
    return ValueFilter.NONE;
  }

  @Override
  public LinkCursor links() {
    LinkCursor stored = block.links();
    return new LinkCursor() {
      @Override
      public long at(int row) {
        return stored.at(matches.get(row));
      }

      @Override
      public int end(int row) {
        int storedEnd = stored.end(matches.get(row));
        int end = row + 1;
        while (end < rows() && matches.get(end) < storedEnd) {
          end++;
        }
        return end;
      }
    };
  }

  @Override
  public PeriodReader periods(Periods periods) {
    PeriodTable table = block.periodTable(periods);
    return (from, count, batch) -> {
      block.gather(ClickColumn.TIME, storedRows(from, count, batch), count, batch);
      table.toPeriods(batch.numbers, count);
    };
  }

  @Override
  public void readMinutes(long start, int from, int count, Batch batch) {
    block.gather(ClickColumn.TIME, storedRows(from, count, batch), count, batch);
    block.toMinutes(start, count, batch);
  }

  @Override
  public long second(int row, Batch batch) {
    return block.second(matches.get(row), batch);
  }

  @Override
  public void read(ClickColumn column, int from, int count, Batch batch) {
    block.gather(column, storedRows(from, count, batch), count, batch);
  }

  @Override
  public void readMarks(ClickColumn column, Audience audience, int from, int count, Batch batch) {
    int[] stored = storedRows(from, count, batch);
    block.gather(column, stored, count, batch);
    block.audienceMarks(column, audience).addTo(batch.numbers, stored, count);
  }

  @Override
  public boolean has(ClickColumn column) {
    return block.has(column);
  }

  @Override
  public int targets() {
    return block.targets();
  }

  @Override
  public List<String> texts(ClickColumn column) {
    return block.texts(column);
  }
}

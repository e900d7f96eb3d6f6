package gotourl.store.clicks.column;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Periods;
import gotourl.parquet.Scratch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A block of clicks in columnar form, with rows numbered from 0. Any thread may read it. */
public interface ClickBlock {

  /** The number of rows read at a time, small enough to fit in the L1 cache. */
  int BATCH_ROWS = 4_096;

  /** The precision of the time column, in seconds. */
  long MINUTE = 60;

  /** Reusable buffers for reading batches. Not thread-safe. */
  final class Batch {

    public final int[] numbers = new int[BATCH_ROWS];

    final Scratch scratch = new Scratch();

    private @Nullable Batch spare;

    /** Returns a second batch, for a method that needs two columns at once. */
    public Batch spare() {
      if (spare == null) {
        spare = new Batch();
      }
      return spare;
    }
  }

  int rows();

  /** Returns the time of the earliest click in Unix seconds, rounded down to the minute. */
  long earliest();

  /** Returns the time of the latest click in Unix seconds, rounded down to the minute. */
  long latest();

  /** Returns the end of the latest click's minute in Unix seconds. */
  default long end() {
    return latest() + MINUTE;
  }

  /** Returns whether the rows of each link are contiguous. */
  boolean isSorted();

  /** Receives ranges of rows, from {@code from} (inclusive) to {@code until} (exclusive). */
  interface RangeVisitor {

    void visit(int from, int until);
  }

  /**
   * Visits the rows of the given links in ascending order. If the block is unsorted, all rows are
   * visited, and the caller must check the link of each row.
   */
  void ranges(ClickFilter.Links links, RangeVisitor visitor);

  /** Returns the conditions on dimensions that a scan of this block has to apply. */
  default ValueFilter valueFilter(ClickFilter filter) {
    return ValueFilter.of(this, filter);
  }

  interface LinkCursor {

    /** Returns the link of a row. Access is fastest in ascending row order. */
    long at(int row);

    /** Returns the exclusive end of the rows for this row's link. The block must be sorted. */
    int end(int row);
  }

  LinkCursor links();

  interface PeriodReader {

    /** Reads the period of each row into the batch, or -1 if the row is outside all periods. */
    void read(int from, int count, Batch batch);
  }

  /**
   * Returns a reader that assigns rows to periods by their time, rounded down to the minute.
   *
   * @param periods must overlap the block's time range
   */
  PeriodReader periods(Periods periods);

  /**
   * Reads the time of each row into the batch, in whole minutes since {@code start}.
   *
   * @param start a full minute in Unix seconds, not after the earliest of the rows
   */
  void readMinutes(long start, int from, int count, Batch batch);

  /** Returns the exact time of a row in Unix seconds. */
  long second(int row, Batch batch);

  /** Returns the exact time of the latest click in a range of rows. */
  default long last(int from, int until, Batch batch) {
    long last = 0;
    for (int row = from; row < until; row++) {
      last = Math.max(last, second(row, batch));
    }
    return last;
  }

  /**
   * Reads a column's values into the batch. For strings, these are indexes into {@link #texts}.
   *
   * @param column any column except {@link ClickColumn#LINK} and {@link ClickColumn#TIME}
   */
  void read(ClickColumn column, int from, int count, Batch batch);

  /**
   * Reads into the batch whether each row is a visitor's first click of the day. Only the clicks
   * selected by {@code audience} (human, bot or all clicks) are considered, and the values for
   * other rows are undefined.
   *
   * @param column {@link ClickColumn#FIRST_TODAY} or {@link ClickColumn#FIRST_ON_LINK}
   */
  default void readMarks(ClickColumn column, Audience audience, int from, int count, Batch batch) {
    read(column, from, count, batch);
  }

  /** Returns whether the block has a column. The values of a missing column are read as 0. */
  boolean has(ClickColumn column);

  /** Returns false if it is certain that no click is a scan of a QR code. */
  default boolean mayHaveQrScans() {
    return true;
  }

  /** Returns a number that is greater than every value of {@link ClickColumn#TARGET}. */
  int targets();

  List<String> texts(ClickColumn column);

  /** Returns the dictionary of a column. That of a missing column has only the empty string. */
  default List<String> textsOrEmpty(ClickColumn column) {
    return has(column) ? texts(column) : List.of("");
  }

  default int value(ClickColumn column, int row, Batch batch) {
    read(column, row, 1, batch);
    return batch.numbers[0];
  }
}

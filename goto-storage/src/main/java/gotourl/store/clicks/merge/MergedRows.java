package gotourl.store.clicks.merge;

import static gotourl.store.clicks.column.ClickBlock.BATCH_ROWS;
import static java.lang.foreign.ValueLayout.JAVA_CHAR;

import gotourl.parquet.ParquetWriter;
import gotourl.store.clicks.column.AbortCheck;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of sorted blocks in merged order, one Parquet row group at a time.
 *
 * <p>A run often has only a few rows, so reading each run separately would be slow. Instead, a row
 * group is divided into windows. The rows that a window takes from one input are consecutive unless
 * some are dropped, so a few long reads stage a column's values. A permutation, which all columns
 * share, then puts them in order.
 */
final class MergedRows {

  private static final int WINDOW_ROWS = ParquetWriter.BATCH_ROWS;

  /** The number of runs that are merged between two checks of the stop signal. */
  private static final int CHECKED_RUNS = 1 << 10;

  private static final int INITIAL_LINKS = 1 << 10;

  /** One column of all inputs. */
  interface Source {
    void read(int input, int from, int count, Batch batch);
  }

  /** Consecutive rows of one input, at most one batch. */
  private static final class Range {

    private final int index;
    private final int input;
    private final int from;
    private int count;

    Range(int index, int input, int from) {
      this.index = index;
      this.input = input;
      this.from = from;
    }
  }

  /** The ranges to stage, and the position of each of the window's rows among the staged ones. */
  private record Window(List<Range> ranges, MemorySegment order) {

    /** Returns whether all rows come from one input, so that they need no permutation. */
    boolean isOrdered() {
      for (Range range : ranges) {
        if (range.input != ranges.getFirst().input) {
          return false;
        }
      }
      return true;
    }
  }

  private final MergeCursor runs;
  private final int maxRows;
  private final int maxRuns;
  private final Arena arena;
  private final AbortCheck stop;

  /** The windows are reused for each row group. */
  private final List<Window> windows = new ArrayList<>();

  /** The latest range of each input in the window that is being filled. */
  private final @Nullable Range[] latest;

  private final List<Range> ranges = new ArrayList<>();
  private final Batch batch = new Batch();
  private final int[] staged;
  private final char[] order;

  /** While a window is filled, this holds the range of each row and its offset in that range. */
  private final int[] values;

  /** The links of the row group and the row count of each. */
  private long[] links = new long[INITIAL_LINKS];

  private int[] counts = new int[INITIAL_LINKS];
  private int size;
  private int rows;
  private int runCount;

  /** The number of rows of the current run that are not in a window yet. */
  private int pending;

  /** Creates row groups with at most {@code maxRows} rows and {@code maxRuns} runs. */
  MergedRows(List<MergeInput> inputs, int maxRows, int maxRuns, Arena arena, AbortCheck stop) {
    this.runs = new MergeCursor(inputs);
    this.maxRows = maxRows;
    this.maxRuns = maxRuns;
    this.arena = arena;
    this.stop = stop;
    this.latest = new Range[inputs.size()];
    int windowRows = (int) Math.min(WINDOW_ROWS, MergeInput.rows(inputs));
    this.staged = new int[windowRows];
    this.order = new char[windowRows];
    this.values = new int[windowRows];
  }

  /** Advances to the next row group. Returns false if no rows are left. */
  boolean next() throws InterruptedIOException {
    size = 0;
    rows = 0;
    runCount = 0;
    while (hasMoreRows()) {
      int end = rows + WINDOW_ROWS;
      while (rows < end && hasMoreRows()) {
        stop.check();
        fillWindow(end);
      }
      endWindow();
    }
    return rows > 0;
  }

  private boolean hasMoreRows() {
    return pending > 0 || (runCount < maxRuns && rows < maxRows && runs.hasNext());
  }

  /** Adds a limited number of runs to the window that ends at the row {@code end}. */
  private void fillWindow(int end) {
    for (int i = 0; i < CHECKED_RUNS && rows < end && hasMoreRows(); i++) {
      if (pending == 0) {
        runs.next(maxRows - rows);
        runCount++;
        pending = runs.count();
        addLink(runs.link(), pending);
      }
      pending -= addRows(runs.input(), runs.from() + runs.count() - pending, pending);
    }
  }

  private void addLink(long link, int count) {
    if (size == 0 || links[size - 1] != link) {
      if (size == links.length) {
        links = Arrays.copyOf(links, 2 * size);
        counts = Arrays.copyOf(counts, 2 * size);
      }
      links[size] = link;
      counts[size++] = 0;
    }
    counts[size - 1] += count;
  }

  /** Adds as many rows as fit into the window and into one range, and returns their number. */
  private int addRows(int input, int from, int count) {
    Range range = latest[input];
    if (range == null || range.from + range.count != from || range.count == BATCH_ROWS) {
      range = new Range(ranges.size(), input, from);
      ranges.add(range);
      latest[input] = range;
    }
    int at = rows % WINDOW_ROWS;
    int added = Math.min(count, Math.min(BATCH_ROWS - range.count, WINDOW_ROWS - at));
    int place = range.index * BATCH_ROWS + range.count;
    for (int i = 0; i < added; i++) {
      values[at + i] = place + i;
    }
    range.count += added;
    rows += added;
    return added;
  }

  private void endWindow() {
    int index = (rows - 1) / WINDOW_ROWS;
    if (index == windows.size()) {
      windows.add(new Window(new ArrayList<>(), arena.allocate(JAVA_CHAR, order.length)));
    }
    Window window = windows.get(index);
    window.ranges.clear();
    window.ranges.addAll(ranges);
    if (!window.isOrdered()) {
      int[] starts = staged; // Nothing is staged while windows are filled.
      int count = 0;
      for (Range range : ranges) {
        starts[range.index] = count;
        count += range.count;
      }
      computeOrder(starts, count);
      MemorySegment.copy(order, 0, window.order, JAVA_CHAR, 0, count);
    }
    ranges.clear();
    Arrays.fill(latest, null);
  }

  private void computeOrder(int[] rangeStarts, int count) {
    for (int i = 0; i < count; i++) {
      order[i] = (char) (rangeStarts[values[i] / BATCH_ROWS] + values[i] % BATCH_ROWS);
    }
  }

  /**
   * Returns a column's values in the window that starts at the row {@code from}. The caller may
   * change the array, which is valid until the next call.
   */
  int[] read(Source column, int from) throws InterruptedIOException {
    stop.check();
    Window window = windows.get(from / WINDOW_ROWS);
    int count = 0;
    for (Range range : window.ranges) {
      column.read(range.input, range.from, range.count, batch);
      System.arraycopy(batch.numbers, 0, staged, count, range.count);
      count += range.count;
    }
    if (window.isOrdered()) {
      return staged;
    }
    stop.check();
    MemorySegment.copy(window.order, JAVA_CHAR, 0, order, 0, count);
    permute(count);
    return values;
  }

  private void permute(int count) {
    for (int i = 0; i < count; i++) {
      values[i] = staged[order[i]];
    }
  }

  int rows() {
    return rows;
  }

  long[] links() {
    return links;
  }

  int[] counts() {
    return counts;
  }

  /** Returns the number of links in the row group. */
  int size() {
    return size;
  }
}

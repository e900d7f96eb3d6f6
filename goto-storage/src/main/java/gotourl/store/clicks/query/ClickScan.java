package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Periods;
import gotourl.concurrent.TimeSlices;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickBlock.LinkCursor;
import gotourl.store.clicks.column.ClickBlock.PeriodReader;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.PeriodFinder;
import gotourl.store.clicks.column.ValueFilter;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of a block that match a filter, batch by batch. Each condition reads one column of
 * the batch and keeps the matching rows.
 */
public final class ClickScan {

  public interface Visitor {

    /**
     * Receives the rows of a batch that match the filter.
     *
     * @param from the first row of the batch
     * @param rows the selected rows, as offsets from {@code from}
     * @param count the number of selected rows, at least one
     * @param periodOf the period of each row in the batch
     */
    void visit(int from, int[] rows, int count, int[] periodOf);
  }

  private static final class Buffers {
    final Batch times = new Batch();
    final Batch values = new Batch();
    final int[] rows = new int[ClickBlock.BATCH_ROWS];
  }

  /**
   * The buffers of the scan that ended last. A query makes several scans of every block, and new
   * buffers for each would be most of its garbage.
   */
  private static final AtomicReference<@Nullable Buffers> SPARE = new AtomicReference<>();

  private final ClickBlock block;
  private final ClickFilter filter;
  private final PeriodReader periods;
  private final ValueFilter conditions;
  private final LinkCursor links;

  /** Whether every row of the block falls within the periods. */
  private final boolean isWithin;

  private final Visitor visitor;
  private final Batch times;
  private final Batch values;
  private final int[] rows;

  private ClickScan(
      ClickBlock block, ClickFilter filter, Periods periods, Visitor visitor, Buffers buffers) {
    this.times = buffers.times;
    this.values = buffers.values;
    this.rows = buffers.rows;
    this.block = block;
    this.filter = filter;
    this.links = block.links();
    long start = block.earliest();
    long end = block.end();
    boolean splitsMinute =
        Arrays.stream(periods.starts())
            .anyMatch(border -> border % ClickBlock.MINUTE != 0 && border > start && border < end);
    this.isWithin = start >= periods.from() && end <= periods.until();
    if (isWithin && periods.count() == 1) {
      this.periods = (_, count, batch) -> Arrays.fill(batch.numbers, 0, count, 0);
    } else {
      this.periods = splitsMinute ? bySecond(periods, start) : block.periods(periods);
    }
    this.visitor = visitor;
    this.conditions = block.valueFilter(filter);
  }

  /** Returns a reader that also reads each row's second, which whole minutes do not need. */
  private PeriodReader bySecond(Periods all, long start) {
    PeriodFinder finder = new PeriodFinder(all);
    return (from, count, batch) -> {
      block.readMinutes(start, from, count, batch);
      block.read(ClickColumn.SECOND, from, count, values);
      for (int i = 0; i < count; i++) {
        batch.numbers[i] =
            finder.of(start + batch.numbers[i] * ClickBlock.MINUTE + values.numbers[i]);
      }
    };
  }

  /**
   * Visits the rows that match the filter and fall within the periods. The filter's own time range
   * is ignored.
   */
  public static void scan(ClickBlock block, ClickFilter filter, Periods periods, Visitor visitor) {
    scan(block, 0, block.rows(), filter, periods, visitor);
  }

  /** Scans only the rows from {@code first} (inclusive) to {@code end} (exclusive). */
  static void scan(
      ClickBlock block, int first, int end, ClickFilter filter, Periods periods, Visitor visitor) {
    if (first < end && overlaps(block, periods)) {
      Buffers buffers = Objects.requireNonNullElseGet(SPARE.getAndSet(null), Buffers::new);
      ClickScan scan = new ClickScan(block, filter, periods, visitor, buffers);
      block.ranges(
          filter.links(), (from, until) -> scan.range(Math.max(from, first), Math.min(until, end)));
      SPARE.set(buffers);
    }
  }

  static boolean overlaps(ClickBlock block, Periods periods) {
    return block.rows() > 0 && block.end() > periods.from() && block.earliest() < periods.until();
  }

  private void range(int from, int until) {
    for (int at = from; at < until; at += ClickBlock.BATCH_ROWS) {
      TimeSlices.yieldIfDue();
      int selected = select(at, Math.min(ClickBlock.BATCH_ROWS, until - at));
      if (selected > 0) {
        visitor.visit(at, rows, selected, times.numbers);
      }
    }
  }

  /** Selects the matching rows. The loops avoid branches, which the CPU would often mispredict. */
  private int select(int from, int count) {
    int selected = conditions.select(from, count, rows, values);
    if (selected > 0) {
      periods.read(from, count, times);
      selected = isWithin ? selected : keepWithinPeriods(selected);
    }
    if (filter.audience() != Audience.ALL && selected > 0) {
      int wanted = filter.audience() == Audience.BOTS ? 1 : 0;
      block.read(ClickColumn.BOT, from, count, values);
      selected = keep(selected, wanted);
    }
    if (filter.visitor() != ClickFilter.ANY_VISITOR && selected > 0) {
      block.read(ClickColumn.VISITOR, from, count, values);
      selected = keep(selected, filter.visitor());
    }
    return block.isSorted() ? selected : keepLinks(from, selected);
  }

  private int keepWithinPeriods(int selected) {
    int kept = 0;
    for (int i = 0; i < selected; i++) {
      int row = rows[i];
      rows[kept] = row;
      kept += ~times.numbers[row] >>> (Integer.SIZE - 1);
    }
    return kept;
  }

  private int keep(int selected, int wanted) {
    int kept = 0;
    for (int i = 0; i < selected; i++) {
      int row = rows[i];
      rows[kept] = row;
      kept += values.numbers[row] == wanted ? 1 : 0;
    }
    return kept;
  }

  private int keepLinks(int from, int selected) {
    int kept = 0;
    for (int i = 0; i < selected; i++) {
      int row = rows[i];
      if (filter.links().has(links.at(from + row))) {
        rows[kept++] = row;
      }
    }
    return kept;
  }
}

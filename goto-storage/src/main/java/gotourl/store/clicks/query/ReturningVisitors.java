package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.Counter;
import gotourl.store.clicks.column.MonthSummary;
import org.jspecify.annotations.Nullable;

/**
 * Counts the visitors who clicked within a query's time range, but whose first click of that UTC
 * day was before the range. They can only occur on the day on which the range starts.
 */
final class ReturningVisitors {

  private static final int BEFORE = 0;
  private static final int WITHIN = 1;

  /** A third counter, of all visitors within the range, whether or not they clicked before. */
  private static final int DISTINCT = 2;

  /** The part of a time range that is on its first UTC day, in Unix seconds. */
  record FirstDay(long midnight, long from, long until) {

    static FirstDay of(Periods range) {
      long midnight = Math.floorDiv(range.from(), ScanPlan.DAY) * ScanPlan.DAY;
      return new FirstDay(midnight, range.from(), Math.min(range.until(), midnight + ScanPlan.DAY));
    }
  }

  private final ClickFilter filter;
  private final ScanPlan plan;
  private final ClickColumn mark;
  private final QueryBudget budget;

  /** The first day, divided into the periods {@link #BEFORE} and {@link #WITHIN} the range. */
  private final Periods day;

  private final @Nullable MonthSummary summary;
  private long returning;
  private boolean isEstimated;

  private ReturningVisitors(
      ClickFilter filter, FirstDay first, ScanPlan plan, ClickColumn mark, QueryBudget budget) {
    this.filter = filter;
    this.plan = plan;
    this.mark = mark;
    this.budget = budget;
    this.day = new Periods(new long[] {first.midnight, first.from, first.until});
    this.summary = plan.summaryAt(first.midnight);
  }

  /** Counts the visitors. {@code mark} is the first-click column that the query uses. */
  static ReturningVisitors count(
      ClickFilter filter, FirstDay first, ScanPlan plan, ClickColumn mark, QueryBudget budget) {
    ReturningVisitors visitors = new ReturningVisitors(filter, first, plan, mark, budget);
    visitors.count();
    return visitors;
  }

  private void count() {
    long from = day.starts()[WITHIN];
    if (from == day.from() || from >= day.until()) {
      return;
    }
    Audience audience = filter.audience();
    if (summary != null
        && summary.sum(Counter.EXPIRED_FIRST_CLICKS, audience, day.from(), from) > 0) {
      isEstimated = true;
    }
    if (summary != null && day.from() < summary.lastDay()) {
      returning =
          summary.sum(Counter.LAST_CLICKS, audience, from, day.until())
              - summary.sum(Counter.FIRST_CLICKS, audience, from, day.until());
    } else {
      returning = countByIds();
    }
  }

  void addTo(PeriodCounts counts) {
    counts.addReturningVisitors(returning);
    if (isEstimated) {
      counts.markVisitorsEstimated();
    }
  }

  private long countByIds() {
    long[] visitors = new long[DISTINCT + 1];
    FirstVisits first = new FirstVisits(day, visitors, StatisticsScan.tableBytes(budget));
    do {
      if (summary != null && summary.lastDay() == day.from()) {
        summary.forEachOnLastDay(
            filter.audience(), (visitor, second) -> offer(first, visitor, day.of(second)));
      }
      for (ClickBlock block : plan.blocks()) {
        budget.checkCancelled();
        if (ClickScan.overlaps(block, day)) {
          scan(block, first);
        }
      }
    } while (first.endPass());
    return visitors[DISTINCT] - visitors[WITHIN];
  }

  private void scan(ClickBlock block, FirstVisits first) {
    Batch visitors = new Batch();
    Batch marks = new Batch();
    ClickScan.scan(
        block,
        filter,
        day,
        (from, rows, count, periodOf) -> {
          block.read(ClickColumn.VISITOR, from, rows[count - 1] + 1, visitors);
          block.readMarks(mark, filter.audience(), from, rows[count - 1] + 1, marks);
          for (int i = 0; i < count; i++) {
            int row = rows[i];
            if (visitors.numbers[row] != 0) {
              offer(first, visitors.numbers[row], periodOf[row]);
            } else if (periodOf[row] == BEFORE && marks.numbers[row] == 1) {
              isEstimated = true; // This visitor may have returned, but has no ID.
            }
          }
        });
  }

  private static void offer(FirstVisits first, int visitor, int period) {
    if (period >= BEFORE) {
      first.offer(0, visitor, period + 1);
    }
    if (period == WITHIN) {
      first.offer(1, visitor, DISTINCT + 1); // As another day, it is deduplicated separately.
    }
  }
}

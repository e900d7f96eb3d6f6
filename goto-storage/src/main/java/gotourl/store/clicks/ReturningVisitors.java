package gotourl.store.clicks;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.ClickBlock.Batch;
import org.jspecify.annotations.Nullable;

/**
 * Counts the visitors who clicked within a query's time range, but whose first click of that UTC
 * day was before the range. They can only occur on the day on which the range starts.
 */
final class ReturningVisitors {

  private static final int BEFORE = 0;
  private static final int WITHIN = 1;

  private final ClickFilter filter;
  private final ScanPlan plan;
  private final ClickColumn mark;
  private final PeriodCounts counts;
  private final QueryBudget budget;

  /** The first day, divided into the periods {@link #BEFORE} and {@link #WITHIN} the range. */
  private final Periods day;

  private final @Nullable MonthSummary summary;

  /** Prepares the count. {@code mark} is the first-click column that the query uses. */
  ReturningVisitors(
      ClickFilter filter,
      Periods periods,
      ScanPlan plan,
      ClickColumn mark,
      PeriodCounts counts,
      QueryBudget budget) {
    this.filter = filter;
    this.plan = plan;
    this.mark = mark;
    this.counts = counts;
    this.budget = budget;
    long midnight = Math.floorDiv(periods.from(), ScanPlan.DAY) * ScanPlan.DAY;
    this.day =
        new Periods(
            new long[] {
              midnight, periods.from(), Math.min(periods.until(), midnight + ScanPlan.DAY)
            });
    this.summary = plan.summaryAt(midnight);
  }

  void count() {
    long from = day.starts()[WITHIN];
    if (from == day.from() || from >= day.until()) {
      return;
    }
    Audience audience = filter.audience();
    if (summary != null
        && summary.sum(Counter.EXPIRED_FIRST_CLICKS, audience, day.from(), from) > 0) {
      counts.markVisitorsEstimated();
    }
    if (summary != null && day.from() < summary.lastDay()) {
      counts.addReturningVisitors(
          summary.sum(Counter.LAST_CLICKS, audience, from, day.until())
              - summary.sum(Counter.FIRST_CLICKS, audience, from, day.until()));
    } else {
      long[] firstClicks = firstClicks(BEFORE);
      if (firstClicks[BEFORE] > 0) {
        counts.addReturningVisitors(firstClicks(WITHIN)[WITHIN] - firstClicks[WITHIN]);
      }
    }
  }

  /** Counts visitors by the period of their first click, ignoring clicks before {@code since}. */
  private long[] firstClicks(int since) {
    long[] visitors = new long[day.count()];
    FirstVisits first = new FirstVisits(day, visitors, StatisticsScan.tableBytes(budget));
    do {
      if (summary != null && summary.lastDay() == day.from()) {
        summary.forEachOnLastDay(
            filter.audience(), (visitor, second) -> offer(first, visitor, day.of(second), since));
      }
      for (ClickBlock block : plan.blocks()) {
        budget.checkCancelled();
        if (ClickScan.overlaps(block, day)) {
          scan(block, first, since);
        }
      }
    } while (first.endPass());
    return visitors;
  }

  private void scan(ClickBlock block, FirstVisits first, int since) {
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
              offer(first, visitors.numbers[row], periodOf[row], since);
            } else if (periodOf[row] == BEFORE && marks.numbers[row] == 1) {
              counts.markVisitorsEstimated(); // This visitor may have returned, but has no ID.
            }
          }
        });
  }

  private static void offer(FirstVisits first, int visitor, int period, int since) {
    if (period >= since) {
      first.offer(0, visitor, period + 1);
    }
  }
}

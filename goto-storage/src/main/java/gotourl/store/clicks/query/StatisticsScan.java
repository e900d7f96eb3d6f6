package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.Dimension;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.MonthSummary;
import gotourl.store.clicks.column.StoredClicks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/**
 * Runs statistics queries over summaries and columnar blocks. Queries with the same filter share
 * the search for matching rows and one {@link TotalsScan}. Breakdowns are counted afterwards,
 * because they need the memory of the visitor table, and in several passes if they do not fit.
 */
public final class StatisticsScan {

  private final StatisticsQuery query;

  /** The query's time range as one period, so that a block within it needs no times to be read. */
  private final Periods periods;

  private final Breakdowns values;

  private StatisticsScan(StatisticsQuery query, Periods periods, Breakdowns values) {
    this.query = query;
    this.periods = new Periods(new long[] {periods.from(), periods.until()});
    this.values = values;
  }

  public static List<Statistics> statistics(
      List<StatisticsQuery> queries, ClickSnapshot snapshot, QueryBudget budget) {
    return canShareScan(queries)
        ? scan(queries, snapshot, budget)
        : queries.stream().map(each -> scan(List.of(each), snapshot, budget).getFirst()).toList();
  }

  /**
   * Returns whether the queries should be counted together. Those that use summaries should not,
   * because one range that is too fine for a summary would make all of them scan its month.
   */
  private static boolean canShareScan(List<StatisticsQuery> queries) {
    return queries.size() > 1
        && queries.stream().allMatch(each -> each.filter().equals(queries.getFirst().filter()))
        && !queries.getFirst().filter().canUseSummaries()
        && queries.stream().mapToInt(each -> each.periods().starts().length).sum()
            <= FirstVisits.MAX_PERIODS;
  }

  private static List<Statistics> scan(
      List<StatisticsQuery> queries, ClickSnapshot snapshot, QueryBudget budget) {
    ClickFilter filter = queries.getFirst().filter();
    List<Periods> periods = queries.stream().map(each -> within(filter, each.periods())).toList();
    SliceCounts totals = new SliceCounts(periods);
    try (RowSelector selector = new RowSelector(filter)) {
      ScanPlan plan =
          ScanPlan.of(filter, totals.slices, snapshot)
              .map(block -> {
                budget.checkCancelled();
                return ClickScan.overlaps(block, totals.slices) ? selector.narrow(block) : block;
              });
      TotalsScan scan = new TotalsScan(filter, snapshot, plan, totals, budget);
      scan.countMonths();
      List<Statistics> results = new ArrayList<>();
      for (int i = 0; i < queries.size(); i++) {
        PeriodCounts counts = scan.counts(periods.get(i));
        try (Breakdowns values = new Breakdowns(queries.get(i), tableBytes(budget))) {
          new StatisticsScan(queries.get(i), periods.get(i), values).countValues(plan, budget);
          results.add(counts.statistics(values));
        }
      }
      return results;
    }
  }

  /**
   * Returns the memory limit for the visitor table, and later for the value tables. The rest is
   * left for the buffers of one block and for the result.
   */
  static long tableBytes(QueryBudget budget) {
    return budget.bytes() / 4 * 3;
  }

  /** Clamps the periods to the filter's time range. Periods outside it remain but become empty. */
  public static Periods within(ClickFilter filter, Periods periods) {
    long from = filter.from().getEpochSecond();
    long until = filter.until().getEpochSecond();
    long[] starts = periods.starts();
    if (from <= starts[0] && until >= starts[starts.length - 1]) {
      return periods;
    }
    return new Periods(
        Arrays.stream(starts).map(start -> Math.clamp(start, from, until)).toArray());
  }

  private void countValues(ScanPlan plan, QueryBudget budget) {
    List<ClickBlock> blocks =
        plan.blocks().stream().filter(block -> ClickScan.overlaps(block, periods)).toList();
    while (!values.pending().isEmpty()) {
      countValues(blocks, values.pending(), budget);
      plan.summaries().forEach((summary, covered) -> countValues(summary, covered, budget));
      values.endPass();
    }
  }

  /** Counts a month's values from its summary, and scans its blocks for what the summary lacks. */
  private void countValues(MonthSummary summary, List<StoredClicks> blocks, QueryBudget budget) {
    budget.checkCancelled();
    Set<Dimension> missing = EnumSet.noneOf(Dimension.class);
    for (Dimension dimension : values.pending()) {
      ObjLongConsumer<String> add =
          dimension == Dimension.LINK
              ? (link, clicks) -> values.addLink(Long.parseLong(link), Math.toIntExact(clicks))
              : (value, clicks) -> values.add(dimension, value, clicks);
      if (!summary.tryCount(
          dimension, query.filter().audience(), periods.from(), periods.until(), add)) {
        missing.add(dimension);
      }
    }
    if (!missing.isEmpty()) {
      countValues(blocks, missing, budget);
    }
  }

  private void countValues(
      List<? extends ClickBlock> blocks, Set<Dimension> dimensions, QueryBudget budget) {
    Batch batch = new Batch();
    for (ClickBlock block : blocks) {
      budget.checkCancelled();
      List<DimensionCounter> counters =
          dimensions.stream().map(each -> DimensionCounter.of(each, block, values)).toList();
      ClickScan.scan(
          block,
          query.filter(),
          periods,
          (from, rows, count, periodOf) ->
              counters.forEach(counter -> counter.count(from, rows, count, batch)));
      counters.forEach(DimensionCounter::end);
    }
  }
}

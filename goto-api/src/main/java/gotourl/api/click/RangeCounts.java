package gotourl.api.click;

import static java.util.Objects.requireNonNull;

import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The statistics of a report and of the ranges that it is compared with, each counted once. */
final class RangeCounts {

  private final ClickStore clicks;
  private final Timespan time;
  private final StatisticsQuery report;
  private final Set<Dimension> compared;
  private final QueryBudget budget;
  private final Map<Timespan, Statistics> counted = new HashMap<>();

  /**
   * Starts without any counts.
   *
   * @param compared the breakdowns to count in the other ranges
   */
  RangeCounts(
      ClickStore clicks,
      Timespan time,
      StatisticsQuery report,
      Set<Dimension> compared,
      QueryBudget budget) {
    this.compared = compared;
    this.clicks = clicks;
    this.time = time;
    this.report = report;
    this.budget = budget;
  }

  /**
   * Counts the ranges that are still unknown, in one call to the store.
   *
   * @param mayBeCompared whether a range needs breakdowns, and not only totals
   */
  void load(Stream<Timespan> ranges, Predicate<Timespan> mayBeCompared) {
    List<Timespan> missing =
        ranges.distinct().filter(each -> !each.isEmpty() && !counted.containsKey(each)).toList();
    if (!missing.isEmpty()) {
      List<StatisticsQuery> queries =
          missing.stream()
              .map(range -> query(range, mayBeCompared.test(range) ? compared : Set.of()))
              .toList();
      List<Statistics> results = clicks.statistics(queries, budget);
      for (int i = 0; i < missing.size(); i++) {
        counted.put(missing.get(i), results.get(i));
      }
    }
  }

  private StatisticsQuery query(Timespan range, Set<Dimension> by) {
    StatisticsQuery query =
        range.equals(time)
            ? report
            : new StatisticsQuery(
                report.filter(), range.asOnePeriod(), by, StatisticsQuery.MAX_TOP);
    Periods periods = new Resolution(clicks, query.filter().links()).round(query.periods());
    return new StatisticsQuery(query.filter(), periods, query.by(), query.top());
  }

  static StatisticsQuery totals(ClickFilter filter, Timespan time) {
    return new StatisticsQuery(filter, time.asOnePeriod(), Set.of(), 1);
  }

  /** Returns the statistics of a range, and counts it first if it was not loaded. */
  Statistics of(Timespan range) {
    load(Stream.of(range), _ -> true);
    return range.isEmpty() ? Trend.NONE : requireNonNull(counted.get(range));
  }
}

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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The statistics of a report and of the ranges that it is compared with, each counted once. */
final class RangeCounts {

  private final ClickStore clicks;
  private final Timespan time;
  private final StatisticsQuery report;
  private final Set<Dimension> compared;
  private final QueryBudget budget;
  private final Map<Timespan, Statistics> counted = new HashMap<>();

  /** The ranges of which only the totals are needed. */
  private final Set<Timespan> withoutBreakdowns = new HashSet<>();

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

  /** Omits the breakdowns of some ranges, except for those that may be compared with the report. */
  void skipBreakdowns(List<Timespan> ranges, List<Timespan> except) {
    ranges.stream().filter(range -> !except.contains(range)).forEach(withoutBreakdowns::add);
  }

  /** Counts the ranges that are still unknown, in one call to the store. */
  void load(Stream<Timespan> ranges) {
    List<Timespan> missing =
        ranges.distinct().filter(each -> !each.isEmpty() && !counted.containsKey(each)).toList();
    if (!missing.isEmpty()) {
      List<Statistics> results =
          clicks.statistics(missing.stream().map(this::query).toList(), budget);
      for (int i = 0; i < missing.size(); i++) {
        counted.put(missing.get(i), results.get(i));
      }
    }
  }

  private StatisticsQuery query(Timespan range) {
    StatisticsQuery query =
        range.equals(time)
            ? report
            : new StatisticsQuery(
                report.filter(),
                range.asOnePeriod(),
                withoutBreakdowns.contains(range) ? Set.of() : compared,
                StatisticsQuery.MAX_TOP);
    Periods periods = new Resolution(clicks, query.filter().links()).round(query.periods());
    return new StatisticsQuery(query.filter(), periods, query.by(), query.top());
  }

  static StatisticsQuery totals(ClickFilter filter, Timespan time) {
    return new StatisticsQuery(filter, time.asOnePeriod(), Set.of(), 1);
  }

  /** Returns the statistics of a range, and counts it first if it was not loaded. */
  Statistics of(Timespan range) {
    load(Stream.of(range));
    return range.isEmpty() ? Trend.NONE : requireNonNull(counted.get(range));
  }
}

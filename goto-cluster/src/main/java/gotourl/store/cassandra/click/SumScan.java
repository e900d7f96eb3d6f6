package gotourl.store.cassandra.click;

import static gotourl.store.cassandra.click.HourCounts.HOURS;

import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.clicks.Breakdowns;
import gotourl.store.clicks.PeriodCounts;
import gotourl.store.clicks.StatisticsScan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs a {@link StatisticsQuery} over a cluster's aggregates. Each UTC hour is assigned to the
 * period in which it starts. In a set of hours, bit n stands for hour n.
 */
final class SumScan {

  private static final long HOUR = Duration.ofHours(1).toSeconds();
  private static final long DAY = Duration.ofDays(1).toSeconds();

  private final Periods periods;
  private final Audience audience;

  /** Whether a visitor's first click on any link is also the first on the selected links. */
  private final boolean hasAllLinks;

  private final Predicate<Instant> areDetailsExpired;
  private final PeriodCounts counts;
  private final Breakdowns values;
  private final double[] visitors;
  private double returning;

  private SumScan(StatisticsQuery query, Predicate<Instant> areDetailsExpired, Breakdowns values) {
    this.periods = StatisticsScan.within(query.filter(), query.periods());
    this.audience = query.filter().audience();
    this.hasAllLinks =
        !(query.filter().links() instanceof LinkGroup) && !query.filter().selectsByDetails();
    this.areDetailsExpired = areDetailsExpired;
    this.counts = new PeriodCounts(periods.count());
    this.values = values;
    this.visitors = new double[periods.count()];
  }

  /**
   * Runs a query.
   *
   * @param sums returns the aggregates in day order, once for each pass
   * @param totals the clicks that some days are known to have. Those that the aggregates lack are
   *     counted without any details
   */
  static Statistics statistics(
      StatisticsQuery query,
      Supplier<Iterable<Sum>> sums,
      CampaignGroups.Totals totals,
      Predicate<Instant> areDetailsExpired,
      QueryBudget budget) {
    try (Breakdowns values = new Breakdowns(query, budget.bytes() / 2)) {
      SumScan first = new SumScan(query, areDetailsExpired, values);
      first.scan(sums.get(), totals.byDay(), budget);
      if (totals.isIncomplete()) {
        first.counts.markIncomplete();
      }
      while (!values.pending().isEmpty()) {
        new SumScan(query, areDetailsExpired, values).scan(sums.get(), totals.byDay(), budget);
      }
      Arrays.setAll(first.counts.visitors(), period -> Math.round(first.visitors[period]));
      first.counts.addReturningVisitors(Math.round(first.returning));
      return first.counts.statistics(values);
    }
  }

  private void scan(Iterable<Sum> sums, Map<Long, HourCounts> totals, QueryBudget budget) {
    Map<Long, HourCounts> missing = new HashMap<>(totals);
    Day day = new Day(0);
    for (Sum each : sums) {
      budget.checkCancelled();
      if (each.key().day() * DAY != day.start) {
        day.countSamples();
        day = new Day(each.key().day() * DAY);
      }
      DaySum sum = DaySum.read(each.values(), each.details());
      if (each.details().length == 0 && areDetailsExpired.test(Instant.ofEpochSecond(day.start))) {
        sum.expireDetails();
      }
      day.add(sum);
      missing.computeIfPresent(each.key().day(), (_, clicks) -> clicks.minus(sum.clicks()));
    }
    day.countSamples();
    missing.forEach((number, clicks) -> new Day(number * DAY).addWithoutDetails(clicks));
    values.endPass();
  }

  /** Adds up the aggregates that the servers wrote for one UTC day. */
  private final class Day {

    private final long start;

    /** The period of each hour, or -1. */
    private final int[] periodOf = new int[HOURS];

    /** The hours that belong to a period. */
    private int selected;

    /** The hours in the middle of which a period starts or ends. */
    private int split;

    /** The merged samples. There are two only if {@link VisitorSample#tryAdd} has failed. */
    private final List<VisitorSample> samples = new ArrayList<>();

    Day(long start) {
      this.start = start;
      long[] borders = periods.starts();
      for (int hour = 0; hour < HOURS; hour++) {
        long from = start + hour * HOUR;
        periodOf[hour] = periods.of(from);
        selected |= periodOf[hour] >= 0 ? 1 << hour : 0;
        int found = Arrays.binarySearch(borders, from + 1);
        int next = found >= 0 ? found : -found - 1;
        split |= next < borders.length && borders[next] < from + HOUR ? 1 << hour : 0;
      }
    }

    /** Returns the hours before the first selected one, or none if no hour is selected. */
    private int earlier() {
      return selected == 0 ? 0 : Integer.lowestOneBit(selected) - 1;
    }

    private boolean hasAny(HourCounts clicks, int hours) {
      return clicks.inHours(hours, audience) > 0;
    }

    void addWithoutDetails(HourCounts clicks) {
      if (clicks.inHours(selected, Audience.ALL) > 0) {
        DaySum sum = new DaySum();
        sum.clicks().add(clicks);
        add(sum);
      }
      if (hasAny(clicks, selected)) {
        counts.markVisitorsEstimated();
      }
    }

    void add(DaySum sum) {
      HourCounts flagged = hasAllLinks ? sum.firstToday() : sum.firstOnLink();
      for (int hour = 0; hour < HOURS; hour++) {
        if (periodOf[hour] >= 0) {
          counts.clicks()[periodOf[hour]] += sum.clicks().in(hour, audience);
          visitors[periodOf[hour]] += flagged.in(hour, audience);
        }
      }
      counts.addBots(sum.clicks().inHours(selected, Audience.BOTS));
      counts.addClicksWithoutVisitor(sum.withoutVisitor().inHours(selected, audience));
      if (!areVisitorsExact(sum)) {
        counts.markVisitorsEstimated();
      }
      addSample(sum.visitors());
      values.pending().forEach(dimension -> addValues(sum, dimension));
    }

    /**
     * Returns whether an aggregate's visitors can be counted exactly, apart from sampling. Neither
     * a flag nor a first hour says whether an earlier visitor came back in a selected hour.
     */
    private boolean areVisitorsExact(DaySum sum) {
      if (hasAny(sum.clicks(), split) || hasAny(sum.firstOnLink(), earlier())) {
        return false;
      }
      if (sum.areDetailsExpired()) {
        return !hasAny(sum.clicks(), selected);
      }
      return (hasAllLinks || !hasAny(sum.firstOnLink(), selected))
          && !(sum.visitors().lacksLaterHours() && hasAny(sum.clicks(), earlier()));
    }

    private void addValues(DaySum sum, Dimension dimension) {
      sum.forEachValue(
          dimension,
          (value, hourly) -> {
            long clicks = hourly.inHours(selected, audience);
            if (clicks > 0) {
              values.add(dimension, value, clicks);
            }
          });
    }

    private void addSample(VisitorSample sample) {
      for (VisitorSample merged : samples) {
        if (merged.tryAdd(sample)) {
          return;
        }
      }
      samples.add(sample);
    }

    void countSamples() {
      for (VisitorSample sample : samples) {
        if (sample.isFull()) {
          counts.markVisitorsEstimated();
        }
        double weight = sample.weight();
        sample.forEach(
            audience,
            hours -> {
              int period = periodOf[Integer.numberOfTrailingZeros(hours)];
              if (period >= 0) {
                visitors[period] += weight;
              } else if ((hours & selected) != 0) {
                returning += weight;
              }
            });
      }
    }
  }
}

package gotourl.api.click;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The totals of an unfinished time range and of the preceding one, over the same elapsed time.
 * Without this, a morning would be compared with a whole day.
 */
record Trend(Totals current, Totals previous) {

  /** Above this many clicks, a trend uses the precomputed quarter hours instead of a slow scan. */
  private static final long MAX_SCANNED_CLICKS = 1_000_000;

  private static final Statistics NONE = new Statistics(0, 0, 0, 0, 0, false, List.of(), Map.of());

  /** The totals of a time range. */
  record Totals(Timespan time, Statistics statistics) {

    static Totals count(ClickStore clicks, ClickFilter filter, Timespan time, QueryBudget budget) {
      if (!time.from().isBefore(time.until())) {
        return new Totals(time, NONE);
      }
      Periods range = Periods.one(time.from().toInstant(), time.until().toInstant());
      return new Totals(
          time, clicks.statistics(new StatisticsQuery(filter, range, Set.of(), 1), budget));
    }

    private long clicksAndBots() {
      return statistics.clicks() + statistics.bots();
    }
  }

  /** Shortens two whole ranges to the time that has elapsed. A range that has ended needs none. */
  static Optional<Trend> of(
      ClickStore clicks,
      ClickFilter filter,
      Totals current,
      Totals previous,
      Instant now,
      QueryBudget budget) {
    if (!now.isBefore(current.time.until().toInstant())) {
      return Optional.empty();
    }
    Instant end = end(clicks, filter, current, previous, now);
    // On March 31, more of the month has elapsed than February had.
    Duration elapsed = current.time.elapsedAt(end);
    Timespan earlier = previous.time.first(elapsed);
    Timespan later = current.time.first(earlier.length());
    return Optional.of(
        new Trend(
            later.until().toInstant().isAfter(now)
                ? new Totals(later, current.statistics)
                : Totals.count(clicks, filter, later, budget),
            previous.clicksAndBots() == 0
                ? new Totals(earlier, NONE)
                : Totals.count(clicks, filter, earlier, budget)));
  }

  /**
   * Returns where to cut the current range. Stores count by the minute, so that is usually the end
   * of this minute. With coarser counts, the unfinished hour or quarter hour is left out.
   */
  private static Instant end(
      ClickStore clicks, ClickFilter filter, Totals current, Totals previous, Instant now) {
    if (clicks.hasGroups() && !(filter.links() instanceof LinkNumbers)) {
      return now.truncatedTo(ChronoUnit.HOURS);
    }
    Instant then = previous.time.first(current.time.elapsedAt(now)).until().toInstant();
    if (clicks.areDetailsExpired(then) || previous.clicksAndBots() > MAX_SCANNED_CLICKS) {
      return Instant.ofEpochSecond(now.getEpochSecond() / Click.QUARTER_HOUR * Click.QUARTER_HOUR);
    }
    return now.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(1));
  }
}

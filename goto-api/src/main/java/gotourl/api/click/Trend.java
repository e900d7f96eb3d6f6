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
 * The totals of a time range and of the preceding one, over the same elapsed time. Without this, a
 * morning would be compared with a whole day, and February with all of January.
 */
record Trend(Totals current, Totals previous) {

  /** Above this many clicks, a trend uses the precomputed quarter hours instead of a slow scan. */
  private static final long MAX_SCANNED_CLICKS = 1_000_000;

  private static final Statistics NONE =
      new Statistics(0, 0, 0, 0, 0, false, List.of(), Map.of(), false);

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

  /**
   * Shortens two whole ranges to the time that has elapsed in both, unless they have ended and are
   * equally long.
   *
   * @param isShared whether the reader is anonymous, and must not learn the minute of a past click
   */
  static Optional<Trend> of(
      ClickStore clicks,
      ClickFilter filter,
      Totals current,
      Totals previous,
      Instant now,
      boolean isShared,
      QueryBudget budget) {
    Instant end = current.time.until().toInstant();
    if (now.isBefore(end)) {
      boolean isHourly =
          isShared || (clicks.hasGroups() && !(filter.links() instanceof LinkNumbers));
      end = isHourly ? now.truncatedTo(ChronoUnit.HOURS) : end(clicks, current, previous, now);
    } else if (current.time.length().equals(previous.time.length())) {
      return Optional.empty();
    }
    // On March 31, more of the month has elapsed than February had.
    Duration elapsed = current.time.elapsedAt(end);
    Timespan earlier = previous.time.first(elapsed);
    Timespan later = current.time.first(earlier.length());
    return Optional.of(
        new Trend(
            later.equals(current.time) || later.until().toInstant().isAfter(now)
                ? new Totals(later, current.statistics)
                : Totals.count(clicks, filter, later, budget),
            previous.clicksAndBots() == 0
                ? new Totals(earlier, NONE)
                : Totals.count(clicks, filter, earlier, budget)));
  }

  /**
   * Returns where to cut the current range. Stores count by the minute, so that is usually the end
   * of this minute. With coarser counts, the unfinished quarter hour is left out.
   */
  private static Instant end(ClickStore clicks, Totals current, Totals previous, Instant now) {
    Instant then = previous.time.first(current.time.elapsedAt(now)).until().toInstant();
    if (clicks.areDetailsExpired(then) || previous.clicksAndBots() > MAX_SCANNED_CLICKS) {
      return Instant.ofEpochSecond(now.getEpochSecond() / Click.QUARTER_HOUR * Click.QUARTER_HOUR);
    }
    return now.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(1));
  }
}

package gotourl.api.click;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.Statistics;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The totals of a time range, and of as much of the preceding one as has elapsed of it. */
record Trend(Totals current, Totals previous) {

  /** Above this many clicks, a trend uses the precomputed quarter hours instead of a slow scan. */
  private static final long MAX_SCANNED_CLICKS = 1_000_000;

  private static final long HOUR = Duration.ofHours(1).toSeconds();

  static final Statistics NONE = new Statistics(0, 0, 0, 0, 0, false, List.of(), Map.of(), false);

  /** The totals of a time range. */
  record Totals(Timespan time, Statistics statistics) {

    Totals rounded(Resolution resolution) {
      return new Totals(resolution.round(time), statistics);
    }
  }

  /**
   * Loads a range and the preceding one into {@code counts}, and shortens the latter to the time
   * that has elapsed, because a morning would otherwise be compared with a whole day. Returns empty
   * if the range has ended.
   *
   * @param isShared whether the reader is anonymous, and must not learn the minute of a past click
   */
  static Optional<Trend> count(
      ClickStore clicks,
      ClickFilter filter,
      Timespan time,
      Instant now,
      boolean isShared,
      RangeCounts counts) {
    if (isShared && now.isBefore(time.until().toInstant())) {
      return Optional.of(byTheHour(time, now, counts));
    }
    List<Timespan> cuts =
        ends(clicks, filter, time, now)
            .limit(clicks.hasGroups() ? 1 : 2) // In a cluster, another cut would take another scan.
            .map(end -> earlier(time, end))
            .toList();
    // An embedded scan counts both cuts at no extra cost. With summaries, the cut is chosen first,
    // because the finer one would cause the scan that the coarser one is meant to avoid.
    Stream<Timespan> parts =
        cuts.size() > 1 && filter.canUseSummaries() ? Stream.empty() : cuts.stream();
    counts.load(
        Stream.concat(Stream.of(time, time.previous()), parts),
        range -> cuts.isEmpty() || cuts.contains(range));
    if (cuts.isEmpty()) {
      return Optional.empty();
    }
    Statistics previous = counts.of(time.previous());
    long previousClicks = previous.clicks() + previous.bots();
    Timespan cut = previousClicks > MAX_SCANNED_CLICKS ? cuts.getLast() : cuts.getFirst();
    return Optional.of(
        new Trend(
            elapsed(time, now, counts),
            new Totals(cut, previousClicks == 0 ? NONE : counts.of(cut))));
  }

  /**
   * Ends the preceding range at the nearest hour. It is empty if that hour has over a quarter of
   * its clicks, because the trend would then depend on their minutes.
   */
  private static Trend byTheHour(Timespan time, Instant now, RangeCounts counts) {
    Instant hour = now.truncatedTo(ChronoUnit.HOURS);
    Timespan shorter = earlier(time, hour);
    Timespan longer = earlier(time, hour.plusSeconds(HOUR));
    Timespan nearest = earlier(time, nearest(now, HOUR));
    counts.load(Stream.of(time, time.previous(), shorter, longer), nearest::equals);
    Timespan cut =
        4 * counts.of(shorter).clicks() < 3 * counts.of(longer).clicks()
            ? time.previous().first(Duration.ZERO)
            : nearest;
    return new Trend(elapsed(time, now, counts), new Totals(cut, counts.of(cut)));
  }

  private static Totals elapsed(Timespan time, Instant now, RangeCounts counts) {
    return new Totals(time.first(time.elapsedAt(endOfMinute(now))), counts.of(time));
  }

  /** Returns the part of the preceding range that is as long as this one is until {@code end}. */
  private static Timespan earlier(Timespan time, Instant end) {
    return time.previous().first(time.elapsedAt(end));
  }

  Trend rounded(Resolution resolution) {
    return new Trend(current.rounded(resolution), previous.rounded(resolution));
  }

  /**
   * Returns where the range may be cut, finest first. That is usually the end of this minute.
   * Coarser counts end at the nearest hour or quarter hour.
   */
  private static Stream<Instant> ends(
      ClickStore clicks, ClickFilter filter, Timespan time, Instant now) {
    if (!now.isBefore(time.until().toInstant())) {
      return Stream.empty();
    }
    if (clicks.isAggregate(filter.links())) {
      return Stream.of(nearest(now, HOUR));
    }
    Instant quarter = nearest(now, Click.QUARTER_HOUR);
    return clicks.areDetailsExpired(earlier(time, now).until().toInstant())
        ? Stream.of(quarter)
        : Stream.of(endOfMinute(now), quarter);
  }

  private static Instant nearest(Instant time, long seconds) {
    return Instant.ofEpochSecond((time.getEpochSecond() + seconds / 2) / seconds * seconds);
  }

  private static Instant endOfMinute(Instant time) {
    return time.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(1));
  }
}

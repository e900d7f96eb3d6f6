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

/** The totals of a time range and of the preceding one, or of their equally long first parts. */
record Trend(Totals current, Totals previous) {

  /** Above this many clicks, a trend uses the precomputed quarter hours instead of a slow scan. */
  private static final long MAX_SCANNED_CLICKS = 1_000_000;

  static final Statistics NONE = new Statistics(0, 0, 0, 0, 0, false, List.of(), Map.of(), false);

  /** The totals of a time range. */
  record Totals(Timespan time, Statistics statistics) {

    Totals rounded(Resolution resolution) {
      return new Totals(resolution.round(time), statistics);
    }
  }

  /**
   * The equally long first parts of two ranges.
   *
   * @param counted the range whose clicks {@code later} reports
   */
  private record Cut(Timespan later, Timespan counted, Timespan earlier) {

    static Cut at(Instant end, Timespan time, Instant now) {
      // On March 31, more of the month has elapsed than February had.
      Timespan earlier = time.previous().first(time.elapsedAt(end));
      Timespan later = time.first(earlier.length());
      return new Cut(later, later.until().toInstant().isAfter(now) ? time : later, earlier);
    }
  }

  /**
   * Loads a range and the preceding one into {@code counts}, and shortens them to the time that has
   * elapsed in both, because a morning would otherwise be compared with a whole day. Returns empty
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
    List<Cut> cuts =
        ends(clicks, filter, time, now, isShared)
            .limit(clicks.hasGroups() ? 1 : 2) // In a cluster, another cut would take another scan.
            .map(end -> Cut.at(end, time, now))
            .toList();
    // An embedded scan counts both cuts at no extra cost. With summaries, the cut is chosen first,
    // because the finer one would cause the scan that the coarser one is meant to avoid.
    Stream<Timespan> parts =
        cuts.size() > 1 && filter.canUseSummaries()
            ? Stream.empty()
            : cuts.stream().flatMap(cut -> Stream.of(cut.counted, cut.earlier));
    counts.load(Stream.concat(Stream.of(time, time.previous()), parts));
    if (cuts.isEmpty()) {
      return Optional.empty();
    }
    Statistics previous = counts.of(time.previous());
    long previousClicks = previous.clicks() + previous.bots();
    Cut cut = previousClicks > MAX_SCANNED_CLICKS ? cuts.getLast() : cuts.getFirst();
    return Optional.of(
        new Trend(
            new Totals(cut.later, counts.of(cut.counted)),
            new Totals(cut.earlier, previousClicks == 0 ? NONE : counts.of(cut.earlier))));
  }

  Trend rounded(Resolution resolution) {
    return new Trend(current.rounded(resolution), previous.rounded(resolution));
  }

  /**
   * Returns where the range may be cut, finest first. That is usually the end of this minute.
   * Coarser counts leave out the unfinished hour or quarter hour.
   */
  private static Stream<Instant> ends(
      ClickStore clicks, ClickFilter filter, Timespan time, Instant now, boolean isShared) {
    if (!now.isBefore(time.until().toInstant())) {
      return Stream.empty();
    }
    if (isShared || clicks.isAggregate(filter.links())) {
      return Stream.of(now.truncatedTo(ChronoUnit.HOURS));
    }
    Instant quarter =
        Instant.ofEpochSecond(now.getEpochSecond() / Click.QUARTER_HOUR * Click.QUARTER_HOUR);
    return clicks.areDetailsExpired(Cut.at(now, time, now).earlier.until().toInstant())
        ? Stream.of(quarter)
        : Stream.of(now.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(1)), quarter);
  }
}

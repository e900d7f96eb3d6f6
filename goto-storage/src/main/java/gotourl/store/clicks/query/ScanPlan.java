package gotourl.store.clicks.query;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.Periods;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.MonthSummary;
import gotourl.store.clicks.column.StoredClicks;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Divides the clicks of a query into months that are read from summaries and blocks that are
 * scanned.
 *
 * @param summaries each with the blocks that it replaces
 */
record ScanPlan(List<ClickBlock> blocks, Map<MonthSummary, List<StoredClicks>> summaries) {

  static final long DAY = Duration.ofDays(1).toSeconds();

  static ScanPlan of(ClickFilter filter, Periods periods, ClickSnapshot snapshot) {
    List<ClickBlock> blocks = snapshot.blocks(filter.links());
    if (!filter.canUseSummaries()) {
      return new ScanPlan(blocks, Map.of());
    }
    Map<StoredClicks, Boolean> isMerged = snapshot.markedBlocks();
    List<TimeRange> unmerged =
        blocks.stream()
            .filter(block ->
                !(block instanceof StoredClicks stored && isMerged.getOrDefault(stored, false)))
            .filter(block -> block.rows() > 0)
            .map(block -> new TimeRange(block.earliest(), block.latest()))
            .toList();
    Map<MonthSummary, List<StoredClicks>> summaries =
        snapshot.summaries(filter.links() == ClickFilter.Links.Orphans.ORPHANS);
    summaries
        .keySet()
        .removeIf(summary -> !fits(summary, periods) || isOutdated(summary, unmerged));
    Set<ClickBlock> covered = new HashSet<>();
    summaries.values().forEach(covered::addAll);
    return new ScanPlan(
        blocks.stream().filter(block -> !covered.contains(block)).toList(), summaries);
  }

  /** Returns a plan that scans other blocks in place of these. */
  ScanPlan map(UnaryOperator<ClickBlock> replacement) {
    return new ScanPlan(blocks.stream().map(replacement).toList(), summaries);
  }

  private record TimeRange(long earliest, long latest) {}

  /** Returns whether the month overlaps the periods, and its summary is fine enough for them. */
  private static boolean fits(MonthSummary summary, Periods periods) {
    long from = periods.from();
    long until = periods.until();
    long day = Math.floorDiv(from, DAY) * DAY;
    // A summary has each visitor's first and last click of a day, but not the clicks in between.
    boolean isInsideOneDay = from > day && until < day + DAY && day < summary.lastDay();
    return from < until
        && from < summary.end()
        && until > summary.start()
        && !isInsideOneDay
        && Arrays.stream(periods.starts())
            .allMatch(start ->
                start <= summary.start()
                    || start >= summary.end()
                    || start % Click.QUARTER_HOUR == 0);
  }

  /**
   * Returns whether there may be unmerged clicks on a day whose visitor IDs the summary lacks. Only
   * an import adds such clicks.
   */
  private static boolean isOutdated(MonthSummary summary, List<TimeRange> unmerged) {
    return unmerged.stream()
        .anyMatch(range -> range.earliest < summary.lastDay() && range.latest >= summary.start());
  }

  /** Returns the summary of the month that contains a time, or null if that month is scanned. */
  @Nullable MonthSummary summaryAt(long second) {
    return summaries.keySet().stream()
        .filter(summary -> second >= summary.start() && second < summary.end())
        .findAny()
        .orElse(null);
  }
}

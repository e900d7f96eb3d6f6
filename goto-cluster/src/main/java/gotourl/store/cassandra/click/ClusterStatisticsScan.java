package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.Summary;
import gotourl.store.clicks.query.Breakdowns;
import gotourl.store.clicks.query.PeriodCounts;
import gotourl.store.clicks.query.StatisticsScan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/**
 * Answers queries with the same filter from the clicks of some links in a cluster. It reads a
 * {@link DaySummary} wherever that gives the exact result, and blocks elsewhere. It reads them
 * again only if values or visitors do not fit in memory.
 */
final class ClusterStatisticsScan {

  /** The average number of clicks per day from which summaries cost less than blocks. */
  private static final int BUSY_CLICKS = 32;

  /** The limit on the summaries in memory. */
  private static final int DAYS_AT_ONCE = 4;

  private record Report(BitSet days, Periods periods, PeriodCounts counts, Breakdowns values) {}

  /** The filter of the queries, widened to all audiences and times. */
  private final ClickFilter filter;

  private final Audience audience;
  private final List<Report> reports = new ArrayList<>();
  private final RangeVisitors visitors;
  private final QueryBudget budget;
  private final BlockStore store;
  private final LinkNumbers clicked;

  /** The links that have had a selected click, which are the only ones that later passes read. */
  private final LinkNumbers.Builder matched = new LinkNumbers.Builder();

  /** Whether a visitor's first click on a link is also the first one that the filter selects. */
  private final boolean doFlagsFit;

  /** The days that any query covers. */
  private final BitSet days = new BitSet();

  private boolean isFirstPass = true;
  private long selectedClicks;
  private long readClicks;

  private ClusterStatisticsScan(
      List<StatisticsQuery> queries,
      long lastDay,
      BlockStore store,
      LinkNumbers links,
      QueryBudget budget) {
    ClickFilter selected = queries.getFirst().filter();
    this.filter = selected.by(Audience.ALL).between(Instant.MIN, Instant.MAX);
    this.audience = selected.audience();
    this.budget = budget;
    this.store = store;
    // Visitors are cheaper to count if only one of the links was ever clicked.
    boolean isFew = links.size() > 1 && links.size() <= ClickStore.MAX_CLUSTER_LINKS;
    this.clicked = isFew ? store.clicked(links) : links;
    budget.advance(links.size() - clicked.size());
    this.doFlagsFit = links.size() == 1 && !filter.selectsByDetails();
    long tables = Math.max(1, queries.stream().filter(each -> !each.by().isEmpty()).count());
    for (StatisticsQuery query : queries) {
      Periods periods = StatisticsScan.within(query.filter(), query.periods());
      Breakdowns values = new Breakdowns(query, budget.bytes() / 8 * 3 / tables);
      BitSet covered = ClickTimes.days(periods, lastDay);
      reports.add(new Report(covered, periods, new PeriodCounts(periods.count()), values));
      days.or(covered);
    }
    this.visitors = new RangeVisitors(reports.stream().map(Report::periods).toList(), budget);
  }

  /** Runs one or more queries, which must {@linkplain RangeVisitors#fit fit} into one scan. */
  static List<Statistics> statistics(
      List<StatisticsQuery> queries,
      long lastDay,
      BlockStore store,
      LinkNumbers links,
      QueryBudget budget) {
    return new ClusterStatisticsScan(queries, lastDay, store, links, budget).run(links.size());
  }

  private List<Statistics> run(int selectedLinks) {
    try {
      readPass(clicked);
      isFirstPass = false;
      LinkNumbers again = matched.build();
      while (visitors.endPass() || nextDay(0) < days.length()) {
        budget.advance(selectedLinks - again.size());
        readPass(again);
      }
      reports.forEach(report -> visitors.addTo(report.counts, report.periods));
      return reports.stream().map(report -> report.counts.statistics(report.values)).toList();
    } finally {
      reports.forEach(report -> report.values.close());
    }
  }

  private void readPass(LinkNumbers links) {
    for (LinkNumbers some : links.batches(BlockStore.LINKS_AT_ONCE)) {
      read(some);
      budget.advance(some.size());
    }
    reports.forEach(report -> report.values.endPass());
  }

  private List<Report> reportsOf(long day) {
    return reports.stream().filter(report -> report.days.get((int) day)).toList();
  }

  private boolean isNeeded(long day) {
    return reportsOf(day).stream()
        .anyMatch(each -> isFirstPass || visitors.needs(day) || !each.values.pending().isEmpty());
  }

  /** Returns the first day from this one on that the pass needs, or a day after all ranges. */
  private long nextDay(long from) {
    long day = Math.max(from, days.nextSetBit((int) from));
    while (day < days.length() && !isNeeded(day)) {
      day++;
    }
    return day;
  }

  private void read(LinkNumbers links) {
    long first = nextDay(0);
    // Finding out which days have summaries would cost more than reading a limited number of
    // clicks.
    boolean readsAll = filter.selectsByDetails() || budget.maxClicks() != QueryBudget.ANY_CLICKS;
    long open = readsAll ? 0 : Math.min(days.length(), store.firstUncachedDay());
    Map<Long, NavigableMap<Long, Long>> clicks = new HashMap<>();
    if (first < open) {
      store.forEachQuarter(
          links,
          ClickTimes.firstQuarter(first),
          ClickTimes.firstQuarter(open),
          each ->
              clicks
                  .computeIfAbsent(each.link(), _ -> new TreeMap<>())
                  .merge(ClickTimes.day(each.quarter()), each.count().total(), Long::sum));
    }
    BitSet seen = new BitSet();
    BitSet shared = new BitSet();
    for (Map<Long, Long> ofLink : clicks.values()) {
      for (long day : ofLink.keySet()) {
        shared.set((int) day, seen.get((int) day) || links.size() < clicked.size());
        seen.set((int) day);
      }
    }
    LinkNumbers.Builder quiet = new LinkNumbers.Builder();
    LinkNumbers.Builder others = new LinkNumbers.Builder();
    for (long link : links.stream().toArray()) {
      NavigableMap<Long, Long> ended = clicks.getOrDefault(link, new TreeMap<>());
      if (ended.values().stream().mapToLong(count -> count - BUSY_CLICKS).sum() < 0) {
        quiet.add(link);
      } else {
        ended.keySet().stream()
            .filter(this::isNeeded)
            .gather(Gatherers.windowFixed(DAYS_AT_ONCE))
            .forEach(some -> readEndedDays(link, some, ended, shared));
        others.add(link);
      }
    }
    readBlocks(quiet.build(), first, days.length());
    readBlocks(others.build(), open, days.length());
  }

  /**
   * Reads some days of a busy link, and caches the summaries that are missing or outdated.
   *
   * @param clicks the link's current number of clicks per day
   * @param shared the days on which its visitors may also have clicked another selected link
   */
  private void readEndedDays(long link, List<Long> some, Map<Long, Long> clicks, BitSet shared) {
    budget.advance(0);
    matched.add(link);
    List<Long> whole = some.stream().filter(visitors::isWhole).toList();
    boolean withIds = !isFirstPass || whole.stream().anyMatch(day -> shared.get(day.intValue()));
    Map<Long, Summary> cached = store.summaries(link, whole, withIds);
    for (long day : some) {
      if (whole.contains(day)) {
        Summary summary = cached.get(day);
        if (summary == null || !DaySummary.isCurrent(summary, clicks.getOrDefault(day, 0L))) {
          summary = store.summarize(link, day, all -> DaySummarizer.of(all, link, day, budget));
        }
        if (tryCount(new DaySummary(day, summary), day, shared.get((int) day))) {
          continue;
        }
      }
      readBlocks(LinkNumbers.of(link), day, day + 1);
    }
  }

  /** Counts a day from its summary, unless that lacks values or visitor IDs that are needed. */
  private boolean tryCount(DaySummary summary, long day, boolean isShared) {
    List<Report> covering = reportsOf(day);
    boolean needsIds = (isShared || !isFirstPass) && visitors.needs(day);
    if ((needsIds && !summary.hasVisitorIds())
        || !covering.stream().allMatch(report -> summary.has(report.values.pending()))) {
      return false;
    }
    if (needsIds) {
      summary.offerVisitorIds(audience, visitors);
    } else if (isFirstPass && !isShared) {
      visitors.addDay(day, summary.visitors(audience));
    }
    for (Report report : covering) {
      summary.forEachCount((time, isBot, kind, clicks) -> count(report, time, isBot, kind, clicks));
      summary.addValues(audience, report.values);
    }
    return true;
  }

  /** Reads the blocks of some links on the needed days of a range, whose end is exclusive. */
  private void readBlocks(LinkNumbers links, long from, long until) {
    long first = nextDay(from);
    long end = ClickTimes.firstQuarter(until);
    if (first < until) {
      store
          .blocks(links, ClickTimes.firstQuarter(first), end)
          .forEach((link, blocks) -> {
            for (long day = readWhileNeeded(blocks); day < until; ) {
              day = readWhileNeeded(store.blocks(link, ClickTimes.firstQuarter(day), end, false));
            }
          });
    }
  }

  /** Returns the next needed day if reading has stopped early, or else a day after all ranges. */
  private long readWhileNeeded(Iterable<Block> blocks) {
    for (Block block : blocks) {
      budget.advance(0);
      long day = ClickTimes.day(block.key().quarter());
      if (!isNeeded(day)) {
        return nextDay(day);
      }
      readClicks += isFirstPass ? block.count().total() : 0;
      budget.checkClicks(readClicks);
      if (clicked.size() == 1) {
        visitors.advanceTo(day);
      }
      List<Report> covering = reportsOf(day);
      long before = selectedClicks;
      LinkBlock.read(block, click -> count(covering, click, VisitorKind.of(click, block)));
      if (selectedClicks > before) {
        matched.add(block.key().link());
      }
    }
    return days.length();
  }

  private void count(List<Report> covering, Click click, VisitorKind kind) {
    long time = click.time().getEpochSecond();
    boolean matches = !filter.selectsByDetails() || filter.has(click);
    boolean isSelected = matches && audience.has(click.isBot());
    selectedClicks += isSelected ? 1 : 0;
    if (isSelected && click.visitor() != 0) {
      visitors.offer(time, click.visitor());
    }
    for (Report report : covering) {
      count(report, time, click.isBot(), kind, matches ? 1 : 0);
      if (isSelected && report.periods.of(time) >= 0) {
        for (Dimension dimension : report.values.pending()) {
          report.values.add(dimension, dimension.of(click), 1);
        }
      }
    }
  }

  /** Counts similar clicks, of which {@code matching} pass the filter. */
  private void count(Report report, long time, boolean isBot, VisitorKind kind, long matching) {
    PeriodCounts counts = report.counts;
    int period = report.periods.of(time);
    // A flag does not say whether its visitor clicked again, or what those clicks were like.
    if (audience.has(isBot)
        && kind.isFlagged()
        && (time < report.periods.from() || (period >= 0 && !doFlagsFit))) {
      counts.markVisitorsEstimated();
    }
    if (!isFirstPass || period < 0 || matching == 0) {
      return;
    }
    counts.addBots(isBot ? matching : 0);
    if (audience.has(isBot)) {
      counts.clicks()[period] += matching;
      counts.visitors()[period] += kind.isFlagged() ? matching : 0;
      counts.addClicksWithoutVisitor(kind == VisitorKind.UNKNOWN ? matching : 0);
      if (kind.isExpired()) {
        counts.markVisitorsEstimated(); // A cluster sets no flags when visitor IDs expire.
      }
    }
  }
}

package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.click.FirstClick;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.clicks.Breakdowns;
import gotourl.store.clicks.FirstVisits;
import gotourl.store.clicks.PeriodCounts;
import gotourl.store.clicks.StatisticsScan;
import java.time.Duration;
import java.time.Instant;

/**
 * Answers a {@link StatisticsQuery} from the blocks of some links in a cluster. It holds one block
 * at a time, and reads the blocks again if values or visitors need more than one pass.
 */
final class ClusterStatisticsScan {

  private static final long MINUTE = Duration.ofMinutes(1).toSeconds();
  private static final long DAY = Duration.ofDays(1).toSeconds();
  private static final long DAY_QUARTERS = DAY / Click.QUARTER_HOUR;

  /** The two parts of the first UTC day: before the time range, and within it. */
  private static final int BEFORE = 0;

  private static final int WITHIN = 1;

  /** The query's filter, widened to all audiences and times. */
  private final ClickFilter filter;

  private final Audience audience;
  private final Periods periods;
  private final PeriodCounts counts;
  private final Breakdowns values;
  private final FirstVisits visits;
  private final QueryBudget budget;
  private final BlockStore store;
  private final LinkNumbers links;

  /** Whether a visitor's first click on a link is also the first one that the filter selects. */
  private final boolean doFlagsFit;

  private int passes;
  private boolean countsVisitors = true;
  private boolean hasEarlierVisitors;

  private ClusterStatisticsScan(
      StatisticsQuery query,
      BlockStore store,
      LinkNumbers links,
      Breakdowns values,
      QueryBudget budget) {
    this.filter = query.filter().by(Audience.ALL).between(Instant.MIN, Instant.MAX);
    this.audience = query.filter().audience();
    this.periods = StatisticsScan.within(query.filter(), query.periods());
    this.counts = new PeriodCounts(periods.count());
    this.values = values;
    this.visits = new FirstVisits(periods, counts.visitors(), tableBytes(budget));
    this.budget = budget;
    this.store = store;
    this.links = links;
    this.doFlagsFit = links.size() == 1 && !filter.selectsByDetails();
  }

  /**
   * Returns the memory limit that applies separately to the visitor table and to the dimension
   * value tables. The rest of the budget is used for reading blocks.
   */
  private static long tableBytes(QueryBudget budget) {
    return budget.bytes() / 8 * 3;
  }

  /** Runs a query over the UTC epoch days from {@code first} to {@code last}, inclusive. */
  static Statistics statistics(
      StatisticsQuery query,
      BlockStore store,
      LinkNumbers links,
      long first,
      long last,
      QueryBudget budget) {
    try (Breakdowns values = new Breakdowns(query, tableBytes(budget))) {
      ClusterStatisticsScan scan = new ClusterStatisticsScan(query, store, links, values, budget);
      do {
        links.stream().forEach(link -> scan.read(link, first, last));
      } while (scan.endPass());
      scan.countReturningVisitors();
      return scan.counts.statistics(values);
    }
  }

  /** Reads a link's blocks. A pass that only counts visitors skips the days outside its range. */
  private void read(long link, long first, long last) {
    budget.checkCancelled();
    boolean readsAll = passes == 0 || !values.pending().isEmpty();
    long from = readsAll ? first : visits.firstDay();
    for (Block block : store.blocks(link, from * DAY_QUARTERS, (last + 1) * DAY_QUARTERS, false)) {
      budget.checkCancelled();
      long day = block.key().quarter() / DAY_QUARTERS;
      if (!readsAll && day > visits.lastDay()) {
        return;
      }
      boolean isExpired = block.details().length == 0;
      LinkBlock.read(block, click -> count(click, day, isExpired));
    }
  }

  /** Returns the time of a click, rounded down to the minute as in the embedded store. */
  private static long time(Click click) {
    return click.time().getEpochSecond() / MINUTE * MINUTE;
  }

  private void count(Click click, long day, boolean isExpired) {
    int extended = visits.extendedPeriods().of(time(click));
    int period = extended - 1;
    boolean isWithin = period >= 0 && period < periods.count();
    boolean isSelected = audience.has(click.isBot());
    // A flag does not say whether its visitor clicked again, or what those clicks were like.
    if (isSelected && click.first() != FirstClick.NO && (period < 0 || (isWithin && !doFlagsFit))) {
      counts.markVisitorsEstimated();
    }
    if (!filter.has(click)) {
      return;
    }
    if (isWithin && passes == 0) {
      counts.addBots(click.isBot() ? 1 : 0);
      if (isSelected) {
        countOnce(click, period, isExpired);
      }
    }
    if (isSelected && countsVisitors && click.visitor() != 0) {
      visits.offer(day, click.visitor(), extended);
      hasEarlierVisitors |= period < 0;
    }
    if (isSelected && isWithin) {
      for (Dimension dimension : values.pending()) {
        values.add(dimension, dimension.of(click), 1);
      }
    }
  }

  private void countOnce(Click click, int period, boolean isExpired) {
    counts.clicks()[period]++;
    if (click.first() != FirstClick.NO) {
      counts.visitors()[period]++;
    } else if (click.visitor() == 0 && !isExpired) {
      counts.addClicksWithoutVisitor(1);
    }
    if (isExpired) {
      counts.markVisitorsEstimated(); // A cluster sets no flags when visitor IDs expire.
    }
  }

  /**
   * Counts the visitors who clicked both before and within the time range on its first UTC day. The
   * value tables are no longer needed, so their share of the memory is available.
   */
  private void countReturningVisitors() {
    if (hasEarlierVisitors) {
      long[] starts = periods.starts();
      long midnight = Math.floorDiv(starts[0], DAY) * DAY;
      long until = Math.min(starts[starts.length - 1], midnight + DAY);
      Periods day = new Periods(new long[] {midnight, starts[0], until});
      counts.addReturningVisitors(firstWithin(day, WITHIN) - firstWithin(day, BEFORE));
    }
  }

  /** Counts the visitors whose first click since a part of the day is {@link #WITHIN} the range. */
  private long firstWithin(Periods day, int since) {
    long[] visitors = new long[day.count()];
    FirstVisits first = new FirstVisits(day, visitors, tableBytes(budget));
    ClickFilter selected = filter.by(audience);
    long from = LinkBlock.quarter(day.starts()[since]);
    long until = LinkBlock.quarter(day.starts()[day.count()]) + 1;
    do {
      for (int i = 0; i < links.size(); i++) {
        for (Block block : store.blocks(links.get(i), from, until, false)) {
          budget.checkCancelled();
          LinkBlock.read(
              block,
              click -> {
                int part = day.of(time(click));
                if (part >= since && click.visitor() != 0 && selected.has(click)) {
                  first.offer(0, click.visitor(), part + 1);
                }
              });
        }
      }
    } while (first.endPass());
    return visitors[WITHIN];
  }

  /** Ends a pass, and returns whether another one is needed. */
  private boolean endPass() {
    values.endPass();
    countsVisitors = countsVisitors && visits.endPass();
    if (++passes >= Breakdowns.MAX_PASSES && countsVisitors) {
      throw new QueryTooLargeException("visitors");
    }
    return countsVisitors || !values.pending().isEmpty();
  }
}

package gotourl.store.cassandra.click;

import gotourl.click.Click;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.click.StatisticsQuery;
import gotourl.store.clicks.query.Breakdowns;
import gotourl.store.clicks.query.FirstVisits;
import gotourl.store.clicks.query.PeriodCounts;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Counts the visitors of several time ranges at once. A visitor's first click of a day does not
 * depend on the range, so one table counts them between the period boundaries of all ranges.
 */
final class RangeVisitors {

  /** The limit on passes per range. A table of visitors has half the memory of the breakdowns. */
  static final int MAX_PASSES = 2 * Breakdowns.MAX_PASSES;

  private static final long DAY = Duration.ofDays(1).toSeconds();

  /** The part of a range before its first UTC midnight, whose visitors may have clicked earlier. */
  private record Head(long from, long until) {

    static Head of(Periods range) {
      return new Head(range.from(), Math.min(range.until(), Math.ceilDiv(range.from(), DAY) * DAY));
    }
  }

  private final List<Periods> ranges;
  private final NavigableSet<Long> cuts = new TreeSet<>();
  private final Periods parts;
  private final long[] ofParts;
  private final FirstVisits visits;
  private final List<Head> heads;
  private final long[] ofHeads;

  /** Uses the index of a head as both the day and the period. */
  private final FirstVisits headVisits;

  private final BitSet addedDays = new BitSet();
  private boolean countsParts = true;
  private boolean countsHeads = true;
  private long currentDay;
  private int passes;

  RangeVisitors(List<Periods> ranges, QueryBudget budget) {
    this.ranges = ranges;
    heads = ranges.stream().map(Head::of).distinct().toList();
    ranges.forEach(range -> Arrays.stream(range.starts()).forEach(cuts::add));
    heads.forEach(head -> cuts.add(head.until));
    cuts.add(cuts.last() + DAY); // There must be a part even if all ranges are empty.
    parts = new Periods(cuts.stream().mapToLong(Long::longValue).toArray());
    ofParts = new long[parts.count()];
    visits = new FirstVisits(parts, ofParts, tableBytes(budget));
    ofHeads = new long[heads.size()];
    headVisits = indexedTable(ofHeads, tableBytes(budget) / 2);
  }

  /** Returns whether these queries have few enough periods to be counted at once. */
  static boolean fit(List<StatisticsQuery> queries) {
    return queries.stream().mapToLong(query -> query.periods().count() + 2L).sum()
        <= FirstVisits.MAX_PERIODS;
  }

  static long tableBytes(QueryBudget budget) {
    return budget.bytes() / 16 * 3;
  }

  /** Returns a table whose periods are the indexes of an array instead of times. */
  static FirstVisits indexedTable(long[] visitors, long maxBytes) {
    Periods indexes = new Periods(LongStream.rangeClosed(0, visitors.length).toArray());
    return new FirstVisits(indexes, visitors, maxBytes);
  }

  /** Returns whether no range divides this day, and no period divides one of its quarter hours. */
  boolean isWhole(long day) {
    NavigableSet<Long> within = cuts.subSet(day * DAY, false, (day + 1) * DAY, false);
    return within.stream().allMatch(cut -> cut % Click.QUARTER_HOUR == 0)
        && ranges.stream()
            .noneMatch(range -> within.contains(range.from()) || within.contains(range.until()));
  }

  /** Returns whether this pass needs the visitor IDs of a day. */
  boolean needs(long day) {
    return needsForParts(day)
        || (countsHeads
            && heads.stream().anyMatch(head -> head.from < head.until && head.from / DAY == day));
  }

  private boolean needsForParts(long day) {
    return countsParts
        && day >= visits.firstDay()
        && day <= visits.lastDay()
        && !addedDays.get((int) day);
  }

  void offer(long time, int visitor) {
    if (needsForParts(time / DAY)) {
      visits.offer(time / DAY, visitor, visits.extendedPeriods().of(time));
    }
    for (int i = 0; countsHeads && i < heads.size(); i++) {
      if (time >= heads.get(i).from && time < heads.get(i).until) {
        headVisits.offer(i, visitor, i + 1);
      }
    }
  }

  /** Adds all visitors of a {@linkplain #isWhole whole} day, by the quarter hour. */
  void addDay(long day, long[] visitors) {
    addedDays.set((int) day);
    for (int i = 0; i < visitors.length; i++) {
      ofParts[parts.of(day * DAY + i * Click.QUARTER_HOUR)] += visitors[i];
    }
  }

  /** Frees the memory of earlier days, of which this pass must offer no more visitors. */
  void advanceTo(long day) {
    boolean isNothingDeferred = passes == 0 && visits.lastDay() == Integer.MAX_VALUE;
    if (day > currentDay && isNothingDeferred) {
      var _ = visits.endPass();
    }
    currentDay = day;
  }

  /** Ends a pass, and returns whether another one is needed. */
  boolean endPass() {
    countsParts = countsParts && visits.endPass();
    countsHeads = countsHeads && headVisits.endPass();
    if (++passes >= MAX_PASSES * ranges.size() && (countsParts || countsHeads)) {
      throw new QueryTooLargeException("visitors");
    }
    return countsParts || countsHeads;
  }

  /** Adds the visitors of one range to its counts, after the last pass. */
  void addTo(PeriodCounts counts, Periods range) {
    Head head = Head.of(range);
    long returning = ofHeads[heads.indexOf(head)];
    for (int i = 0; i < ofParts.length; i++) {
      int period = range.of(parts.starts()[i]);
      if (period >= 0) {
        counts.visitors()[period] += ofParts[i];
        returning -= parts.starts()[i] < head.until ? ofParts[i] : 0;
      }
    }
    // Clicks that arrive between two passes may be in only one of the tables.
    counts.addReturningVisitors(Math.max(0, returning));
  }
}

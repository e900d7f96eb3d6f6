package gotourl.store.clicks;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.ClickBlock.Batch;
import gotourl.store.clicks.ReturningVisitors.FirstDay;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Counts clicks and daily visitors in one pass. Each visitor counts once per UTC day, in the period
 * of their first click. A month is read again only if its visitors do not fit in memory.
 *
 * <p>Monthly files mark these first clicks, both overall and per link, so it is usually enough to
 * add up the marks. For days with unmerged clicks, and for filters that the marks do not cover,
 * visitors are deduplicated by ID. Once the visitor IDs have expired, queries with such filters
 * fall back to adding up the visitor counts of the individual links.
 */
final class TotalsScan {

  private final ClickFilter filter;
  private final Periods periods;
  private final Map<StoredClicks, Boolean> marked;

  /** Whether the stored first-click marks suit this filter. If not, visitor IDs are compared. */
  private final boolean hasMarks;

  private final ClickColumn mark;
  private final ScanPlan plan;
  private final SliceCounts counts;
  private final QueryBudget budget;

  /** The results for each first day, which a range and its prefixes usually share. */
  private final Map<FirstDay, ReturningVisitors> returning = new HashMap<>();

  private final Batch values = new Batch();
  private final Batch marks = new Batch();
  private final long[] visits = new long[ClickBlock.BATCH_ROWS];

  TotalsScan(
      ClickFilter filter,
      ClickSnapshot snapshot,
      ScanPlan plan,
      SliceCounts counts,
      QueryBudget budget) {
    this.filter = filter;
    this.periods = counts.slices;
    this.marked = snapshot.markedBlocks();

    boolean isOneLink = filter.links() instanceof LinkNumbers links && links.size() == 1;
    this.hasMarks =
        !filter.selectsByDetails() && (isOneLink || !(filter.links() instanceof LinkNumbers));
    this.mark = hasMarks && !isOneLink ? ClickColumn.FIRST_TODAY : ClickColumn.FIRST_ON_LINK;
    this.plan = plan;
    this.counts = counts;
    this.budget = budget;
  }

  /** Returns the totals of one query, after {@link #countMonths}. */
  PeriodCounts counts(Periods query) {
    PeriodCounts sum = counts.sum(query);
    returning
        .computeIfAbsent(
            FirstDay.of(query), day -> ReturningVisitors.count(filter, day, plan, mark, budget))
        .addTo(sum);
    return sum;
  }

  private static LocalDate day(long second) {
    return LocalDate.ofInstant(Instant.ofEpochSecond(second), ZoneOffset.UTC);
  }

  /** Returns the months in which the blocks or summaries overlap the periods. */
  private Set<YearMonth> months(List<ClickBlock> blocks) {
    long[] starts = periods.starts();
    Set<YearMonth> months = new TreeSet<>();
    plan.summaries().keySet().forEach(summary -> months.add(YearMonth.from(day(summary.start()))));
    for (ClickBlock block : blocks) {
      if (block.rows() > 0) {
        long from = Math.max(block.earliest(), starts[0]);
        long until = Math.min(block.latest(), starts[starts.length - 1] - 1);
        if (from <= until) {
          YearMonth last = YearMonth.from(day(until));
          for (YearMonth month = YearMonth.from(day(from));
              !month.isAfter(last);
              month = month.plusMonths(1)) {
            months.add(month);
          }
        }
      }
    }
    return months;
  }

  /** Returns the days of a month that overlap the periods. */
  private Periods days(YearMonth month) {
    long[] starts = periods.starts();
    LocalDate first = later(month.atDay(1), day(Math.max(0, starts[0])));
    LocalDate last = earlier(month.atEndOfMonth(), day(starts[starts.length - 1] - 1));
    return new Periods(
        LongStream.rangeClosed(first.toEpochDay(), last.toEpochDay() + 1)
            .map(day -> LocalDate.ofEpochDay(day).atStartOfDay(ZoneOffset.UTC).toEpochSecond())
            .toArray());
  }

  private static LocalDate later(LocalDate one, LocalDate other) {
    return one.isAfter(other) ? one : other;
  }

  private static LocalDate earlier(LocalDate one, LocalDate other) {
    return one.isBefore(other) ? one : other;
  }

  void countMonths() {
    List<ClickBlock> blocks = plan.blocks();
    // The months share a table, because growing it is a third of the work of filling it.
    FirstVisits first =
        new FirstVisits(periods, counts.visitors, StatisticsScan.tableBytes(budget));
    months(blocks).forEach(month -> count(month, blocks, first));
  }

  private void count(YearMonth month, List<ClickBlock> blocks, FirstVisits first) {
    Periods days = days(month);
    BitSet deduplicatedDays = deduplicatedDays(days, blocks);
    MonthSummary summary = plan.summaryAt(days.from());
    int lastDay = summary == null ? -1 : days.of(summary.lastDay());
    boolean deduplicatesLastDay = lastDay >= 0 && deduplicatedDays.get(lastDay);
    if (summary != null) {
      addSummary(summary, deduplicatesLastDay ? summary.lastDay() : summary.end());
    }
    MonthScan scan = new MonthScan(days, deduplicatedDays, first);
    boolean isFirstPass = true;
    do {
      if (summary != null && deduplicatesLastDay) {
        summary.forEachOnLastDay(
            filter.audience(),
            (visitor, second) -> first.offer(lastDay, visitor, first.extendedPeriods().of(second)));
      }
      for (ClickBlock block : blocks) {
        budget.checkCancelled();
        if (ClickScan.overlaps(block, days) && (isFirstPass || block.has(ClickColumn.VISITOR))) {
          scan.scan(block, isFirstPass);
        }
      }
      isFirstPass = false;
    } while (scan.deduplicates && first.endPass());
    scan.addClicks();
  }

  /** Returns the days on which the stored marks do not suffice. */
  private BitSet deduplicatedDays(Periods days, List<ClickBlock> blocks) {
    BitSet found = new BitSet();
    if (!hasMarks) {
      found.set(0, days.count());
      return found;
    }
    for (ClickBlock block : blocks) {
      budget.checkCancelled();
      if (!isMarked(block)) {
        ClickScan.scan(
            block,
            filter,
            days,
            (from, rows, count, dayOf) -> {
              for (int i = 0; i < count; i++) {
                found.set(dayOf[rows[i]]);
              }
            });
      }
    }
    return found;
  }

  /** Adds the counts in a summary. Visitors with an ID count only before {@code until}. */
  private void addSummary(MonthSummary summary, long until) {
    Audience audience = filter.audience();
    long[] starts = periods.starts();
    for (int slice = 0; slice < periods.count(); slice++) {
      long from = starts[slice];
      long end = starts[slice + 1];
      if (from < summary.end() && end > summary.start()) {
        counts.clicks[slice] += summary.sum(Counter.CLICKS, audience, from, end);
        counts.bots[slice] += summary.sum(Counter.CLICKS, Audience.BOTS, from, end);
        counts.withoutVisitor[slice] += summary.sum(Counter.WITHOUT_VISITOR, audience, from, end);
        counts.visitors[slice] +=
            summary.sum(Counter.FIRST_CLICKS, audience, from, Math.min(end, until))
                + summary.sum(Counter.EXPIRED_FIRST_CLICKS, audience, from, end);
      }
    }
  }

  private boolean isMarked(ClickBlock block) {
    return block instanceof StoredClicks stored && marked.getOrDefault(stored, false);
  }

  /**
   * Counts the rows of one month. Its days are cut into cells at the borders of slices, so that one
   * lookup of a row's time gives both its day and its slice.
   */
  private final class MonthScan {

    private final FirstVisits first;
    private final boolean deduplicates;
    private final Periods cells;

    /** The slice of each cell, or -1 if it has none. */
    private final int[] sliceOf;

    /** The {@link FirstVisits#time} of each cell, or -1 if the marks suffice on its day. */
    private final long[] timeOf;

    /** The clicks of people and of bots, in a pair for each cell. */
    private final long[] clicks;

    MonthScan(Periods days, BitSet deduplicatedDays, FirstVisits first) {
      this.first = first;
      deduplicates = !deduplicatedDays.isEmpty();
      LongStream cuts = Arrays.stream(periods.starts()).filter(start -> days.of(start) >= 0);
      cells = new Periods(LongStream.concat(Arrays.stream(days.starts()), cuts).sorted().toArray());
      sliceOf = new int[cells.count()];
      timeOf = new long[cells.count()];
      clicks = new long[2 * cells.count()];
      for (int cell = 0; cell < cells.count(); cell++) {
        long start = cells.starts()[cell];
        int day = days.of(start);
        sliceOf[cell] = periods.of(start);
        timeOf[cell] =
            deduplicatedDays.get(day)
                ? FirstVisits.time(day, first.extendedPeriods().of(start))
                : -1;
      }
    }

    /** Offers a block's visitor IDs for deduplication. The first pass also counts all else. */
    void scan(ClickBlock block, boolean isFirstPass) {
      ClickScan.scan(
          block,
          isFirstPass ? filter.by(Audience.ALL) : filter,
          cells,
          (from, rows, count, cellOf) -> {
            int length = rows[count - 1] + 1;
            int left = count;
            if (isFirstPass) {
              block.read(ClickColumn.BOT, from, length, values);
              left = countClicks(rows, left, cellOf, values.numbers);
            }
            block.read(ClickColumn.VISITOR, from, length, values);
            left = deduplicates ? offerVisitors(rows, left, cellOf, values.numbers) : left;
            if (isFirstPass && left > 0) {
              block.readMarks(mark, filter.audience(), from, length, marks);
              addMarks(rows, left, cellOf, !block.has(ClickColumn.VISITOR));
            }
          });
    }

    /** Counts the rows, keeps the ones in the filter's audience, and returns their number. */
    private int countClicks(int[] rows, int count, int[] cellOf, int[] isBot) {
      int wanted = (filter.audience().has(false) ? 1 : 0) | (filter.audience().has(true) ? 2 : 0);
      int kept = 0;
      for (int i = 0; i < count; i++) {
        int row = rows[i];
        int bot = isBot[row];
        clicks[2 * cellOf[row] + bot]++;
        rows[kept] = row;
        kept += wanted >> bot & 1;
      }
      return kept;
    }

    /** Offers the rows that need deduplication, keeps the others, and returns their number. */
    private int offerVisitors(int[] rows, int count, int[] cellOf, int[] visitorOf) {
      int kept = 0;
      for (int i = 0; i < count; i++) {
        int row = rows[i];
        long time = timeOf[cellOf[row]];
        if (time >= 0 && visitorOf[row] != 0) {
          visits[i - kept] = FirstVisits.entry(time, visitorOf[row]);
        } else {
          rows[kept++] = row;
        }
      }
      first.offerAll(visits, count - kept);
      return kept;
    }

    /** Adds up the marks of rows whose visitor IDs are in {@link #values}. */
    private void addMarks(int[] rows, int count, int[] cellOf, boolean isExpired) {
      long[] visitors = counts.visitors;
      int[] visitorOf = values.numbers;
      int[] markOf = marks.numbers;
      for (int i = 0; i < count; i++) {
        int row = rows[i];
        int slice = sliceOf[cellOf[row]];
        if (slice >= 0) {
          visitors[slice] += markOf[row];
          if (visitorOf[row] == 0) {
            counts.withoutVisitor[slice] += isExpired ? 0 : 1;
            counts.isEstimated[slice] |= !hasMarks && (isExpired || markOf[row] == 1);
          }
        }
      }
    }

    void addClicks() {
      for (int i = 0; i < clicks.length; i++) {
        int slice = sliceOf[i / 2];
        boolean isBot = i % 2 == 1;
        if (slice >= 0) {
          counts.clicks[slice] += filter.audience().has(isBot) ? clicks[i] : 0;
          counts.bots[slice] += isBot ? clicks[i] : 0;
        }
      }
    }
  }
}

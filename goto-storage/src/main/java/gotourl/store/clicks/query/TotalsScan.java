package gotourl.store.clicks.query;

import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.store.clicks.column.ClickSnapshot;
import gotourl.store.clicks.column.Counter;
import gotourl.store.clicks.column.MonthSummary;
import gotourl.store.clicks.column.StoredClicks;
import gotourl.store.clicks.query.ReturningVisitors.FirstDay;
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
 * visitors are deduplicated by ID, if possible only the {@link RepeatVisitors}. Once the IDs have
 * expired, queries with such filters fall back to adding up the visitor counts of the links.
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

  private final Batch bots = new Batch();
  private final Batch visitors = new Batch();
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
        long until = Math.min(block.end(), starts[starts.length - 1]) - 1;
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
    long first = Math.max(month.atDay(1).toEpochDay(), Math.max(0, periods.from()) / ScanPlan.DAY);
    long last = Math.min(month.atEndOfMonth().toEpochDay(), day(periods.until() - 1).toEpochDay());
    return new Periods(
        LongStream.rangeClosed(first, last + 1).map(day -> day * ScanPlan.DAY).toArray());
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
  }

  private RepeatVisitors findRepeats(Periods days) {
    // Selected links may have few of a block's rows, or include orphans, which are marked apart.
    boolean isUsable = !filter.values().isEmpty() && !(filter.links() instanceof LinkNumbers);
    RepeatVisitors found = new RepeatVisitors(isUsable ? budget.bytes() / 64 : 0);
    for (ClickBlock block : plan.blocks()) {
      budget.checkCancelled();
      if (ClickScan.overlaps(block, days) && block.has(ClickColumn.VISITOR)) {
        found.add(block, isMarked(block), visitors, marks);
      }
    }
    return found;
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
    ClickBlock whole = block instanceof MatchingClicks matching ? matching.block() : block;
    return whole instanceof StoredClicks stored && marked.getOrDefault(stored, false);
  }

  /**
   * Counts the rows of one month. It is cut into cells at the borders of slices, and of days if it
   * needs deduplication, so that one lookup of a row's time gives both its day and its slice.
   */
  private final class MonthScan {

    // The kind of a click is a combination of these bits.
    private static final int BOT = 1;
    private static final int FIRST = 2;
    private static final int HAS_ID = 4;
    private static final int KINDS = 8;

    private final FirstVisits first;
    private final RepeatVisitors repeats;
    private final boolean deduplicates;
    private final Periods cells;

    /** The slice of each cell, or -1 if it has none. */
    private final int[] sliceOf;

    /** The {@link FirstVisits#time} of each cell, or -1 if the marks suffice on its day. */
    private final long[] timeOf;

    /** The clicks of the current block, by cell and kind. */
    private final int[] clicks;

    MonthScan(Periods days, BitSet deduplicatedDays, FirstVisits first) {
      this.first = first;
      repeats = findRepeats(days);
      deduplicates = !deduplicatedDays.isEmpty();
      long from = days.from();
      long until = days.until();
      LongStream cuts = Arrays.stream(periods.starts()).filter(cut -> cut > from && cut < until);
      LongStream borders = deduplicates ? Arrays.stream(days.starts()) : LongStream.of(from, until);
      cells = new Periods(LongStream.concat(borders, cuts).sorted().toArray());
      sliceOf = new int[cells.count()];
      timeOf = new long[cells.count()];
      clicks = new int[KINDS * cells.count()];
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
          filter.by(Audience.ALL),
          cells,
          (from, rows, count, cellOf) -> {
            int length = rows[count - 1] + 1;
            block.read(ClickColumn.BOT, from, length, bots);
            block.read(ClickColumn.VISITOR, from, length, visitors);
            block.readMarks(mark, filter.audience(), from, length, marks);
            if (deduplicates) {
              offerVisitors(rows, count, cellOf);
            }
            if (isFirstPass) {
              countClicks(rows, count, cellOf);
            }
          });
      addClicks(!block.has(ClickColumn.VISITOR));
    }

    /** Offers the rows that need deduplication, and clears their marks. */
    private void offerVisitors(int[] rows, int count, int[] cellOf) {
      int wanted = (filter.audience().has(false) ? 1 : 0) | (filter.audience().has(true) ? 2 : 0);
      int[] visitorOf = visitors.numbers;
      int offered = 0;
      for (int i = 0; i < count; i++) {
        int row = rows[i];
        int visitor = visitorOf[row];
        if (repeats.mayContain(visitor) && visitor != 0 && timeOf[cellOf[row]] >= 0) {
          visits[offered] = FirstVisits.entry(timeOf[cellOf[row]], visitor);
          offered += wanted >> bots.numbers[row] & 1;
          marks.numbers[row] = 0;
        }
      }
      first.offerAll(visits, offered);
    }

    /** Counts the rows, overwriting {@code cellOf} in a loop that the JIT can vectorize. */
    private void countClicks(int[] rows, int count, int[] cellOf) {
      int[] visitorOf = visitors.numbers;
      int[] isBot = bots.numbers;
      int[] isFirst = marks.numbers;
      int length = rows[count - 1] + 1;
      for (int row = 0; row < length; row++) {
        int hasId = (visitorOf[row] | -visitorOf[row]) >>> (Integer.SIZE - 1);
        cellOf[row] = cellOf[row] * KINDS + hasId * HAS_ID + isFirst[row] * FIRST + isBot[row];
      }
      for (int i = 0; i < count; i++) {
        clicks[cellOf[rows[i]]]++;
      }
    }

    /** Moves the counts of a block to the slices. */
    private void addClicks(boolean isExpired) {
      for (int i = 0; i < clicks.length; i++) {
        if (clicks[i] > 0 && sliceOf[i / KINDS] >= 0) {
          add(sliceOf[i / KINDS], i % KINDS, clicks[i], isExpired);
        }
      }
      Arrays.fill(clicks, 0);
    }

    private void add(int slice, int kind, int count, boolean isExpired) {
      boolean isBot = (kind & BOT) != 0;
      boolean isFirst = (kind & FIRST) != 0;
      counts.bots[slice] += isBot ? count : 0;
      if (filter.audience().has(isBot)) {
        counts.clicks[slice] += count;
        counts.visitors[slice] += isFirst ? count : 0;
        if ((kind & HAS_ID) == 0) {
          counts.withoutVisitor[slice] += isExpired ? 0 : count;
          counts.isEstimated[slice] |= !hasMarks && (isExpired || isFirst);
        }
      }
    }
  }
}

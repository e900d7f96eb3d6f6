package gotourl.store.clicks;

import gotourl.click.ClickFilter;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.store.clicks.ClickBlock.Batch;
import gotourl.store.clicks.ClickBlock.PeriodReader;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Counts daily visitors. Each visitor counts once per UTC day, in the period of their first click.
 *
 * <p>Monthly files mark these first clicks, both overall and per link, so it is usually enough to
 * add up the marks. For days with unmerged clicks, and for filters that the marks do not cover,
 * visitors are deduplicated by ID. Once the visitor IDs have expired, queries with such filters
 * fall back to adding up the visitor counts of the individual links.
 */
final class VisitorScan {

  private final ClickFilter filter;
  private final Periods periods;
  private final Map<StoredClicks, Boolean> marked;

  /** Whether the stored first-click marks suit this filter. If not, visitor IDs are compared. */
  private final boolean hasMarks;

  private final ClickColumn mark;
  private final ScanPlan plan;
  private final PeriodCounts counts;
  private final long[] visitors;
  private final QueryBudget budget;

  /** The blocks that need no deduplication, so the caller can add up their first-click marks. */
  private final Set<ClickBlock> deferred = Collections.newSetFromMap(new IdentityHashMap<>());

  private final Batch marks = new Batch();
  private final Batch visitorIds = new Batch();
  private final Batch times = new Batch();

  private VisitorScan(
      ClickFilter filter,
      Periods periods,
      ClickSnapshot snapshot,
      ScanPlan plan,
      PeriodCounts counts,
      QueryBudget budget) {
    this.filter = filter;
    this.periods = periods;
    this.marked = snapshot.markedBlocks();

    boolean isOneLink = filter.links() instanceof LinkNumbers links && links.size() == 1;
    this.hasMarks =
        !filter.selectsByDetails() && (isOneLink || !(filter.links() instanceof LinkNumbers));
    this.mark = hasMarks && !isOneLink ? ClickColumn.FIRST_TODAY : ClickColumn.FIRST_ON_LINK;
    this.plan = plan;
    this.counts = counts;
    this.visitors = counts.visitors();
    this.budget = budget;
  }

  /**
   * Adds each period's daily visitor count to {@code counts}. Some blocks are left for the caller
   * to count (see {@link #marks}).
   */
  static VisitorScan scan(
      ClickFilter filter,
      Periods periods,
      ClickSnapshot snapshot,
      ScanPlan plan,
      PeriodCounts counts,
      QueryBudget budget) {
    VisitorScan scan = new VisitorScan(filter, periods, snapshot, plan, counts, budget);
    scan.countMonths(plan.blocks());
    new ReturningVisitors(filter, periods, plan, scan.mark, counts, budget).count();
    return scan;
  }

  /**
   * Returns the first-click column that the caller must add to {@link #visitors} during its own
   * scan of the block, or empty if the block's visitors have already been counted.
   */
  Optional<ClickColumn> marks(ClickBlock block) {
    return deferred.contains(block) ? Optional.of(mark) : Optional.empty();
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

  private void countMonths(List<ClickBlock> blocks) {
    // The months share a table, because growing it is a third of the work of filling it.
    FirstVisits first = new FirstVisits(periods, visitors, StatisticsScan.tableBytes(budget));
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
    if (deduplicatedDays.isEmpty()) {
      blocks.stream().filter(block -> isMarked(block) && isIn(month, block)).forEach(deferred::add);
      return;
    }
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
          scan(block, days, deduplicatedDays, first, isFirstPass);
        }
      }
      isFirstPass = false;
    } while (first.endPass());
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

  /** Adds the visitors in a summary. Those with an ID count only before {@code until}. */
  private void addSummary(MonthSummary summary, long until) {
    long[] starts = periods.starts();
    for (int period = 0; period < visitors.length; period++) {
      long from = starts[period];
      long end = starts[period + 1];
      visitors[period] +=
          summary.sum(Counter.FIRST_CLICKS, filter.audience(), from, Math.min(end, until))
              + summary.sum(Counter.EXPIRED_FIRST_CLICKS, filter.audience(), from, end);
    }
  }

  private static boolean isIn(YearMonth month, ClickBlock block) {
    return YearMonth.from(day(block.earliest())).equals(month);
  }

  private boolean isMarked(ClickBlock block) {
    return block instanceof StoredClicks stored && marked.getOrDefault(stored, false);
  }

  /**
   * Passes the clicks that need deduplication to {@code first}, which finds each visitor's first
   * click. The first pass also adds up the first-click marks of all other clicks.
   */
  private void scan(
      ClickBlock block,
      Periods days,
      BitSet deduplicatedDays,
      FirstVisits first,
      boolean isFirstPass) {
    PeriodReader extendedPeriods = block.periods(first.extendedPeriods());
    ClickScan.scan(
        block,
        filter,
        days,
        (from, rows, count, dayOf) -> {
          int length = rows[count - 1] + 1;
          extendedPeriods.read(from, length, times);
          block.read(ClickColumn.VISITOR, from, length, visitorIds);
          int others = 0;
          for (int i = 0; i < count; i++) {
            int row = rows[i];
            if (visitorIds.numbers[row] != 0 && deduplicatedDays.get(dayOf[row])) {
              first.offer(dayOf[row], visitorIds.numbers[row], times.numbers[row]);
            } else {
              rows[others++] = row;
            }
          }
          if (isFirstPass && others > 0) {
            addMarks(block, from, rows, others);
          }
        });
  }

  /** Adds up the marks of rows whose extended periods are in {@link #times}. */
  private void addMarks(ClickBlock block, int from, int[] rows, int count) {
    boolean isExpired = !block.has(ClickColumn.VISITOR);
    block.readMarks(mark, filter.audience(), from, rows[count - 1] + 1, marks);
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      int period = times.numbers[row] - 1;
      if (period >= 0 && period < visitors.length) {
        visitors[period] += marks.numbers[row];
        if (!hasMarks && (isExpired || marks.numbers[row] == 1)) {
          counts.markVisitorsEstimated();
        }
      }
    }
  }
}

package gotourl.store.clicks.column;

import gotourl.click.Orphan;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Comparator;

/**
 * Identifies a monthly file: either the link clicks or the {@linkplain gotourl.click.Orphan orphan
 * visits} of one UTC month.
 */
public record MonthFileId(YearMonth month, boolean isOrphans) implements Comparable<MonthFileId> {

  private static final Comparator<MonthFileId> ORDER =
      Comparator.comparing(MonthFileId::month).thenComparing(MonthFileId::isOrphans);

  /** Returns the monthly file for a click, given its link and its time in Unix seconds. */
  public static MonthFileId of(long link, long second) {
    return new MonthFileId(
        YearMonth.from(Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC)),
        Orphan.isOrphan(link));
  }

  @Override
  public int compareTo(MonthFileId other) {
    return ORDER.compare(this, other);
  }

  /** Returns the start of the month in Unix seconds. */
  public long start() {
    return month.atDay(1).atStartOfDay(ZoneOffset.UTC).toEpochSecond();
  }

  /** Returns the start of the next month in Unix seconds. */
  public long end() {
    return new MonthFileId(month.plusMonths(1), isOrphans).start();
  }

  public LocalDate lastDay() {
    return month.atEndOfMonth();
  }
}

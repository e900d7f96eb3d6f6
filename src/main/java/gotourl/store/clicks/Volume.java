package gotourl.store.clicks;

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
public record Volume(YearMonth month, boolean isOrphans) implements Comparable<Volume> {

  private static final Comparator<Volume> ORDER =
      Comparator.comparing(Volume::month).thenComparing(Volume::isOrphans);

  /** Returns the monthly file for a click, given its link and its time in Unix seconds. */
  public static Volume of(long link, long second) {
    return new Volume(
        YearMonth.from(Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC)),
        Orphan.isOrphan(link));
  }

  @Override
  public int compareTo(Volume other) {
    return ORDER.compare(this, other);
  }

  /** Returns the start of the month in Unix seconds. */
  public long start() {
    return month.atDay(1).atStartOfDay(ZoneOffset.UTC).toEpochSecond();
  }

  /** Returns the start of the next month in Unix seconds. */
  public long end() {
    return new Volume(month.plusMonths(1), isOrphans).start();
  }

  public LocalDate lastDay() {
    return month.atEndOfMonth();
  }
}

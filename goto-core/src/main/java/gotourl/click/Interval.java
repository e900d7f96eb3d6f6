package gotourl.click;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Arrays;
import java.util.Optional;

/** The period that each point of a chart covers, in local time. */
public enum Interval {
  HOUR,
  DAY,
  /** A week starting on Monday. */
  WEEK,
  MONTH,
  YEAR;

  public String apiName() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }

  public static Optional<Interval> fromApiName(String apiName) {
    return Arrays.stream(values()).filter(each -> each.apiName().equals(apiName)).findFirst();
  }

  /** Returns the start of the period that contains this instant. */
  public Instant start(Instant time, ZoneId zone) {
    if (this == HOUR) {
      Instant hour = fullHour(time, zone);
      ZoneOffsetTransition change = zone.getRules().previousTransition(time.plusNanos(1));
      return change != null && change.getInstant().isAfter(hour) ? change.getInstant() : hour;
    }
    // If clocks are set back across midnight, the repeated time belongs to the new period.
    Instant next = startAfter(1, time, zone);
    return next.isAfter(time) ? startAfter(0, time, zone) : next;
  }

  /**
   * Returns the start of the next period, given the start of the current one. A day may have 23 or
   * 25 hours. Every clock change starts a new hourly period, so an hour that repeats counts twice,
   * and a change at 02:45, as on the Chatham Islands, makes two short periods.
   */
  public Instant next(Instant start, ZoneId zone) {
    if (this == HOUR) {
      Instant hour = fullHour(start, zone).plus(1, ChronoUnit.HOURS);
      ZoneOffsetTransition change = zone.getRules().nextTransition(start);
      return change != null && change.getInstant().isBefore(hour) ? change.getInstant() : hour;
    }
    return startAfter(1, start, zone);
  }

  /** Rounds a time down to a full hour at the UTC offset that applies at that time. */
  private static Instant fullHour(Instant time, ZoneId zone) {
    return time.atZone(zone).toOffsetDateTime().truncatedTo(ChronoUnit.HOURS).toInstant();
  }

  /** Returns the start of the calendar period that is a number of periods after a time's date. */
  private Instant startAfter(int periods, Instant time, ZoneId zone) {
    LocalDate day = LocalDate.ofInstant(time, zone);
    LocalDate first =
        switch (this) {
          case HOUR -> throw new IllegalStateException("an hour is not a calendar period");
          case DAY -> day.plusDays(periods);
          case WEEK -> day.with(DayOfWeek.MONDAY).plusWeeks(periods);
          case MONTH -> day.withDayOfMonth(1).plusMonths(periods);
          case YEAR -> day.withDayOfYear(1).plusYears(periods);
        };
    return first.atStartOfDay(zone).toInstant();
  }
}

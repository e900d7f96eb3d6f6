package gotourl.api.click;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.MONTHS;

import gotourl.api.message.ApiTypes;
import gotourl.click.Periods;
import gotourl.json.InvalidValueException;
import gotourl.link.document.RelativePeriod;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/**
 * The time range of a query, in a time zone.
 *
 * @param from the start, accurate to the second
 * @param until the end, exclusive
 * @param months the length of the month or year whose first days these are, or else 0
 */
record Timespan(ZonedDateTime from, ZonedDateTime until, int months) {

  static final int DEFAULT_DAYS = 30;

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");

  private static final LocalDateTime FIRST = LocalDateTime.of(0, 1, 1, 0, 0);
  private static final LocalDateTime LAST = LocalDateTime.of(9999, 12, 31, 23, 59, 59);

  Timespan(ZonedDateTime from, ZonedDateTime until) {
    this(from, until, 0);
  }

  static Timespan of(RelativePeriod period, ZoneId zone) {
    return new Timespan(
        period.first().atStartOfDay(zone),
        period.last().plusDays(1).atStartOfDay(zone),
        period.months());
  }

  /** Parses the start of the range, which is a date or a timestamp. */
  static ZonedDateTime begin(String text, ZoneId zone) throws InvalidValueException {
    return DATE.matcher(text).matches() ? date(text).atStartOfDay(zone) : time(text, zone);
  }

  /** Parses the end of the range, which is an inclusive date or an exclusive timestamp. */
  static ZonedDateTime end(String text, ZoneId zone) throws InvalidValueException {
    return DATE.matcher(text).matches()
        ? date(text).plusDays(1).atStartOfDay(zone)
        : time(text, zone);
  }

  static LocalDate date(String text) throws InvalidValueException {
    try {
      if (DATE.matcher(text).matches()) {
        return LocalDate.parse(text);
      }
    } catch (DateTimeException noDay) {
      throw InvalidValueException.shape("is not a valid calendar date");
    }
    throw InvalidValueException.shape("must be a date such as 2026-01-31");
  }

  private static ZonedDateTime time(String text, ZoneId zone) throws InvalidValueException {
    try {
      return ApiTypes.timeInUrl(text).truncatedTo(ChronoUnit.SECONDS).atZone(zone);
    } catch (InvalidValueException _) {
      throw InvalidValueException.shape(
          "must be a date such as 2026-01-31, or a timestamp such as 2026-01-31T08:00:00Z"
              + " (encode + as %2B in a URL)");
    }
  }

  static ZonedDateTime endOfToday(Instant now, ZoneId zone) {
    return now.atZone(zone).toLocalDate().plusDays(1).atStartOfDay(zone);
  }

  static ZonedDateTime defaultStart(ZonedDateTime until) {
    ZonedDateTime from = until.minusDays(DEFAULT_DAYS);
    return isStartOfDay(until) ? from.toLocalDate().atStartOfDay(until.getZone()) : from;
  }

  /**
   * Returns the preceding range of the same length. Whole months and whole days are counted by the
   * calendar, regardless of daylight saving time. The first days of a month or year are preceded by
   * the same days of the one before.
   */
  Timespan previous() {
    if (months > 0) {
      LocalDate last = until.toLocalDate().minusDays(1).minusMonths(months);
      return new Timespan(
          from.toLocalDate().minusMonths(months).atStartOfDay(from.getZone()),
          last.plusDays(1).atStartOfDay(from.getZone()));
    }
    if (isStartOfDay(from) && isStartOfDay(until)) {
      LocalDate first = from.toLocalDate();
      LocalDate end = until.toLocalDate();
      LocalDate before =
          first.getDayOfMonth() == 1 && end.getDayOfMonth() == 1
              ? first.minusMonths(MONTHS.between(first, end))
              : first.minusDays(DAYS.between(first, end));
      ZonedDateTime start = before.atStartOfDay(from.getZone());
      if (start.isBefore(from)) { // A zone that moves across the date line skips a whole day.
        return new Timespan(start, from);
      }
    }
    return new Timespan(from.minus(Duration.between(from, until)), from);
  }

  Periods asOnePeriod() {
    return Periods.one(from.toInstant(), until.toInstant());
  }

  boolean isEmpty() {
    return !from.isBefore(until);
  }

  Duration length() {
    return Duration.between(from, until);
  }

  /** Returns the time from the start until this instant, or zero if the range starts later. */
  Duration elapsedAt(Instant time) {
    return time.isAfter(from.toInstant())
        ? Duration.between(from.toInstant(), time)
        : Duration.ZERO;
  }

  /** Returns the first part of this range, or all of it if it is not that long. */
  Timespan first(Duration part) {
    return part.compareTo(length()) < 0 ? new Timespan(from, from.plus(part)) : this;
  }

  /**
   * Returns whether this time is the start of a day. A day starts later than 00:00 if a daylight
   * saving time change skips midnight. If midnight repeats, the day starts at the first one.
   */
  private static boolean isStartOfDay(ZonedDateTime time) {
    return time.equals(time.toLocalDate().atStartOfDay(time.getZone()));
  }

  /**
   * Formats a time for a response as RFC 3339, such as {@code 2026-11-24T00:00:00+01:00}. RFC 3339
   * supports only the years 0000 to 9999, so other times are clamped to that range. It also does
   * not allow seconds in a UTC offset, so a time with such a historical offset is written in UTC.
   */
  static String text(ZonedDateTime time) {
    boolean isWholeMinutes = time.getOffset().getTotalSeconds() % 60 == 0;
    OffsetDateTime written =
        time.toOffsetDateTime()
            .withOffsetSameInstant(isWholeMinutes ? time.getOffset() : ZoneOffset.UTC);
    if (written.getYear() < FIRST.getYear()) {
      written = FIRST.atOffset(written.getOffset());
    } else if (written.getYear() > LAST.getYear()) {
      written = LAST.atOffset(written.getOffset());
    }
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(written);
  }
}

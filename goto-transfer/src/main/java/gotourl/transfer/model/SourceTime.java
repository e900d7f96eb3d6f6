package gotourl.transfer.model;

import gotourl.link.LinkSettings;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses timestamps in the formats of other programs, with millisecond precision:
 *
 * <pre>
 * 2024-02-01T12:00:00Z        ISO 8601 with T or a space, optional seconds and fraction,
 * 2024-02-01 12:00:00 +0200     and an optional Z, UTC, GMT, offset or [zone]
 * 2024-02-01                  the start of that day
 * 1706788800, 1706788800000   seconds or milliseconds since 1970
 * 20240201, 20240201120000    a date or timestamp without separators
 * 45323.5                     days since 1900, as in Excel
 * 0, 0000-00-00 00:00:00      no value, as databases write it
 * </pre>
 *
 * {@link WrittenTime} parses all other formats.
 */
public final class SourceTime {

  /** The maximum input length, which is more than any valid timestamp needs. */
  private static final int MAX_CHARS = 80;

  private static final Pattern ISO =
      Pattern.compile(
          "(\\d{4})-(\\d{2})-(\\d{2})"
              + "(?:[Tt ](\\d{2}):(\\d{2})(?::(\\d{2})(?:[.,](\\d{1,9}))?)?"
              + " ?(?:([Zz]|UTC|GMT)|([+-]\\d{2}):?(\\d{2})?)?(?:\\[([A-Za-z0-9_+/-]+)])?)?");

  private static final Pattern NOTHING = Pattern.compile("0|0000-00-00( 00:00:00(\\.0+)?)?");

  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /**
   * Unix timestamps with 9 to 11 digits are in seconds, and longer ones in milliseconds. A shorter
   * number (before March 1973) is more likely a date or a year.
   */
  private static final int MIN_SECONDS_DIGITS = 9;

  private static final int MIN_MILLIS_DIGITS = 12;
  private static final int MAX_MILLIS_DIGITS = 13;

  private static final Pattern COMPACT =
      Pattern.compile("((?:19|20)\\d{2})(\\d{2})(\\d{2})(?:(\\d{2})(\\d{2})(\\d{2}))?");

  /** Matches an Excel serial date (days since 30 December 1899) in the years 1970 to 2173. */
  private static final Pattern EXCEL_DAYS = Pattern.compile("([2-9]\\d{4})(?:[.,]\\d+)?");

  /** Matches Unix time, a compact timestamp, or an Excel serial date with a fraction of a day. */
  private static final Pattern NUMBER_WITH_TIME = Pattern.compile("\\d{9,}|\\d{5}[.,]0*[1-9]\\d*");

  private static final LocalDate EXCEL_EPOCH = LocalDate.of(1899, 12, 30);
  private static final int SECONDS_PER_DAY = 86_400;

  private static final int NANO_DIGITS = 9;

  private SourceTime() {}

  /** Parses a timestamp without knowing the order of day and month. */
  public static Optional<Instant> read(String text, ZoneId zone) throws InvalidRowException {
    return read(text, zone, Optional.empty());
  }

  /**
   * Parses a timestamp, or returns empty if the text means that there is no value.
   *
   * @param zone the time zone for timestamps that have none
   * @param order the order of day and month in dates such as {@code 1/2/2024}; empty if unknown
   */
  public static Optional<Instant> read(String text, ZoneId zone, Optional<DateOrder> order)
      throws InvalidRowException {
    String time = text.strip();
    if (time.isEmpty() || (time.startsWith("0") && NOTHING.matcher(time).matches())) {
      return Optional.empty();
    }
    if (time.length() > MAX_CHARS) {
      throw noTime(time);
    }
    Instant read = instant(time, zone, order).truncatedTo(ChronoUnit.MILLIS);
    if (!LinkSettings.isTime(read)) {
      throw new InvalidRowException(QuotedText.of(time) + " is not between 1970 and 9999");
    }
    return Optional.of(read);
  }

  /** Returns whether a valid timestamp is only a date, which is read as the start of that day. */
  public static boolean isDateOnly(String text) {
    return text.indexOf(':') < 0 && !NUMBER_WITH_TIME.matcher(text.strip()).matches();
  }

  /** Returns the first instant after the day that starts at {@code start}, if that is allowed. */
  public static Instant endOfDay(Instant start, ZoneId zone) {
    Instant end = LocalDate.ofInstant(start, zone).plusDays(1).atStartOfDay(zone).toInstant();
    return end.isAfter(LinkSettings.MAX_TIME) ? LinkSettings.MAX_TIME : end;
  }

  private static Instant instant(String time, ZoneId zone, Optional<DateOrder> order)
      throws InvalidRowException {
    try {
      Instant usual = IsoTime.parseUsual(time);
      if (usual != null) {
        return usual;
      }
      Matcher iso = ISO.matcher(time);
      if (iso.matches()) {
        return iso(iso, zone);
      }
      Matcher compact = COMPACT.matcher(time);
      if (compact.matches()) {
        return local(
                compact, LocalTime.of(number(compact, 4), number(compact, 5), number(compact, 6)))
            .atZone(zone)
            .toInstant();
      }
      if (EXCEL_DAYS.matcher(time).matches()) {
        long seconds = Math.round(Double.parseDouble(time.replace(',', '.')) * SECONDS_PER_DAY);
        return EXCEL_EPOCH.atStartOfDay().plusSeconds(seconds).atZone(zone).toInstant();
      }
      return NUMBER.matcher(time).matches()
          ? sinceEpoch(time)
          : WrittenTime.parse(time, zone, order);
    } catch (DateTimeException e) {
      throw noTime(time);
    }
  }

  private static LocalDateTime local(Matcher date, LocalTime time) {
    return LocalDate.of(number(date, 1), number(date, 2), number(date, 3)).atTime(time);
  }

  private static Instant iso(Matcher iso, ZoneId zone) {
    LocalTime time = LocalTime.of(number(iso, 4), number(iso, 5), number(iso, 6), nanos(iso));
    return local(iso, time).atZone(zoneOf(iso, zone)).toInstant();
  }

  private static int nanos(Matcher iso) {
    String fraction = iso.group(7);
    return fraction == null
        ? 0
        : Integer.parseInt(fraction + "0".repeat(NANO_DIGITS - fraction.length()));
  }

  private static ZoneId zoneOf(Matcher iso, ZoneId zone) {
    if (iso.group(8) != null) {
      return ZoneOffset.UTC;
    }
    if (iso.group(9) != null) {
      int hours = number(iso, 9);
      int minutes = number(iso, 10);
      return ZoneOffset.ofHoursMinutes(hours, iso.group(9).charAt(0) == '-' ? -minutes : minutes);
    }
    return iso.group(11) == null ? zone : ZoneId.of(iso.group(11));
  }

  /** Returns a group as a number, or 0 if the group did not match. */
  private static int number(Matcher iso, int group) {
    String digits = iso.group(group);
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  private static Instant sinceEpoch(String digits) throws InvalidRowException {
    if (digits.length() < MIN_SECONDS_DIGITS || digits.length() > MAX_MILLIS_DIGITS) {
      throw noTime(digits);
    }
    long number = Long.parseLong(digits);
    return digits.length() < MIN_MILLIS_DIGITS
        ? Instant.ofEpochSecond(number)
        : Instant.ofEpochMilli(number);
  }

  private static InvalidRowException noTime(String text) {
    return new InvalidRowException(
        QuotedText.of(text)
            + " is not a valid timestamp (expected a format such as 2026-01-31T12:00:00Z)");
  }
}

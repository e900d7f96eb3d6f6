package gotourl.transfer.model;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses times as people, spreadsheets and browsers write them:
 *
 * <pre>
 *   1/31/2024 14:05, 31.01.2024, 2024/02/01, 2024-02-01 2:30 PM
 *   1 Feb 2024, February 1st, 2024, 1-Feb-24, 1. Februar 2024
 *   Thu, 01 Feb 2024 12:00:00 GMT
 *   Thu Feb 01 2024 14:30:00 GMT+0100 (Central European Standard Time)
 * </pre>
 *
 * Months have their English, German, French, Spanish, Italian or Dutch names.
 */
final class WrittenTime {

  private static final Pattern CLOCK =
      Pattern.compile(
          "(?<!\\d)(\\d{1,2}):(\\d{2})(?::(\\d{2})(?:[.,](\\d{1,9}))?)?"
              + "(?: ?([ap])\\.? ?m(?:\\.|\\b))?(?: ?uhr)?");

  private static final Pattern ZONE =
      Pattern.compile("^ ?(?:z\\b|utc|gmt)? ?(?:([+-]\\d{2}):?(\\d{2}))?");

  private static final Pattern YEAR_FIRST =
      Pattern.compile("(\\d{4})([-/.]) ?(\\d{1,2})\\2 ?(\\d{1,2})\\.?");

  private static final Pattern YEAR_LAST =
      Pattern.compile("(\\d{1,2})([-/.]) ?(\\d{1,2})\\2 ?(\\d{4}|\\d{2})");

  private static final Pattern YEAR = Pattern.compile("\\d{4}");
  private static final Pattern DAY = Pattern.compile("(\\d{1,2})(?:st|nd|rd|th|er|º)?");

  /** Matches the name of each month, in any supported language, by its first letters. */
  private static final List<Pattern> MONTHS =
      List.of(
          Pattern.compile("(jan|jän|gen|ene).*"),
          Pattern.compile("(feb|fév|fev).*"),
          Pattern.compile("(mar|mär|maa|mrt|mrz).*"),
          Pattern.compile("(apr|avr|abr).*"),
          Pattern.compile("(may|mai|mei|mag).*"),
          Pattern.compile("(jun|juin|giu).*"),
          Pattern.compile("(jul|juil|lug).*"),
          Pattern.compile("(aug|aoû|aou|ago).*"),
          Pattern.compile("(sep|set).*"),
          Pattern.compile("(oct|okt|ott).*"),
          Pattern.compile("(nov).*"),
          Pattern.compile("(dec|dez|déc|dic).*"));

  private static final int HALF_DAY = 12;
  private static final int NANO_DIGITS = 9;

  /** Two-digit years are interpreted as 20xx, because no short link was created before 2000. */
  private static final int CENTURY = 2000;

  private WrittenTime() {}

  /**
   * Parses a timestamp, using {@code zone} if the text has no time zone.
   *
   * @throws DateTimeException if the text is not a valid timestamp
   * @throws InvalidRowException if the date is ambiguous and {@code order} is empty
   */
  static Instant parse(String text, ZoneId zone, Optional<DateOrder> order)
      throws InvalidRowException {
    String words =
        text.toLowerCase(Locale.ROOT).replaceAll("\\([^)]*\\)", "").replaceAll("[\\s\\h]+", " ");
    Matcher clock = CLOCK.matcher(words);
    if (!clock.find()) {
      return date(words.strip(), order).atStartOfDay(zone).toInstant();
    }
    String after = words.substring(clock.end());
    Matcher offset = ZONE.matcher(after);
    boolean hasZone = offset.find() && !offset.group().isBlank();
    String rest =
        words.substring(0, clock.start()) + " " + (hasZone ? after.substring(offset.end()) : after);
    LocalDate day = date(rest.strip().replaceFirst("(?:,| at| um| à| t)$", ""), order);
    return day.atTime(time(clock)).atZone(hasZone ? offset(offset) : zone).toInstant();
  }

  private static LocalTime time(Matcher clock) {
    int hour = Integer.parseInt(clock.group(1));
    if (clock.group(5) != null) {
      if (hour < 1 || hour > HALF_DAY) {
        throw new DateTimeException("invalid hour: " + hour);
      }
      hour = hour % HALF_DAY + (clock.group(5).equals("p") ? HALF_DAY : 0);
    }
    String fraction = clock.group(4) == null ? "" : clock.group(4);
    return LocalTime.of(
        hour,
        Integer.parseInt(clock.group(2)),
        clock.group(3) == null ? 0 : Integer.parseInt(clock.group(3)),
        Integer.parseInt(fraction + "0".repeat(NANO_DIGITS - fraction.length())));
  }

  private static ZoneId offset(Matcher offset) {
    if (offset.group(1) == null) {
      return ZoneOffset.UTC;
    }
    int minutes = Integer.parseInt(offset.group(2));
    return ZoneOffset.ofHoursMinutes(
        Integer.parseInt(offset.group(1)), offset.group(1).startsWith("-") ? -minutes : minutes);
  }

  private static LocalDate date(String text, Optional<DateOrder> order) throws InvalidRowException {
    Matcher yearFirst = YEAR_FIRST.matcher(text);
    if (yearFirst.matches()) {
      return LocalDate.of(number(yearFirst, 1), number(yearFirst, 3), number(yearFirst, 4));
    }
    Matcher yearLast = YEAR_LAST.matcher(text.replaceFirst("^\\p{L}+[.,]? ", ""));
    if (yearLast.matches()) {
      int year = year(yearLast.group(4));
      return isDayFirst(yearLast, order)
          ? LocalDate.of(year, number(yearLast, 3), number(yearLast, 1))
          : LocalDate.of(year, number(yearLast, 1), number(yearLast, 3));
    }
    return named(text.split("[^\\p{L}\\p{N}]+"));
  }

  private static boolean isDayFirst(Matcher date, Optional<DateOrder> order)
      throws InvalidRowException {
    if (date.group(2).equals(".")) {
      return true;
    }
    if (order.isPresent()) {
      return order.get() == DateOrder.DMY;
    }
    return switch (DateOrder.evidence(date.group())) {
      case NONE, DMY -> true;
      case MDY -> false;
      case AMBIGUOUS ->
          throw new InvalidRowException(
              QuotedText.of(date.group())
                  + " is ambiguous, because the order of day and month is unknown; use the "
                  + "format YYYY-MM-DD");
    };
  }

  /** Parses a date with a month name, which may be preceded by a weekday. */
  private static LocalDate named(String[] words) {
    int month = 0;
    int day = 0;
    int year = 0;
    for (int i = 0; i < words.length; i++) {
      String word = words[i];
      Matcher number = DAY.matcher(word);
      if (Character.isLetter(word.isEmpty() ? ' ' : word.charAt(0))) {
        int named = month(word);
        if (named == 0 && i > 0 && !word.equals("de")) {
          throw new DateTimeException("unknown month: " + word);
        }
        month = named == 0 ? month : named;
      } else if (YEAR.matcher(word).matches() && year == 0) {
        year = Integer.parseInt(word);
      } else if (number.matches() && day == 0) {
        day = Integer.parseInt(number.group(1));
      } else if (number.matches() && year == 0) {
        year = year(number.group(1));
      } else {
        throw new DateTimeException("unexpected word in a date: " + word);
      }
    }
    if (year == 0) {
      throw new DateTimeException("the year is missing");
    }
    return LocalDate.of(year, month, day);
  }

  /** Returns the number of the month that a lowercase word names, or 0. */
  static int month(String word) {
    for (int i = 0; i < MONTHS.size(); i++) {
      if (MONTHS.get(i).matcher(word).matches()) {
        return i + 1;
      }
    }
    return 0;
  }

  private static int year(String digits) {
    int year = Integer.parseInt(digits);
    return digits.length() == 4 ? year : CENTURY + year;
  }

  private static int number(Matcher date, int group) {
    return Integer.parseInt(date.group(group));
  }
}

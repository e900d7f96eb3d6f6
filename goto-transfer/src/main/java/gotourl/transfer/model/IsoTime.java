package gotourl.transfer.model;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * A fast parser for timestamps in the format of {@link Instant#toString}. Nearly every imported row
 * has one, and the JDK's parser takes longer than all other work on a row.
 */
final class IsoTime {

  private static final int SECONDS_END = "2026-01-31T12:00:00".length();
  private static final int SECONDS_PER_DAY = 86_400;
  private static final int MILLIS_PER_SECOND = 1_000;

  private IsoTime() {}

  /**
   * Parses a timestamp, and falls back to the JDK's parser for other ISO formats.
   *
   * @throws DateTimeException if the text is not a valid timestamp
   */
  static Instant parse(String text) {
    Instant time = parseUsual(text);
    return time == null ? Instant.parse(text) : time;
  }

  /**
   * Parses a UTC timestamp with seconds or milliseconds. Returns null for any other text.
   *
   * @throws DateTimeException if the date does not exist
   */
  static @Nullable Instant parseUsual(String text) {
    int length = text.length();
    boolean isWhole = length == SECONDS_END + 1;
    boolean isMillis = length == SECONDS_END + ".000Z".length() && text.charAt(SECONDS_END) == '.';
    if ((!isWhole && !isMillis) || text.charAt(length - 1) != 'Z' || !isInPlace(text)) {
      return null;
    }
    int year = number(text, 0, 4);
    int month = number(text, 5, 7);
    int dayOfMonth = number(text, 8, 10);
    int hour = number(text, 11, 13);
    int minute = number(text, 14, 16);
    int second = number(text, 17, 19);
    int millis = isMillis ? number(text, SECONDS_END + 1, length - 1) : 0;
    boolean isNumeric = (year | month | dayOfMonth | hour | minute | second | millis) >= 0;
    if (!isNumeric || hour > 23 || minute > 59 || second > 59) {
      return null;
    }
    long day = LocalDate.of(year, month, dayOfMonth).toEpochDay();
    long seconds = day * SECONDS_PER_DAY + (hour * 60 + minute) * 60L + second;
    return Instant.ofEpochMilli(seconds * MILLIS_PER_SECOND + millis);
  }

  private static boolean isInPlace(String text) {
    return text.charAt(4) == '-'
        && text.charAt(7) == '-'
        && text.charAt(10) == 'T'
        && text.charAt(13) == ':'
        && text.charAt(16) == ':';
  }

  /** Returns the value of the digits, or -1 if there is any other character. */
  private static int number(String text, int from, int to) {
    int number = 0;
    for (int i = from; i < to; i++) {
      int digit = text.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      number = 10 * number + digit;
    }
    return number;
  }
}

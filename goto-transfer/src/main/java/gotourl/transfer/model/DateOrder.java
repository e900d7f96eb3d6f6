package gotourl.transfer.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The order of day and month in dates such as {@code 1/2/2024}. */
public enum DateOrder {
  DMY,
  /** Month, day, year, as in the United States. */
  MDY;

  /**
   * Matches dates with slashes or hyphens. Dates with dots always start with the day, so they
   * reveal nothing about the order used by other dates.
   */
  private static final Pattern NUMBERS =
      Pattern.compile("(?<!\\d)(\\d{1,2})([/-])(\\d{1,2})\\2(?:\\d{4}|\\d{2})(?!\\d)");

  private static final int MONTHS = 12;

  /** What a date string reveals about the order of day and month. */
  public enum Evidence {
    /** The string has no such date, or the date is the same in both orders. */
    NONE,
    /** The date is valid in both orders and means different days. */
    AMBIGUOUS,
    DMY,
    MDY
  }

  /** The name of the order on the command line and in the API. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<DateOrder> named(String word) {
    return Arrays.stream(values()).filter(order -> order.word().equals(word)).findFirst();
  }

  public static Evidence evidence(String text) {
    if (text.length() < 6 || text.indexOf('-') == 4) {
      return Evidence.NONE; // The text is too short, or is probably an ISO date.
    }
    Matcher date = NUMBERS.matcher(text);
    if (!date.find()) {
      return Evidence.NONE;
    }
    int first = Integer.parseInt(date.group(1));
    int second = Integer.parseInt(date.group(3));
    if (first > MONTHS || second > MONTHS) {
      return first <= MONTHS ? Evidence.MDY : second <= MONTHS ? Evidence.DMY : Evidence.NONE;
    }
    return first == second ? Evidence.NONE : Evidence.AMBIGUOUS;
  }
}

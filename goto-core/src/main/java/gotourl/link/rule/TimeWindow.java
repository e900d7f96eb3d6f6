package gotourl.link.rule;

import java.util.List;
import java.util.Locale;

/**
 * The same hours on consecutive days of the week, such as {@code mon-fri 11:00-14:30}. Hours that
 * pass midnight belong to the day on which they start.
 *
 * @param firstDay 0 for Monday
 * @param start the minute of the day
 */
record TimeWindow(int firstDay, int days, int start, int minutes) {

  static final int DAY = 24 * 60;
  static final int WEEK = 7 * DAY;

  private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

  /**
   * Parses a window, or throws an {@link IllegalArgumentException} with a message for users. A
   * redirect parses its link's rules, so a regular expression would be too slow.
   */
  static TimeWindow parse(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    int hours = 0;
    while (hours < lower.length() && !Character.isDigit(lower.charAt(hours))) {
      hours++;
    }
    int start = 0;
    int end = DAY;
    if (hours < lower.length()) {
      int dash = lower.indexOf('-', hours);
      start = minute(lower, hours, dash);
      end = minute(lower, dash + 1, lower.length());
    }
    if (text.isEmpty() || start < 0 || start >= DAY || end < 0 || end > DAY) {
      throw notAWindow(text);
    }
    String names = hours == 0 ? "mon-sun" : lower.substring(0, hours).stripTrailing();
    int dash = names.indexOf('-');
    int first = day(dash < 0 ? names : names.substring(0, dash), text);
    int last = dash < 0 ? first : day(names.substring(dash + 1), text);
    if (start == end && start > 0) {
      throw invalid(text, "ends when it starts; leave out the hours for a whole day");
    }
    int days = Math.floorMod(last - first, 7) + 1;
    return new TimeWindow(
        days == 7 ? 0 : first, days, start, end - start + (end > start ? 0 : DAY));
  }

  private static int day(String name, String window) {
    int day = DAYS.indexOf(name);
    if (day < 0) {
      throw name.matches("[a-z]+")
          ? invalid(name, "is not a day of the week; use one of " + String.join(", ", DAYS))
          : notAWindow(window);
    }
    return day;
  }

  /** Parses a time such as 9:05 into the minute of the day, or returns -1 if it is invalid. */
  private static int minute(String text, int start, int end) {
    int colon = end - 3;
    if (colon < start || text.charAt(colon) != ':') {
      return -1;
    }
    int hour = ConditionReader.digits(text, start, colon, 2);
    int minute = ConditionReader.digits(text, colon + 1, end, 2);
    return hour < 0 || minute < 0 || minute >= 60 ? -1 : hour * 60 + minute;
  }

  private static IllegalArgumentException notAWindow(String text) {
    return invalid(
        text, "is not a time window; use days, hours or both, as in mon-fri 11:00-14:30");
  }

  private static IllegalArgumentException invalid(String text, String reason) {
    return new IllegalArgumentException(ConditionReader.quoted(text) + " " + reason);
  }

  /** Returns the minutes until the current hours end, or 0 outside of this window. */
  int minutesLeft(int minuteOfWeek) {
    int since = sinceFirstStart(minuteOfWeek);
    return since / DAY < days ? Math.max(0, minutes - since % DAY) : 0;
  }

  int minutesToNextStart(int minuteOfWeek) {
    int since = sinceFirstStart(minuteOfWeek);
    return since / DAY + 1 < days ? DAY - since % DAY : WEEK - since;
  }

  private int sinceFirstStart(int minuteOfWeek) {
    return Math.floorMod(minuteOfWeek - firstDay * DAY - start, WEEK);
  }

  /** Returns the canonical text. It must never change, because {@link Rule#id} hashes it. */
  @Override
  public String toString() {
    return minutes == DAY ? dayNames() : days == 7 ? hours() : fullText();
  }

  /** Returns a text that has both the days and the hours. */
  String fullText() {
    return dayNames() + " " + hours();
  }

  private String dayNames() {
    return DAYS.get(firstDay) + (days > 1 ? "-" + DAYS.get((firstDay + days - 1) % 7) : "");
  }

  private String hours() {
    return time(start) + "-" + time((start + minutes - 1) % DAY + 1);
  }

  private static String time(int minute) {
    return (minute < 600 ? "0" : "") + minute / 60 + (minute % 60 < 10 ? ":0" : ":") + minute % 60;
  }
}

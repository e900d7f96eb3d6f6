package gotourl.link.rule;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
  private static final String TIME = "((?:[01]?\\d|2[0-3]):[0-5]\\d";
  private static final Pattern FORM =
      Pattern.compile("(?:([a-z]+)(?:-([a-z]+))?)? *(?:" + TIME + ")-" + TIME + "|24:00))?");

  /** Parses a window, or throws an {@link IllegalArgumentException} with a message for users. */
  static TimeWindow parse(String text) {
    Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
    if (text.isEmpty() || !parts.matches()) {
      throw invalid(
          text, "is not a time window; use days, hours or both, as in mon-fri 11:00-14:30");
    }
    int first = parts.group(1) == null ? 0 : day(parts.group(1));
    int last = parts.group(2) != null ? day(parts.group(2)) : parts.group(1) == null ? 6 : first;
    int start = parts.group(3) == null ? 0 : minute(parts.group(3));
    int end = parts.group(4) == null ? DAY : minute(parts.group(4));
    if (start == end && start > 0) {
      throw invalid(text, "ends when it starts; leave out the hours for a whole day");
    }
    int days = Math.floorMod(last - first, 7) + 1;
    return new TimeWindow(
        days == 7 ? 0 : first, days, start, end - start + (end > start ? 0 : DAY));
  }

  private static int day(String name) {
    if (!DAYS.contains(name)) {
      throw invalid(name, "is not a day of the week; use one of " + String.join(", ", DAYS));
    }
    return DAYS.indexOf(name);
  }

  private static int minute(String time) {
    int colon = time.indexOf(':');
    return Integer.parseInt(time.substring(0, colon)) * 60
        + Integer.parseInt(time.substring(colon + 1));
  }

  private static IllegalArgumentException invalid(String text, String reason) {
    return new IllegalArgumentException(ConditionReader.quoted(text) + " " + reason);
  }

  boolean contains(int minuteOfWeek) {
    int sinceFirstStart = Math.floorMod(minuteOfWeek - firstDay * DAY - start, WEEK);
    return sinceFirstStart / DAY < days && sinceFirstStart % DAY < minutes;
  }

  /** Sets the bit of each minute of the week that this window contains. */
  void addTo(BitSet week) {
    for (int day = firstDay; day < firstDay + days; day++) {
      int from = day % 7 * DAY + start;
      week.set(from, Math.min(from + minutes, WEEK));
      week.set(0, Math.max(from + minutes - WEEK, 0));
    }
  }

  /** Returns the canonical text. It must never change, because {@link Rule#id} hashes it. */
  @Override
  public String toString() {
    String names = DAYS.get(firstDay) + (days > 1 ? "-" + DAYS.get((firstDay + days - 1) % 7) : "");
    String hours = time(start) + "-" + time((start + minutes - 1) % DAY + 1);
    return minutes == DAY ? names : days == 7 ? hours : names + " " + hours;
  }

  private static String time(int minute) {
    return (minute < 600 ? "0" : "") + minute / 60 + (minute % 60 < 10 ? ":0" : ":") + minute % 60;
  }
}

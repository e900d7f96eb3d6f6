package gotourl.link.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Recognizes the usual notation of opening hours, such as {@code sat,sun 10:00-14:00}. There, hours
 * apply to all listed days, but in a time condition, each window stands alone.
 */
final class OpeningHours {

  /** The maximum number of windows that a warning spells out. It must fit into a header. */
  private static final int MAX_SHOWN = 21;

  /** A window as it was entered. Its days or its hours can be empty. */
  private record Part(String days, String hours) {
    static Part of(String text) {
      String[] halves = text.toLowerCase(Locale.ROOT).splitWithDelimiters("[0-9].*", 2);
      return new Part(halves[0].strip(), halves.length > 1 ? halves[1].strip() : "");
    }

    String text() {
      return (days + " " + hours).strip();
    }

    String reading() {
      return (days.isEmpty() ? "every day" : days) + " " + (hours.isEmpty() ? "all day" : hours);
    }
  }

  private OpeningHours() {}

  /**
   * Returns the end of a warning that begins with the rule's name, or an empty string if both
   * readings of this valid value are the same.
   */
  static String ambiguity(String value, List<TimeWindow> windows) {
    List<Part> parts = Stream.of(value.split(",")).map(String::strip).map(Part::of).toList();
    List<String> usual = usualReading(parts).stream().map(Part::text).toList();
    if (usual.stream().map(TimeWindow::parse).toList().equals(windows)) {
      return "";
    }
    return usual.size() > MAX_SHOWN
        ? "matches all day where it has no hours, and every day where it has no days. To apply the hours to the listed days, write both between all commas."
        : "matches %s. To apply the hours to the listed days, write %s instead."
            .formatted(
                String.join(" and ", parts.stream().map(Part::reading).toList()),
                String.join(",", usual));
  }

  /**
   * Combines each complete window with the days directly before it and the hours directly after.
   */
  private static List<Part> usualReading(List<Part> parts) {
    List<Part> usual = new ArrayList<>();
    int next = 0;
    while (next < parts.size()) {
      int first = next;
      while (next < parts.size() - 1 && parts.get(next).hours.isEmpty()) {
        next++;
      }
      Part last = parts.get(next++);
      List<Part> days = parts.subList(first, next);
      if (last.days.isEmpty() || last.hours.isEmpty()) {
        usual.addAll(days);
        continue;
      }
      while (next < parts.size() && parts.get(next).days.isEmpty()) {
        next++;
      }
      List<Part> hours = parts.subList(first + days.size() - 1, next);
      days.forEach(day -> hours.forEach(each -> usual.add(new Part(day.days, each.hours))));
    }
    return usual;
  }
}

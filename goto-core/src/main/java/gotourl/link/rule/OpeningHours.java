package gotourl.link.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the usual notation of opening hours, such as {@code sat,sun 10:00-14:00}. There, hours
 * apply to all listed days, but in a time condition, each window stands alone.
 */
final class OpeningHours {

  /** The maximum number of windows that an error message spells out. */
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
  }

  private OpeningHours() {}

  /** Returns whether a valid value has other windows if it is read as opening hours. */
  static boolean isAmbiguous(String value, List<TimeWindow> windows) {
    return !usualReading(value).stream().map(TimeWindow::parse).toList().equals(windows);
  }

  /** Tells how to write each reading of an ambiguous value. */
  static String advice(String value, List<TimeWindow> windows) {
    List<String> usual = usualReading(value);
    return usual.size() > MAX_SHOWN
        ? "write both the days and the hours between all commas, as in sat 00:00-24:00,sun 10:00-14:00"
        : "write %s to apply the hours to the listed days, or %s to keep them separate"
            .formatted(String.join(",", usual), fullText(windows));
  }

  /** Returns a value in which every window has both days and hours, so it is never ambiguous. */
  static String fullText(List<TimeWindow> windows) {
    return windows.stream().map(TimeWindow::fullText).collect(Collectors.joining(","));
  }

  /** Combines each list of days with the list of hours that follows it. */
  private static List<String> usualReading(String value) {
    List<Part> parts = Stream.of(value.split(",")).map(String::strip).map(Part::of).toList();
    List<Part> usual = new ArrayList<>();
    int next = 0;
    while (next < parts.size()) {
      int first = next;
      while (next < parts.size() - 1 && parts.get(next).hours.isEmpty()) {
        next++;
      }
      Part last = parts.get(next++);
      List<Part> listed = parts.subList(first, next);
      List<Part> days = listed.stream().filter(part -> !part.days.isEmpty()).toList();
      if (days.isEmpty() || last.hours.isEmpty()) {
        usual.addAll(listed);
        continue;
      }
      while (next < parts.size() && parts.get(next).days.isEmpty()) {
        next++;
      }
      List<Part> hours = parts.subList(first + listed.size() - 1, next);
      days.forEach(day -> hours.forEach(each -> usual.add(new Part(day.days, each.hours))));
    }
    return usual.stream().map(Part::text).toList();
  }
}

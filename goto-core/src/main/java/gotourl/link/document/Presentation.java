package gotourl.link.document;

import java.time.DateTimeException;
import java.time.LocalDate;

/**
 * How the page of a {@link Share} first appears. It does not limit what readers can see.
 *
 * @param name the heading, or empty for none
 * @param period the period on which the page opens, or empty for the default
 */
public record Presentation(String name, String period) {

  public static final int MAX_NAME_CHARS = 100;

  /** Returns whether a text is a relative period, or a first and a last day in this order. */
  public static boolean isPeriod(String text) {
    if (!text.matches("\\d{4}-\\d\\d-\\d\\d/\\d{4}-\\d\\d-\\d\\d")) {
      return RelativePeriod.NAMES.contains(text);
    }
    String[] days = text.split("/", -1);
    try {
      return !LocalDate.parse(days[0]).isAfter(LocalDate.parse(days[1]));
    } catch (DateTimeException noSuchDay) {
      return false;
    }
  }
}

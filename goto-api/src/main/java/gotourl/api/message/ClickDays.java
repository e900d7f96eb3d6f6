package gotourl.api.message;

import gotourl.json.InvalidValueException;
import java.time.DateTimeException;
import java.time.ZoneId;

/**
 * The recent days for which a response shows a link's daily click counts.
 *
 * @param days the number of days, ending with today
 * @param zone the time zone in which days begin
 */
public record ClickDays(int days, ZoneId zone) {

  /**
   * The maximum number of days. It is limited to one year, because a response contains one count
   * per day for each of up to 1,000 links.
   */
  public static final int MAX_DAYS = 366;

  public static final ZoneId DEFAULT_ZONE = ZoneId.of("UTC");

  public static final String ZONE_DESCRIPTION =
      "The time zone in which days begin and end, such as Europe/Berlin.";

  public static ZoneId zone(String text) throws InvalidValueException {
    try {
      return ZoneId.of(text);
    } catch (DateTimeException unknown) {
      throw InvalidValueException.shape(
          "must be a time zone such as Europe/Berlin, UTC or -03:00 (encode + as %2B in a URL)");
    }
  }
}

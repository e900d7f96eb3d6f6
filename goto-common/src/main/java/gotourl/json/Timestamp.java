package gotourl.json;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;

/**
 * Formats all timestamps that the server outputs, such as {@code 2026-12-18T04:22:15.000Z}. The
 * format is RFC 3339 in UTC, truncated to milliseconds. It always has three decimal places, so that
 * clients can parse every timestamp with one pattern.
 */
public final class Timestamp {

  private static final int DECIMALS = 3;

  private static final DateTimeFormatter FORMAT =
      new DateTimeFormatterBuilder().appendInstant(DECIMALS).toFormatter();

  private Timestamp() {}

  public static String of(Instant time) {
    return FORMAT.format(time);
  }

  public static void append(Instant time, StringBuilder out) {
    FORMAT.formatTo(time, out);
  }
}

package gotourl.audit;

import java.time.Instant;
import java.util.HexFormat;

/**
 * The IDs of events, which sort by time. An ID has 12 hexadecimal digits for the milliseconds since
 * 1970, and 12 for a counter that starts at a random value in each process.
 */
public final class AuditIds {

  public static final int LENGTH = 24;

  /** A bound below all IDs. */
  public static final String MIN = "000000000000000000000000";

  /** A bound above all IDs. */
  public static final String MAX = "ffffffffffffffffffffffff";

  private static final int HALF = LENGTH / 2;
  private static final long MAX_MILLIS = (1L << 48) - 1;
  private static final long DAY_MILLIS = 86_400_000;

  private AuditIds() {}

  static String of(Instant time, long counter) {
    return hex(Math.clamp(time.toEpochMilli(), 0, MAX_MILLIS)) + hex(counter);
  }

  private static String hex(long value) {
    return HexFormat.of().toHexDigits(value).substring(16 - HALF);
  }

  /** Returns the bound between the events before this time and all others. */
  public static String at(Instant time) {
    return of(time, 0);
  }

  public static boolean isValid(String id) {
    return id.length() == LENGTH
        && id.chars().allMatch(c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'));
  }

  static Instant time(String id) {
    return Instant.ofEpochMilli(HexFormat.fromHexDigitsToLong(id, 0, HALF));
  }

  /** Returns the UTC day of an ID, in days since 1970. */
  public static int day(String id) {
    return (int) (time(id).toEpochMilli() / DAY_MILLIS);
  }

  /** Returns a bound above all IDs of the same day. */
  public static String endOfDay(String id) {
    return at(Instant.ofEpochMilli((day(id) + 1) * DAY_MILLIS));
  }

  public static String min(String one, String other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  static String max(String one, String other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}

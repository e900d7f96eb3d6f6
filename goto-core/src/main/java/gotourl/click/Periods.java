package gotourl.click;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * One or more contiguous time periods in which clicks are counted.
 *
 * @param starts the start of each period in Unix seconds, followed by the end of the last one
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is never called, and copying is slow.
public record Periods(long[] starts) {

  /** The maximum number of periods, enough for a year of hourly periods. */
  public static final int MAX_COUNT = 10_000;

  public Periods {
    if (starts.length < 2) {
      throw new IllegalArgumentException("at least one period is required");
    }
  }

  public static Periods one(Instant from, Instant until) {
    return new Periods(new long[] {from.getEpochSecond(), until.getEpochSecond()});
  }

  /**
   * Divides a time range into calendar periods of a time zone. The first and last periods are
   * clipped to the range.
   *
   * @throws IllegalArgumentException if the range is empty or has more than {@link #MAX_COUNT}
   *     periods
   */
  public static Periods of(Interval interval, ZoneId zone, Instant from, Instant until) {
    if (!from.isBefore(until)) {
      throw new IllegalArgumentException("the time range must start before it ends");
    }
    LongStream.Builder starts = LongStream.builder();
    int count = 0;
    for (Instant at = from;
        at.isBefore(until);
        at = interval.next(interval.start(at, zone), zone)) {
      if (count == MAX_COUNT) {
        throw new IllegalArgumentException(
            "the time range has more than " + MAX_COUNT + " periods");
      }
      starts.add(at.getEpochSecond());
      count++;
    }
    return new Periods(starts.add(until.getEpochSecond()).build().toArray());
  }

  /** Returns one period of the whole UTC days that these periods touch. */
  public Periods wholeDays() {
    long day = Duration.ofDays(1).toSeconds();
    long last = Instant.MAX.getEpochSecond();
    return new Periods(
        new long[] {
          Math.floorDiv(from(), day) * day, Math.min(last, Math.ceilDiv(until(), day) * day)
        });
  }

  public int count() {
    return starts.length - 1;
  }

  /** Returns the start of the first period in Unix seconds. */
  public long from() {
    return starts[0];
  }

  /** Returns the end of the last period in Unix seconds. */
  public long until() {
    return starts[starts.length - 1];
  }

  public Instant start(int period) {
    return Instant.ofEpochSecond(starts[period]);
  }

  /**
   * Returns the period of an aggregate's epoch hour, which is the one in which it starts, or -1.
   */
  public int ofHour(long hour) {
    return of(Duration.ofHours(hour).toSeconds());
  }

  /** Returns the period that contains a time in Unix seconds, or -1 if there is none. */
  public int of(long second) {
    if (second < starts[0] || second >= starts[starts.length - 1]) {
      return -1;
    }
    int found = Arrays.binarySearch(starts, second);
    int period = found >= 0 ? found : -found - 2;
    while (starts[period + 1] <= second) {
      period++; // Skip empty periods.
    }
    return period;
  }
}

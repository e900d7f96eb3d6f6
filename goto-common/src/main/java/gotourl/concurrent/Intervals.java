package gotourl.concurrent;

import java.time.Duration;
import java.time.Instant;

/** Measures intervals with a wall clock, which may be set back. */
public final class Intervals {

  private Intervals() {}

  /**
   * Returns whether two times are at least an interval apart, in either direction. A clock that is
   * set back therefore cannot stop periodic work, or keep something valid for too long.
   */
  public static boolean hasPassed(Duration interval, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(interval) >= 0;
  }
}

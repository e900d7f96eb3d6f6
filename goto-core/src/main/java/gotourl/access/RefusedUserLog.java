package gotourl.access;

import gotourl.concurrent.Intervals;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;

/**
 * Logs why single sign-on users are denied access. To keep clients from flooding the log, it writes
 * at most {@link #MAX_MESSAGES} distinct messages per minute. Thread-safe.
 */
public final class RefusedUserLog {

  static final int MAX_MESSAGES = 10;

  static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Logger LOG = System.getLogger(RefusedUserLog.class.getName());

  private final InstantSource clock;

  // The messages logged in the current interval. Guarded by {@code this}.
  private final Set<String> logged = new HashSet<>();
  private Instant intervalStart = Instant.EPOCH;

  public RefusedUserLog(InstantSource clock) {
    this.clock = clock;
  }

  /** Logs a message unless it is over the limit. The log's formatter escapes control characters. */
  public void log(String message) {
    if (tryAdd(message)) {
      LOG.log(Level.WARNING, message);
    }
  }

  private synchronized boolean tryAdd(String message) {
    Instant now = clock.instant();
    if (Intervals.hasPassed(INTERVAL, intervalStart, now)) {
      intervalStart = now;
      logged.clear();
    }
    return logged.size() < MAX_MESSAGES && logged.add(message);
  }
}

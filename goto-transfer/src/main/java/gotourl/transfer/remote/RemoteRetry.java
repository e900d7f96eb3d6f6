package gotourl.transfer.remote;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Retry policy for the server of another product. */
final class RemoteRetry {

  /** The attempt limit. Retries span about three minutes, enough for the server to restart. */
  static final int MAX_TRIES = 12;

  static final Duration FIRST = Duration.ofMillis(500);

  /** The maximum backoff, unless the server's Retry-After header asks for more. */
  static final Duration LONGEST = Duration.ofSeconds(30);

  /** The longest Retry-After delay that is honored. Rate limits usually reset within a minute. */
  static final Duration MAX_GRANTED = Duration.ofMinutes(5);

  private RemoteRetry() {}

  /** Doubles the pause each time, and waits at least as long as the server asks for. */
  static @Nullable Duration delay(RemoteAttempt outcome, int attempts) {
    if (!(outcome instanceof RemoteAttempt.RetryLater failure)) {
      return null;
    }
    Duration own = shorter(FIRST.multipliedBy(1L << (attempts - 1)), LONGEST);
    Duration theirs = shorter(failure.atLeast(), MAX_GRANTED);
    return own.compareTo(theirs) > 0 ? own : theirs;
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}

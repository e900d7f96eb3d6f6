package gotourl.webhook;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Decides when to try again. An event is retried quickly at first, which clears the backlog of an
 * unreliable receiver. A receiver that fails every request is only probed, so that a large backlog
 * does not flood it.
 */
final class DeliveryBackoff {
  /** The number of failures in a row after which only one request at a time is sent. */
  static final int FAILURES_UNTIL_PROBING = 20;

  /** The longest pause between probes, and so the longest delay after a receiver has recovered. */
  static final Duration MAX_PROBE_PAUSE = Duration.ofMinutes(1);

  /** The longest pause that a receiver can ask for. */
  static final Duration MAX_RETRY_AFTER = Duration.ofHours(1);

  private static final int[] SECONDS = {
    1, 1, 2, 2, 3, 3, 5, 5, 5, 5, 10, 10, 10, 10, 30, 30, 60, 120, 300, 600, 1_800, 3_600
  };

  /** The share by which a delay varies, so that events that failed together are spread out. */
  private static final double JITTER = 0.2;

  private DeliveryBackoff() {}

  /** Returns the delay after an event has failed this many times. */
  static Duration forEvent(int failures) {
    double jitter = 1 + ThreadLocalRandom.current().nextDouble(-JITTER, JITTER);
    return Duration.ofMillis(
        (long) (1_000 * jitter * SECONDS[Math.clamp(failures - 1L, 0, SECONDS.length - 1)]));
  }

  /** Returns the pause for all events after a receiver has failed this many times in a row. */
  static Duration forReceiver(int failures, Duration retryAfter) {
    Duration probe =
        failures < FAILURES_UNTIL_PROBING
            ? Duration.ZERO
            : min(forEvent(failures - FAILURES_UNTIL_PROBING), MAX_PROBE_PAUSE);
    return probe.compareTo(retryAfter) > 0 ? probe : min(retryAfter, MAX_RETRY_AFTER);
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}

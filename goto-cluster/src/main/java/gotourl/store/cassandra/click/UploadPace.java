package gotourl.store.cassandra.click;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Decides how long clicks wait in the journal. An upload writes one row per clicked link, so a busy
 * server saves writes by collecting more clicks first. Not thread-safe.
 */
final class UploadPace {

  /** The clicks per second up to which clicks do not wait. */
  private static final double LIGHT_RATE = 200;

  /** The clicks per second at which they wait for {@link #MAX_DELAY}. */
  private static final double HEAVY_RATE = 1_000;

  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  private final InstantSource clock;
  private Instant checked;
  private long checkedPosition;
  private double previousRate;
  private Instant uploaded;
  private long uploadedPosition;

  UploadPace(InstantSource clock) {
    this.clock = clock;
    this.checked = clock.instant();
    this.uploaded = checked;
  }

  /**
   * Measures the load since the last call, and returns whether to upload now.
   *
   * @param position the number of clicks recorded so far
   */
  boolean check(long position) {
    Instant now = clock.instant();
    long millis = Duration.between(checked, now).toMillis();
    // If the clock was set back, the load is unknown and the clicks do not wait.
    double rate = millis > 0 ? 1_000.0 * (position - checkedPosition) / millis : 0;
    // A single burst is not a heavy load, and clicks stop waiting as soon as the load drops.
    Duration delay = delay(Math.min(rate, previousRate));
    checked = now;
    checkedPosition = position;
    previousRate = rate;
    return delay.isZero()
        || !now.isBefore(uploaded.plus(delay))
        || position - uploadedPosition >= UploadBatch.MAX_CLICKS;
  }

  private static Duration delay(double rate) {
    double share = Math.clamp((rate - LIGHT_RATE) / (HEAVY_RATE - LIGHT_RATE), 0, 1);
    return Duration.ofMillis(Math.round(share * MAX_DELAY.toMillis()));
  }

  /** Records that all clicks up to the last {@link #check} have been uploaded. */
  void uploaded() {
    uploaded = checked;
    uploadedPosition = checkedPosition;
  }
}

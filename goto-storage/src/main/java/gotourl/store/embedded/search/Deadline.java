package gotourl.store.embedded.search;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A time limit that starts when it is first checked, so that it excludes the wait for a turn. */
final class Deadline {

  private final Duration limit;
  private final LongSupplier nanos;
  private boolean isStarted;
  private long startNanos;

  Deadline(Duration limit, LongSupplier nanos) {
    this.limit = limit;
    this.nanos = nanos;
  }

  boolean hasPassed() {
    long now = nanos.getAsLong();
    if (!isStarted) {
      isStarted = true;
      startNanos = now;
    }
    return now - startNanos > limit.toNanos();
  }
}

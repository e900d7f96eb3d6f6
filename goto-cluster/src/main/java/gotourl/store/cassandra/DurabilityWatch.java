package gotourl.store.cassandra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Keeps a server's knowledge of the {@link Durability} current, and logs each change. */
final class DurabilityWatch {

  private static final Logger LOG = System.getLogger(DurabilityWatch.class.getName());

  /** Settings rarely change, because that takes a restart of a node. */
  private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  private final Supplier<Durability> probe;
  private final LongSupplier nanos;
  private volatile Optional<Durability> last = Optional.empty();
  private long readAt;

  DurabilityWatch(Supplier<Durability> probe, LongSupplier nanos) {
    this.probe = probe;
    this.nanos = nanos;
  }

  /** Reads the settings unless they were read recently. Call it periodically from one thread. */
  void refresh() {
    if (last.isPresent() && nanos.getAsLong() - readAt < INTERVAL_NANOS) {
      return;
    }
    Durability now = probe.get();
    readAt = nanos.getAsLong();
    if (!last.equals(Optional.of(now))) {
      LOG.log(now.isSafe() ? Level.INFO : Level.WARNING, now.message());
    }
    last = Optional.of(now);
  }

  /** Returns the latest result, or empty before the first one. Never blocks. */
  Optional<Durability> last() {
    return last;
  }
}

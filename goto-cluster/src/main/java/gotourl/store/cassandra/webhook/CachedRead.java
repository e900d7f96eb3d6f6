package gotourl.store.cassandra.webhook;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reuses the result of a query for a short time. Thread-safe. */
final class CachedRead<T> {

  private record Result<T>(T value, long nanos, long generation) {}

  private final Supplier<T> query;
  private final Duration maxAge;
  private final LongSupplier nanoTime;
  private final AtomicLong generation = new AtomicLong();
  private @Nullable Result<T> last;

  CachedRead(Supplier<T> query, Duration maxAge, LongSupplier nanoTime) {
    this.query = query;
    this.maxAge = maxAge;
    this.nanoTime = nanoTime;
  }

  /** Returns a result that is never older than one that was returned before. May block. */
  synchronized T get() {
    long current = generation.get();
    if (last == null
        || last.generation != current
        || nanoTime.getAsLong() - last.nanos >= maxAge.toNanos()) {
      last = new Result<>(query.get(), nanoTime.getAsLong(), current);
    }
    return last.value;
  }

  /** Discards the result, even if its query is still running. Never blocks. */
  void invalidate() {
    generation.incrementAndGet();
  }
}

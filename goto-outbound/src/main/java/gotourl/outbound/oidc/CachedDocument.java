package gotourl.outbound.oidc;

import gotourl.access.SignOnException;
import gotourl.concurrent.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** A document of the provider that is fetched on demand, by one thread at a time. Thread-safe. */
final class CachedDocument<T> {

  /** Limits how long a key that the provider has withdrawn is still accepted. */
  static final Duration MAX_AGE = Duration.ofMinutes(10);

  /** The pause after a failed fetch, and between two calls of {@link #refetch} that fetch. */
  static final Duration PAUSE = Duration.ofSeconds(5);

  interface Fetcher<T> {
    T fetch() throws SignOnException;
  }

  private final Fetcher<T> fetcher;
  private final InstantSource clock;

  // Guarded by this.
  private @Nullable T document;
  private @Nullable SignOnException failure;
  private Instant fetched = Instant.EPOCH;
  private Instant failed = Instant.EPOCH;
  private Instant refetched = Instant.EPOCH;

  CachedDocument(Fetcher<T> fetcher, InstantSource clock) {
    this.fetcher = fetcher;
    this.clock = clock;
  }

  synchronized T get() throws SignOnException {
    return document != null && isWithin(MAX_AGE, fetched) ? document : fetch();
  }

  /** Fetches the document because it seems outdated, unless that has just been done. */
  synchronized T refetch() throws SignOnException {
    if (isWithin(PAUSE, refetched)) {
      return get();
    }
    refetched = clock.instant();
    return fetch();
  }

  private T fetch() throws SignOnException {
    if (failure != null && isWithin(PAUSE, failed)) {
      throw failure;
    }
    try {
      T latest = fetcher.fetch();
      document = latest;
      fetched = clock.instant();
      return latest;
    } catch (SignOnException e) {
      failure = e;
      failed = clock.instant();
      throw e;
    }
  }

  private boolean isWithin(Duration limit, Instant time) {
    return !Intervals.hasPassed(limit, time, clock.instant());
  }
}

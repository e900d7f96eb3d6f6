package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import gotourl.link.Link;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.VisitCounter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Loads links from the cluster into the {@link LinkCache}. Concurrent lookups of the same short
 * code share one read.
 *
 * <p>Without a quorum, the reader falls back to a stale cache entry or a single node, since most
 * links never change. Only a quorum can confirm that a link does not exist.
 */
final class LinkReader {

  /** How long to wait for the cluster before serving a stale cached link. */
  private static final Duration STALE_FALLBACK_TIMEOUT = Duration.ofSeconds(1);

  /** How long a fallback result is cached, so that not every request waits for the timeout. */
  private static final Duration FALLBACK_TTL = Duration.ofSeconds(1);

  private static final int RECHECKS_AT_ONCE = 32;

  private final LinkPartition links;
  private final LinkCache cache;
  private final VisitCounter visits;
  private final ClusterExecutor calls;
  private final BooleanSupplier readsLocally;

  /** The reads in progress. {@link ClusterExecutor} limits their number. */
  private final ConcurrentHashMap<LinkKey, CompletableFuture<Optional<Link>>> reading =
      new ConcurrentHashMap<>();

  private final LongAdder reads = new LongAdder();
  private final LongAdder fromOneNode = new LongAdder();
  private final LongAdder fromMemory = new LongAdder();

  /**
   * Creates a reader.
   *
   * @param readsLocally whether to ask other datacenters only about links that this one lacks
   */
  LinkReader(
      LinkPartition links,
      LinkCache cache,
      VisitCounter visits,
      ClusterExecutor calls,
      BooleanSupplier readsLocally) {
    this.links = links;
    this.cache = cache;
    this.visits = visits;
    this.calls = calls;
    this.readsLocally = readsLocally;
  }

  /** Finds a link. Fails with {@link UnreachableException} if the quorum and all fallbacks fail. */
  CompletionStage<Optional<Link>> find(LinkKey key) {
    CompletableFuture<Optional<Link>> result = new CompletableFuture<>();
    CompletableFuture<Optional<Link>> other = reading.putIfAbsent(key, result);
    if (other != null) {
      return other;
    }
    var _ =
        calls
            .read(() -> read(key))
            .whenComplete((found, failure) -> {
              reading.remove(key);
              if (failure == null) {
                result.complete(found);
              } else {
                result.completeExceptionally(
                    failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure);
              }
            });
    return result;
  }

  /** Finds a link with a quorum read of its own, without any fallback. */
  CompletionStage<Optional<Link>> findLatest(LinkKey key) {
    return calls.read(() -> {
      reads.increment();
      long begin = cache.now();
      LinkKeyState state = links.read(key);
      cache.put(key, state, begin);
      visits.updateCache(state);
      return state.found();
    });
  }

  private Optional<Link> read(LinkKey key) {
    reads.increment();
    try {
      return readFromQuorum(key).found();
    } catch (UnreachableException e) {
      return Optional.of(fallBack(key).orElseThrow(() -> e));
    }
  }

  private LinkKeyState readFromQuorum(LinkKey key) {
    long begin = cache.now();
    LinkKeyState state =
        readsLocally.getAsBoolean() ? readLocally(key) : await(key, links.start(key));
    cache.put(key, state, begin);
    visits.updateCache(state);
    return state;
  }

  /** Reads in this datacenter. A link that is missing here may not have been replicated yet. */
  private LinkKeyState readLocally(LinkKey key) {
    LinkKeyState local = await(key, links.startLocal(key));
    if (local.link() != null) {
      return local;
    }
    // A link that was deleted must not be served from the cache if the next read fails.
    cache.forget(key);
    return links.read(key);
  }

  /** Waits for a read, but only briefly if the cache has a fallback. */
  private LinkKeyState await(LinkKey key, CompletionStage<AsyncResultSet> started) {
    if (cache.lastKnown(key).isPresent()) {
      boolean isDone =
          started
              .handle((_, _) -> true)
              .toCompletableFuture()
              .completeOnTimeout(false, STALE_FALLBACK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
              .join();
      if (!isDone) {
        throw new UnreachableException("a lookup timed out", CassandraSession.RETRY_AFTER);
      }
    }
    return links.await(started);
  }

  private Optional<Link> fallBack(LinkKey key) {
    Optional<Link> last = cache.lastKnown(key);
    // A link from the snapshot can be days old, so a single node probably knows better.
    if (last.isEmpty() || cache.isRestored(key)) {
      LinkKeyState state = readFromOneNode(key);
      Link link = state.link();
      if (link != null && last.filter(known -> isNewer(known, link)).isEmpty()) {
        fromOneNode.increment();
        cache.put(key, state, cache.timeFor(FALLBACK_TTL));
        visits.updateCache(state);
        return state.found();
      }
      boolean wasDeleted = link == null && state.head() != null;
      if (last.isEmpty() || wasDeleted) {
        cache.forget(key);
        return Optional.empty();
      }
    }
    fromMemory.increment();
    cache.extend(key, FALLBACK_TTL);
    return last;
  }

  private LinkKeyState readFromOneNode(LinkKey key) {
    try {
      return links.readFromOneNode(key);
    } catch (UnreachableException e) {
      // The caller reports the failure of the quorum instead.
      return LinkKeyState.UNUSED;
    }
  }

  private static boolean isNewer(Link link, Link other) {
    return link.number() == other.number() && link.version() > other.version();
  }

  /**
   * Reads cached links again, so that the cache notices changes to links that nobody requests. It
   * stops at the {@code timeout}, and throws at the first failure.
   */
  void recheck(List<LinkKey> keys, Duration timeout) {
    long begin = cache.now();
    for (int from = 0;
        from < keys.size() && cache.now() - begin < timeout.toNanos();
        from += RECHECKS_AT_ONCE) {
      long at = cache.now();
      Map<LinkKey, CompletionStage<AsyncResultSet>> started = new HashMap<>();
      for (LinkKey key : keys.subList(from, Math.min(keys.size(), from + RECHECKS_AT_ONCE))) {
        started.put(key, links.start(key));
      }
      started.forEach((key, read) -> cache.put(key, await(key, read), at));
    }
  }

  long reads() {
    return reads.sum();
  }

  /** Returns the number of lookups served by a single node because there was no quorum. */
  long fromOneNode() {
    return fromOneNode.sum();
  }

  /** Returns the number of lookups served from a stale cache entry. */
  long fromMemory() {
    return fromMemory.sum();
  }
}

package gotourl.store.cassandra.table;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.Link;
import gotourl.link.LinkStore.Charged;
import gotourl.link.LinkStore.Missing;
import gotourl.link.LinkStore.UsedUp;
import gotourl.link.LinkStore.VisitCounted;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.table.VisitLeases.Lease;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Enforces visit limits by incrementing the visit count with a compare-and-set before a visitor is
 * redirected. Visitors waiting for the same link share one write, and {@link VisitLeases} reserves
 * visits for future visitors. If a write's outcome is unknown, some of the allowed visits may go
 * unused, but the limit is never exceeded.
 */
public final class VisitCounter {

  /** The number of visit counts cached for link listings, at about 100 bytes each. */
  private static final int MAX_COUNTS = 100_000;

  private final LinkPartition links;
  private final ClusterExecutor calls;
  private final VisitLeases leases;
  private final Map<LinkKey, List<Visit>> waiting = new HashMap<>();
  private final Cache<Long, Integer> counts = Caffeine.newBuilder().maximumSize(MAX_COUNTS).build();

  private record Visit(long number, int count, CompletableFuture<Charged> result) {}

  public VisitCounter(LinkPartition links, ClusterExecutor calls, VisitLeases leases) {
    this.links = links;
    this.calls = calls;
    this.leases = leases;
  }

  /** Returns a link's cached count, excluding visits that this server has only reserved. */
  public int count(long number) {
    Integer count = counts.getIfPresent(number);
    return count == null ? 0 : Math.max(0, count - leases.left(number));
  }

  /** Caches the visit count of a link that was just read or written. */
  public void updateCache(LinkKeyState state) {
    Link link = state.link();
    if (link != null && (state.visits() > 0 || counts.getIfPresent(link.number()) != null)) {
      counts.put(link.number(), state.visits());
    }
  }

  public void forget(long number) {
    counts.invalidate(number);
  }

  public CompletionStage<Charged> count(LinkKey key, long number, int count) {
    if (count == 1 && leases.tryTake(number)) {
      return CompletableFuture.completedFuture(new VisitCounted(leases.left(number)));
    }
    Visit visit = new Visit(number, count, new CompletableFuture<>());
    boolean isFirst;
    synchronized (waiting) {
      List<Visit> others = waiting.get(key);
      isFirst = others == null;
      if (others == null) {
        waiting.put(key, new ArrayList<>(List.of(visit)));
      } else {
        others.add(visit);
      }
    }
    if (isFirst) {
      var _ =
          calls
              .<@Nullable Charged>save(
                  () -> {
                    countAll(key);
                    return null;
                  },
                  unsaved -> unsaved)
              .whenComplete((refusal, failure) -> end(key, refusal, failure));
    }
    return visit.result;
  }

  /** Counts waiting visitors in batches until none are left. */
  private void countAll(LinkKey key) {
    for (List<Visit> some = take(key); !some.isEmpty(); some = take(key)) {
      count(key, some);
    }
  }

  private List<Visit> take(LinkKey key) {
    synchronized (waiting) {
      List<Visit> some = waiting.getOrDefault(key, List.of());
      if (some.isEmpty()) {
        waiting.remove(key);
      } else {
        waiting.put(key, new ArrayList<>());
      }
      return some;
    }
  }

  /** Fails the remaining waiting visits after a rejected write or an exception. */
  private void end(LinkKey key, @Nullable Charged refusal, @Nullable Throwable failure) {
    List<Visit> left;
    synchronized (waiting) {
      left = refusal == null && failure == null ? List.of() : waiting.remove(key);
    }
    for (Visit visit : left == null ? List.<Visit>of() : left) {
      if (refusal != null) {
        visit.result.complete(refusal);
      } else if (failure != null) {
        visit.result.completeExceptionally(failure);
      }
    }
  }

  private void count(LinkKey key, List<Visit> visits) {
    try {
      LinkKeyState state = links.readSerial(key);
      while (state != null) {
        state = count(key, visits, state);
      }
    } catch (RuntimeException e) {
      synchronized (waiting) {
        waiting.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(visits);
      }
      throw e;
    }
  }

  /**
   * Grants as many of the visits as the limit allows.
   *
   * @return {@code null} when done, or the new state if a concurrent write came first
   */
  private @Nullable LinkKeyState count(LinkKey key, List<Visit> visits, LinkKeyState seen) {
    Link link = seen.link();
    updateCache(seen);
    List<Visit> wanted = new ArrayList<>();
    for (Visit visit : visits) {
      if (visit.result.isDone()) {
        continue;
      }
      if (link == null || link.number() != visit.number || !link.isCurrentCode()) {
        visit.result.complete(new Missing());
      } else if (!link.settings().hasVisitLimit()) {
        visit.result.complete(new VisitCounted(Integer.MAX_VALUE));
      } else {
        wanted.add(visit);
      }
    }
    if (link == null || wanted.isEmpty()) {
      return null;
    }
    int left = Math.max(0, link.settings().maxVisits() - seen.visits());
    int granted = (int) Math.min(left, wanted.stream().mapToLong(Visit::count).sum());
    if (granted > 0) {
      int ahead = leases.ahead(left - granted);
      int next = seen.visits() + granted + ahead;
      LinkKeyState other = links.countVisits(seen, key, next, UUID.randomUUID());
      if (other != null) {
        return other;
      }
      counts.put(link.number(), next);
      leases.add(key, link.number(), ahead);
    }
    for (Visit visit : wanted) {
      int rest = Math.max(0, left - visit.count);
      visit.result.complete(left > 0 ? new VisitCounted(rest) : new UsedUp());
      left = rest;
    }
    return null;
  }

  /**
   * Starts releasing unused reserved visits. If the cluster is unreachable, they stay counted.
   *
   * @param all whether to include recent reservations, as on shutdown
   */
  public void releaseLeases(boolean all) {
    for (Lease lease : leases.due(all)) {
      var _ = calls.save(() -> tryRelease(lease), _ -> false);
    }
  }

  private boolean tryRelease(Lease lease) {
    LinkKeyState state = links.readSerial(lease.key());
    while (state.link() != null && state.link().number() == lease.number()) {
      int next = Math.max(0, state.visits() - lease.visits());
      if (links.tryLowerVisits(state, lease.key(), next)) {
        counts.put(lease.number(), next);
        return true;
      }
      state = links.readSerial(lease.key());
    }
    return false;
  }
}

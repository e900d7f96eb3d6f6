package gotourl.store.cassandra.table;

import gotourl.link.code.LinkKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Tracks the visits that this server has reserved in advance for links with a visit limit, so that
 * most redirects need no query. Reserved visits count as used until they are released.
 */
public final class VisitLeases {

  /** How long unused visits stay reserved. */
  private static final Duration HELD = Duration.ofSeconds(10);

  /**
   * A server reserves at most one eighth of the remaining visits, to leave some for other servers.
   */
  private static final int SHARE = 8;

  private final int maxLease;
  private final LongSupplier nanos;
  private final Map<Long, Lease> held = new HashMap<>();

  /** The remaining reserved visits of a link, and the time of the reservation. */
  record Lease(LinkKey key, long number, int visits, long at) {}

  /**
   * Creates an instance with no reservations.
   *
   * @param maxLease the maximum number of visits to claim at once (1 disables reservations)
   */
  public VisitLeases(int maxLease, LongSupplier nanos) {
    this.maxLease = maxLease;
    this.nanos = nanos;
  }

  /**
   * Returns how many visits to reserve in advance. {@code left} is the number of visits that the
   * link's limit still allows once the waiting visitors have been counted.
   */
  int ahead(int left) {
    return Math.min(maxLease - 1, left / SHARE);
  }

  synchronized void add(LinkKey key, long number, int visits) {
    if (visits > 0) {
      held.merge(
          number,
          new Lease(key, number, visits, nanos.getAsLong()),
          (old, next) -> new Lease(key, number, old.visits + next.visits, next.at));
    }
  }

  synchronized boolean tryTake(long number) {
    Lease lease = held.get(number);
    if (lease == null) {
      return false;
    }
    if (lease.visits == 1) {
      held.remove(number);
    } else {
      held.put(number, new Lease(lease.key, number, lease.visits - 1, lease.at));
    }
    return true;
  }

  synchronized int left(long number) {
    Lease lease = held.get(number);
    return lease == null ? 0 : lease.visits;
  }

  /** Removes and returns the expired leases, or all leases if {@code all} is true. */
  synchronized List<Lease> due(boolean all) {
    List<Lease> due = new ArrayList<>();
    for (Iterator<Lease> leases = held.values().iterator(); leases.hasNext(); ) {
      Lease lease = leases.next();
      if (all || nanos.getAsLong() - lease.at >= HELD.toNanos()) {
        due.add(lease);
        leases.remove();
      }
    }
    return due;
  }
}

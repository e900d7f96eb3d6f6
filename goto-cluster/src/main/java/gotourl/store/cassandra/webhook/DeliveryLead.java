package gotourl.store.cassandra.webhook;

import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.Lease;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Chooses the one server that delivers events, through a lease. Thread-safe, and may block. */
final class DeliveryLead {

  private static final Logger LOG = System.getLogger(CassandraWebhooks.class.getName());

  /** How often a server that does not lead looks whether the lease is free. */
  private static final Duration FOLLOWER_INTERVAL = Duration.ofSeconds(1);

  private static final int RENEWALS_PER_TIMEOUT = 4;

  private final Lease lease;
  private final Duration timeout;
  private final LongSupplier nanoTime;
  private boolean leads;
  private long nextCheck;

  DeliveryLead(CassandraSession session, Duration timeout, LongSupplier nanoTime) {
    this.timeout = timeout;
    this.nanoTime = nanoTime;
    lease = new Lease(session, "webhooks", timeout);
    nextCheck = nanoTime.getAsLong();
  }

  /**
   * Takes or renews the lead. After the lease has expired, this returns false at least once, so
   * that the caller discards the positions that another leader may have advanced.
   */
  synchronized boolean tryLead() {
    long now = nanoTime.getAsLong();
    if (now - nextCheck >= 0) {
      // The read keeps the other servers from contending with the leader's compare-and-sets.
      leads = leads ? lease.tryExtend() : lease.isFree() && lease.tryAcquire();
      nextCheck =
          now + (leads ? timeout.dividedBy(RENEWALS_PER_TIMEOUT) : FOLLOWER_INTERVAL).toNanos();
    }
    return leads;
  }

  synchronized void release() {
    if (leads) {
      leads = false;
      try {
        lease.release();
      } catch (UnreachableException e) {
        LOG.log(
            Level.WARNING,
            "cannot hand over the delivery of webhooks, so another server takes over within %d s: %s"
                .formatted(timeout.toSeconds(), e.getMessage()));
      }
    }
  }
}

package gotourl.store.cassandra;

import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/** Checks that a quorum responds. It reads one tiny row, so a busy table cannot affect it. */
final class QuorumProbe {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  /** How often the probe also checks whether the keyspace's replication has been altered. */
  private static final Duration PLACEMENT_INTERVAL = Duration.ofSeconds(10);

  private final CassandraSession session;
  private final PreparedQuery read;

  /** The {@link System#nanoTime} at which a quorum last responded. */
  private volatile long answeredAt = System.nanoTime();

  private long placedAt = System.nanoTime();

  /** Whether the last probe failed. Only the first of consecutive failures is logged. */
  private boolean isFailing;

  QuorumProbe(CassandraSession session) {
    this.session = session;
    read = session.prepare("SELECT version FROM schema_version WHERE id = 0");
  }

  /** Sends one probe. Not thread-safe. */
  void run() {
    try {
      if (System.nanoTime() - placedAt > PLACEMENT_INTERVAL.toNanos()) {
        session.refreshPlacement();
        placedAt = System.nanoTime();
      }
      session.run(read.bind().setExecutionProfileName(CassandraSession.LOOKUP));
    } catch (UnreachableException e) {
      if (!isFailing) {
        LOG.log(Level.WARNING, e.getMessage());
      }
      isFailing = true;
      throw e;
    }
    if (isFailing) {
      LOG.log(Level.INFO, "the cluster is reachable again");
    }
    isFailing = false;
    answeredAt = System.nanoTime();
  }

  Duration silence() {
    return Duration.ofNanos(System.nanoTime() - answeredAt);
  }
}

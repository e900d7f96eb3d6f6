package gotourl.store.cassandra.session;

import gotourl.link.UnreachableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Limits what a server may do until it has joined the cluster. A server that starts during an
 * outage runs all its components, and this gate keeps them from using a keyspace that has not been
 * checked yet. To them, the cluster is simply unreachable.
 */
public final class SessionGate {

  /** How far the server has come. Each stage allows everything that the earlier ones allow. */
  public enum Stage {
    CLOSED,
    /** The schema has the right version, so statements can be prepared. */
    PREPARING,
    /** The domains are known, so links can be looked up. */
    LOOKUPS,
    /** The keyspace has been checked and the shared tables are loaded, so any statement can run. */
    WRITES,
    /** The admin secret is in place, so API keys and shares can be checked. */
    JOINED
  }

  private static final ScopedValue<SessionGate> BYPASSED = ScopedValue.newInstance();

  private final CompletableFuture<Stage> preparing = new CompletableFuture<>();
  private volatile Stage stage = Stage.CLOSED;

  SessionGate(Stage first) {
    advanceTo(first);
  }

  /** Opens the gate up to this stage. The gate never closes again. */
  public synchronized void advanceTo(Stage next) {
    if (!hasReached(next)) {
      stage = next;
      preparing.complete(next);
    }
  }

  public boolean hasReached(Stage wanted) {
    return stage.compareTo(wanted) >= 0;
  }

  /** Throws {@link UnreachableException} unless the calling thread may act at this stage. */
  public void require(Stage wanted) {
    if (!hasReached(wanted) && !(BYPASSED.isBound() && BYPASSED.get() == this)) {
      throw notJoined();
    }
  }

  static UnreachableException notJoined() {
    return new UnreachableException(
        "this server has not joined the cluster yet", CassandraSession.RETRY_AFTER);
  }

  /** Runs the steps of joining. The gate does not apply to the calling thread meanwhile. */
  public <T> T bypass(ScopedValue.CallableOp<T, ClusterException> steps) throws ClusterException {
    return ScopedValue.where(BYPASSED, this).call(steps);
  }

  /** Returns a stage that completes as soon as statements can be prepared. */
  CompletionStage<Stage> whenPreparing() {
    return preparing;
  }
}

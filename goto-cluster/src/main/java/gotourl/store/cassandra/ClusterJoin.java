package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.access.CassandraAccess;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.ReplicaPlacement;
import gotourl.store.cassandra.session.SessionGate;
import gotourl.store.cassandra.session.SessionGate.Stage;
import gotourl.store.cassandra.table.CassandraDomains;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Connects a store to its keyspace, and opens the {@link SessionGate} stage by stage. A failed
 * attempt keeps the stages that it has reached. Not thread-safe.
 */
public final class ClusterJoin {

  private static final Logger LOG = System.getLogger(CassandraStore.class.getName());

  /** A step that the caller adds. It may use the whole store, but only on the calling thread. */
  public interface Step {

    Step NONE = () -> {};

    void run() throws ClusterException;
  }

  private final CassandraSession session;
  private final SessionGate gate;
  private final ClusterAddress address;
  private final boolean isRedirectOnly;
  private final KeyspaceIdentity identity;
  private final CassandraDomains domains;
  private final CassandraAccess access;
  private final Refresher refresher;
  private boolean isLoaded;
  private volatile boolean hasFoundMistake;

  ClusterJoin(
      CassandraSession session,
      ClusterAddress address,
      boolean isRedirectOnly,
      KeyspaceIdentity identity,
      CassandraDomains domains,
      CassandraAccess access,
      Refresher refresher) {
    this.session = session;
    this.gate = session.gate();
    this.address = address;
    this.isRedirectOnly = isRedirectOnly;
    this.identity = identity;
    this.domains = domains;
    this.access = access;
    this.refresher = refresher;
  }

  /**
   * Makes one attempt to join.
   *
   * @param beforeWrites runs before anything else is written to the keyspace
   * @param beforeApi runs before API keys are accepted
   * @throws ClusterException if the settings or the keyspace are wrong
   * @throws UnreachableException if too few nodes respond
   */
  public void attempt(Step beforeWrites, Step beforeApi) throws ClusterException {
    Step checked =
        () -> {
          Schema.checkUpgraded(session, address);
          beforeWrites.run();
        };
    try {
      join(checked, beforeApi);
      hasFoundMistake = false;
    } catch (ClusterException | RuntimeException e) {
      hasFoundMistake = !(e instanceof UnreachableException);
      throw e;
    }
  }

  /** Joins even if the upgrade of the keyspace is unfinished, for the commands that finish it. */
  void attemptUnchecked() throws ClusterException {
    join(Step.NONE, Step.NONE);
  }

  /** Returns whether the last attempt failed for another reason than an outage. Thread-safe. */
  boolean hasFoundMistake() {
    return hasFoundMistake;
  }

  private void join(Step beforeWrites, Step beforeApi) throws ClusterException {
    session.connect(address);
    try {
      Stage reached =
          gate.bypass(() -> {
            if (!isLoaded) {
              load(beforeWrites);
              isLoaded = true;
            }
            beforeApi.run();
            return Stage.JOINED;
          });
      gate.advanceTo(reached);
    } catch (UnauthorizedException e) {
      throw new ClusterException(
          address + ": the user needs the permissions SELECT and MODIFY on the keyspace", e);
    }
  }

  private void load(Step beforeWrites) throws ClusterException {
    session.refreshPlacement();
    ReplicaPlacement placement = session.placement();
    if (placement.local() == 0) {
      throw new ClusterException(
          ("%s: the keyspace has no replicas in the datacenter %s; add some with ALTER KEYSPACE,"
                  + " or set dc to another datacenter")
              .formatted(address, placement.datacenter()));
    }
    if (!gate.hasReached(Stage.LOOKUPS)) {
      allowLookups();
    }
    Schema.check(session, address);
    gate.advanceTo(Stage.PREPARING);
    if (!identity.tryLoad()) {
      throw new ClusterException("the keyspace is not initialised: run \"goto cluster init\" once");
    }
    domains.refresh();
    beforeWrites.run();
    refresher.refreshAll();
    gate.advanceTo(Stage.WRITES);
    refresher.start();
    if (!placement.isHome() && !isRedirectOnly) {
      LOG.log(
          Level.WARNING,
          ("the datacenter %s has only %d of %d replicas, so every request to the cluster waits"
                  + " for the other datacenters; use -redirect-only to read links locally")
              .formatted(placement.datacenter(), placement.local(), placement.total()));
    }
  }

  /** Reads what redirects depend on from a single node, in case there is no quorum. */
  private void allowLookups() {
    if (hasSchemaOnOneNode() && identity.tryLoadFromOneNode()) {
      gate.advanceTo(Stage.PREPARING);
      domains.assumeFromOneNode();
      access.assumeCertificatesFromOneNode();
      gate.advanceTo(Stage.LOOKUPS);
    }
  }

  private boolean hasSchemaOnOneNode() {
    SimpleStatement read =
        SimpleStatement.newInstance("SELECT version FROM schema_version WHERE id = 0");
    try {
      Row row = session.run(read.setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE)).one();
      return row != null && row.getInt("version") == Schema.VERSION;
    } catch (InvalidQueryException noTable) {
      return false;
    }
  }
}

package gotourl.store.cassandra;

import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import java.util.List;

/** Keeps a new keyspace off nodes that acknowledge a write before they have synced it. */
public final class CommitLogCheck {

  private CommitLogCheck() {}

  /** Throws if the keyspace does not exist yet, and a node is known to sync periodically. */
  public static void requireSyncedForNew(ClusterAddress address) throws ClusterException {
    try (CassandraSession cluster = CassandraSession.openForSchemaChanges(address, null)) {
      if (Schema.exists(cluster, address.keyspace())) {
        return;
      }
      List<String> nodes = new DurabilityProbe(cluster, address.keyspace()).readPeriodicNodes();
      if (!nodes.isEmpty()) {
        throw new ClusterException(
            ("%s: the keyspace was not created, because acknowledged links can be lost with"
                    + " \"commitlog_sync: periodic\" on %s. In each node's cassandra.yaml, set"
                    + " \"commitlog_sync: group\" and \"commitlog_sync_group_window: 2ms\", remove"
                    + " commitlog_sync_period, and restart the node. To accept the risk instead,"
                    + " add -sync never, or with Helm set cassandra.init.acceptPeriodicSync to true")
                .formatted(address, Durability.name(nodes)));
      }
    }
  }
}

package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** Reads the settings of a keyspace and of the nodes in the local datacenter. Not thread-safe. */
final class DurabilityProbe {

  private final CassandraSession session;
  private final String keyspace;

  /** The last known settings by node address, which stand in for nodes that are down. */
  private final Map<String, CommitLog> logs = new HashMap<>();

  DurabilityProbe(CassandraSession session, String keyspace) {
    this.session = session;
    this.keyspace = keyspace;
  }

  /** Queries each node. Throws {@link UnreachableException} if none responds. */
  Durability read() {
    Row options =
        Objects.requireNonNull(
            session
                .run(
                    SimpleStatement.newInstance(
                        "SELECT durable_writes, replication FROM system_schema.keyspaces"
                            + " WHERE keyspace_name = ?",
                        keyspace))
                .one(),
            "the keyspace was dropped");
    List<String> silent = readLogs();
    return Durability.of(replicas(options), options.getBoolean("durable_writes"), logs, silent);
  }

  /** Returns the nodes that are known to sync periodically. The keyspace need not exist. */
  List<String> readPeriodicNodes() {
    var _ = readLogs();
    return logs.entrySet().stream()
        .filter(node -> node.getValue().isPeriodic())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Updates {@link #logs}, and returns the nodes that have never responded. */
  private List<String> readLogs() {
    Map<String, CompletionStage<AsyncResultSet>> reads = new HashMap<>();
    for (Node node : session.nodes()) {
      // Each node knows only its own settings.
      SimpleStatement read =
          SimpleStatement.newInstance(
              "SELECT name, value FROM system_views.settings WHERE name IN ?", CommitLog.NAMES);
      reads.put(
          CassandraSession.address(node), session.start(read.setNode(node).setIdempotent(false)));
    }
    logs.keySet().retainAll(reads.keySet());
    List<String> silent = new ArrayList<>();
    reads.forEach((address, read) -> {
      try {
        logs.put(address, commitLog(read));
      } catch (UnreachableException _) {
        if (!logs.containsKey(address)) {
          silent.add(address);
        }
      }
    });
    return silent;
  }

  private static CommitLog commitLog(CompletionStage<AsyncResultSet> read) {
    Map<String, String> settings = new HashMap<>();
    try {
      for (Row row : CassandraSession.awaitRows(read)) {
        if (!row.isNull("value")) {
          settings.put(row.getString("name"), row.getString("value"));
        }
      }
    } catch (QueryValidationException _) {
      return CommitLog.UNKNOWN; // The user lacks the permission, or the table does not exist.
    }
    return CommitLog.of(settings);
  }

  /** Returns the number of replicas of which a write needs a quorum. */
  private int replicas(Row options) {
    Map<String, String> replication =
        Objects.requireNonNull(options.getMap("replication", String.class, String.class));
    String simple = replication.get("replication_factor");
    return simple == null ? session.placement().local() : Integer.parseInt(simple);
  }
}

package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.TokenMap;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.StatementWindow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Sends many small, idempotent writes in fewer requests, as unlogged batches of partitions that
 * have the same replicas. The coordinator of a batch is thus a replica of all its rows. This saves
 * round trips, but the replicas still write every row. A failed batch may be applied in part.
 */
record ReplicaBatches(CassandraSession session) {

  /** Cassandra's default for {@code unlogged_batch_across_partitions_warn_threshold}. */
  static final int MAX_PARTITIONS = 10;

  /** Cassandra's default for {@code batch_size_warn_threshold}. */
  static final int MAX_BYTES = 5 << 10;

  /** The timestamps and TTLs that Cassandra counts for a row with a few cells, rounded up. */
  private static final int ROW_BYTES = 80;

  private static final class Batch {
    private final List<BatchableStatement<?>> statements = new ArrayList<>();
    private int partitions;
    private int bytes;

    boolean hasSpace(int more) {
      return partitions < MAX_PARTITIONS && bytes + more < MAX_BYTES;
    }

    void add(List<BoundStatement> ofPartition, int size) {
      statements.addAll(ofPartition);
      partitions++;
      bytes += size;
    }

    BatchStatement statement() {
      return BatchStatement.newInstance(DefaultBatchType.UNLOGGED, statements);
    }
  }

  /**
   * Writes all items and waits until they are durable.
   *
   * @param writes returns an item's statements, which must all be on one partition and are applied
   *     atomically
   */
  <T> void run(Iterable<T> all, Function<T, List<BoundStatement>> writes) {
    new StatementWindow(session).run(pack(all, writes), batch -> batch);
  }

  <T> List<BatchStatement> pack(Iterable<T> all, Function<T, List<BoundStatement>> writes) {
    List<Batch> batches = new ArrayList<>();
    Map<Set<Node>, Batch> open = new HashMap<>();
    for (T item : all) {
      List<BoundStatement> statements = writes.apply(item);
      int bytes = statements.stream().mapToInt(ReplicaBatches::bytes).sum();
      Set<Node> replicas = replicas(statements.getFirst());
      Batch batch = open.get(replicas);
      if (batch == null || !batch.hasSpace(bytes)) {
        batch = new Batch();
        batches.add(batch);
        // A large item must not close a batch that still has space for small ones.
        if (!replicas.isEmpty() && bytes < MAX_BYTES / 2) {
          open.put(replicas, batch);
        }
      }
      batch.add(statements, bytes);
    }
    return batches.stream().map(Batch::statement).toList();
  }

  private static int bytes(BoundStatement statement) {
    return ROW_BYTES
        + statement.getValues().stream()
            .filter(Objects::nonNull)
            .mapToInt(ByteBuffer::remaining)
            .sum();
  }

  /** Returns the replicas of a statement's partition, or none if the driver does not know them. */
  private Set<Node> replicas(BoundStatement statement) {
    TokenMap ring = session.cql().getMetadata().getTokenMap().orElse(null);
    CqlIdentifier keyspace = statement.getRoutingKeyspace();
    ByteBuffer key = statement.getRoutingKey();
    return ring == null || keyspace == null || key == null
        ? Set.of()
        : ring.getReplicas(keyspace, key);
  }
}

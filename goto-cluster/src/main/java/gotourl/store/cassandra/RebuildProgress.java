package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import com.datastax.oss.driver.api.core.metadata.Node;
import gotourl.store.cassandra.session.CassandraSession;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Saves the position of an {@link IndexRebuild}. A snapshot can contain that position without the
 * index rows that precede it. It is therefore valid only while some node shows that it has not been
 * restored since, which takes a restart, a truncation or a new table.
 */
final class RebuildProgress {

  /** The position of the scan, and the link counts by label. */
  record Position(long token, Map<String, Long> counts) {}

  private final CassandraSession session;
  private final Set<String> nodes;
  private final long revision;

  /** Creates the progress of a scan that has begun at this {@link CounterRepair#revision}. */
  RebuildProgress(CassandraSession session, long revision) {
    this.session = session;
    this.revision = revision;
    nodes =
        session.nodes().stream()
            .filter(node -> node.getOpenConnections() > 0)
            .map(node -> describe(session, node))
            .collect(Collectors.toSet());
  }

  private static String describe(CassandraSession session, Node node) {
    String keyspace = session.cql().getKeyspace().orElseThrow().asInternal();
    Row table =
        read(
            session,
            node,
            "SELECT id, WRITETIME(id) FROM system_schema.tables"
                + " WHERE keyspace_name = ? AND table_name = 'links'",
            keyspace);
    Row local =
        read(
            session,
            node,
            "SELECT gossip_generation, truncated_at FROM system.local WHERE key = ?",
            "local");
    ByteBuffer truncated =
        Objects.requireNonNull(local.getMap(1, UUID.class, ByteBuffer.class)).get(table.getUuid(0));
    return "%s %d %d %s"
        .formatted(
            node.getHostId(),
            local.getInt(0),
            table.getLong(1),
            truncated == null ? "" : ByteUtils.toHexString(truncated));
  }

  private static Row read(CassandraSession session, Node node, String query, String key) {
    return Objects.requireNonNull(
        session.run(SimpleStatement.newInstance(query, key).setNode(node)).one());
  }

  /** Returns the saved position, unless the keyspace or its counts may have changed since. */
  Optional<Position> load() {
    String query = "SELECT nodes, revision, page, counts FROM rebuild_progress WHERE scope = 0";
    return Optional.ofNullable(session.run(SimpleStatement.newInstance(query)).one())
        .filter(row -> row.getLong("revision") == revision)
        .filter(row ->
            !Collections.disjoint(nodes, Objects.requireNonNull(row.getSet("nodes", String.class))))
        .filter(row -> page(row).remaining() == Long.BYTES) // 0.7.0 saved a longer paging state.
        .map(row ->
            new Position(
                page(row).getLong(),
                Objects.requireNonNull(row.getMap("counts", String.class, Long.class))));
  }

  private static ByteBuffer page(Row row) {
    return Objects.requireNonNull(row.getByteBuffer("page")).duplicate();
  }

  void save(long token, Map<String, Long> counts) {
    session.run(
        SimpleStatement.newInstance(
            "INSERT INTO rebuild_progress (scope, nodes, revision, page, counts)"
                + " VALUES (0, ?, ?, ?, ?)",
            nodes,
            revision,
            ByteBuffer.allocate(Long.BYTES).putLong(0, token),
            counts));
  }

  void delete() {
    session.run(SimpleStatement.newInstance("DELETE FROM rebuild_progress WHERE scope = 0"));
  }
}

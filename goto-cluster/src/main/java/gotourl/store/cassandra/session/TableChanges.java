package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Records which rows each change to a {@link CachedTable} touches, so that other servers can read
 * only those rows. An entry is written before its change, which may then be rejected. Each entry
 * therefore names the write that it follows, and only the chain that ends at the table's current
 * head counts. That chain also tells a writer whether a write without a response was applied, so
 * tables that are always read in full have entries too, without IDs.
 */
final class TableChanges {

  /** The limit on entries per query. A server that is further behind reads the whole table. */
  private static final int MAX_ENTRIES = 500;

  /** The limit on changed rows that are read individually. */
  private static final int MAX_ROWS = 500;

  /**
   * The static columns of a shared table.
   *
   * @param writer the ID of the last write, or {@code null} if there was none
   * @param nextId a number above every ID that was ever used
   */
  record Head(long revision, @Nullable UUID writer, int nextId) {

    static final Head EMPTY = new Head(0, null, 1);

    static Head of(@Nullable Row row) {
      return row == null || row.isNull("revision")
          ? EMPTY
          : new Head(row.getLong("revision"), row.getUuid("writer"), row.getInt("next_id"));
    }
  }

  private final CassandraSession session;
  private final String table;
  private final PreparedQuery write;
  private final PreparedQuery read;

  TableChanges(CassandraSession session, String table) {
    this.session = session;
    this.table = table;
    write =
        session.prepare(
            "INSERT INTO table_changes (name, revision, writer, previous, ids)"
                + " VALUES (?, ?, ?, ?, ?)");
    read =
        session.prepare(
            "SELECT writer, previous, ids FROM table_changes"
                + " WHERE name = ? AND revision > ? AND revision <= ? LIMIT "
                + MAX_ENTRIES);
  }

  void record(Head from, Head to, Set<Integer> ids) {
    session.run(
        write
            .bind(table, to.revision)
            .setUuid("writer", to.writer)
            .setUuid("previous", from.writer)
            .setSet("ids", ids, Integer.class));
  }

  /**
   * Returns the IDs of the rows that differ between two revisions. Returns empty if there are too
   * many, or if an entry is missing because it has expired.
   */
  Optional<Set<Integer>> between(Head from, Head to) {
    if (to.revision <= from.revision || to.revision - from.revision > MAX_ENTRIES) {
      return Optional.empty();
    }
    Map<UUID, Row> entries = new HashMap<>();
    for (Row row : session.run(read.bind(table, from.revision, to.revision))) {
      entries.put(row.getUuid("writer"), row);
    }
    Set<Integer> ids = new HashSet<>();
    UUID writer = to.writer;
    for (long revision = to.revision; revision > from.revision; revision--) {
      Row entry = entries.get(writer);
      if (entry == null) {
        return Optional.empty();
      }
      ids.addAll(Objects.requireNonNull(entry.getSet("ids", Integer.class)));
      writer = entry.getUuid("previous");
    }
    return Objects.equals(writer, from.writer) && ids.size() <= MAX_ROWS
        ? Optional.of(ids)
        : Optional.empty();
  }
}

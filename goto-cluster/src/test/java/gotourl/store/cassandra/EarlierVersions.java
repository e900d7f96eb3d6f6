package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.store.cassandra.CounterTables.Head;
import gotourl.store.cassandra.CounterTables.Sums;
import gotourl.store.cassandra.list.LinkCategory;
import gotourl.store.cassandra.session.CassandraSession;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Makes a keyspace look as if earlier versions had written to it. */
final class EarlierVersions {

  private static final int SLOT = 9;

  private EarlierVersions() {}

  /** Takes all links out of the counters of their categories. No store may be open. */
  static void uncountLinks(CassandraSession session) {
    for (Row row : session.cql().execute("SELECT domain, code, number, version FROM links")) {
      session
          .cql()
          .execute(
              "DELETE y_counted FROM links WHERE domain = ? AND code = ? AND number = ? AND version = ?",
              row.getInt(0),
              row.getString(1),
              row.getLong(2),
              row.getInt(3));
    }
    CounterTables tables = new CounterTables(session);
    for (Head head : tables.scan()) {
      Sums seen = tables.read(head.slot());
      Map<String, Long> counts = new HashMap<>(seen.counts());
      counts.keySet().removeIf(label -> label.startsWith(LinkCategory.PREFIX));
      Head next = seen.next(UUID.randomUUID(), CounterTables.RELEASED, Map.of()).head();
      assertThat(tables.save(seen, new Sums(next, counts), List.of())).isTrue();
      tables.announce(next);
    }
  }

  /** Holds a counter slot like a running server of a schema version. */
  static void startServer(CassandraSession session, int schema) {
    lease(session, new UUID(((long) schema << 32) | 0x8000, 1), Instant.now().plusSeconds(600));
  }

  static void stopServer(CassandraSession session) {
    lease(session, UUID.randomUUID(), CounterTables.RELEASED);
  }

  private static void lease(CassandraSession session, UUID run, Instant until) {
    CounterTables tables = new CounterTables(session);
    Sums seen = tables.read(SLOT);
    assertThat(tables.save(seen, seen.next(run, until, Map.of()), List.of())).isTrue();
  }
}

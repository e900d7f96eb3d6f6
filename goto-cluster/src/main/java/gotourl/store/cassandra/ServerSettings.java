package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import java.util.Map;
import java.util.Objects;

/** The settings of the server that has started last, which commands take as their defaults. */
public final class ServerSettings {

  private ServerSettings() {}

  public static void save(CassandraSession session, Map<String, String> values) {
    session.run(
        SimpleStatement.newInstance("UPDATE schema_version SET settings = ? WHERE id = 0", values));
  }

  /** Connects to a keyspace and reads its settings. A store cannot be opened without them. */
  public static Map<String, String> read(ClusterAddress address) throws ClusterException {
    try (CassandraSession session = CassandraSession.open(address)) {
      Schema.check(session, address);
      Row row =
          session
              .run(SimpleStatement.newInstance("SELECT settings FROM schema_version WHERE id = 0"))
              .one();
      return Objects.requireNonNull(
          Objects.requireNonNull(row).getMap(0, String.class, String.class));
    }
  }
}

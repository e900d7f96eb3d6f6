package gotourl.store.cassandra.webhook;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.store.cassandra.session.CassandraSession;
import java.util.Objects;
import java.util.UUID;

/**
 * The random ID of a keyspace. A webhook is paused unless it was enabled under the current ID. All
 * methods block.
 */
public final class InstallationId {

  private static final String READ =
      "SELECT DISTINCT scope, installation FROM webhook_states WHERE scope = 0";
  private static final String WRITE = "UPDATE webhook_states SET installation = ? WHERE scope = 0";

  private InstallationId() {}

  /** Returns the ID, and creates it on first use. */
  static String load(CassandraSession session) {
    Row row = session.run(SimpleStatement.newInstance(READ)).one();
    if (row != null && !row.isNull("installation")) {
      return idIn(row);
    }
    UUID id = UUID.randomUUID();
    CassandraSession.Refusal refusal =
        session.compareAndSet(SimpleStatement.newInstance(WRITE + " IF installation = null", id));
    return refusal == null ? id.toString() : idIn(Objects.requireNonNull(refusal.now()));
  }

  private static String idIn(Row row) {
    return Objects.requireNonNull(row.getUuid("installation")).toString();
  }

  /** Replaces the ID, which pauses all webhooks. */
  public static void replace(CassandraSession session) {
    UUID id = UUID.randomUUID();
    // A plain write could lose against the timestamp of the first ID. A rejection means that an
    // earlier attempt was applied.
    var _ =
        session.compareAndSet(SimpleStatement.newInstance(WRITE + " IF installation != ?", id, id));
  }
}

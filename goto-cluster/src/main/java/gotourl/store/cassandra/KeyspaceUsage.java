package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;

/**
 * Records when each server last used the keyspace. These times only move forward, so a server that
 * remembers a later time can detect a restore from a snapshot. All methods make blocking queries.
 */
public final class KeyspaceUsage {

  private final CassandraSession session;
  private final PreparedQuery read;
  private final PreparedQuery write;

  /** The time at which a server used the keyspace. */
  public record Note(UUID server, Instant time) {}

  public KeyspaceUsage(CassandraSession session) {
    this.session = session;
    read = session.prepare("SELECT used FROM sequences WHERE scope = 0 LIMIT 1");
    write = session.prepare("UPDATE sequences SET used[:server] = :time WHERE scope = 0");
  }

  /**
   * Returns whether the keyspace lacks this recorded use, meaning it was restored from a backup.
   */
  public boolean isOlderThan(Note note) {
    Row row = session.run(read.bind()).one();
    Map<UUID, Instant> used = row == null ? null : row.getMap("used", UUID.class, Instant.class);
    if (used == null || used.isEmpty()) {
      return false; // The keyspace was recreated, not restored.
    }
    Instant last = used.get(note.server);
    return last == null || last.isBefore(note.time);
  }

  public Note recordUse(UUID server) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    session.run(write.bind().setUuid("server", server).setInstant("time", now));
    return new Note(server, now);
  }
}

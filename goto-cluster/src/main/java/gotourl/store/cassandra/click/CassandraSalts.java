package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import gotourl.visitor.SaltSource;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Shares the daily salts for visitor IDs, so that a visitor has the same ID on every server. The
 * first server that needs a salt creates it. Each salt expires at the end of its day and is never
 * written to a server's local disk.
 *
 * <p>Cassandra keeps a copy of each compare-and-set, which would outlive the day. A server
 * therefore proposes a salt with a plain write, and only its ID is chosen by compare-and-set. The
 * column {@code salt} has a salt only if schema version 1 has chosen it.
 */
public final class CassandraSalts implements SaltSource {

  /** How long before midnight the next day's salt is fetched, so that no request waits for it. */
  private static final Duration AHEAD = Duration.ofMinutes(10);

  private final CassandraSession session;
  private final InstantSource clock;
  private final PreparedQuery read;
  private final PreparedQuery propose;
  private final PreparedQuery choose;

  /** The salts by date: today's salt and, shortly before midnight, tomorrow's salt. */
  private final Map<LocalDate, byte[]> salts = new ConcurrentHashMap<>();

  CassandraSalts(CassandraSession session, InstantSource clock) {
    this.session = session;
    this.clock = clock;
    read = session.prepare("SELECT salt, chosen, proposals FROM visitor_salts WHERE day = ?");
    propose =
        session.prepare("UPDATE visitor_salts USING TTL ? SET proposals[?] = ? WHERE day = ?");
    choose =
        session.prepare(
            "UPDATE visitor_salts USING TTL ? SET chosen = ? WHERE day = ?"
                + " IF chosen = null AND salt = null");
  }

  @Override
  public byte @Nullable [] of(LocalDate today) {
    return salts.get(today);
  }

  /**
   * Discards old salts and fetches the current ones. Call this every few seconds, also after it has
   * failed. Until it succeeds, {@link #of} has no salt for the day.
   */
  public void refresh() {
    Instant now = clock.instant();
    LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    LocalDate next = LocalDate.ofInstant(now.plus(AHEAD), ZoneOffset.UTC);
    salts.keySet().removeIf(day -> day.isBefore(today));
    salts.computeIfAbsent(today, day -> fetch(day, now));
    salts.computeIfAbsent(next, day -> fetch(day, now));
  }

  private byte[] fetch(LocalDate day, Instant now) {
    int key = Math.toIntExact(day.toEpochDay());
    // A chosen salt never changes, so one replica is enough. A quorum read could wait seconds for
    // an unresponsive node, because Cassandra has no latencies for a table that is rarely read.
    byte[] salt =
        agreed(
            session
                .run(read.bind(key).setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE))
                .one());
    if (salt != null) {
      return salt;
    }
    Instant end = day.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    int ttl = Math.toIntExact(Duration.between(now, end.plus(ClickTimes.MAX_SKEW)).toSeconds());
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    UUID id = UUID.randomUUID();
    session.run(propose.bind(ttl, id, ByteBuffer.wrap(random), key));
    // Whichever compare-and-set wins, the serial read returns its salt.
    var _ = session.compareAndSet(choose.bind(ttl, id, key));
    salt = agreed(session.readSerial(read.bind(key)).one());
    if (salt == null) {
      throw new IllegalStateException(
          "the visitor salt for " + day + " has already expired; check the servers' clocks");
    }
    return salt;
  }

  /** Returns the salt of a day's row, or null if the servers have not agreed on one yet. */
  private static byte @Nullable [] agreed(@Nullable Row row) {
    if (row == null) {
      return null;
    }
    if (!row.isNull("salt")) {
      return Rows.bytes(row, "salt");
    }
    UUID chosen = row.getUuid("chosen");
    Map<UUID, ByteBuffer> proposals = row.getMap("proposals", UUID.class, ByteBuffer.class);
    ByteBuffer proposal = chosen == null || proposals == null ? null : proposals.get(chosen);
    if (proposal == null) {
      return null;
    }
    byte[] salt = new byte[proposal.remaining()];
    proposal.get(salt);
    return salt;
  }
}

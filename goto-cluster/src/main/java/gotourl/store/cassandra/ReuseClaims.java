package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Records which request may create the link for a {@linkplain ReuseTable#hash hash}. Claims share
 * the table {@code retries} with idempotency keys, and change only by compare-and-set. All methods
 * make blocking queries.
 */
final class ReuseClaims {

  /** The lifetime of a claim that is never released. No write is in progress for so long. */
  private static final Duration TTL = Duration.ofHours(1);

  /**
   * The claim of another request.
   *
   * @param id the ID of its write, or {@code null} if the claim has partly expired
   * @param seen the value that its write expects in the column {@code head} of {@code key}
   */
  record Holder(@Nullable UUID id, LinkKey key, @Nullable UUID seen) {}

  private final CassandraSession session;
  private final PreparedQuery claim;
  private final PreparedQuery renew;
  private final PreparedQuery release;
  private final PreparedQuery evict;

  ReuseClaims(CassandraSession session) {
    this.session = session;
    String ttl = " USING TTL " + TTL.toSeconds();
    String ifHeld = " WHERE high = :high AND low = :low IF claim = :claim";
    claim =
        session.prepare(
            "INSERT INTO retries (high, low, domain, code, claim)"
                + " VALUES (:high, :low, :domain, :code, :claim) IF NOT EXISTS"
                + ttl);
    renew = session.prepare("UPDATE retries" + ttl + " SET seen = :seen" + ifHeld);
    release = session.prepare("DELETE FROM retries" + ifHeld);
    evict = session.prepare("DELETE FROM retries" + ifHeld + " AND seen = :seen");
  }

  private static BoundStatement bind(PreparedQuery statement, UUID hash, @Nullable UUID id) {
    return statement
        .bind()
        .setLong("high", hash.getMostSignificantBits())
        .setLong("low", hash.getLeastSignificantBits())
        .setUuid("claim", id);
  }

  /** Claims a hash for a write to {@code key}. Returns the holder if another request has it. */
  Optional<Holder> tryClaim(UUID hash, UUID id, LinkKey key) {
    Refusal refusal =
        session.compareAndSet(
            bind(claim, hash, id).setInt("domain", key.domain()).setString("code", key.code()));
    if (refusal == null || refusal.isOf("claim", id)) {
      return Optional.empty();
    }
    Row row = Objects.requireNonNull(refusal.now());
    DomainKey domain = new DomainKey(row.getInt("domain"), false);
    LinkKey theirs = LinkKey.ofStored(domain, String.valueOf(row.getString("code")));
    return Optional.of(new Holder(row.getUuid("claim"), theirs, row.getUuid("seen")));
  }

  /** Records the head that the next write expects. Returns false if the claim was lost. */
  boolean tryRenew(UUID hash, UUID id, @Nullable UUID seen) {
    return session.compareAndSet(bind(renew, hash, id).setUuid("seen", seen)) == null;
  }

  void release(UUID hash, UUID id) {
    var _ = session.compareAndSet(bind(release, hash, id));
  }

  /** Deletes the claim of another request, unless that request has renewed it. */
  void evict(UUID hash, Holder holder) {
    var _ = session.compareAndSet(bind(evict, hash, holder.id).setUuid("seen", holder.seen));
  }
}

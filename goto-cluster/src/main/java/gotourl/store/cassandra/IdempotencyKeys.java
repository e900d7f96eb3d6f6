package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkStore.Recalled;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.table.LinkPartition;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Records which link was created for each {@link IdempotencyKey}, so that a client can retry on any
 * server. The idempotency key is claimed before the link is added.
 */
final class IdempotencyKeys {

  private final CassandraSession session;
  private final LinkPartition links;
  private final PreparedQuery read;
  private final PreparedQuery claim;
  private final PreparedQuery takeOver;
  private final PreparedQuery renew;
  private final PreparedQuery release;

  IdempotencyKeys(CassandraSession session, LinkPartition links) {
    this.session = session;
    this.links = links;
    String name = " WHERE high = :high AND low = :low";
    read = session.prepare("SELECT wish, domain, code, number, claim, seen FROM retries" + name);
    String ttl = " USING TTL " + IdempotencyKey.RETENTION.toSeconds();
    claim =
        session.prepare(
            "INSERT INTO retries (high, low, wish, domain, code, number, claim)"
                + " VALUES (:high, :low, :wish, :domain, :code, :number, :claim) IF NOT EXISTS"
                + ttl);
    takeOver =
        session.prepare(
            "UPDATE retries"
                + ttl
                + " SET wish = :wish, domain = :domain, code = :code, number = :number, claim = :claim,"
                + " seen = null"
                + name
                + " IF claim = :theirs AND seen = :seen");
    renew =
        session.prepare("UPDATE retries" + ttl + " SET seen = :seen" + name + " IF claim = :claim");
    release = session.prepare("DELETE FROM retries" + name + " IF claim = :claim");
  }

  private static BoundStatement bind(PreparedQuery statement, IdempotencyKey retry) {
    return statement.bind().setLong("high", retry.high()).setLong("low", retry.low());
  }

  private static BoundStatement bind(
      PreparedQuery statement, IdempotencyKey retry, Link link, UUID claim) {
    return bind(statement, retry)
        .setLong("wish", retry.requestHash())
        .setInt("domain", link.key().domain())
        .setString("code", link.key().code())
        .setLong("number", link.number())
        .setUuid("claim", claim);
  }

  /** Returns the result of an earlier request with this idempotency key. */
  Recalled recall(IdempotencyKey retry) {
    return recall(retry, session.run(bind(read, retry)).one());
  }

  private Recalled recall(IdempotencyKey retry, @Nullable Row row) {
    UUID of = row == null ? null : row.getUuid("claim");
    if (row == null || of == null) {
      return new Recalled.Unknown();
    }
    if (row.getLong("wish") != retry.requestHash()) {
      return new Recalled.OtherRequest();
    }
    Link link = links.readSerial(key(row)).link();
    if (link != null && link.number() == row.getLong("number")) {
      return new Recalled.Created(link);
    }
    return links.wasApplied(key(row), of) ? new Recalled.Gone() : new Recalled.Unknown();
  }

  private static LinkKey key(Row row) {
    return LinkKey.ofStored(
        new DomainKey(row.getInt("domain"), false), String.valueOf(row.getString("code")));
  }

  /**
   * Claims the idempotency key for a link that is about to be added.
   *
   * @return {@link Recalled.Unknown} if the link may be added, or else the other request's result
   */
  Recalled claim(IdempotencyKey retry, Link link, UUID by) {
    for (int attempt = 1; session.compareAndSet(bind(claim, retry, link, by)) != null; attempt++) {
      Row row = session.readSerial(bind(read, retry)).one();
      UUID other = row == null ? null : row.getUuid("claim");
      if (by.equals(other)) {
        break;
      }
      Recalled recalled = recall(retry, row);
      if (!(recalled instanceof Recalled.Unknown)) {
        return recalled;
      }
      if (row != null && other != null && tryTakeOver(retry, link, by, row, other)) {
        break;
      }
      if (attempt == VersionWriter.MAX_ATTEMPTS) {
        throw VersionWriter.tooManyConflicts();
      }
    }
    return new Recalled.Unknown();
  }

  /**
   * Takes over the idempotency key from another request and prevents that request from creating its
   * link. Returns false if that request has already created the link or the takeover fails.
   */
  private boolean tryTakeOver(IdempotencyKey retry, Link link, UUID by, Row row, UUID theirs) {
    UUID seen = row.getUuid("seen");
    return !links.settle(key(row), seen, theirs)
        && session.compareAndSet(
                bind(takeOver, retry, link, by).setUuid("theirs", theirs).setUuid("seen", seen))
            == null;
  }

  /**
   * Records the {@code head} value that the pending link write expects in its compare-and-set.
   * Returns false if another request has taken over the idempotency key.
   */
  boolean renew(IdempotencyKey retry, UUID by, @Nullable UUID seen) {
    return session.compareAndSet(bind(renew, retry).setUuid("claim", by).setUuid("seen", seen))
        == null;
  }

  void release(IdempotencyKey retry, UUID by) {
    var _ = session.compareAndSet(bind(release, retry).setUuid("claim", by));
  }
}

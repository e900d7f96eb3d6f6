package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import java.time.Duration;
import java.util.UUID;

/** A cluster-wide lock that expires automatically if the server that holds it fails. */
public final class Lease {

  private final CassandraSession session;
  private final String name;
  private final UUID holder = UUID.randomUUID();
  private final PreparedQuery acquire;
  private final PreparedQuery extend;
  private final PreparedQuery release;

  /** Creates a lease that lasts for {@code length} each time it is acquired or extended. */
  public Lease(CassandraSession session, String name, Duration length) {
    this.session = session;
    this.name = name;
    acquire =
        session.prepare(
            "INSERT INTO leases (name, holder) VALUES (:name, :holder) IF NOT EXISTS USING TTL "
                + length.toSeconds());
    extend =
        session.prepare(
            "UPDATE leases USING TTL "
                + length.toSeconds()
                + " SET holder = :holder WHERE name = :name IF holder = :holder");
    release = session.prepare("DELETE FROM leases WHERE name = :name IF holder = :holder");
  }

  public boolean tryAcquire() {
    Refusal refusal =
        session.compareAndSet(acquire.bind().setString("name", name).setUuid("holder", holder));
    return refusal == null || refusal.isOf("holder", holder);
  }

  public void extend() {
    var _ = tryExtend();
  }

  /** Extends the lease, and returns false if it has expired. */
  public boolean tryExtend() {
    return session.compareAndSet(extend.bind().setString("name", name).setUuid("holder", holder))
        == null;
  }

  /** Returns whether the lease seems to be free, with a read instead of a compare-and-set. */
  public boolean isFree() {
    String read = "SELECT holder FROM leases WHERE name = ?";
    return session.run(SimpleStatement.newInstance(read, name)).one() == null;
  }

  public void release() {
    // A rejection is harmless: the lease has expired, or an earlier attempt has released it.
    var _ = session.compareAndSet(release.bind().setString("name", name).setUuid("holder", holder));
  }
}

package gotourl.store.cassandra.click;

import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.Lease;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * Stores the {@link ImportLog} in one row. A lease makes other imports wait, and the row's owner
 * rejects a process that resumes after another one has taken over.
 */
final class CassandraImportLog implements ImportLog {

  private static final Logger LOG = System.getLogger(CassandraImportLog.class.getName());

  /** How long a killed import delays the next one. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  private static final Duration RENEWAL = Duration.ofSeconds(5);

  private final CassandraSession session;
  private final PreparedQuery claim;
  private final PreparedQuery write;
  private final PreparedQuery read;
  private final PreparedQuery remove;

  CassandraImportLog(CassandraSession session) {
    this.session = session;
    String columns = "journal, position, recorded, clicks FROM click_imports WHERE scope = 0";
    claim = session.prepare("UPDATE click_imports SET owner = ? WHERE scope = 0 IF owner != ?");
    write =
        session.prepare(
            "UPDATE click_imports SET journal = ?, position = ?, recorded = ?, clicks = ?"
                + " WHERE scope = 0 IF owner = ?");
    read = session.prepare("SELECT " + columns);
    remove = session.prepare("DELETE " + columns + " IF journal = ? AND position = ?");
  }

  @Override
  public Optional<Turn> tryBeginTurn() {
    Lease lease = new Lease(session, "import-clicks", LEASE);
    if (!lease.tryAcquire()) {
      return Optional.empty();
    }
    LeasedTurn turn = new LeasedTurn(lease);
    // A rejection means that an earlier attempt has succeeded.
    var _ = session.compareAndSet(claim.bind(turn.owner, turn.owner));
    turn.renewing.start();
    return Optional.of(turn);
  }

  private final class LeasedTurn implements Turn {
    private final UUID owner = UUID.randomUUID();
    private final Thread renewing =
        Thread.ofVirtual().name("goto-import-lease").unstarted(this::renew);
    private final Lease lease;
    private volatile boolean hasEnded;

    LeasedTurn(Lease lease) {
      this.lease = lease;
    }

    private void renew() {
      LockSupport.parkNanos(RENEWAL.toNanos());
      while (!hasEnded) {
        attempt(() -> {
          var _ = lease.tryExtend() || (!hasEnded && lease.tryAcquire());
        });
        LockSupport.parkNanos(RENEWAL.toNanos());
      }
    }

    @Override
    public boolean tryWrite(Batch batch) {
      ByteBuffer clicks = ByteBuffer.wrap(batch.clicks());
      return session.compareAndSet(
              write.bind(batch.journal(), batch.position(), batch.recorded(), clicks, owner))
          == null;
    }

    @Override
    public void end() {
      hasEnded = true;
      LockSupport.unpark(renewing);
      attempt(lease::release);
    }
  }

  private static void attempt(Runnable change) {
    try {
      change.run();
    } catch (UnreachableException e) {
      LOG.log(Level.DEBUG, "cannot update the lease of an import, so it may expire: " + e);
    }
  }

  @Override
  public Optional<Batch> pending() {
    return Optional.ofNullable(session.readSerial(read.bind()).one())
        .filter(row -> !row.isNull("journal"))
        .map(row ->
            new Batch(
                Objects.requireNonNull(row.getUuid("journal")),
                row.getLong("position"),
                Objects.requireNonNull(row.getInstant("recorded")),
                Rows.bytes(row, "clicks")));
  }

  @Override
  public void remove(Batch batch) {
    var _ = session.compareAndSet(remove.bind(batch.journal(), batch.position()));
  }
}

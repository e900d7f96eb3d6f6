package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.BrokenLinks.Broken;
import gotourl.link.BrokenLinks.Reason;
import gotourl.link.LinkCheckStore;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.Lease;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** Stores the state of the link checks in one partition, which all servers read. */
public final class CassandraLinkChecks implements LinkCheckStore {

  /** How long the checks pause after the server that runs them has failed. */
  private static final Duration LEASE = Duration.ofMinutes(30);

  /** How long after its last renewal the lease is certain to be held, with a wide margin. */
  private static final long TRUSTED_NANOS = LEASE.dividedBy(2).toNanos();

  /** How often the lease is renewed, which takes a compare-and-set. */
  private static final long RENEWAL_NANOS = Duration.ofMinutes(1).toNanos();

  private final CassandraSession session;
  private final LongSupplier nanoTime;
  private final Lease lease;
  private final PreparedQuery readFailures;
  private final PreparedQuery writeFailure;
  private final PreparedQuery writeDismissal;
  private final PreparedQuery deleteFailure;
  private final PreparedQuery readProgress;
  private final PreparedQuery writeProgress;
  private boolean leads;
  private long renewedAt;

  public CassandraLinkChecks(CassandraSession session, LongSupplier nanoTime) {
    this.session = session;
    this.nanoTime = nanoTime;
    lease = new Lease(session, "link-checks", LEASE);
    readFailures =
        session.prepare(
            "SELECT number, target_hash, failures, since, checked_at, reason, status, with_dismissal"
                + " FROM link_checks WHERE scope = 0 LIMIT "
                + MAX_FAILURES);
    writeFailure =
        session.prepare(
            "INSERT INTO link_checks (scope, number, target_hash, failures, since, checked_at,"
                + " reason, status) VALUES (0, ?, ?, ?, ?, ?, ?, ?)");
    writeDismissal =
        session.prepare("UPDATE link_checks SET with_dismissal = ? WHERE scope = 0 AND number = ?");
    deleteFailure = session.prepare("DELETE FROM link_checks WHERE scope = 0 AND number = ?");
    readProgress =
        session.prepare(
            "SELECT round_started, next_number, reachable FROM link_checks WHERE scope = 0 LIMIT 1");
    writeProgress =
        session.prepare(
            "UPDATE link_checks SET round_started = ?, next_number = ?, reachable = ?"
                + " WHERE scope = 0");
  }

  @Override
  public boolean tryLead() {
    long now = nanoTime.getAsLong();
    if (!leads || now - renewedAt > TRUSTED_NANOS) {
      leads = lease.tryAcquire();
      renewedAt = now;
    } else if (now - renewedAt > RENEWAL_NANOS) {
      lease.extend();
      renewedAt = now;
    }
    return leads;
  }

  @Override
  public List<FailingLink> failures() {
    return session.readPages(
        readFailures.bind(),
        rows -> rows.all().stream().flatMap(row -> failure(row).stream()).toList());
  }

  /** Returns empty for a row that has only the static columns, or a newer version's reason. */
  private static Optional<FailingLink> failure(Row row) {
    return Optional.ofNullable(row.getString("reason"))
        .flatMap(Reason::ofLabel)
        .map(reason ->
            new FailingLink(
                row.getLong("number"),
                row.getLong("target_hash"),
                row.getInt("failures"),
                new Broken(
                    Objects.requireNonNull(row.getInstant("since")),
                    Objects.requireNonNull(row.getInstant("checked_at")),
                    reason,
                    row.getInt("status")),
                Objects.requireNonNullElse(row.getString("with_dismissal"), "")));
  }

  @Override
  public void update(Collection<FailingLink> changed, Set<Long> removed) {
    removed.forEach(number -> session.run(deleteFailure.bind(number)));
    for (FailingLink failure : changed) {
      Broken details = failure.details();
      session.run(
          writeFailure.bind(
              failure.number(),
              failure.targetHash(),
              failure.count(),
              details.since(),
              details.checkedAt(),
              details.reason().label(),
              details.status()));
    }
  }

  @Override
  public void saveDismissal(long number, String dismissal) {
    session.run(writeDismissal.bind(dismissal, number));
  }

  @Override
  public Progress progress() {
    Row row = session.run(readProgress.bind()).one();
    Instant started = row == null ? null : row.getInstant("round_started");
    return row == null || started == null
        ? Progress.START
        : new Progress(started, row.getLong("next_number"), row.getLong("reachable"));
  }

  @Override
  public void saveProgress(Progress progress) {
    session.run(writeProgress.bind(progress.roundStarted(), progress.next(), progress.reachable()));
  }

  @Override
  public void close() {
    if (leads) {
      leads = false;
      lease.release();
    }
  }
}

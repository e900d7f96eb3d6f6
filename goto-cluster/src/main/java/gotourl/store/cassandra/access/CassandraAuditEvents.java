package gotourl.store.cassandra.access;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.audit.AuditEvent;
import gotourl.audit.AuditIds;
import gotourl.audit.AuditStore;
import gotourl.json.JsonReader;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.TimeToLive;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.StreamSupport;

/** The cluster's audit log: one partition per day, and a list of the days that have events. */
final class CassandraAuditEvents implements AuditStore {

  /** The size limit, which takes about 600 MB per replica before compression. */
  private static final long MAX_EVENTS = 2_000_000;

  /** The rows per page. The largest possible events take 8 MB together. */
  private static final int PAGE_ROWS = 500;

  /** The concurrent writes of an import. */
  private static final int MAX_WRITES = 32;

  private static final int UNCOUNTED = -1;

  private final CassandraSession session;
  private final Duration retention;
  private final PreparedQuery insert;
  private final PreparedQuery read;
  private final PreparedQuery readKinds;
  private final PreparedQuery delete;
  private final PreparedQuery putDay;
  private final PreparedQuery readDays;
  private final PreparedQuery deleteDay;

  CassandraAuditEvents(CassandraSession session, Duration retention) {
    this.session = session;
    this.retention = retention;
    insert =
        session.prepare(
            "INSERT INTO audit_events (day, id, is_failure, event) VALUES (?, ?, ?, ?) USING TTL ?");
    read =
        session.prepare(
            "SELECT event FROM audit_events WHERE day = ? AND id >= ? AND id < ? LIMIT ?");
    readKinds = session.prepare("SELECT is_failure FROM audit_events WHERE day = ?");
    delete = session.prepare("DELETE FROM audit_events WHERE day = ?");
    putDay = session.prepare("INSERT INTO audit_days (scope, day, events) VALUES (0, ?, ?)");
    readDays =
        session.prepare(
            "SELECT day, events FROM audit_days WHERE scope = 0 AND day >= ? AND day <= ?");
    deleteDay = session.prepare("DELETE FROM audit_days WHERE scope = 0 AND day = ?");
  }

  @Override
  public void append(List<AuditEvent> events) {
    // List the day first, so that no event is stored where neither a scan nor a trim finds it.
    events.stream()
        .map(event -> AuditIds.day(event.id()))
        .distinct()
        .forEach(day -> session.run(putDay.bind(day, UNCOUNTED)));
    for (int from = 0; from < events.size(); from += MAX_WRITES) {
      events.subList(from, Math.min(from + MAX_WRITES, events.size())).stream()
          .map(event -> session.start(insertion(event)))
          .toList()
          .forEach(CassandraSession::await);
    }
  }

  private BoundStatement insertion(AuditEvent event) {
    Instant now = Instant.now();
    int ttl =
        retention.isZero()
            ? TimeToLive.NO_EXPIRY
            : TimeToLive.seconds(Duration.between(now, event.time().plus(retention)), now);
    return insert.bind(
        AuditIds.day(event.id()), event.id(), event.isFailedSignIn(), event.text(), ttl);
  }

  @Override
  public void scan(String first, String end, Visitor visitor) throws IOException {
    for (Row listed : days(first, end)) {
      String bound = end;
      List<Row> rows;
      do {
        BoundStatement page = read.bind(listed.getInt("day"), first, bound, PAGE_ROWS);
        rows = session.readPages(page, ResultSet::all);
        for (Row row : rows) {
          AuditEvent event =
              AuditEvent.parse(JsonReader.read(Objects.requireNonNull(row.getString("event"))));
          if (!visitor.visit(event)) {
            return;
          }
          bound = event.id();
        }
      } while (rows.size() == PAGE_ROWS);
    }
  }

  /** Returns the listed days in a range of IDs, newest first. */
  private List<Row> days(String first, String end) {
    return session.readPages(readDays.bind(AuditIds.day(first), AuditIds.day(end)), ResultSet::all);
  }

  @Override
  public void trim(String first) {
    long newer = 0;
    for (Row listed : days(AuditIds.MIN, AuditIds.MAX)) {
      int day = listed.getInt("day");
      if (day < AuditIds.day(first) || newer >= MAX_EVENTS) {
        var _ = session.run(delete.bind(day));
        var _ = session.run(deleteDay.bind(day));
      } else {
        int known = listed.getInt("events");
        newer += known == UNCOUNTED ? count(day) : known;
      }
    }
  }

  /** Counts the events of a day, without failed sign-ins, which must not displace other events. */
  private int count(int day) {
    int count =
        session.readPages(
            readKinds.bind(day),
            rows ->
                (int)
                    StreamSupport.stream(rows.spliterator(), false)
                        .filter(row -> !row.getBoolean("is_failure"))
                        .count());
    var _ = session.run(putDay.bind(day, count));
    return count;
  }
}

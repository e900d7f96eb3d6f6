package gotourl.store.cassandra.webhook;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.webhook.WebhookStore.Segment;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/**
 * Lists the segments of the event log in one partition. Its methods block.
 *
 * <p>A segment's state follows from which of its columns exist. No column has to win against
 * another server's write, so plain writes are enough.
 */
final class SegmentDirectory {

  private static final Duration MAX_AGE = Duration.ofMillis(400);

  /** An ID is the creation time in microseconds and a random number, both in hexadecimal. */
  private static final int TIME_DIGITS = 14;

  private final CassandraSession session;
  private final SegmentRecords records;
  private final CachedRead<List<Segment>> segments;
  private final PreparedQuery readAll;
  private final PreparedQuery insert;
  private final PreparedQuery writeHeartbeat;
  private final PreparedQuery deleteHeartbeat;
  private final PreparedQuery writeEnd;
  private final PreparedQuery delete;

  /** Creates a directory in which a heartbeat expires after {@code timeout}. */
  SegmentDirectory(
      CassandraSession session, SegmentRecords records, Duration timeout, LongSupplier nanoTime) {
    this.session = session;
    this.records = records;
    segments = new CachedRead<>(this::read, MAX_AGE, nanoTime);
    String row = " WHERE scope = 0 AND id = ?";
    readAll = session.prepare("SELECT id, heartbeat, end FROM webhook_segments WHERE scope = 0");
    insert = session.prepare("INSERT INTO webhook_segments (scope, id) VALUES (0, ?)");
    writeHeartbeat =
        session.prepare(
            "UPDATE webhook_segments USING TTL "
                + timeout.toSeconds()
                + " SET heartbeat = ?"
                + row);
    deleteHeartbeat = session.prepare("DELETE heartbeat FROM webhook_segments" + row);
    writeEnd = session.prepare("UPDATE webhook_segments SET end = ?" + row);
    delete = session.prepare("DELETE FROM webhook_segments" + row);
  }

  /** Returns all segments, oldest first. A quorum has all records before each segment's end. */
  List<Segment> all() {
    return segments.get();
  }

  private List<Segment> read() {
    return session.readPages(readAll.bind(), ResultSet::all).stream().map(this::segment).toList();
  }

  private Segment segment(Row row) {
    String id = Objects.requireNonNull(row.getString("id"));
    Instant created =
        Instant.EPOCH.plus(HexFormat.fromHexDigitsToLong(id, 0, TIME_DIGITS), ChronoUnit.MICROS);
    if (!row.isNull("end")) {
      return new Segment(id, created, row.getLong("end"), Segment.State.COMPLETE);
    }
    return row.isNull("heartbeat")
        ? new Segment(id, created, records.end(id), Segment.State.ABANDONED)
        : new Segment(id, created, row.getLong("heartbeat"), Segment.State.OPEN);
  }

  /** Adds an open segment with its first heartbeat, and returns its ID. */
  String create() {
    HexFormat hex = HexFormat.of();
    String id =
        hex.toHexDigits(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()), TIME_DIGITS)
            + "-"
            + hex.toHexDigits(ThreadLocalRandom.current().nextInt());
    // The insert has no TTL, so the row outlives its heartbeat.
    change(
        BatchStatement.newInstance(
            DefaultBatchType.UNLOGGED, insert.bind(id), writeHeartbeat.bind(0L, id)));
    return id;
  }

  /** Keeps a segment open, and tells readers how far they can read. */
  void beat(String id, long end) {
    change(writeHeartbeat.bind(end, id));
  }

  void abandon(String id) {
    change(deleteHeartbeat.bind(id));
  }

  void complete(String id, long end) {
    change(writeEnd.bind(end, id));
  }

  void delete(String id) {
    change(delete.bind(id));
  }

  private void change(Statement<?> statement) {
    session.run(statement);
    segments.invalidate();
  }
}

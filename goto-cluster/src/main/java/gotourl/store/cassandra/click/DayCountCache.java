package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.io.Varint;
import gotourl.store.cassandra.click.LinkMonth.Slice;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import gotourl.store.cassandra.session.StatementWindow;
import gotourl.store.cassandra.session.TimeToLive;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/**
 * Caches a link's clicks per 15-minute interval, with a row per day up to the {@link CacheHorizon}.
 *
 * <pre>
 * counts   (clicks | bots | last click in epoch milliseconds) per interval, as varints
 * </pre>
 */
final class DayCountCache {

  private static final String MONTH = " WHERE link = :link AND month = :month";
  private static final String DAYS = MONTH + " AND day >= :first AND day <= :last";

  /** A link's clicks on one day before an interval, with one total per interval that has clicks. */
  record CountedDay(LinkMonth month, long day, long until, List<Total> quarters) {}

  private final StatementWindow window;
  private final ReplicaBatches batches;
  private final ClickRetention retention;
  private final PreparedQuery read;
  private final PreparedQuery write;
  private final PreparedQuery deleteDays;
  private final PreparedQuery deleteMonth;

  DayCountCache(CassandraSession session, ClickRetention retention) {
    this.window = new StatementWindow(session);
    this.batches = new ReplicaBatches(session);
    this.retention = retention;
    read = session.prepare("SELECT day, counts, y_until FROM click_days" + DAYS);
    write =
        session.prepare(
            "UPDATE click_days USING TIMESTAMP :written AND TTL :life"
                + " SET counts = :counts, y_until = :until"
                + MONTH
                + " AND day = :day");
    String delete = "DELETE FROM click_days USING TIMESTAMP :written";
    deleteDays = session.prepare(delete + DAYS);
    deleteMonth = session.prepare(delete + MONTH);
  }

  private static BoundStatement bind(PreparedQuery days, LinkMonth month, long first, long last) {
    return month
        .bind(days)
        .setInt("first", Math.toIntExact(first))
        .setInt("last", Math.toIntExact(last));
  }

  /** Returns an entry for each day of each slice. One that is not cached covers no interval. */
  Map<Slice, List<CountedDay>> read(List<Slice> slices) {
    Map<Slice, List<CountedDay>> found = new HashMap<>();
    window.run(
        slices,
        slice ->
            bind(
                read,
                slice.month(),
                ClickTimes.day(slice.from()),
                ClickTimes.day(slice.until() - 1)),
        (slice, rows) -> found.put(slice, days(slice, rows)));
    return found;
  }

  private static List<CountedDay> days(Slice slice, List<Row> rows) {
    long first = ClickTimes.day(slice.from());
    List<CountedDay> days = new ArrayList<>();
    for (long day = first; ClickTimes.firstQuarter(day) < slice.until(); day++) {
      days.add(new CountedDay(slice.month(), day, ClickTimes.firstQuarter(day), List.of()));
    }
    for (Row row : rows) {
      long day = row.getInt("day");
      long until = row.isNull("y_until") ? ClickTimes.firstQuarter(day + 1) : row.getInt("y_until");
      if (!row.isNull("counts")) {
        days.set(
            (int) (day - first),
            new CountedDay(slice.month(), day, until, decode(Rows.bytes(row, "counts"))));
      }
    }
    return days;
  }

  void write(Collection<CountedDay> days, CacheHorizon horizon) {
    batches.run(
        days,
        each -> {
          int ttl = retention.remainingTtl(ClickTimes.start(ClickTimes.firstQuarter(each.day)));
          return List.of(
              each.month
                  .bind(write)
                  .setInt("day", Math.toIntExact(each.day))
                  .setLong("written", horizon.written())
                  .setInt("until", Math.toIntExact(each.until))
                  .setInt("life", Math.max(TimeToLive.NO_EXPIRY, ttl))
                  .setByteBuffer("counts", encode(each.quarters, ttl)));
        });
  }

  /** Deletes the entries from the first to the last day of each month that has got late blocks. */
  void invalidate(Map<LinkMonth, LongSummaryStatistics> late) {
    Instant now = retention.clock().instant();
    batches.run(
        late.entrySet(),
        each ->
            List.of(
                bind(deleteDays, each.getKey(), each.getValue().getMin(), each.getValue().getMax())
                    .setLong("written", ClickTimes.micros(now))));
  }

  /** Deletes all entries of months whose blocks have just been deleted. */
  void delete(Collection<LinkMonth> months) {
    long now = ClickTimes.micros(retention.clock().instant());
    batches.run(months, month -> List.of(month.bind(deleteMonth).setLong("written", now)));
  }

  private static ByteBuffer encode(List<Total> quarters, int ttl) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Total quarter : quarters) {
      Varint.write(out, quarter.count().total());
      Varint.write(out, quarter.count().bots());
      Varint.write(out, ClickRetention.retained(quarter, ttl).last().toEpochMilli());
    }
    return ByteBuffer.wrap(out.toByteArray());
  }

  private static List<Total> decode(byte[] counts) {
    List<Total> quarters = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(counts); in.hasRemaining(); ) {
      Count count = new Count(Varint.read(in), Varint.read(in));
      quarters.add(new Total(count, Instant.ofEpochMilli(Varint.read(in))));
    }
    return quarters;
  }
}

package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.io.Varint;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import gotourl.store.cassandra.session.StatementWindow;
import gotourl.store.cassandra.session.TimeToLive;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Caches a link's clicks per 15-minute interval for days that have ended.
 *
 * <p>A reader caches a day with a timestamp from before it read the blocks. A writer that changes a
 * day late deletes the entry with a timestamp from after its write. So an entry that lacks a block
 * always loses against the deletion, in whichever order the two arrive.
 *
 * <pre>
 * counts   (clicks | bots | last click in epoch milliseconds) per interval, as varints
 * </pre>
 */
final class DayCountCache {

  private static final String MONTH = " WHERE link = :link AND month = :month";
  private static final String DAYS = MONTH + " AND day >= :first AND day <= :last";

  /** How long after the end of a day its clicks can be written without deleting an entry. */
  private static final Duration GRACE = Duration.ofMinutes(15);

  /** A link's clicks on one day, with one total per interval that has clicks. */
  record CountedDay(LinkMonth month, long day, List<Total> quarters) {}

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
    read = session.prepare("SELECT day, counts FROM click_days" + DAYS);
    write =
        session.prepare(
            "UPDATE click_days USING TIMESTAMP :written AND TTL :life SET counts = :counts"
                + MONTH
                + " AND day = :day");
    String delete = "DELETE FROM click_days USING TIMESTAMP :written";
    deleteDays = session.prepare(delete + DAYS);
    deleteMonth = session.prepare(delete + MONTH);
  }

  private static long firstOpenDay(Instant now) {
    return ClickTimes.day(ClickTimes.quarter(now.minus(GRACE)));
  }

  /** Returns the first day that is too recent to be cached by a count that begins at this time. */
  static long firstUncachedDay(Instant begin) {
    return firstOpenDay(begin.minus(ClickTimes.MAX_SKEW));
  }

  private static BoundStatement bind(PreparedQuery days, LinkMonth month, long first, long last) {
    return month
        .bind(days)
        .setInt("first", Math.toIntExact(first))
        .setInt("last", Math.toIntExact(last));
  }

  /** Passes on each month's entries from the first to the last day, inclusive. */
  void read(
      List<LinkMonth> months,
      long first,
      long last,
      BiConsumer<LinkMonth, Map<Long, List<Total>>> each) {
    window.run(
        months,
        month -> bind(read, month, Math.max(0, first), last), // Negative days hold summaries.
        (month, rows) -> {
          Map<Long, List<Total>> days = new HashMap<>();
          rows.forEach(
              row -> days.put((long) row.getInt("day"), decode(Rows.bytes(row, "counts"))));
          each.accept(month, days);
        });
  }

  /** Caches days. Counting must not have started before {@code begin}. */
  void write(List<CountedDay> days, Instant begin) {
    batches.run(
        days,
        each -> {
          int ttl = retention.remainingTtl(ClickTimes.start(ClickTimes.firstQuarter(each.day)));
          return List.of(
              each.month
                  .bind(write)
                  .setInt("day", Math.toIntExact(each.day))
                  .setLong("written", ClickTimes.micros(begin.minus(ClickTimes.MAX_SKEW)))
                  .setInt("life", Math.max(TimeToLive.NO_EXPIRY, ttl))
                  .setByteBuffer("counts", encode(each.quarters, ttl)));
        });
  }

  /** Deletes the entries that may lack these blocks, which have just been written. */
  void invalidate(Collection<Block> blocks) {
    Instant now = retention.clock().instant();
    Map<LinkMonth, LongSummaryStatistics> late = new HashMap<>();
    for (Block block : blocks) {
      long day = ClickTimes.day(block.key().quarter());
      if (day < firstOpenDay(now)) {
        late.computeIfAbsent(LinkMonth.of(block.key()), _ -> new LongSummaryStatistics())
            .accept(day);
      }
    }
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

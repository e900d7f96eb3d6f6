package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.store.cassandra.click.BlockStore.Summary;
import gotourl.store.cassandra.click.LinkMonth.Slice;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import gotourl.store.cassandra.session.StatementWindow;
import gotourl.store.cassandra.session.TimeToLive;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Caches summaries in each month's first partition of the {@link DayCountCache}, and with the same
 * timestamps, so that a purge by a server of any version deletes them. Otherwise a day only gains
 * clicks, so its count shows whether a summary is current.
 *
 * <p>A summary has its own row. In the day's row, it could not be written for a minute after a late
 * click, and earlier versions would see a day without clicks if it outlived the counts.
 */
final class DaySummaryCache {

  private static final String KEY = " WHERE link = :link AND month = :month AND day = :day";

  private final CassandraSession session;
  private final ClickRetention retention;
  private final MonthSplits splits;
  private final PreparedQuery read;
  private final PreparedQuery readWithIds;
  private final PreparedQuery readTtl;
  private final PreparedQuery write;

  DaySummaryCache(CassandraSession session, ClickRetention retention, MonthSplits splits) {
    this.splits = splits;
    this.session = session;
    this.retention = retention;
    read = session.prepare("SELECT summary FROM click_days" + KEY);
    readWithIds = session.prepare("SELECT summary, visitor_ids FROM click_days" + KEY);
    readTtl = session.prepare("SELECT min(ttl(last))" + BlockCounter.RANGE);
    write =
        session.prepare(
            "UPDATE click_days USING TIMESTAMP :written AND TTL :life"
                + " SET summary = :summary, visitor_ids = :visitor_ids"
                + KEY);
  }

  private static BoundStatement bind(PreparedQuery query, long link, long day) {
    return new LinkMonth(link, ClickTimes.month(day)).bind(query).setInt("day", (int) (-1 - day));
  }

  Map<Long, Summary> read(long link, List<Long> days, boolean withIds) {
    Map<Long, Summary> found = new HashMap<>();
    new StatementWindow(session)
        .run(
            days,
            day -> bind(withIds ? readWithIds : read, link, day),
            (day, rows) -> {
              for (Row row : rows) {
                byte[] ids = withIds ? Rows.bytes(row, "visitor_ids") : new byte[0];
                found.put(day, new Summary(Rows.bytes(row, "summary"), ids));
              }
            });
    return found;
  }

  Summary computeAndCache(long link, long day, Supplier<Summary> compute) {
    Instant written = retention.clock().instant().minus(ClickTimes.MAX_SKEW);
    int ttl = detailsTtl(link, day);
    Summary summary = compute.get();
    long left = ttl - Duration.between(written, retention.clock().instant()).toSeconds();
    if (ttl == TimeToLive.NO_EXPIRY || left > 0) {
      session.run(
          bind(write, link, day)
              .setLong("written", ClickTimes.micros(written))
              .setInt("life", Math.clamp(left, TimeToLive.NO_EXPIRY, ttl))
              .setByteBuffer("summary", ByteBuffer.wrap(summary.counts()))
              .setByteBuffer("visitor_ids", ByteBuffer.wrap(summary.visitorIds())));
    }
    return summary;
  }

  /** Returns the shortest TTL of a day's blocks, which may be from an earlier retention setting. */
  private int detailsTtl(long link, long day) {
    long first = ClickTimes.firstQuarter(day);
    Slice blocks = new Slice(splits.partition(link, day), first, ClickTimes.firstQuarter(day + 1));
    Row row = session.run(blocks.bind(readTtl)).one();
    if (row != null && !row.isNull(0)) {
      return Math.max(1, row.getInt(0));
    }
    Instant start = ClickTimes.start(first);
    int ttl = retention.remainingTtl(start);
    if (ttl == ClickRetention.EXPIRED) { // Payloads can outlive their rows by a moment.
      ttl =
          new ClickRetention(retention.fullDays() + 1, retention.clock(), retention.trusted())
              .remainingTtl(start);
    }
    return Math.max(TimeToLive.NO_EXPIRY, ttl);
  }
}

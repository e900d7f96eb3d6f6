package gotourl.store.cassandra.click;

import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The days within a month on which all links begin a new partition of blocks. Every server adds
 * rows to a busy link's partition, so a large cluster splits a month more often. A small one rarely
 * does, and reads a link's month at once. Thread-safe.
 *
 * <p>A split is stored before its day, so that a repeated upload goes to the same partition.
 */
final class MonthSplits {

  /** The limit on servers times days, for 100 MB. A server adds at most 600 KB a day per link. */
  static final int MAX_SERVER_DAYS = 160;

  /** How early a split is stored. An imported click can be a day in the future. */
  private static final Duration NOTICE = Duration.ofHours(26);

  private static final Duration CACHE_TTL = Duration.ofMinutes(10);

  private record Cached(NavigableSet<Integer> days, Instant time) {}

  private final CassandraSession session;
  private final InstantSource clock;
  private final PreparedQuery read;
  private final PreparedQuery add;
  private volatile Cached cached = new Cached(new TreeSet<>(), Instant.EPOCH);

  MonthSplits(CassandraSession session, InstantSource clock) {
    this.session = session;
    this.clock = clock;
    read = session.prepare("SELECT day FROM click_month_splits WHERE scope = 0");
    add = session.prepare("INSERT INTO click_month_splits (scope, day) VALUES (0, ?)");
  }

  LinkMonth partition(BlockKey key) {
    return partition(key.link(), ClickTimes.day(key.quarter()));
  }

  LinkMonth partition(long link, long day) {
    return new LinkMonth(link, month(day));
  }

  /** Returns the {@link LinkMonth#month} of a day. */
  int month(long day) {
    int month = ClickTimes.month(day);
    Integer split = days().floor(Math.toIntExact(day));
    return split == null || ClickTimes.month(split) < month ? month : -split;
  }

  private NavigableSet<Integer> days() {
    Instant now = clock.instant();
    if (Duration.between(cached.time, now).abs().compareTo(CACHE_TTL) > 0) {
      NavigableSet<Integer> days =
          session.readPages(
              read.bind(), rows -> new TreeSet<>(rows.map(row -> row.getInt(0)).all()));
      cached = new Cached(days, now);
    }
    return cached.days;
  }

  /** Splits the month before a coming day if this many servers could overfill a partition on it. */
  void plan(Instant now, long servers) {
    long day = ClickTimes.day(now.plus(NOTICE)) + 1;
    long earlierDays = day - partition(0, day).firstDay();
    if (earlierDays > 0 && (earlierDays + 1) * servers > MAX_SERVER_DAYS) {
      session.run(add.bind(Math.toIntExact(day)));
    }
  }
}

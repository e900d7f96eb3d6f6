package gotourl.store.cassandra.click;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Tells from the aggregates which servers upload clicks. Unlike the leases that a schema upgrade
 * waits for, these include the servers with {@code -redirect-only}. Thread-safe.
 */
final class Uploaders {

  /** A server that has uploaded nothing for this many days counts as stopped. */
  private static final int SILENT_DAYS = 7;

  private static final Duration RECHECK = Duration.ofMinutes(10);

  private final SumRows rows;
  private final InstantSource clock;
  private final Supplier<OldestServer> withLease;
  private volatile Instant nextCheck = Instant.MIN;

  /** This stays true, because a server of an earlier version can no longer start. */
  private volatile boolean areCurrent;

  Uploaders(SumRows rows, InstantSource clock, Supplier<OldestServer> withLease) {
    this.rows = rows;
    this.clock = clock;
    this.withLease = withLease;
  }

  /** Returns the number of servers on a day. One that has just restarted counts twice. */
  long count(Instant time) {
    return rows.writers(GroupSums.LINKS, ClickTimes.day(time)).all();
  }

  /** Returns the earliest version that may still upload clicks. This may make blocking queries. */
  OldestServer oldest() {
    OldestServer known = withLease.get();
    if (known != OldestServer.CURRENT || areCurrent) {
      return known;
    }
    Instant now = clock.instant();
    if (now.isAfter(nextCheck)) {
      long today = ClickTimes.day(now);
      areCurrent =
          LongStream.rangeClosed(today - SILENT_DAYS, today)
              .allMatch(day -> rows.writers(GroupSums.LINKS, day).outdated() == 0);
      nextCheck = now.plus(RECHECK);
    }
    return areCurrent ? OldestServer.CURRENT : OldestServer.SCHEMA_4;
  }
}

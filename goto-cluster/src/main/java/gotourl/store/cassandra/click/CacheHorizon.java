package gotourl.store.cassandra.click;

import java.time.Duration;
import java.time.Instant;

/**
 * The 15-minute intervals whose counts a reader may cache. The limit is exclusive.
 *
 * <p>A reader caches counts with a timestamp from before its first read. A writer of a {@linkplain
 * #isLate late} block deletes them with a timestamp from after its write. So an entry that lacks a
 * block always loses against the deletion, in whichever order the two arrive.
 *
 * @param written the write timestamp for the entries
 * @param until the limit for the {@link DayCountCache} and for the totals in {@link LinkMonths}
 */
record CacheHorizon(long written, long until) {

  /** How long after the end of an interval its clicks can be written without deleting an entry. */
  private static final Duration GRACE = Duration.ofMinutes(15);

  /** Returns the limit of a read that begins now. */
  static CacheHorizon at(Instant now) {
    Instant begin = now.minus(ClickTimes.MAX_SKEW);
    return new CacheHorizon(ClickTimes.micros(begin), ClickTimes.quarter(begin.minus(GRACE)));
  }

  /** Returns whether an interval, which has just got a block, may already be cached. */
  static boolean isLate(long quarter, Instant now) {
    return quarter < ClickTimes.quarter(now.minus(GRACE));
  }
}

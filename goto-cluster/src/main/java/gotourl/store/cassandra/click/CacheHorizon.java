package gotourl.store.cassandra.click;

import java.time.Duration;
import java.time.Instant;

/**
 * The 15-minute intervals whose counts a reader may cache. All limits are exclusive.
 *
 * <p>A reader caches counts with a timestamp from before its first read. A writer of a {@linkplain
 * #isLate late} block deletes them with a timestamp from after its write. So an entry that lacks a
 * block always loses against the deletion, in whichever order the two arrive.
 *
 * @param written the write timestamp for the entries
 * @param ofDays the limit for the {@link DayCountCache}
 * @param ofMonths the limit for the totals in {@link LinkMonths}
 */
record CacheHorizon(long written, long ofDays, long ofMonths) {

  /** How long after the end of an interval its clicks can be written without deleting an entry. */
  private static final Duration GRACE = Duration.ofMinutes(15);

  /** Returns the limits of a read that begins now. Earlier versions delete fewer entries. */
  static CacheHorizon at(Instant now, OldestServer oldest) {
    Instant begin = now.minus(ClickTimes.MAX_SKEW);
    long written = ClickTimes.micros(begin);
    long open = ClickTimes.quarter(begin.minus(GRACE));
    long lastMonth = ClickTimes.firstQuarter(ClickTimes.firstDay(ClickTimes.month(begin) - 1));
    return switch (oldest) {
      case SCHEMA_1 -> new CacheHorizon(written, 0, lastMonth);
      case SCHEMA_4 ->
          new CacheHorizon(written, ClickTimes.firstQuarter(ClickTimes.day(open)), lastMonth);
      case CURRENT -> new CacheHorizon(written, open, open);
    };
  }

  /** Returns whether an interval, which has just got a block, may already be cached. */
  static boolean isLate(long quarter, Instant now) {
    return quarter < ClickTimes.quarter(now.minus(GRACE));
  }
}

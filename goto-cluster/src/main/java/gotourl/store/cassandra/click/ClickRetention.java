package gotourl.store.cassandra.click;

import gotourl.click.ClickStore.Total;
import gotourl.store.cassandra.session.TimeToLive;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.ZoneOffset;

/**
 * Computes the TTLs of click data.
 *
 * @param fullDays how many days detailed clicks are retained
 */
record ClickRetention(int fullDays, InstantSource clock) {

  /** The TTL of clicks that have already expired. */
  static final int EXPIRED = -1;

  /**
   * Returns the remaining TTL in seconds for the details of a click made at {@code time}. As in the
   * embedded store, all clicks of a month expire {@code fullDays} days after the month ends.
   */
  int remainingTtl(Instant time) {
    Instant end =
        YearMonth.from(time.atOffset(ZoneOffset.UTC))
            .plusMonths(1)
            .atDay(1)
            .plusDays(fullDays)
            .atStartOfDay(ZoneOffset.UTC)
            .toInstant();
    Instant now = clock.instant();
    return end.isAfter(now) ? TimeToLive.seconds(Duration.between(now, end), now) : EXPIRED;
  }

  /** Returns a total that may be stored with this TTL. The exact time of a click must expire. */
  static Total retained(Total total, int ttl) {
    return ttl == EXPIRED
        ? new Total(total.count(), ClickTimes.start(ClickTimes.quarter(total.last())))
        : total;
  }
}

package gotourl.store.cassandra.click;

import gotourl.click.ClickStore.Total;
import gotourl.store.cassandra.session.TimeToLive;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;

/**
 * Computes the TTLs of click data.
 *
 * @param fullDays how many days detailed clicks are retained
 * @param trusted the time by which data expires
 */
record ClickRetention(int fullDays, InstantSource clock, InstantSource trusted) {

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
    // While the trusted time lags behind, a new click still gets no more than its retention.
    Instant recorded = Collections.min(List.of(time, clock.instant()));
    Instant now = Collections.max(List.of(trusted.instant(), recorded));
    return end.isAfter(now) ? TimeToLive.seconds(Duration.between(now, end), now) : EXPIRED;
  }

  /** Returns a total that may be stored with this TTL. The exact time of a click must expire. */
  static Total retained(Total total, int ttl) {
    return ttl == EXPIRED
        ? new Total(total.count(), ClickTimes.start(ClickTimes.quarter(total.last())))
        : total;
  }
}

package gotourl.api.click;

import gotourl.click.Click;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.Periods;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Arrays;

/**
 * Moves the borders of a time range to where the stored clicks can be divided. A cluster's
 * aggregates have UTC hours, reduced clicks have quarter hours, and all others have seconds.
 * Borders move forward, so adjacent ranges stay adjacent, and a range that ends now has the latest
 * clicks.
 */
record Resolution(ClickStore clicks, Links links) {

  private static final long HOUR = Duration.ofHours(1).toSeconds();

  Periods round(Periods periods) {
    return new Periods(Arrays.stream(periods.starts()).map(this::round).toArray());
  }

  Timespan round(Timespan time) {
    return new Timespan(round(time.from()), round(time.until()));
  }

  private ZonedDateTime round(ZonedDateTime time) {
    return Instant.ofEpochSecond(round(time.toEpochSecond())).atZone(time.getZone());
  }

  private long round(long second) {
    if (clicks.isAggregate(links)) {
      return Math.ceilDiv(second, HOUR) * HOUR;
    }
    long quarter = Math.ceilDiv(second, Click.QUARTER_HOUR) * Click.QUARTER_HOUR;
    return quarter == second || clicks.areDetailsExpired(Instant.ofEpochSecond(second))
        ? quarter
        : second;
  }
}

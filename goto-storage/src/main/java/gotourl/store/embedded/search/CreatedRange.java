package gotourl.store.embedded.search;

import gotourl.link.LinkFilter;
import java.time.Instant;

/** The creation times that a filter allows, in Unix milliseconds. {@code until} is exclusive. */
record CreatedRange(long from, long until) {
  static CreatedRange of(LinkFilter.CreatedBetween between) {
    return new CreatedRange(firstMillis(between.from()), firstMillis(between.until()));
  }

  /** Rounds an instant up to Unix milliseconds, clamped to the range of a long. */
  private static long firstMillis(Instant instant) {
    if (instant.compareTo(Instant.ofEpochMilli(Long.MIN_VALUE)) <= 0) {
      return Long.MIN_VALUE;
    }
    if (instant.compareTo(Instant.ofEpochMilli(Long.MAX_VALUE)) >= 0) {
      return Long.MAX_VALUE;
    }
    long millis = instant.toEpochMilli();
    return Instant.ofEpochMilli(millis).isBefore(instant) ? millis + 1 : millis;
  }

  /** Returns whether the range has a time of this period, which includes both of its ends. */
  boolean overlaps(long oldestMillis, long newestMillis) {
    return newestMillis >= from && oldestMillis < until;
  }
}

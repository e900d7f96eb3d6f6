package gotourl.store.clicks.column;

import gotourl.click.ClickFilter.Audience;

/** The numbers that a summary has for each 15-minute interval and {@link Audience}. */
public enum Counter {
  CLICKS,
  /** The clicks without a visitor ID, unless all IDs of the month have expired. */
  WITHOUT_VISITOR,
  /** The visitors whose first click of the UTC day is in the interval. */
  FIRST_CLICKS,
  /** The visitors whose last click of the UTC day is in the interval. */
  LAST_CLICKS,
  /** Like {@link #FIRST_CLICKS}, but for the visitors whose IDs have expired. */
  EXPIRED_FIRST_CLICKS;

  private static final int AUDIENCES = Audience.values().length;

  /** The number of counters per interval. */
  public static final int SERIES = values().length * AUDIENCES;

  /** Returns the index of this counter's series of intervals. */
  @SuppressWarnings("EnumOrdinal") // MonthSummary.VERSION changes if the order does.
  public int series(Audience audience) {
    return ordinal() * AUDIENCES + audience.ordinal();
  }
}

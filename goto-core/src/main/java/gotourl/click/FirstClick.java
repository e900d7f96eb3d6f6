package gotourl.click;

/**
 * Whether a click was its visitor's first of a UTC day. Visitors are counted from this flag after
 * their IDs have expired.
 */
public enum FirstClick {
  NO,
  /** The visitor's first click on this link, but not the first on any link. */
  ON_LINK,
  /** The visitor's first click on any link, and thus also on this one. */
  TODAY;

  public static FirstClick of(boolean isFirstOnLink, boolean isFirstToday) {
    return isFirstToday ? TODAY : isFirstOnLink ? ON_LINK : NO;
  }
}

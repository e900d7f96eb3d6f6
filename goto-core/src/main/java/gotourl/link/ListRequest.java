package gotourl.link;

import java.util.Optional;

/**
 * A request for one page of {@link LinkStore#list}.
 *
 * @param from the position and sort order of the page
 * @param limit the maximum number of links, from 1 to {@link #MAX_LIMIT}
 * @param maxBytes the total {@link Link#footprint} at which the page ends early
 * @param isCount whether the page is to have a {@link LinkStore.Total} instead of links
 * @param rows a visitor to which the store may pass a matching link instead of adding it to the
 *     page, in the orders by number. Such links do not count towards the limits.
 */
public record ListRequest(
    Cursor from,
    int limit,
    LinkFilter filter,
    int maxBytes,
    boolean isCount,
    Optional<SearchRow.Visitor> rows) {
  public static final int MAX_LIMIT = 1_000;

  /** The default size limit, which fits a full page of links with 1,500 characters each. */
  public static final int MAX_BYTES = 2 << 20;

  public enum Order {
    /**
     * By link number, highest first. This is the reverse of the order in which links were added.
     */
    NEWEST,
    /** By link number, lowest first. */
    OLDEST,
    /**
     * By creation time, newest first, and then like {@link #NEWEST}. The two orders differ because
     * imported and renamed links keep their creation time but get a new number.
     */
    CREATED
  }

  public ListRequest {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new IllegalArgumentException(
          "the page size must be 1 to " + MAX_LIMIT + ", not " + limit);
    }
  }

  public ListRequest(Cursor from, int limit, LinkFilter filter) {
    this(from, limit, filter, MAX_BYTES, false, Optional.empty());
  }

  public ListRequest withMaxBytes(int bytes) {
    return new ListRequest(from, limit, filter, bytes, isCount, rows);
  }

  public static ListRequest first(Order order, int limit) {
    return new ListRequest(Cursor.start(order), limit, LinkFilter.ALL);
  }

  /** Returns a request for the number of links that pass the filter. */
  public static ListRequest count(LinkFilter filter) {
    return new ListRequest(
        Cursor.start(Order.NEWEST), MAX_LIMIT, filter, MAX_BYTES, true, Optional.empty());
  }

  public ListRequest from(Cursor cursor) {
    return new ListRequest(cursor, limit, filter, maxBytes, isCount, rows);
  }

  public ListRequest withFilter(LinkFilter passing) {
    return new ListRequest(from, limit, passing, maxBytes, isCount, rows);
  }
}

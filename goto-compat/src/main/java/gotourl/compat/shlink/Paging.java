package gotourl.compat.shlink;

import static gotourl.compat.shlink.ShlinkJson.object;

import gotourl.api.message.ApiException;

/**
 * The page that a request asks for.
 *
 * @param page the page number, starting at 1
 * @param size the number of items per page, or {@link #ALL}
 */
record Paging(int page, int size) {
  static final int ALL = Integer.MAX_VALUE;

  static Paging of(ShlinkQuery query, int defaultSize) throws ApiException {
    int size = query.integer("itemsPerPage", defaultSize);
    return new Paging(Math.max(1, query.integer("page", 1)), size < 1 ? ALL : size);
  }

  /** Returns the number of pages. An empty list has one. */
  long count(long total) {
    return Math.max(1, Math.ceilDiv(total, size));
  }

  /** Returns the number of items up to the end of this page. */
  long end() {
    return (long) page * size;
  }

  Object json(long total, long written) {
    return object(
        "currentPage", page,
        "pagesCount", count(total),
        "itemsPerPage", size == ALL ? Math.max(1, total) : size,
        "itemsInCurrentPage", written,
        "totalItems", total);
  }
}

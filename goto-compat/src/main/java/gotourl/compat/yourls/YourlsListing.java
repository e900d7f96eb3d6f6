package gotourl.compat.yourls;

import gotourl.api.message.ApiException;
import java.util.List;

/** The links of one {@code stats} request, in batches of at most about 2 MB. Not thread-safe. */
interface YourlsListing {
  /**
   * Returns the next links, or none at the end. This blocks.
   *
   * @param wanted how many more links the caller needs, which is at least 1
   */
  List<YourlsLink> next(long wanted) throws ApiException;
}

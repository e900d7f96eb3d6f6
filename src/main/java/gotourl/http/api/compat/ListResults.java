package gotourl.http.api.compat;

import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.Problem;
import gotourl.link.LinkStore;

/** Converts the results of link searches for an adapter. */
public final class ListResults {
  private ListResults() {}

  /** Returns the page, or throws 503 if the search has failed. */
  public static LinkStore.Page orThrow(LinkStore.Listed listed) throws ApiException {
    return switch (listed) {
      case LinkStore.Page page -> page;
      case LinkStore.Unlisted why -> throw failure(why);
    };
  }

  public static ApiException failure(LinkStore.Unlisted why) {
    return new ApiException(
        Problem.later(
            Problem.BUSY,
            "The links cannot be listed: " + why.reason().message() + ".",
            why.retryAfter().toSeconds()));
  }
}

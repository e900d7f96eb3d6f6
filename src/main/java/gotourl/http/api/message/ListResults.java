package gotourl.http.api.message;

import gotourl.link.LinkStore;

/** Converts the results of link searches. */
public final class ListResults {
  private ListResults() {}

  /** Returns the page, or throws 503 if the search has failed. */
  public static LinkStore.Page orThrow(LinkStore.Listed listed) throws ApiException {
    return switch (listed) {
      case LinkStore.Page page -> page;
      case LinkStore.Unlisted why -> throw failure(why);
    };
  }

  /** Returns the 503 error for a search that has failed. */
  public static ApiException failure(LinkStore.Unlisted why) {
    return new ApiException(
        Problem.later(
            Problem.BUSY,
            "The links cannot be listed: " + why.reason().message() + ".",
            why.retryAfter().toSeconds()));
  }
}

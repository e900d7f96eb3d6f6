package gotourl.store.cassandra.ranking;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.PendingPage;
import gotourl.link.ranking.LinkClicks;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads the links that belong in a ranking: those that pass a filter and are not the previous code
 * of another link. Its methods block.
 *
 * @param filter includes the restrictions of the caller's API key
 * @param searches receives each store search as it starts, so that the caller can cancel it
 */
record MatchingLinks(LinkClicks totals, LinkFilter filter, Consumer<PendingPage> searches) {

  /** The store could not list the links. */
  static final class SearchFailedException extends Exception {
    final Unlisted why;

    SearchFailedException(Unlisted why) {
      super(why.reason().message());
      this.why = why;
    }
  }

  /** Lists one page of the links that also pass another filter. */
  Page list(LinkFilter also, Cursor from, int limit) throws SearchFailedException {
    return switch (totals
        .links()
        .walk(also.and(filter))
        .from(from)
        .pageSize(limit)
        .watchedBy(searches)
        .next()) {
      case Unlisted why -> throw new SearchFailedException(why);
      case Page page -> page;
    };
  }

  /**
   * Returns the links with these numbers, in the same order. The number of a previous code stands
   * for its link.
   */
  Stream<Link> find(Stream<Long> numbers) {
    return totals
        .links()
        .findAll(numbers)
        .flatMap(found -> found.link().stream())
        .map(totals::currentLink)
        .filter(filter.and(LinkFilter.PRIMARY_CODES)::passes);
  }
}

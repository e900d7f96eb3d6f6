package gotourl.link.ranking;

import gotourl.click.QueryBudget;
import gotourl.link.LinkFilter;
import gotourl.link.PendingPage;
import gotourl.link.ranking.LinkRanking.Outcome;
import gotourl.link.service.LinkService;
import java.util.function.Consumer;

/** Lists links by their clicks or visits, in the way that a storage engine allows. Thread-safe. */
public interface Ranking {

  /**
   * Lists one page of the {@code accessible} links. This method blocks.
   *
   * @param searches receives each store search as it starts, so that the caller can cancel it
   */
  Outcome list(
      LinkService accessible,
      LinkFilter filter,
      RankCursor from,
      int limit,
      QueryBudget budget,
      Consumer<PendingPage> searches);

  /** Returns the ranking for a click store that has the totals of all links. */
  static Ranking exact(LinkClicks totals) {
    return (accessible, filter, from, limit, _, searches) ->
        new LinkRanking(accessible, totals).list(filter, from, limit, searches);
  }
}

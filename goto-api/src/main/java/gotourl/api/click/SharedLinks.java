package gotourl.api.click;

import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.Statistics;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import gotourl.link.Link;
import gotourl.link.document.Shares;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the links whose clicks a share counts, which leaves out private links.
 *
 * <p>A cluster cannot subtract a link from an aggregate. It therefore checks the links that the
 * aggregate names, and reads the clicks of the public ones instead if necessary.
 *
 * @param periods the whole time range that the response covers
 */
record SharedLinks(
    ApiRequest call, ClickScope scope, Shares shares, QueryPool queries, Periods periods) {

  /**
   * The links that an aggregate names.
   *
   * @param shareable those that exist and are not private
   * @param hasAllClicks whether they account for all clicks of the aggregate
   * @param mayLackClicks whether the aggregate itself may be incomplete
   */
  private record Named(
      int count,
      LinkNumbers shareable,
      boolean hasPrivate,
      boolean hasAllClicks,
      boolean mayLackClicks) {

    /** Returns whether no link is missing because too many were clicked. */
    boolean isComplete() {
      // Purges remove links from a table that was full, so a nearly full one proves nothing.
      return hasAllClicks || count < ClickStore.MAX_CLUSTER_VALUES / 2;
    }
  }

  /** Selects the links. An empty selection stands for the campaign in the filter. */
  Links select(Selection choice, ClickFilter filter, Reservation memory) throws ApiException {
    if (choice.code().isPresent()) {
      return scope.links(call, choice, memory);
    }
    if (!scope.totals().clicks().hasGroups()) {
      return scope.shown(call, choice, false, memory);
    }
    Links aggregate = scope.links(call, choice, memory);
    Named named = named(filter.on(aggregate));
    boolean isCampaign = choice.isEverything();
    if (choice.tag().isEmpty()) {
      if (named.hasAllClicks && named.shareable.size() == named.count) {
        return aggregate;
      }
      // The clicks that a campaign's aggregate lacks can be on any link that was clicked.
      Named candidates =
          isCampaign && (!named.hasAllClicks || named.mayLackClicks)
              ? named(ClickFilter.ALL)
              : named;
      if (candidates.isComplete()) {
        return candidates.shareable;
      }
    }
    return scope.shown(call, choice, !named.hasPrivate, memory);
  }

  private Named named(ClickFilter filter) throws ApiException {
    var query =
        new StatisticsQuery(
            filter.by(ClickFilter.Audience.ALL),
            periods,
            Set.of(Dimension.LINK),
            ClickStore.MAX_CLUSTER_LINKS);
    Statistics statistics =
        queries.query(call, budget -> scope.totals().clicks().statistics(query, budget));
    Breakdown links = Objects.requireNonNull(statistics.by().get(Dimension.LINK));
    LinkNumbers.Builder shareable = new LinkNumbers.Builder();
    boolean hasPrivate = false;
    for (Value value : links.values()) {
      long number = Long.parseLong(value.value());
      Optional<Link> link = shares.clickedLink(number);
      if (link.filter(shares::isShareable).isPresent()) {
        shareable.add(number);
      } else {
        hasPrivate |= link.isPresent();
      }
    }
    return new Named(
        links.values().size(),
        shareable.build(),
        hasPrivate,
        links.others() == 0,
        statistics.isIncomplete());
  }
}

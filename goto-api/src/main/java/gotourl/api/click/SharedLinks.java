package gotourl.api.click;

import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.StepCancellation;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.Statistics;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.link.ranking.LinkSelection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Selects the links whose clicks a share counts, which leaves out private links and the trash.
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
   * @param shareable those that a share may show
   * @param trashed the number of those that are left out only because they are in the trash
   * @param hasAllClicks whether they account for all clicks of the aggregate
   * @param mayLackClicks whether the aggregate itself may be incomplete
   */
  private record Named(
      int count,
      LinkNumbers shareable,
      int trashed,
      boolean hasPrivate,
      boolean hasAllClicks,
      boolean mayLackClicks) {

    /** Returns whether no link is missing because too many were clicked. */
    boolean isComplete() {
      // Purges remove links from a table that was full, so a nearly full one proves nothing.
      return hasAllClicks || count < ClickStore.MAX_CLUSTER_VALUES / 2;
    }
  }

  /** Selects the links. The filter has the campaign of a share that selects one. */
  Links select(Share share, Selection choice, ClickFilter filter, Reservation memory)
      throws ApiException {
    if (choice.code().isPresent()) {
      return scope.links(call, choice, memory);
    }
    boolean isCampaign = share.subject() instanceof Share.OfCampaign;
    Optional<Links> aggregate = scope.access().clicks().aggregate(choice.tag(), Optional.empty());
    if (!scope.totals().clicks().hasGroups()
        || aggregate.isEmpty()
        || (isCampaign && !share.domains().isEmpty())) {
      return search(choice, Optional.empty(), memory);
    }
    Named named = named(filter.on(aggregate.get()));
    if (choice.tag().isEmpty()) {
      if (named.hasAllClicks && named.shareable.size() == named.count) {
        return aggregate.get();
      }
      // The clicks that a campaign's aggregate lacks can be on any link that was clicked.
      Named candidates =
          isCampaign && (!named.hasAllClicks || named.mayLackClicks)
              ? named(ClickFilter.ALL)
              : named;
      if (candidates.isComplete()) {
        return candidates.shareable;
      }
      // The share keeps counting the trash, because a search could find too many links.
      if (named.hasAllClicks && named.shareable.size() + named.trashed == named.count) {
        return aggregate.get();
      }
    }
    return search(choice, aggregate.filter(_ -> !named.hasPrivate), memory);
  }

  /** Searches for the links. A cluster prefers the aggregate, unless it has a private link. */
  private Links search(Selection choice, Optional<Links> aggregate, Reservation memory)
      throws ApiException {
    AtomicBoolean hasPrivate = new AtomicBoolean();
    LinkSelection selection =
        new LinkSelection(
                scope.access().links(),
                scope.totals(),
                StepCancellation.ofSearches(call),
                memory::tryAdd)
            .only(link -> {
              hasPrivate.compareAndSet(false, shares.isPrivate(link));
              return shares.isShown(link);
            });
    LinkFilter filter = scope.filter(choice);
    if (!scope.totals().clicks().hasGroups()) {
      return ClickScope.selected(selection.clicked(filter), memory);
    }
    Links shown = ClickScope.selected(selection.all(filter), memory);
    boolean isTooLarge =
        shown instanceof LinkNumbers numbers && numbers.size() > ClickStore.MAX_CLUSTER_LINKS;
    // A large share keeps counting the trash instead of failing, but does not name its links.
    if (aggregate.isPresent() && !hasPrivate.get() && (isTooLarge || !selection.hasExcluded())) {
      return aggregate.get();
    }
    if (isTooLarge) {
      throw new UnsupportedQueryException(
          "A cluster can count at most 1,000 links and aliases for this share. Ask its creator to "
              + "share fewer links.");
    }
    return shown;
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
    int trashed = 0;
    boolean hasPrivate = false;
    for (Value value : links.values()) {
      long number = Long.parseLong(value.value());
      Optional<Link> link = shares.clickedLink(number);
      if (link.filter(shares::isShown).isPresent()) {
        shareable.add(number);
      } else if (link.filter(shares::isPrivate).isPresent()) {
        hasPrivate = true;
      } else if (link.isPresent()) {
        trashed++;
      }
    }
    return new Named(
        links.values().size(),
        shareable.build(),
        trashed,
        hasPrivate,
        links.others() == 0,
        statistics.isIncomplete());
  }
}

package gotourl.api.click;

import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.Statistics;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.StatisticsQuery;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkWalk;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkSelection;
import gotourl.link.ranking.LinkSelection.Outcome;
import gotourl.link.ranking.LinkSelection.Selected;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
      return hasAllClicks || count < ClickStore.FEW_CLUSTER_VALUES;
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
    LinkFilter links = scope.filter(choice);
    LinkFilter shown = links.and(LinkFilter.of(new LinkFilter.Shareable()));
    if (!domains(true).domains().isEmpty()) {
      shown = shown.and(LinkFilter.of(domains(false)));
    }
    LinkSelection selection =
        new LinkSelection(
            scope.access().links(),
            scope.totals(),
            StepCancellation.ofSearches(call),
            memory::tryAdd);
    if (!scope.totals().clicks().hasGroups()) {
      return ClickScope.selected(selection.clicked(shown), memory);
    }
    if (aggregate.isEmpty() || (isCampaign && !share.domains().isEmpty())) {
      return requireFew(selection.ifFew(shown), memory);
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
    // A large share keeps counting the trash instead of failing, but does not name its links.
    boolean isLarge =
        choice
            .tag()
            .map(tag -> shares.linksWith(tag) > ClickStore.MAX_CLUSTER_LINKS)
            .orElseGet(() ->
                LinkSelection.isTooLarge(
                    scope.access().links(), links.and(LinkFilter.of(new LinkFilter.NotInTrash()))));
    if (isLarge ? isPublic(named, links) : (choice.tag().isPresent() && showsAll(named, links))) {
      return aggregate.get();
    }
    Optional<Outcome> few = selection.ifFew(shown);
    boolean usesAggregate =
        few.isEmpty()
            ? !isLarge && isPublic(named, links)
            : few.get() instanceof Selected && choice.tag().isEmpty() && showsAll(named, links);
    return usesAggregate ? aggregate.get() : requireFew(few, memory);
  }

  private static Links requireFew(Optional<Outcome> few, Reservation memory) throws ApiException {
    if (few.isEmpty()) {
      throw new UnsupportedQueryException(
          "A cluster can count at most 1,000 links and aliases for this share. Ask its creator to "
              + "share fewer links.");
    }
    return ClickScope.selected(few.get(), memory);
  }

  /** Returns whether none of the named or selected links is private. */
  private boolean isPublic(Named named, LinkFilter links) throws ApiException {
    return !named.hasPrivate
        && hasNone(links, new LinkFilter.MarkedPrivate())
        && hasNone(links, domains(true));
  }

  /** Returns whether nothing is left out. This reads links until it finds a hidden one. */
  private boolean showsAll(Named named, LinkFilter links) throws ApiException {
    return !named.hasPrivate && hasNone(links, link -> !shares.isShown(link));
  }

  private LinkFilter.OfDomain domains(boolean arePrivate) {
    return new LinkFilter.OfDomain(
        scope.access().domains().stream()
            .filter(domain -> domain.isPrivate() == arePrivate)
            .map(NamedDomain::number)
            .collect(Collectors.toSet()));
  }

  private boolean hasNone(LinkFilter links, LinkFilter.Condition condition) throws ApiException {
    LinkWalk walk = scope.access().links().walk(links.and(LinkFilter.of(condition)));
    walk = walk.newestFirst().pageSize(1).watchedBy(StepCancellation.ofSearches(call));
    while (walk.hasNext()) {
      if (!StoreFailures.orThrow(walk.next()).links().isEmpty()) {
        return false;
      }
    }
    return true;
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
    List<Long> numbers = links.values().stream().map(each -> Long.valueOf(each.value())).toList();
    scope.labels().load(numbers);
    for (long number : numbers) {
      Optional<Link> link = scope.labels().stored(number).map(scope.totals()::currentLink);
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

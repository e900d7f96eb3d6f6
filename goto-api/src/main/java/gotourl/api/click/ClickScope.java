package gotourl.api.click;

import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.click.ClickFilter.Links;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.link.CodeKind;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkWithCodes;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.LinkSelection;
import gotourl.link.ranking.LinkSelection.Outcome;
import gotourl.link.ranking.TagClicks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Selects the links whose clicks a request covers, restricted to those that its caller can access.
 */
record ClickScope(CallerAccess access, LinkClicks totals, LinkLabels labels) {

  /** Creates one request's scope. {@code isShown} rejects links that a share must not reveal. */
  static ClickScope of(
      CallerAccess access, LinkClicks totals, ShortUrls urls, Predicate<Link> isShown) {
    LinkClicks own = new LinkClicks(access.links(), totals.clicks());
    return new ClickScope(
        access, totals, new LinkLabels(own, totals, urls, isShown, new HashMap<>()));
  }

  /** Adds an error if the request names a domain that is unknown or inaccessible. */
  void check(Selection choice, FieldErrors faults) {
    if (choice.code().isEmpty() && choice.domain().isPresent() && domain(choice).isEmpty()) {
      faults.add(FieldError.shape(ClickParameter.DOMAIN.label(), "is not a domain of this server"));
    }
  }

  private Optional<NamedDomain> domain(Selection choice) {
    return choice.domain().flatMap(access::findDomain);
  }

  TagClicks tags() {
    return new TagClicks(totals, access.links());
  }

  /**
   * Finds the selected links, but may omit those without clicks. May block while it scans all
   * links.
   *
   * @param choice a selection that has passed {@link #check}
   * @param memory accounts for the links that a scan finds
   */
  Links links(ApiRequest call, Selection choice, Reservation memory) throws ApiException {
    return links(call, choice, memory, LinkSelection::clicked);
  }

  /** Finds all selected links, for a live stream that has to notice a link's first click. */
  Links allLinks(ApiRequest call, Selection choice, Reservation memory) throws ApiException {
    return links(call, choice, memory, LinkSelection::all);
  }

  private Links links(
      ApiRequest call,
      Selection choice,
      Reservation memory,
      BiFunction<LinkSelection, LinkFilter, Outcome> search)
      throws ApiException {
    if (choice.code().isPresent()) {
      Link link = access.link(new LinkName(choice.code().get(), choice.domain()));
      // Visits through an alias are counted for its link, so it stands for the link.
      LinkWithCodes codes = totals.withCodes(link);
      boolean isAlias = codes.kindOf(link.key()).equals(Optional.of(CodeKind.ALIAS));
      return totals.numbers(isAlias ? codes.link() : link);
    }
    if (choice.orphans()) {
      return access.clicks().orphans(domain(choice));
    }
    Optional<Links> total = access.clicks().withoutSearch(choice.tag(), domain(choice));
    return total.isPresent() ? total.get() : search(call, choice, memory, search);
  }

  /** Works like {@link #links}, but never returns one of a cluster's aggregates. */
  Links withDetails(ApiRequest call, Selection choice, Reservation memory) throws ApiException {
    Links links = links(call, choice, memory);
    if (!totals.clicks().isAggregate(links)) {
      return links;
    }
    return choice.orphans()
        ? Orphan.ofDomains(access.clicks().orphanDomains().toArray())
        : search(call, choice, memory, LinkSelection::clicked);
  }

  /** Returns whether a cluster's counters show that {@link #withDetails} would fail. */
  boolean isTooLarge(Selection choice) {
    return !choice.orphans() && LinkSelection.isTooLarge(access.links(), filter(choice));
  }

  private Links search(
      ApiRequest call,
      Selection choice,
      Reservation memory,
      BiFunction<LinkSelection, LinkFilter, Outcome> search)
      throws ApiException {
    boolean isCluster = totals.clicks().hasGroups();
    LinkSelection selection =
        new LinkSelection(
            access.links(), totals, StepCancellation.ofSearches(call), memory::tryAdd);
    LinkFilter filter = filter(choice);
    return selected(isCluster ? selection.few(filter) : search.apply(selection, filter), memory);
  }

  /** Returns the filter for the selected tag and domain. */
  LinkFilter filter(Selection choice) {
    List<LinkFilter.Condition> conditions = new ArrayList<>();
    choice.tag().ifPresent(tag -> conditions.add(new Tagged(Set.of(tag), false)));
    domain(choice).ifPresent(named -> conditions.add(new OfDomain(named.number())));
    return new LinkFilter(conditions);
  }

  static Links selected(Outcome outcome, Reservation memory) throws ApiException {
    return switch (outcome) {
      case LinkSelection.Selected(LinkNumbers numbers) -> numbers;
      case LinkSelection.SearchFailed(var why) -> throw new ApiException(StoreFailures.of(why));
      case LinkSelection.NoMemory _ when memory.isTooLarge() ->
          throw new ApiException(
              Problem.of(
                  Problem.REFUSED,
                  "The selected links do not fit in the server's memory. Select fewer links, or"
                      + " give the server a larger heap."));
      case LinkSelection.NoMemory _ -> throw QueryPool.busy();
    };
  }
}

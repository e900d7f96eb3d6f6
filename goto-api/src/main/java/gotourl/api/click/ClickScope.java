package gotourl.api.click;

import gotourl.access.Credential;
import gotourl.api.click.ClickQuery.Selection;
import gotourl.api.endpoint.AccessScope;
import gotourl.api.endpoint.AccessScope.DomainAccess;
import gotourl.api.endpoint.AccessScope.LinkName;
import gotourl.api.endpoint.QueryMemory.Reservation;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.LinkService;
import gotourl.link.TagName;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.LinkSelection;
import gotourl.link.ranking.LinkSelection.Outcome;
import gotourl.link.ranking.TagClicks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Selects the links whose clicks a request covers, restricted to those that its credential can
 * access.
 */
record ClickScope(LinkService links, LinkClicks totals) {

  /** Adds an error if the request names a domain that is unknown or inaccessible. */
  void check(Credential credential, Selection choice, FieldErrors faults) {
    if (choice.code().isEmpty()
        && choice.domain().isPresent()
        && domain(credential, choice).isEmpty()) {
      faults.add(FieldError.shape(ClickParameter.DOMAIN.label(), "is not a domain of this server"));
    }
  }

  private Optional<NamedDomain> domain(Credential credential, Selection choice) {
    DomainAccess reach = new DomainAccess(links);
    return choice.domain().flatMap(name -> reach.find(credential, name));
  }

  TagClicks tags(Credential credential) {
    return new TagClicks(totals, new AccessScope(links).of(credential));
  }

  /**
   * Finds the selected links, but may omit those without clicks. May block while it scans all
   * links.
   *
   * @param choice a selection that has passed {@link #check}
   * @param memory accounts for the links that a scan finds
   */
  Links links(ApiRequest call, Credential credential, Selection choice, Reservation memory)
      throws ApiException {
    return links(call, credential, choice, memory, LinkSelection::clicked);
  }

  /**
   * Selects the links of a tag that pass a test. A cluster uses its totals for the tag only if all
   * of them pass.
   */
  Links tagged(ApiRequest call, TagName tag, Predicate<Link> test, Reservation memory)
      throws ApiException {
    LinkSelection selection =
        new LinkSelection(links, totals, AccessScope.endAllWith(call), memory::tryAdd).only(test);
    LinkFilter filter = LinkFilter.of(new Tagged(Set.of(tag), false));
    if (!totals.clicks().hasGroups()) {
      return selected(selection.clicked(filter), memory);
    }
    Links passing = selected(selection.all(filter), memory);
    return selection.hasExcluded() ? passing : LinkGroup.ofTag(tag.folded());
  }

  /** Finds all selected links, for a live stream that has to notice a link's first click. */
  Links allLinks(ApiRequest call, Credential credential, Selection choice, Reservation memory)
      throws ApiException {
    return links(call, credential, choice, memory, LinkSelection::all);
  }

  private Links links(
      ApiRequest call,
      Credential credential,
      Selection choice,
      Reservation memory,
      BiFunction<LinkSelection, LinkFilter, Outcome> search)
      throws ApiException {
    if (choice.code().isPresent()) {
      AccessScope access = new AccessScope(links);
      Link link = access.link(credential, new LinkName(choice.code().get(), choice.domain()));
      // An alias has no clicks of its own, so it stands for its link.
      Link current = totals.currentLink(link);
      boolean isAlias = current.metadata().aliases().contains(link.key().code());
      return totals.numbers(isAlias && access.of(credential).canAccess(current) ? current : link);
    }
    Optional<NamedDomain> domain = domain(credential, choice);
    if (choice.orphans()) {
      return orphans(credential, domain);
    }
    if (choice.isEverything() && AccessScope.isUnlimited(credential)) {
      return Links.All.ALL;
    }
    boolean isCluster = totals.clicks().hasGroups();
    if (isCluster && !credential.ownership().seesOnlyOwnLinks()) {
      return group(credential, choice.tag(), domain);
    }
    List<LinkFilter.Condition> conditions = new ArrayList<>();
    choice.tag().ifPresent(tag -> conditions.add(new Tagged(Set.of(tag), false)));
    domain
        .map(named -> Set.of(named.number()))
        .or(() -> new DomainAccess(links).numbers(credential))
        .ifPresent(numbers -> conditions.add(new OfDomain(numbers)));
    LinkSelection selection =
        new LinkSelection(
            new AccessScope(links).of(credential),
            totals,
            AccessScope.endAllWith(call),
            memory::tryAdd);
    LinkFilter filter = new LinkFilter(conditions);
    return selected(isCluster ? selection.few(filter) : search.apply(selection, filter), memory);
  }

  /**
   * Returns the single domain or tag that the request and its credential select.
   *
   * @throws UnsupportedQueryException if they select more than one
   */
  private LinkGroup group(
      Credential credential, Optional<TagName> tag, Optional<NamedDomain> domain) {
    Set<LinkGroup> deciding = new HashSet<>();
    domain
        .map(named -> Set.of(named.number()))
        .or(() -> new DomainAccess(links).numbers(credential))
        .ifPresent(numbers -> numbers.forEach(each -> deciding.add(LinkGroup.ofDomain(each))));
    Set<TagName> limits = AccessScope.tags(credential);
    tag.ifPresent(chosen -> deciding.add(LinkGroup.ofTag(chosen.folded())));
    if (tag.isEmpty() || !limits.contains(tag.get())) {
      limits.forEach(each -> deciding.add(LinkGroup.ofTag(each.folded())));
    }
    if (deciding.size() != 1) {
      throw new UnsupportedQueryException(
          "A cluster counts clicks per domain and per tag, but not for combinations of "
              + "them. Select one domain, one tag or one link.");
    }
    return deciding.iterator().next();
  }

  /**
   * Selects the visits that did not match any link. These visits have no tags and no owner, so a
   * credential that is limited to either gets an error.
   */
  private Links orphans(Credential credential, Optional<NamedDomain> domain) throws ApiException {
    if (credential.ownership().seesOnlyOwnLinks()) {
      AccessDenied.requireAllOwners(credential);
    }
    if (!credential.limits().tags().isEmpty()) {
      throw AccessDenied.limited();
    }
    return domain.isEmpty() && AccessScope.isUnlimited(credential)
        ? Links.Orphans.ORPHANS
        : Orphan.ofDomains(
            domain
                .map(List::of)
                .orElseGet(() -> List.copyOf(new DomainAccess(links).all(credential)))
                .stream()
                .mapToInt(NamedDomain::number)
                .toArray());
  }

  private static Links selected(Outcome outcome, Reservation memory) throws ApiException {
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

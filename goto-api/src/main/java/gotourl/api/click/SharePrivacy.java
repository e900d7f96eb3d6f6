package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.click.Aggregates;
import gotourl.click.ClickStore;
import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.UnnamedClicks;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkState;
import gotourl.link.document.Shares;
import gotourl.link.domain.NamedDomain;
import gotourl.link.ranking.GroupHistories;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Checks that the aggregates that a share would read have no clicks of a link that is private now.
 * Such a link is named in them, has left the share's tag or domains, or is still selected.
 *
 * @param named the links that these aggregates name
 */
record SharePrivacy(ClickScope scope, Shares shares, Aggregates part, NamedLinks named) {

  /** The number of links whose clicks are read concurrently. Each can hold a megabyte. */
  private static final int LINKS_AT_ONCE = 8;

  /**
   * Returns whether the aggregates name a private link, did so until its clicks were reset, or may
   * have clicks of one that has left their group.
   *
   * @param days the time range of {@link #named}
   * @param shown the time range of the breakdowns
   */
  boolean mayShowKnownLink(NamedLinks privatePart, Periods days, Periods shown)
      throws ApiException {
    Predicate<LinkNumbers> arePublic = links -> scope.retain(links, shares::isPrivate).size() == 0;
    Predicate<LinkNumbers> areNotShown =
        links ->
            !mayShowResetClicks(links, privatePart, shown)
                && (arePrivateByCount(links, privatePart, days)
                    || scope.links(links).stream()
                        .gather(
                            Gatherers.mapConcurrent(
                                LINKS_AT_ONCE, link -> mayShow(link, privatePart, days, shown)))
                        .noneMatch(Boolean::booleanValue));
    return !namedLinksPass(shown, arePublic) || !formerLinksPass(shown, areNotShown);
  }

  private boolean mayShow(Link link, NamedLinks privatePart, Periods days, Periods shown) {
    LinkNumbers codes = scope.totals().numbers(link);
    GroupHistories histories = new GroupHistories(scope.totals());
    return !arePrivateByCount(codes, privatePart, days)
        && clicks().mayShowClicks(codes, () -> histories.of(link), shown, unnamed());
  }

  /** Returns whether no selected link that is private can be among the unnamed clicks. */
  boolean isEvident() throws ApiException {
    return named.hasAllClicks() || selectsNoPrivateLink();
  }

  /** Returns whether no selected link is private or in the trash. */
  boolean hidesNoLink() throws ApiException {
    var inTrash = new LinkFilter.InState(Set.of(LinkState.BINNED), scope.access().links().states());
    return selectsNoPrivateLink() && scope.hasNone(inTrash);
  }

  /** Returns whether all clicks of the selected private links, if any, are in the private part. */
  boolean holdsByCount(NamedLinks privatePart, Periods days, Periods shown) throws ApiException {
    return selectedLinksPass(links ->
        arePrivateByCount(links, privatePart, days)
            && !mayShowResetClicks(links, privatePart, shown));
  }

  /**
   * Returns whether every click is on a selected link that is public, even if it is in the trash.
   */
  boolean hasOnlyPublicLinks() {
    LinkFilter selected = scope.filter();
    Predicate<Link> isPublic =
        link ->
            scope.access().links().canAccess(link)
                && selected.passes(link)
                && !shares.isPrivate(link);
    return named.hasAllClicks() && scope.retain(named.numbers(), isPublic).equals(named.numbers());
  }

  /** Returns whether the aggregates can have clicks of a private link from before this time. */
  boolean hasPrivateLinkFromBefore(Instant time, Periods days) throws ApiException {
    Predicate<Link> isOlder = link -> shares.isPrivate(link) && link.created().isBefore(time);
    Predicate<LinkNumbers> hasNone = links -> scope.retain(links, isOlder).size() == 0;
    return !namedLinksPass(days, hasNone)
        || !selectedLinksPass(hasNone)
        || !formerLinksPass(days, hasNone);
  }

  /** Tests the links that the aggregates name, and those with reset clicks in a range. */
  private boolean namedLinksPass(Periods range, Predicate<LinkNumbers> test) {
    return test.test(named.numbers()) && test.test(unnamed().resetLinks(range));
  }

  /** Tests the selected links that are private. It fails if they are too many to find. */
  private boolean selectedLinksPass(Predicate<LinkNumbers> test) throws ApiException {
    for (var isPrivate : waysToBePrivate(scope.domains(true))) {
      LinkFilter filter = scope.filter().and(LinkFilter.of(isPrivate));
      if (scope.upTo(clicks().limits().links(), filter).filter(test).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Tests the private links that have left the tag or domains since a range began, unless no click
   * can be theirs. It fails if they are too many to find.
   */
  private boolean formerLinksPass(Periods range, Predicate<LinkNumbers> test) throws ApiException {
    if (named.isComplete() || part.groups().getFirst().isCampaign()) {
      return true;
    }
    Instant since = Instant.ofEpochSecond(range.wholeDays().from()).minus(GroupHistory.STALE);
    LinkFilter former = LinkFilter.of(new LinkFilter.MayHaveLeft(group(), since));
    for (var isPrivate : waysToBePrivate(domains(NamedDomain::isPrivate))) {
      LinkFilter filter = former.and(LinkFilter.of(isPrivate));
      if (scope.unrestrictedUpTo(clicks().limits().links(), filter).filter(test).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the condition that a link is in the tag or domains of the aggregates. */
  private Condition group() {
    return part.isOfTag()
        ? new LinkFilter.Tagged(Set.of(scope.choice().tag().orElseThrow()), false)
        : domains(domain -> part.groups().contains(LinkGroup.ofDomain(domain.number())));
  }

  /** Selects from all domains, because a link can move to one that the share cannot see. */
  private OfDomain domains(Predicate<NamedDomain> test) {
    return new OfDomain(
        scope.totals().links().domains().current().all().stream()
            .filter(test)
            .map(NamedDomain::number)
            .collect(Collectors.toSet()));
  }

  private boolean arePrivateByCount(LinkNumbers links, NamedLinks privatePart, Periods days) {
    return clicks().countWithin(links, days) <= privatePart.clicksOf(links);
  }

  private boolean mayShowResetClicks(LinkNumbers links, NamedLinks privatePart, Periods shown) {
    return clicks()
        .mayShowResetClicks(links, shown, unnamed(), privatePart.unnamed().orElseThrow());
  }

  private boolean selectsNoPrivateLink() throws ApiException {
    for (var isPrivate : waysToBePrivate(scope.domains(true))) {
      if (!scope.hasNone(isPrivate)) {
        return false;
      }
    }
    return true;
  }

  private static List<Condition> waysToBePrivate(OfDomain inPrivateDomain) {
    Condition marked = new LinkFilter.MarkedPrivate();
    return inPrivateDomain.domains().isEmpty() ? List.of(marked) : List.of(marked, inPrivateDomain);
  }

  private UnnamedClicks unnamed() {
    return named.unnamed().orElseThrow();
  }

  private ClickStore clicks() {
    return scope.totals().clicks();
  }
}

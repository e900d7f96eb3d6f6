package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.click.Aggregates;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.UnnamedClicks;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.document.Shares;
import gotourl.link.ranking.GroupHistories;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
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

  /** Returns whether the aggregates name a private link, or did so until its clicks were reset. */
  boolean namesPrivateLink(Periods shown) {
    return !namedLinksPass(shown, links -> scope.retain(links, shares::isPrivate).size() == 0);
  }

  /**
   * Returns whether the unnamed clicks may include one of a private link that has left the share.
   *
   * @param days the time range of {@link #named}
   * @param shown the time range of the breakdowns
   */
  boolean mayShowFormerLink(NamedLinks privatePart, Periods days, Periods shown)
      throws ApiException {
    return !formerLinksPass(
        shown,
        links -> {
          LinkNumbers codes = codes(links);
          return !mayShowResetClicks(codes, privatePart, shown)
              && (arePrivateByCount(codes, privatePart, days)
                  || !mayShowAny(links, privatePart, days, shown));
        });
  }

  private LinkNumbers codes(List<Link> links) {
    return LinkNumbers.of(
        links.stream().map(scope.totals()::numbers).flatMapToLong(LinkNumbers::stream).toArray());
  }

  private boolean mayShowAny(
      List<Link> links, NamedLinks privatePart, Periods days, Periods shown) {
    GroupHistories histories = new GroupHistories(scope.totals());
    UnnamedClicks unlisted = named.isCutOff() ? unnamed().withNamed() : unnamed();
    Function<Link, Boolean> mayShow =
        link -> {
          LinkNumbers codes = scope.totals().numbers(link);
          return !arePrivateByCount(codes, privatePart, days)
              && clicks().mayShowClicks(codes, () -> histories.of(link), shown, unlisted);
        };
    return links.stream()
        .gather(Gatherers.mapConcurrent(LINKS_AT_ONCE, mayShow))
        .anyMatch(Boolean::booleanValue);
  }

  /** Returns whether no selected link that is private can be among the unnamed clicks. */
  boolean isEvident() throws ApiException {
    return named.hasAllClicks() || privateLinks().isNoneSelected();
  }

  /** Returns whether no selected link is private or in the trash. */
  boolean hidesNoLink() throws ApiException {
    var inTrash = new LinkFilter.InState(Set.of(LinkState.BINNED), scope.access().links().states());
    return privateLinks().isNoneSelected() && scope.hasNone(inTrash);
  }

  /** Returns whether all clicks of the selected private links, if any, are in the private part. */
  boolean holdsByCount(NamedLinks privatePart, Periods days, Periods shown) throws ApiException {
    return privateLinks()
        .selectedPass(links ->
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
        || !privateLinks().selectedPass(hasNone)
        || !formerLinksPass(days, links -> links.stream().noneMatch(isOlder));
  }

  /** Tests the links that the aggregates name, and those with reset clicks in a range. */
  private boolean namedLinksPass(Periods range, Predicate<LinkNumbers> test) {
    return test.test(named.numbers()) && test.test(unnamed().resetLinks(range));
  }

  private boolean formerLinksPass(Periods range, Predicate<List<Link>> test) throws ApiException {
    return named.isComplete() || privateLinks().formerPass(range, test);
  }

  private boolean arePrivateByCount(LinkNumbers links, NamedLinks privatePart, Periods days) {
    return clicks().countWithin(links, days) <= privatePart.clicksOf(links);
  }

  private boolean mayShowResetClicks(LinkNumbers links, NamedLinks privatePart, Periods shown) {
    return clicks()
        .mayShowResetClicks(links, shown, unnamed(), privatePart.unnamed().orElseThrow());
  }

  private PrivateLinks privateLinks() {
    return new PrivateLinks(scope, part);
  }

  private UnnamedClicks unnamed() {
    return named.unnamed().orElseThrow();
  }

  private ClickStore clicks() {
    return scope.totals().clicks();
  }
}

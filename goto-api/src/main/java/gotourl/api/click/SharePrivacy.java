package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.document.Shares;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks that the aggregates that a share would read have no clicks of a link that is private now.
 *
 * @param named the links that these aggregates name
 */
record SharePrivacy(ClickScope scope, Shares shares, NamedLinks named) {

  /** Returns whether no private link is named, and none can be among the unnamed clicks. */
  boolean isEvident() throws ApiException {
    return namesNoPrivateLink() && (named.hasAllClicks() || selectsNoPrivateLink());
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

  /**
   * Returns whether all clicks of the selected private links, if any, are in the private part.
   *
   * @param shown the time range of the breakdowns
   */
  boolean holdsByCount(NamedLinks privatePart, Periods days, Periods shown) throws ApiException {
    if (!namesNoPrivateLink()) {
      return false;
    }
    ClickStore clicks = scope.totals().clicks();
    return privateLinksPass(links -> {
      long reset =
          clicks.countPublicResetClicks(
              links, shown, named.unnamed().orElseThrow(), privatePart.unnamed().orElseThrow());
      return clicks.countWithin(links, days) + reset <= privatePart.clicksOf(links);
    });
  }

  /** Returns whether the aggregates can have clicks of a private link from before this time. */
  boolean hasPrivateLinkFromBefore(Instant time) throws ApiException {
    Predicate<Link> isOlder = link -> shares.isPrivate(link) && link.created().isBefore(time);
    Predicate<LinkNumbers> hasNone = links -> scope.retain(links, isOlder).size() == 0;
    return !hasNone.test(named.numbers()) || !privateLinksPass(hasNone);
  }

  /** Tests the selected links that are private. It fails if they are too many to find. */
  private boolean privateLinksPass(Predicate<LinkNumbers> test) throws ApiException {
    int limit = scope.totals().clicks().limits().links();
    for (var isPrivate : List.of(new LinkFilter.MarkedPrivate(), scope.domains(true))) {
      if (scope.upTo(limit, scope.filter().and(LinkFilter.of(isPrivate))).filter(test).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether no private link is named, and no selected link is private or in the trash. */
  boolean hidesNoLink() throws ApiException {
    var inTrash = new LinkFilter.InState(Set.of(LinkState.BINNED), scope.access().links().states());
    return namesNoPrivateLink() && selectsNoPrivateLink() && scope.hasNone(inTrash);
  }

  private boolean selectsNoPrivateLink() throws ApiException {
    return scope.hasNone(new LinkFilter.MarkedPrivate()) && scope.hasNone(scope.domains(true));
  }

  private boolean namesNoPrivateLink() {
    return scope.retain(named.numbers(), shares::isPrivate).size() == 0;
  }
}

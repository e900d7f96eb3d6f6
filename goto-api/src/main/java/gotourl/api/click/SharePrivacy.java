package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.click.ClickStore;
import gotourl.click.Periods;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.document.Shares;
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

  /** Returns whether all clicks of the selected private links, if any, are in the private part. */
  boolean holdsByCount(NamedLinks privatePart, Periods days) throws ApiException {
    if (!namesNoPrivateLink()) {
      return false;
    }
    ClickStore clicks = scope.totals().clicks();
    for (var isPrivate : List.of(new LinkFilter.MarkedPrivate(), scope.domains(true))) {
      if (scope
          .upTo(clicks.limits().links(), scope.filter().and(LinkFilter.of(isPrivate)))
          .filter(links -> clicks.countWithin(links, days) <= privatePart.clicksOf(links))
          .isEmpty()) {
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

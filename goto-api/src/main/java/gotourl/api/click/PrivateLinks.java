package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.click.Aggregates;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkWalk;
import gotourl.link.ranking.FormerLinks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Searches for the private links whose clicks a share's aggregates can have. */
record PrivateLinks(ClickScope scope, Aggregates part) {

  /** The number of pages of former links that a request reads, with up to 1,000 links each. */
  private static final int MAX_FORMER_PAGES = 20;

  boolean isNoneSelected() throws ApiException {
    for (Condition isPrivate : LinkFilter.waysToBePrivate(scope.domains(true))) {
      if (!scope.hasNone(isPrivate)) {
        return false;
      }
    }
    return true;
  }

  /** Tests the private links that the share selects. Fails if they are too many to find. */
  boolean selectedPass(Predicate<LinkNumbers> test) throws ApiException {
    int limit = scope.totals().clicks().limits().links();
    for (Condition isPrivate : LinkFilter.waysToBePrivate(scope.domains(true))) {
      if (scope.upTo(limit, scope.filter().and(LinkFilter.of(isPrivate))).filter(test).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Tests the private links that have left the tag or domains since a range began. */
  boolean formerPass(Periods range, Predicate<List<Link>> test) throws ApiException {
    if (part.groups().getFirst().isCampaign()) {
      return true; // A campaign selects all links.
    }
    var former = new FormerLinks(scope.totals(), Instant.ofEpochSecond(range.wholeDays().from()));
    for (LinkWalk walk :
        part.isOfTag()
            ? former.ofTag(scope.choice().tag().orElseThrow())
            : former.ofDomains(part)) {
      if (!allPass(walk.watchedBy(StepCancellation.ofSearches(scope.call())), test)) {
        return false;
      }
    }
    return true;
  }

  private static boolean allPass(LinkWalk walk, Predicate<List<Link>> test) throws ApiException {
    AtomicBoolean hasFailed = new AtomicBoolean();
    Optional<Unlisted> failure =
        walk.forEachPage(
            () -> hasFailed.get() || walk.pages() == MAX_FORMER_PAGES,
            links -> hasFailed.set(!test.test(links)));
    if (failure.isPresent()) {
      throw new ApiException(StoreFailures.of(failure.get()));
    }
    return !hasFailed.get();
  }
}

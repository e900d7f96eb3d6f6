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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Searches for the private links whose clicks a share's aggregates can have. */
record PrivateLinks(ClickScope scope, Aggregates part) {

  /** The number of former links that a request tests. A cluster reads so many in one batch. */
  private static final int MAX_FORMER = 50;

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

  /** Tests the newest private links that have left the tag or domains since a range began. */
  boolean formerPass(Periods range, Predicate<List<Link>> test) throws ApiException {
    if (part.groups().getFirst().isCampaign()) {
      return true; // A campaign selects all links.
    }
    var former = new FormerLinks(scope.totals(), Instant.ofEpochSecond(range.wholeDays().from()));
    for (LinkWalk walk :
        part.isOfTag()
            ? former.ofTag(scope.choice().tag().orElseThrow())
            : former.ofDomains(part)) {
      walk.watchedBy(StepCancellation.ofSearches(scope.call()));
      if (!test.test(newest(walk))) {
        return false;
      }
    }
    return true;
  }

  private static List<Link> newest(LinkWalk walk) throws ApiException {
    List<Link> links = new ArrayList<>();
    Optional<Unlisted> failure =
        walk.newestFirst()
            .pageSize(MAX_FORMER)
            .forEach(() -> links.size() >= MAX_FORMER, links::add);
    if (failure.isPresent()) {
      throw new ApiException(StoreFailures.of(failure.get()));
    }
    return links;
  }
}

package gotourl.api.click;

import gotourl.api.message.ApiException;
import gotourl.api.message.StepCancellation;
import gotourl.api.message.StoreFailures;
import gotourl.click.Aggregates;
import gotourl.click.GroupHistory;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkWalk;
import gotourl.link.domain.NamedDomain;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Searches for the private links whose clicks a share's aggregates can have. A test of these links
 * fails if they are too many to find.
 */
record PrivateLinks(ClickScope scope, Aggregates part) {

  /** The limit on former links, which are tested page by page. So many take several seconds. */
  private static final int MAX_FORMER = 20_000;

  boolean isNoneSelected() throws ApiException {
    for (Condition isPrivate : waysToBePrivate(scope.domains(true))) {
      if (!scope.hasNone(isPrivate)) {
        return false;
      }
    }
    return true;
  }

  /** Tests the private links that the share selects. */
  boolean selectedPass(Predicate<LinkNumbers> test) throws ApiException {
    int limit = scope.totals().clicks().limits().links();
    for (Condition isPrivate : waysToBePrivate(scope.domains(true))) {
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
    Instant since = Instant.ofEpochSecond(range.wholeDays().from()).minus(GroupHistory.STALE);
    LinkFilter former = LinkFilter.of(new LinkFilter.MayHaveLeft(group(), since));
    for (Condition isPrivate : waysToBePrivate(domains(NamedDomain::isPrivate))) {
      if (!allPass(former.and(LinkFilter.of(isPrivate)), test)) {
        return false;
      }
    }
    return true;
  }

  /** Tests each page of links, including those that the share cannot see. */
  private boolean allPass(LinkFilter filter, Predicate<List<Link>> test) throws ApiException {
    LinkWalk walk =
        scope.totals().links().walk(filter).watchedBy(StepCancellation.ofSearches(scope.call()));
    int count = 0;
    while (walk.hasNext()) {
      List<Link> links =
          switch (walk.next()) {
            case Page page -> page.links();
            case Unlisted why -> throw new ApiException(StoreFailures.of(why));
          };
      count += links.size();
      if (count > MAX_FORMER || !test.test(links)) {
        return false;
      }
    }
    return true;
  }

  private static List<Condition> waysToBePrivate(OfDomain inPrivateDomain) {
    Condition marked = new LinkFilter.MarkedPrivate();
    return inPrivateDomain.domains().isEmpty() ? List.of(marked) : List.of(marked, inPrivateDomain);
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
}

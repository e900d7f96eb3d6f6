package gotourl.api.click;

import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.message.ApiException;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.ExpiredVisits;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics.Breakdown;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import gotourl.link.Link;
import gotourl.link.LinkState;
import gotourl.link.ShortUrls;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Counts the visits that have found one link inactive, which are stored as {@link ExpiredVisits}.
 *
 * @param link the numbers of the link's codes
 * @param orphans the inactive visits of the domains that serve the link
 */
record InactiveVisits(ClickStore clicks, LinkNumbers link, LinkNumbers orphans) {

  /** Returns empty unless the scope is one link that is neither active nor private. */
  static Optional<InactiveVisits> of(ClickScope scope, ShortUrls urls) throws ApiException {
    if (scope.choice().code().isEmpty()) {
      return Optional.empty();
    }
    Link link =
        scope.access().link(new LinkName(scope.choice().code().get(), scope.choice().domain()));
    if (link.settings().isPrivate()
        || scope.domains(true).isMetBy(link)
        || scope.access().links().states().of(link) == LinkState.ACTIVE) {
      return Optional.empty();
    }
    IntStream borrowing =
        urls.domains().current().all().stream()
            .filter(domain -> domain.options().usesDefaultLinks())
            .mapToInt(NamedDomain::number);
    long[] orphans =
        IntStream.concat(link.allKeys().mapToInt(LinkKey::domain), borrowing)
            .distinct()
            .mapToLong(Orphan.INACTIVE::number)
            .toArray();
    return Optional.of(
        new InactiveVisits(scope.totals().clicks(), scope.numbers(link), LinkNumbers.of(orphans)));
  }

  /** Returns empty if there are too many such visits to other links to find all of these. */
  Optional<Long> count(ClickFilter filter, Timespan time, QueryBudget budget) {
    var query =
        new StatisticsQuery(
            filter.on(orphans),
            time.asOnePeriod(),
            Set.of(Dimension.RULE),
            StatisticsQuery.MAX_TOP);
    return budget
        .tryWithin(clicks.limits().cheapClicks(), limited -> clicks.statistics(query, limited))
        .map(statistics -> statistics.by().get(Dimension.RULE))
        .map(ExpiredVisits::byLink)
        .flatMap(this::sum);
  }

  private Optional<Long> sum(Breakdown byLink) {
    List<Value> own =
        byLink.values().stream().filter(value -> link.has(Long.parseLong(value.value()))).toList();
    return byLink.isEstimated() || (byLink.others() > 0 && own.size() < link.size())
        ? Optional.empty()
        : Optional.of(own.stream().mapToLong(Value::clicks).sum());
  }
}

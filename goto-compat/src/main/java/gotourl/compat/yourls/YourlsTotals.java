package gotourl.compat.yourls;

import gotourl.api.message.ApiException;
import gotourl.api.message.StoreFailures;
import gotourl.click.QueryBudget;
import gotourl.compat.ListedLinks;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.SearchRow;
import gotourl.link.service.LinkCount;
import gotourl.link.service.LinkWalk;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The number of links that a client can read, and the sum of their clicks.
 *
 * @param isExact false if a cluster has too many links to count one by one
 */
record YourlsTotals(long links, long clicks, boolean isExact) {
  static final YourlsTotals NONE = new YourlsTotals(0, 0, true);

  /** How long a cluster adds up imported visits, for which it has no counter. */
  private static final Duration IMPORTED_VISITS_TIME_LIMIT = Duration.ofSeconds(2);

  /** Counts the links. This blocks, and {@code nanos} is a monotonic clock. */
  static YourlsTotals count(CountedLinks source, QueryBudget budget, LongSupplier nanos)
      throws ApiException {
    Sums sums = new Sums();
    if (source.scan(budget, sums::add)) {
      return new YourlsTotals(sums.links, sums.clicks, true);
    }
    long links =
        StoreFailures.orThrow(
                new LinkCount(source.services().links(), _ -> {}).of(ListedLinks.FILTER))
            .total()
            .map(LinkStore.Total::links)
            .orElseThrow();
    long recorded =
        source
            .services()
            .visibleClicks()
            .aggregate(Optional.empty(), Optional.empty())
            .map(group -> source.services().clicks().clicks().count(group).total())
            .orElse(0L);
    long clicks = YourlsLink.addClicks(recorded, importedVisits(source, nanos));
    return new YourlsTotals(Math.max(links, sums.links), Math.max(clicks, sums.clicks), false);
  }

  private static final class Sums {
    long links;
    long clicks;

    void add(SearchRow unused, long more) {
      links++;
      clicks = YourlsLink.addClicks(clicks, more);
    }
  }

  private static long importedVisits(CountedLinks source, LongSupplier nanos) throws ApiException {
    LinkFilter filter =
        LinkFilter.of(new LinkFilter.WithImportedVisits(1), new LinkFilter.NotInTrash());
    long deadline = nanos.getAsLong() + IMPORTED_VISITS_TIME_LIMIT.toNanos();
    long visits = 0;
    LinkWalk walk = source.services().links().walk(filter).newestFirst();
    while (walk.hasNext() && nanos.getAsLong() - deadline < 0) {
      for (Link link : StoreFailures.orThrow(walk.next()).links()) {
        visits = YourlsLink.addClicks(visits, link.metadata().importedVisits());
      }
    }
    return visits;
  }

  YourlsFields asFields() {
    YourlsFields fields = new YourlsFields().add("total_links", links).add("total_clicks", clicks);
    return isExact ? fields : fields.add("estimated", true);
  }
}

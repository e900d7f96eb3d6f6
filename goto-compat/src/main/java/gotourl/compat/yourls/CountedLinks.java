package gotourl.compat.yourls;

import gotourl.api.Api;
import gotourl.api.endpoint.QueryPool;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.StoreFailures;
import gotourl.click.ClickStore.Count;
import gotourl.click.QueryBudget;
import gotourl.compat.ListedLinks;
import gotourl.link.Link;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.SearchRow;
import gotourl.link.service.LinkWalk;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/**
 * Reads a client's links together with their clicks. It omits the trash, aliases and previous
 * codes. Its methods block.
 */
record CountedLinks(Api.Services services) {
  /** The number of links that a scan covers in a cluster, which reads each link's clicks apart. */
  static final int MAX_CLUSTER_LINKS = 2_000;

  /** Runs a scan in the query pool. The scan is canceled if the client disconnects. */
  <T> T query(ApiRequest http, QueryPool.Query<T> scan) throws ApiException {
    return services
        .queries()
        .query(
            http,
            budget -> {
              budget.checkCancelled();
              return scan.run(budget);
            });
  }

  boolean isCluster() {
    return new ListedLinks(services).isCluster();
  }

  /**
   * Passes each link and its clicks to a consumer, which has the duties of a {@link
   * SearchRow.Visitor}. Returns false if a cluster has more than {@link #MAX_CLUSTER_LINKS} links,
   * so that the older ones were left out.
   */
  boolean scan(QueryBudget budget, ObjLongConsumer<SearchRow> consumer) throws ApiException {
    BiPredicate<SearchRow, Count> visitor =
        (link, visits) -> {
          consumer.accept(link, visits.total());
          return true;
        };
    LinkWalk walk =
        new ListedLinks(services).walkWithVisits(ListedLinks.FILTER, visitor).newestFirst();
    long decoded = 0;
    while (walk.hasNext() && !(isCluster() && decoded >= MAX_CLUSTER_LINKS)) {
      budget.checkCancelled();
      decoded += StoreFailures.orThrow(walk.next()).links().size();
    }
    return !walk.hasNext();
  }

  Page page(ListRequest request) throws ApiException {
    return StoreFailures.orThrow(services.links().list(request).join());
  }

  List<YourlsLink> show(List<Link> links) {
    Function<Link, Count> visits = new ListedLinks(services).visits(links);
    return links.stream()
        .map(link -> YourlsLink.of(link, visits.apply(link).total(), services.urls()))
        .toList();
  }
}

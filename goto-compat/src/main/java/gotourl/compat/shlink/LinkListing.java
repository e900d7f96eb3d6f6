package gotourl.compat.shlink;

import gotourl.api.Api.Services;
import gotourl.api.message.ApiException;
import gotourl.click.ClickStore.Count;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest.Order;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Lists short URLs. The default order comes from the store, so that the first pages are fast with
 * any number of links. For other orders, the matching links are sorted once per walk.
 */
final class LinkListing {
  static final ShlinkQuery.Ordering NEWEST_FIRST =
      new ShlinkQuery.Ordering(SortField.DATE_CREATED.label(), true);

  /**
   * The number of links after which a walk in the default order sorts the rest. If creation times
   * are shuffled, as after some imports, the store reads all of them for each page.
   */
  private static final int MAX_UNSORTED = 1_000;

  /** A cluster lists more links than this in the order of their addition, instead of by date. */
  private static final int MAX_SORTED_BY_DATE_IN_CLUSTER = 2_000;

  /** The number of links to read concurrently by their numbers. */
  private static final int MAX_READS = 32;

  private final LinkSearch search;
  private final DeferredSort rest = new DeferredSort();

  private LinkListing(LinkSearch search) {
    this.search = search;
  }

  static Listing open(ShlinkCall call, LinkSearch search, ShlinkQuery.Ordering order)
      throws ApiException {
    SortField field = SortField.named(order.field());
    if (order.equals(NEWEST_FIRST) && !call.isCluster()) {
      return new LinkListing(search).fromStore(search.count(call), Order.CREATED);
    }
    if (field == SortField.DATE_CREATED && call.isCluster()) {
      long total = search.count(call);
      if (total > MAX_SORTED_BY_DATE_IN_CLUSTER) {
        return new LinkListing(search)
            .fromStore(total, order.isDescending() ? Order.NEWEST : Order.OLDEST);
      }
    }
    return DeferredSort.withMemory(() -> sort(call, search, field, order.isDescending()));
  }

  private Listing fromStore(long total, Order order) {
    return new Listing(total, at(Cursor.start(order), 0), true, rest::close);
  }

  private Listing.Position at(Cursor cursor, long index) {
    return (call, limit) -> {
      if (cursor.order() == Order.CREATED && index >= MAX_UNSORTED) {
        LinkSearch following =
            search.keepingOnly(
                link -> cursor.precedes(link.created().toEpochMilli(), link.number()));
        Optional<Listing.Position> sorted =
            rest.at(call, index, () -> sort(call, following, SortField.DATE_CREATED, true));
        if (sorted.isPresent()) {
          return sorted.get().read(call, limit);
        }
      }
      Services services = call.services();
      LinkStore.Page page = search.page(call, cursor, limit);
      int size = page.links().size();
      return new Listing.Batch(
          size,
          () -> ShortUrlJson.of(page.links(), services),
          page.next().map(next -> at(next, index + size)).orElse(Listing.Position.END));
    };
  }

  private static Listing sort(
      ShlinkCall call, LinkSearch search, SortField field, boolean isDescending)
      throws ApiException {
    Services services = call.services();
    try (NumberSorter sorter = new NumberSorter(isDescending, NumberSorter.RUN_BYTES)) {
      search.forEachBatch(
          call,
          links -> {
            Map<Long, Count> visits =
                field.needsVisits() ? ShortUrlJson.visits(links, services) : Map.of();
            for (Link link : links) {
              sorter.add(
                  field.key(link, visits.getOrDefault(link.number(), Count.NONE)), link.number());
            }
          });
      SortedNumbers sorted =
          sorter.needsMerge() ? call.compute(_ -> sorter.finish()) : sorter.finish();
      Listing.Position first =
          sorted.position(0, MAX_READS, (numbers, own) -> load(numbers, search, own));
      return new Listing(sorted.size(), first, true, sorted::close);
    }
  }

  /** Reads the current version of each link, and leaves out those that no longer match. */
  private static Stream<?> load(long[] numbers, LinkSearch search, Services services) {
    return ShortUrlJson.of(
        services
            .links()
            .findAll(LongStream.of(numbers).boxed())
            .flatMap(found -> found.link().stream())
            .filter(search::matches)
            .toList(),
        services);
  }
}

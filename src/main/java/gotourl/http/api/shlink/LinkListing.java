package gotourl.http.api.shlink;

import gotourl.click.ClickStore.Count;
import gotourl.http.api.Api;
import gotourl.http.api.Api.Services;
import gotourl.http.api.message.ApiException;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkService;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest.Order;
import gotourl.memory.Footprint;
import gotourl.memory.MemoryBudget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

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

  /** The heap for all running sorts, which is enough for two. Further sorts wait. */
  private static final MemoryBudget SORTS =
      new MemoryBudget(Footprint.scaled(2 * NumberSorter.MAX_BYTES));

  private final LinkSearch search;
  private final ReentrantLock sorting = new ReentrantLock();

  /** The sorted links from {@link #sortedFrom} on, once they are needed. */
  private volatile @Nullable SortedNumbers sorted;

  private long sortedFrom;

  private LinkListing(LinkSearch search) {
    this.search = search;
  }

  static Listing open(ShlinkCall call, LinkSearch search, ShlinkQuery.Ordering order)
      throws ApiException {
    LinkListing links = new LinkListing(search);
    SortField field = SortField.named(order.field());
    if (order.equals(NEWEST_FIRST) && !call.isCluster()) {
      return links.listing(search.count(call), links.fromStore(Cursor.start(Order.CREATED), 0));
    }
    if (field == SortField.DATE_CREATED && call.isCluster()) {
      long total = search.count(call);
      if (total > MAX_SORTED_BY_DATE_IN_CLUSTER) {
        Order added = order.isDescending() ? Order.NEWEST : Order.OLDEST;
        return links.listing(total, links.fromStore(Cursor.start(added), 0));
      }
    }
    SortedNumbers all = sort(call, search, field, order.isDescending());
    links.sorted = all;
    return links.listing(all.size(), links.fromSorted(all, 0));
  }

  private Listing listing(long total, Listing.Position first) {
    return new Listing(
        total, first, true, () -> Optional.ofNullable(sorted).ifPresent(SortedNumbers::close));
  }

  private Listing.Position fromStore(Cursor cursor, long index) {
    return (call, limit) -> {
      if (cursor.order() == Order.CREATED && index >= MAX_UNSORTED) {
        SortedNumbers rest = sortRest(call, cursor, index);
        if (index >= sortedFrom) {
          return fromSorted(rest, index - sortedFrom).read(call, limit);
        }
      }
      Services services = call.services();
      LinkStore.Page page = search.page(call, cursor, limit);
      int size = page.links().size();
      return new Listing.Batch(
          size,
          () -> ShortUrlJson.of(page.links(), services),
          page.next().map(next -> fromStore(next, index + size)).orElse(Listing.Position.END));
    };
  }

  /** Sorts the links that follow a cursor, unless another page of the walk has done so. */
  private SortedNumbers sortRest(ShlinkCall call, Cursor cursor, long index) throws ApiException {
    sorting.lock();
    try {
      SortedNumbers rest = sorted;
      if (rest == null) {
        LinkSearch following =
            search.keepingOnly(
                link -> cursor.precedes(link.created().toEpochMilli(), link.number()));
        rest = sort(call, following, SortField.DATE_CREATED, true);
        sortedFrom = index;
        sorted = rest;
      }
      return rest;
    } finally {
      sorting.unlock();
    }
  }

  private Listing.Position fromSorted(SortedNumbers numbers, long index) {
    if (index >= numbers.size()) {
      return Listing.Position.END;
    }
    return (call, limit) -> {
      Services services = call.services();
      int size = Math.clamp(numbers.size() - index, 0, Math.min(limit, MAX_READS));
      return new Listing.Batch(
          size,
          () -> ShortUrlJson.of(load(services.links(), numbers.read(index, size)), services),
          fromSorted(numbers, index + size));
    };
  }

  /** Reads the current version of each link, and leaves out those that no longer match. */
  private List<Link> load(LinkService links, long[] numbers) {
    List<CompletableFuture<Optional<Link>>> reads =
        LongStream.of(numbers)
            .mapToObj(number -> links.find(number).toCompletableFuture())
            .toList();
    return reads.stream().flatMap(read -> read.join().stream()).filter(search::matches).toList();
  }

  private static SortedNumbers sort(
      ShlinkCall call, LinkSearch search, SortField field, boolean isDescending)
      throws ApiException {
    Services services = call.services();
    if (!SORTS.tryReserve(NumberSorter.MAX_BYTES, ListResponses.MAX_WAIT)) {
      throw new ApiException(Api.busy());
    }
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
      return sorter.needsMerge() ? call.compute(_ -> sorter.finish()) : sorter.finish();
    } finally {
      SORTS.release(NumberSorter.MAX_BYTES);
    }
  }
}

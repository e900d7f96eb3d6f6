package gotourl.compat.shlink;

import gotourl.api.Api.Services;
import gotourl.api.message.ApiException;
import gotourl.link.Cursor;
import gotourl.link.LinkStore;
import gotourl.link.ListRequest.Order;
import java.util.Optional;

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

  private final LinkSearch search;
  private final DeferredSort rest = new DeferredSort();

  private LinkListing(LinkSearch search) {
    this.search = search;
  }

  static Listing open(ShlinkCall call, LinkSearch search, ShlinkQuery.Ordering order, Paging paging)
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
    LinkSorter sorter = new LinkSorter(search.filter(), _ -> true, field, order.isDescending());
    return DeferredSort.withMemory(() -> sorter.sort(call, paging.end()));
  }

  private Listing fromStore(long total, Order order) {
    return new Listing(total, at(Cursor.start(order), 0), true, rest::close);
  }

  private Listing.Position at(Cursor cursor, long index) {
    return (call, limit) -> {
      if (cursor.order() == Order.CREATED && index >= MAX_UNSORTED) {
        LinkSorter following =
            new LinkSorter(
                search.filter(),
                link -> cursor.precedes(link.createdMillis(), link.number()),
                SortField.DATE_CREATED,
                true);
        Optional<Listing.Position> sorted = rest.at(call, index, () -> following.sort(call, limit));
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
}

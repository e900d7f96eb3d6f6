package gotourl.compat.yourls;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.StoreFailures;
import gotourl.compat.ListedLinks;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.ranking.ExpiringCache;
import java.util.List;
import java.util.Optional;

/**
 * Lists links by creation time, newest first, for the filter {@code last}. It remembers where a
 * request ended, so that a client that pages through all links reads each of them once.
 */
final class NewestListing implements YourlsListing {
  /** Skipping fewer links than this is cheap, so those pages always reflect the latest changes. */
  private static final int MIN_REMEMBERED_OFFSET = 1_000;

  /**
   * More links than this are skipped by ranking all links. If imports have shuffled the creation
   * times, each page of the store costs a scan too, but skips far fewer links.
   */
  private static final int MAX_SKIPPED_BY_PAGES = 5_000;

  /** A position in the links that pass a client's restrictions. */
  record Offset(LinkFilter restrictions, long links) {}

  private final ApiRequest http;
  private final CountedLinks source;
  private final ExpiringCache<Offset, Cursor> cursors;
  private final long start;
  private long offset;
  private Optional<Cursor> next;

  NewestListing(
      ApiRequest http, CountedLinks source, ExpiringCache<Offset, Cursor> cursors, long start) {
    this.http = http;
    this.source = source;
    this.cursors = cursors;
    this.start = start;
    Optional<Cursor> remembered = cursors.get(at(start));
    this.offset = remembered.isPresent() ? start : 0;
    this.next = Optional.of(remembered.orElse(Cursor.start(Order.CREATED)));
  }

  @Override
  public List<YourlsLink> next(long wanted) throws ApiException {
    if (start - offset > MAX_SKIPPED_BY_PAGES && !source.isCluster()) {
      next =
          new RankedListing(http, source, RankedListing.Score.NEWEST, start, RankedListing.WINDOW)
              .seek()
              .map(last -> new Cursor(Order.CREATED, last.link(), last.clicks()));
      offset = start;
    }
    while (offset < start && next.isPresent()) {
      // One query per page lets other queries take turns.
      var _ = source.query(http, _ -> read(Math.min(start - offset, ListRequest.MAX_LIMIT)));
    }
    List<Link> links = List.of();
    while (links.isEmpty() && next.isPresent()) {
      links = read(Math.min(wanted, ListRequest.MAX_LIMIT));
    }
    if (links.size() == wanted && offset >= MIN_REMEMBERED_OFFSET) {
      next.ifPresent(cursor -> cursors.put(at(offset), cursor));
    }
    return source.show(links);
  }

  private List<Link> read(long limit) throws ApiException {
    ListRequest request = new ListRequest(next.orElseThrow(), (int) limit, ListedLinks.FILTER);
    LinkStore.Listed listed = source.services().links().list(request).join();
    // A cluster that cannot sort the links in time lists them in the order they were added.
    LinkStore.Page page =
        offset == 0
                && listed instanceof Unlisted why
                && why.reason() == Unlisted.Reason.TIMEOUT
                && source.isCluster()
            ? source.page(request.from(Cursor.start(Order.NEWEST)))
            : StoreFailures.orThrow(listed);
    List<Link> links = page.links();
    offset += links.size();
    next = page.next();
    return links;
  }

  private Offset at(long links) {
    return new Offset(source.services().links().restrictions(), links);
  }
}

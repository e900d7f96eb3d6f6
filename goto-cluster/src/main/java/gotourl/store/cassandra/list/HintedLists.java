package gotourl.store.cassandra.list;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter.Overdue;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists overdue and crawlable links through {@link LinkHints}. All methods make blocking queries.
 */
public final class HintedLists {

  /** The time after which a partial page is returned. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  /** A server runs one cleanup at a time. The second scan allows for one that was abandoned. */
  private static final int MAX_PAUSED = 2;

  private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  private final LinkHints hints;
  private final Function<List<Long>, List<Link>> reader;

  /** Scans by the request for their next page, so that a cleanup reads each hint only once. */
  private final Cache<ListRequest, HintScan> paused =
      Caffeine.newBuilder().maximumSize(MAX_PAUSED).expireAfterWrite(MAX_PAUSE).build();

  /**
   * Creates the lists.
   *
   * @param reader returns the links of the entries that are not outdated, in the same order
   */
  public HintedLists(
      LinkHints hints, LinkDirectory directory, Function<List<Entry>, List<Link>> reader) {
    this.hints = hints;
    this.reader = reader.compose(directory::findAll);
  }

  /** Returns whether {@link #list} supports a request. */
  public static boolean supports(ListRequest request) {
    return overdue(request).isPresent()
        && !request.isCount()
        && request.from().order() != Order.CREATED;
  }

  private static Optional<Overdue> overdue(ListRequest request) {
    return request.filter().conditions().stream()
        .filter(Overdue.class::isInstance)
        .map(Overdue.class::cast)
        .findFirst();
  }

  /** Lists one page of overdue links, and stops early if {@code pending} is cancelled. */
  public Page list(ListRequest request, PendingPage pending) {
    HintScan resumed = paused.asMap().remove(request);
    HintScan scan = resumed == null ? start(overdue(request).orElseThrow()) : resumed;
    Page page = fill(scan, request, pending);
    page.next().ifPresent(next -> paused.put(request.from(next), scan));
    return page;
  }

  private HintScan start(Overdue overdue) {
    return HintScan.start(
        hints,
        reader,
        Map.of(
            LinkHints.TRASHED, overdue.trashedBefore(),
            LinkHints.EXPIRED, overdue.latestExpiredBefore()));
  }

  private static Page fill(HintScan scan, ListRequest request, PendingPage pending) {
    long begin = System.nanoTime();
    List<Link> found = new ArrayList<>();
    int bytes = 0;
    Optional<Cursor> next = Optional.of(request.from());
    while (next.isPresent()
        && !pending.isDone()
        && System.nanoTime() - begin < TIME_LIMIT.toNanos()) {
      Page candidates = scan.read(next.get());
      for (Link link : candidates.links().stream().filter(request.filter()::passes).toList()) {
        found.add(link);
        bytes += link.footprint();
        if (found.size() == request.limit() || bytes >= request.maxBytes()) {
          return new Page(
              found, Optional.of(HintScan.after(link.number(), request.from().order())));
        }
      }
      next = candidates.next();
    }
    return new Page(found, next);
  }

  /** Returns a domain's crawlable links, newest first. The stream is lazy and not thread-safe. */
  public Stream<Link> crawlable(int domain) {
    HintScan scan = HintScan.start(hints, reader, Map.of(LinkHints.crawlable(domain), Instant.MAX));
    return Stream.iterate(
            scan.read(Cursor.start(Order.NEWEST)),
            page -> page.next().isPresent(),
            page -> scan.read(page.next().orElseThrow()))
        .flatMap(page -> page.links().stream())
        .filter(link -> link.settings().crawlable());
  }
}

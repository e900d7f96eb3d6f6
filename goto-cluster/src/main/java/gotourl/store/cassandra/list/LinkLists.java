package gotourl.store.cassandra.list;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.list.CandidateSelector.Slice;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.table.DeletedCodes;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.VisitCounter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Lists links by number. The {@link CandidateSelector} supplies candidates from the {@link
 * LinkDirectory}, and each candidate is then checked against the full filter.
 */
public record LinkLists(
    LinkPartition links,
    LinkDirectory directory,
    CandidateSelector selector,
    VisitCounter visits,
    ClusterExecutor calls) {

  /** The number of links that are read concurrently. */
  public static final int MAX_READS = 64;

  /** The batch size for {@link #numbers}, which takes a few megabytes of heap. */
  private static final int NUMBERS_PER_READ = 8_192;

  /** The time limit after which a partial page is returned. */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  /** Lists one page in the order of link numbers. This method makes blocking queries. */
  public Page list(ListRequest request, PendingPage pending) {
    CandidateScan scan = selector.select(request.filter(), slice(request));
    return new PageBuilder(request, scan, pending).page().withExactSearch(scan.isExact());
  }

  private static Slice slice(ListRequest request) {
    Cursor from = request.from();
    int wanted = request.limit() + 1 + MAX_READS;
    return from.order() == Order.NEWEST
        ? new Slice(Order.NEWEST, 0, from.number(), wanted)
        : new Slice(Order.OLDEST, from.number(), Long.MAX_VALUE, wanted);
  }

  /** Starts a scan of all entries whose links may pass the filter, highest numbers first. */
  public CandidateScan candidates(LinkFilter filter) {
    return selector.select(
        filter, new Slice(Order.NEWEST, 0, Long.MAX_VALUE, ListRequest.MAX_LIMIT));
  }

  /** Returns whether {@link #candidates} would return the entries of all links. */
  boolean scansAll(LinkFilter filter) {
    return selector.selectsAll(filter);
  }

  /** Drops the entries of deleted links, and those which show that the filter rejects the link. */
  public List<Entry> mayPass(List<Entry> entries, LinkFilter filter) {
    return LinkDirectory.withKeys(entries).stream()
        .filter(entry -> filter.canPass(entry.key()) && filter.canPass(entry.number()))
        .filter(selector.isHiddenBy(filter).negate())
        .toList();
  }

  /** Reads the links of up to {@link #MAX_READS} entries, in order. Skips outdated entries. */
  public List<Link> read(List<Entry> entries) {
    List<CompletionStage<AsyncResultSet>> reads =
        entries.stream().map(entry -> links.start(entry.key())).toList();
    List<Link> found = new ArrayList<>();
    for (int i = 0; i < reads.size(); i++) {
      LinkKeyState state = links.await(reads.get(i));
      visits.updateCache(state);
      Link link = state.link();
      if (link != null && link.number() == entries.get(i).number()) {
        found.add(link);
      }
    }
    return found;
  }

  /** Splits entries or keys into batches whose links are read concurrently. */
  public static <T> List<List<T>> batches(List<T> all) {
    return all.stream().gather(Gatherers.windowFixed(MAX_READS)).toList();
  }

  public PendingPage page(PageCall call) {
    PendingPage pending = new PendingPage();
    var _ =
        calls
            .read(() -> call.list(pending))
            .whenComplete((page, failure) -> {
              if (failure == null) {
                pending.complete(page);
              } else if (failure instanceof UnreachableException
                  || failure.getCause() instanceof UnreachableException) {
                pending.complete(
                    new Unlisted(Unlisted.Reason.UNREACHABLE, CassandraSession.RETRY_AFTER));
              } else {
                pending.completeExceptionally(failure);
              }
            });
    return pending;
  }

  public interface PageCall {
    Listed list(PendingPage pending);
  }

  private final class PageBuilder {

    private final Order order;
    private final int maxBytes;
    private final LinkFilter filter;
    private final PendingPage pending;
    private final CandidateScan scan;
    private final long begin = System.nanoTime();
    private final List<Link> found = new ArrayList<>();

    /** The page size, which is reduced when the links reach the byte limit. */
    private int limit;

    private int bytes;

    PageBuilder(ListRequest request, CandidateScan scan, PendingPage pending) {
      order = request.from().order();
      limit = request.limit();
      maxBytes = request.maxBytes();
      filter = request.filter();
      this.pending = pending;
      this.scan = scan;
    }

    Page page() {
      while (!scan.isAtEnd() && !hasEnough() && !isOver()) {
        take(scan.next());
      }
      if (hasEnough()) {
        List<Link> links = List.copyOf(found.subList(0, limit));
        long last = links.getLast().number();
        return new Page(
            links, Optional.of(new Cursor(order, order == Order.NEWEST ? last : last + 1)));
      }
      return new Page(
          found,
          scan.isAtEnd() ? Optional.empty() : Optional.of(new Cursor(order, scan.position())));
    }

    /** Returns whether more than a page was found, which proves that there is a next page. */
    private boolean hasEnough() {
      return found.size() > limit;
    }

    private boolean isOver() {
      return pending.isDone() || System.nanoTime() - begin > TIMEOUT_NANOS;
    }

    /** Loads the links for these entries until the page is full. */
    private void take(List<Entry> all) {
      List<Entry> candidates = mayPass(all, filter);
      if (candidates.isEmpty() && all.size() >= MAX_READS) {
        scan.widen();
      }
      for (List<Entry> batch : batches(candidates)) {
        if (hasEnough()) {
          return;
        }
        read(batch).stream().filter(filter::passes).forEach(this::add);
      }
    }

    private void add(Link link) {
      if (!hasEnough()) {
        found.add(link);
        bytes += link.footprint();
        limit = bytes >= maxBytes ? Math.min(limit, found.size()) : limit;
      }
    }
  }

  /**
   * Returns the link numbers from {@code first} to {@code end - 1} that may be in use, in order.
   */
  public LongStream numbers(long first, long end) {
    Slice slice = new Slice(Order.OLDEST, first, end, NUMBERS_PER_READ);
    return Stream.iterate(
            selector.select(LinkFilter.ALL, slice), scan -> !scan.isAtEnd(), scan -> scan)
        .flatMap(scan -> LinkDirectory.withKeys(scan.next()).stream())
        .mapToLong(Entry::number);
  }

  public Optional<Link> find(long number) {
    return directory.find(number, key -> links.read(key).found());
  }

  public PendingPage history(LinkKey key) {
    return history(() -> links.read(key).found());
  }

  public PendingPage history(Link record) {
    return history(() -> Optional.of(record));
  }

  private PendingPage history(Supplier<Optional<Link>> record) {
    return page(_ ->
        new Page(
            record.get().map(link -> links.versions(link.key(), link.number())).orElseGet(List::of),
            Optional.empty()));
  }

  public PendingPage deletedHistory(DeletedCodes deleted, long number) {
    return page(_ -> new Page(deleted.versions(number), Optional.empty()));
  }

  public PendingPage earlier(Map<LinkKey, Integer> versions) {
    return page(pending -> {
      List<Link> found = new ArrayList<>();
      int bytes = 0;
      for (Map.Entry<LinkKey, Integer> each : versions.entrySet()) {
        if (pending.isDone() || bytes >= LinkStore.MAX_VERSIONS_BYTES) {
          break;
        }
        Optional<Link> version =
            links
                .read(each.getKey())
                .found()
                .flatMap(link -> links.findVersion(link, each.getValue()));
        version.ifPresent(found::add);
        bytes += version.map(Link::footprint).orElse(0);
      }
      return new Page(found, Optional.empty());
    });
  }
}

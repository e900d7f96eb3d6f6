package gotourl.store.cassandra;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.link.CreatedPage;
import gotourl.link.Link;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.store.cassandra.LinkDirectory.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lists links by creation time, which no table is sorted by. Each page considers every candidate in
 * the {@link LinkDirectory}, so their number is limited. A creation time never changes and is
 * cached, so that a link is read only the first time and when it is near the page.
 */
final class CreatedLists {

  /** The maximum number of candidates. Reading so many links takes a few seconds. */
  private static final int MAX_LINKS = 10_000;

  private static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  private static final Unlisted TOO_MANY =
      new Unlisted(Unlisted.Reason.TOO_MANY_TO_SORT, Duration.ZERO);

  private static final Unlisted TIMEOUT =
      new Unlisted(Unlisted.Reason.TIMEOUT, Duration.ofSeconds(1));

  private final LinkLists lists;
  private final LongSupplier size;

  /** Creation times in Unix milliseconds by link number. The cache takes up to 2 MB. */
  private final Cache<Long, Long> times = Caffeine.newBuilder().maximumSize(2L * MAX_LINKS).build();

  /**
   * Creates the lists.
   *
   * @param size returns the number of all links
   */
  CreatedLists(LinkLists lists, LongSupplier size) {
    this.lists = lists;
    this.size = size;
  }

  /** Lists one page with blocking queries, and stops early if {@code pending} is cancelled. */
  Listed list(ListRequest request, PendingPage pending) {
    if (lists.scansAll(request.filter()) && size.getAsLong() > MAX_LINKS) {
      return TOO_MANY;
    }
    long begin = System.nanoTime();
    BooleanSupplier isOver =
        () -> pending.isDone() || System.nanoTime() - begin > TIME_LIMIT.toNanos();
    List<Entry> candidates = new ArrayList<>();
    CandidateScan scan = lists.candidates(request.filter());
    while (!scan.isAtEnd()) {
      if (isOver.getAsBoolean()) {
        return TIMEOUT;
      }
      candidates.addAll(LinkLists.mayPass(scan.next(), request.filter()));
      if (candidates.size() > MAX_LINKS) {
        return TOO_MANY;
      }
    }
    Listed listed = page(request, candidates, isOver);
    return listed instanceof Page page ? page.withExactSearch(scan.isExact()) : listed;
  }

  private Listed page(ListRequest request, List<Entry> candidates, BooleanSupplier isOver) {
    Map<Long, Long> known = times.getAllPresent(candidates.stream().map(Entry::number).toList());
    // Links with unknown times come first. The others follow in page order, so most are never read.
    candidates.sort(
        Comparator.<Entry>comparingLong(entry -> known.getOrDefault(entry.number(), Long.MAX_VALUE))
            .thenComparingLong(Entry::number)
            .reversed());
    CreatedPage page = new CreatedPage(request);
    for (List<Entry> batch : LinkLists.batches(candidates)) {
      if (isOver.getAsBoolean()) {
        return TIMEOUT;
      }
      List<Entry> wanted = batch.stream().filter(entry -> mayBeOn(page, entry, known)).toList();
      for (Link link : lists.read(wanted)) {
        times.put(link.number(), link.created().toEpochMilli());
        page.offer(link);
      }
    }
    return page.page();
  }

  private static boolean mayBeOn(CreatedPage page, Entry entry, Map<Long, Long> times) {
    Long time = times.get(entry.number());
    return time == null || page.covers(time, entry.number());
  }
}

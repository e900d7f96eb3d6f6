package gotourl.store.cassandra.list;

import gotourl.link.CreatedPage;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.TextFilter;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Lists links by creation time. Following the {@link CreationIndex} is fast if many links pass the
 * filter, and sorting all its candidates is fast if few do. The two take turns filling one page.
 * Links are usually added in the order of their creation, so the first candidates fill it, and the
 * index only confirms that no other link belongs on it.
 */
public record CreatedLists(LinkLists lists) {

  private static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  /** The steps of sorting in each turn, which cost about as much as one step in the index. */
  private static final int SORT_STEPS = 3;

  /** The same for a search, which has to read every link that it meets in the index. */
  private static final int SEARCH_STEPS = 16;

  /** The rows per read of a bucket of the index. The minimum from each shard fills a usual page. */
  private static final int MIN_ROWS = 8;

  private static final int MAX_ROWS = 256;

  /** Lists one page with blocking queries, and stops early if {@code pending} is cancelled. */
  public Listed list(ListRequest request, PendingPage pending) {
    long begin = System.nanoTime();
    BooleanSupplier hasTime =
        () -> !pending.isDone() && System.nanoTime() - begin < TIME_LIMIT.toNanos();
    LinkFilter filter = request.filter();
    int steps = filter.has(TextFilter.class) ? SEARCH_STEPS : SORT_STEPS;
    CandidateScan scan = lists.scansAll(filter) ? null : lists.candidates(filter);
    CreatedPage page = new CreatedPage(request);
    IndexWalk walk = new IndexWalk(request, page);
    while (hasTime.getAsBoolean()) {
      for (int i = 0;
          scan != null && i < steps && hasTime.getAsBoolean() && !walk.isAboutToEnd();
          i++) {
        read(scan.next(), filter, page).forEach(page::offer);
        if (scan.isAtEnd()) {
          return page.page().withExactSearch(scan.isExact());
        }
      }
      if (!walk.step(scan == null ? Long.MAX_VALUE : scan.position())) {
        return page.page().withExactSearch(scan == null || scan.isExact());
      }
      if (scan == null && walk.isAmongHidden) {
        // The index needs a query to skip one link, while a step of sorting skips a thousand.
        scan = lists.candidates(filter);
        steps = 1;
      }
    }
    return new Unlisted(Unlisted.Reason.TIMEOUT, Duration.ofSeconds(1));
  }

  /** Reads the links lazily and in page order, so that a full page rules out the remaining ones. */
  private Stream<Link> read(List<Entry> entries, LinkFilter filter, CreatedPage page) {
    return lists.mayPass(entries, filter).stream()
        .sorted(
            Comparator.comparingLong(Entry::createdMillis)
                .thenComparingLong(Entry::number)
                .reversed())
        .filter(entry ->
            entry.createdMillis() == Entry.UNKNOWN_TIME
                || page.covers(entry.createdMillis(), entry.number()))
        .gather(Gatherers.windowFixed(LinkLists.MAX_READS))
        .flatMap(batch -> lists.read(batch).stream());
  }

  private final class IndexWalk {

    private final LinkFilter filter;
    private final CreatedPage page;
    private Cursor position;
    private Instant oldest = Instant.MIN;
    private int rows = MIN_ROWS;
    private boolean hasLookedUp;

    /** Whether the last step has met many trashed or archived links, and hardly any others. */
    private boolean isAmongHidden;

    IndexWalk(ListRequest request, CreatedPage page) {
      filter = request.filter();
      this.page = page;
      position = request.from();
      for (LinkFilter.Condition condition : filter.conditions()) {
        if (condition instanceof LinkFilter.CreatedBetween(Instant from, Instant until)) {
          oldest = from;
          if (until.isBefore(time()) && until.isAfter(Instant.EPOCH)) {
            position = new Cursor(Order.CREATED, Long.MAX_VALUE, until.toEpochMilli());
          }
        }
      }
    }

    private Instant time() {
      return Instant.ofEpochMilli(position.createdMillis());
    }

    /** Returns whether the page is full, and the last step has met only links that were sorted. */
    private boolean isConfirming() {
      return !hasLookedUp && page.page().next().isPresent();
    }

    /** Returns whether sorting should pause. It resumes if many newer links fail the filter. */
    boolean isAboutToEnd() {
      return isConfirming() && rows < MAX_ROWS;
    }

    /**
     * Reads the next batch. Returns false once the page is complete.
     *
     * @param sortedFrom the link number from which all candidates have been offered to the page
     */
    boolean step(long sortedFrom) {
      rows = isConfirming() ? Math.min(2 * rows, MAX_ROWS) : MIN_ROWS;
      CreationIndex.Batch batch = lists.directory().creations().after(position, rows).orElse(null);
      if (batch == null) {
        return false;
      }
      List<Long> unsorted =
          batch.links().stream()
              .filter(each ->
                  each.number() < sortedFrom && page.covers(each.createdMillis(), each.number()))
              .map(Cursor::number)
              .toList();
      List<Entry> entries =
          LinkLists.batches(unsorted).stream()
              .flatMap(numbers -> lists.directory().findAll(numbers).stream())
              .filter(lists.selector().hasLabelsOf(filter))
              .toList();
      read(entries, filter, page).forEach(page::offer);
      long hidden = entries.stream().filter(lists.selector().isHiddenBy(filter)).count();
      isAmongHidden = hidden > MIN_ROWS && hidden > 0.9 * entries.size();
      hasLookedUp = !unsorted.isEmpty();
      position = batch.end();
      return position.precedes(page.end().createdMillis(), page.end().number())
          && !time().isBefore(oldest);
    }
  }
}

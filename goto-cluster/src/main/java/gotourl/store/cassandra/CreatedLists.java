package gotourl.store.cassandra;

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
import gotourl.store.cassandra.LinkDirectory.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Lists links by creation time. Following the {@link CreationIndex} is fast if many links pass the
 * filter, and sorting all its candidates is fast if few do. The two take turns until one has the
 * page. Until the {@link DataUpgrade} is complete, only sorting works, and it has to read the
 * links.
 */
record CreatedLists(LinkLists lists, LongSupplier size, BooleanSupplier isIndexed) {

  private static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  /** Roughly how many links can be read within the time limit. */
  private static final int MAX_UNINDEXED = 10_000;

  private static final Unlisted TOO_MANY =
      new Unlisted(Unlisted.Reason.TOO_MANY_TO_SORT, Duration.ZERO);

  /** The steps of sorting in each turn, which cost about as much as one step in the index. */
  private static final int SORT_STEPS = 3;

  /** The same for a search, which has to read every link that it meets in the index. */
  private static final int SEARCH_STEPS = 16;

  /** Lists one page with blocking queries, and stops early if {@code pending} is cancelled. */
  Listed list(ListRequest request, PendingPage pending) {
    long begin = System.nanoTime();
    BooleanSupplier hasTime =
        () -> !pending.isDone() && System.nanoTime() - begin < TIME_LIMIT.toNanos();
    LinkFilter filter = request.filter();
    boolean follows = isIndexed.getAsBoolean();
    if (!follows && lists.scansAll(filter) && size.getAsLong() > MAX_UNINDEXED) {
      return TOO_MANY;
    }
    int steps = filter.has(TextFilter.class) ? SEARCH_STEPS : SORT_STEPS;
    CandidateScan scan = follows && lists.scansAll(filter) ? null : lists.candidates(filter);
    CreatedPage sorted = new CreatedPage(request);
    IndexWalk walk = new IndexWalk(request);
    while (hasTime.getAsBoolean()) {
      for (int i = 0; scan != null && i < steps && hasTime.getAsBoolean(); i++) {
        read(scan.next(), filter, sorted).forEach(sorted::offer);
        if (scan.isAtEnd()) {
          return sorted.page().withExactSearch(scan.isExact());
        }
      }
      if (follows && !walk.step()) {
        return walk.page.page();
      }
    }
    return size.getAsLong() > MAX_UNINDEXED
        ? TOO_MANY
        : new Unlisted(Unlisted.Reason.TIMEOUT, Duration.ofSeconds(1));
  }

  /** Reads the links lazily and in page order, so that a full page rules out the remaining ones. */
  private Stream<Link> read(List<Entry> entries, LinkFilter filter, CreatedPage page) {
    return LinkLists.mayPass(entries, filter).stream()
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

    IndexWalk(ListRequest request) {
      filter = request.filter();
      page = new CreatedPage(request);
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

    /** Reads the next batch. Returns false once the page is complete. */
    boolean step() {
      CreationIndex.Batch batch = lists.directory().creations().after(position).orElse(null);
      if (batch == null) {
        return false;
      }
      List<Entry> entries =
          LinkLists.batches(batch.numbers()).stream()
              .flatMap(numbers -> lists.directory().findAll(numbers).stream())
              .filter(lists.selector().hasLabelsOf(filter))
              .toList();
      read(entries, filter, page)
          .filter(link -> isAfter(link, position) && !isAfter(link, batch.end()))
          .forEach(page::offer);
      position = batch.end();
      return page.page().next().isEmpty() && !time().isBefore(oldest);
    }

    private static boolean isAfter(Link link, Cursor position) {
      return position.precedes(link.created().toEpochMilli(), link.number());
    }
  }
}

package gotourl.compat.shlink;

import gotourl.api.Api.Services;
import gotourl.api.message.ApiException;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.StatisticsQuery;
import gotourl.memory.Footprint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Lists and counts visits, newest first. */
final class VisitListing {
  /** The number of visits per query, which is the page size of Shlink's web client. */
  private static final int MAX_BATCH = 5_000;

  /** The number of visits per query when many small pages are skipped. */
  private static final int MIN_BATCH = 500;

  /** A query scans up to a month of clicks, so a longer walk is faster if it sorts the rest. */
  private static final int QUERIES_BEFORE_SORTING = 10;

  /** The most visits to sort, which take half a minute and a gigabyte of temporary files. */
  private static final int MAX_SORTED = 10_000_000;

  /** The room for sorted visits, which all walks share. A walk that finds none keeps querying. */
  private static final Semaphore SORT_ROOM = new Semaphore(MAX_SORTED);

  /** The heap for one visit with its cursor. Visits share most of their strings. */
  private static final int VISIT_BYTES = 5 * Footprint.OBJECT;

  /** The end of an open time range. Imported visits can be dated in the future. */
  private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

  private final ClickFilter filter;
  private final DeferredSort rest = new DeferredSort();

  // Guarded by this.
  private long total;
  private int reserved;

  VisitListing(ClickFilter filter) {
    this.filter = filter.between(clamp(filter.from()), clamp(filter.until()));
  }

  private static Instant clamp(Instant time) {
    return Instant.ofEpochSecond(Math.clamp(time.getEpochSecond(), 0, LATEST.getEpochSecond()));
  }

  static int batchBytes(Paging paging) {
    return batchSize(paging) * VISIT_BYTES;
  }

  private static int batchSize(Paging paging) {
    return Math.clamp(paging.size(), MIN_BATCH, MAX_BATCH);
  }

  Listing open(ShlinkCall call, Paging paging, Runnable releaseLinks) throws ApiException {
    long counted = count(call);
    synchronized (this) {
      total = counted;
    }
    return new Listing(
        counted,
        counted == 0
            ? Listing.Position.END
            : after(ClickCursor.START, 0, QUERIES_BEFORE_SORTING, batchSize(paging)),
        true,
        () -> {
          try (rest) {
            releaseLinks.run();
          } finally {
            releaseRoom();
          }
        });
  }

  private synchronized boolean tryReserveRoom() {
    if (reserved == 0 && total <= MAX_SORTED && SORT_ROOM.tryAcquire((int) total)) {
      reserved = (int) total;
    }
    return reserved > 0;
  }

  private synchronized void releaseRoom() {
    SORT_ROOM.release(reserved);
    reserved = 0;
  }

  private Listing.Position after(ClickCursor cursor, long index, int queriesLeft, int batchSize) {
    return (call, limit) -> {
      Optional<Listing.Position> sorted =
          queriesLeft > 0 || !tryReserveRoom()
              ? Optional.empty()
              : rest.at(call, index, () -> SortedVisits.sort(call, filter, cursor));
      if (sorted.isPresent()) {
        return sorted.get().read(call, limit);
      }
      Services services = call.services();
      int wanted = Math.min(limit, batchSize);
      List<ListedClick> clicks =
          call.compute(budget -> services.clicks().clicks().newest(filter, cursor, wanted, budget));
      return new Listing.Batch(
          clicks.size(),
          () -> VisitJson.of(clicks.stream().map(ListedClick::click).toList(), services),
          clicks.size() < wanted
              ? Listing.Position.END
              : after(clicks.getLast().cursor(), index + wanted, queriesLeft - 1, batchSize));
    };
  }

  long count(ShlinkCall call) throws ApiException {
    ClickStore clicks = call.services().clicks().clicks();
    Links links = filter.links();
    Instant from = filter.from();
    Instant until = filter.until();
    if (!from.isBefore(until) || (links instanceof LinkNumbers numbers && numbers.size() == 0)) {
      return 0;
    }
    boolean isOfOrphans = links instanceof LinkNumbers numbers && Orphan.isOrphan(numbers.get(0));
    if (from.equals(Instant.EPOCH) && until.equals(LATEST) && !isOfOrphans) {
      Count count = clicks.count(links);
      return switch (filter.audience()) {
        case ALL -> count.total();
        case PEOPLE -> count.people();
        case BOTS -> count.bots();
      };
    }
    var query = new StatisticsQuery(filter, Periods.one(from, until), Set.of(), 1);
    return call.compute(budget -> clicks.statistics(query, budget).clicks());
  }
}

package gotourl.http.api.shlink;

import gotourl.click.ClickCursor;
import gotourl.click.ClickFilter;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.StatisticsQuery;
import gotourl.http.api.Api.Services;
import gotourl.http.api.message.ApiException;
import gotourl.link.LinkSettings;
import gotourl.memory.Footprint;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Lists visits, newest first. */
final class VisitListing {
  /** The number of visits per query, which is the page size of Shlink's web client. */
  private static final int MAX_BATCH = 5_000;

  /** The heap for one visit with its cursor. Visits share most of their strings. */
  private static final int VISIT_BYTES = 5 * Footprint.OBJECT;

  /** The end of an open time range. Imported visits can be dated in the future. */
  private static final Instant LATEST = LinkSettings.MAX_TIME;

  private VisitListing() {}

  static int batchBytes(Paging paging) {
    return batchSize(paging) * VISIT_BYTES;
  }

  /** Has a minimum, so that skipping many small pages takes few queries. */
  private static int batchSize(Paging paging) {
    return Math.clamp(paging.size(), 500, MAX_BATCH);
  }

  static Listing open(ShlinkCall call, ClickFilter filter, Paging paging, Runnable release)
      throws ApiException {
    long total = count(call, filter);
    Listing.Position first =
        total == 0 ? Listing.Position.END : after(ClickCursor.START, filter, batchSize(paging));
    return new Listing(total, first, true, release);
  }

  private static Listing.Position after(ClickCursor cursor, ClickFilter filter, int batchSize) {
    return (call, limit) -> {
      Services services = call.services();
      int wanted = Math.min(limit, batchSize);
      List<ListedClick> clicks =
          call.compute(budget -> services.clicks().clicks().newest(filter, cursor, wanted, budget));
      return new Listing.Batch(
          clicks.size(),
          () -> VisitJson.of(clicks, services),
          clicks.size() < wanted
              ? Listing.Position.END
              : after(clicks.getLast().cursor(), filter, batchSize));
    };
  }

  static long count(ShlinkCall call, ClickFilter filter) throws ApiException {
    ClickStore clicks = call.services().clicks().clicks();
    Instant from = filter.from().isAfter(Instant.EPOCH) ? filter.from() : Instant.EPOCH;
    Instant until = filter.until().isBefore(LATEST) ? filter.until() : LATEST;
    if (!from.isBefore(until)
        || (filter.links() instanceof LinkNumbers numbers && numbers.size() == 0)) {
      return 0;
    }
    boolean isAllTime = from.equals(Instant.EPOCH) && until.equals(LATEST);
    boolean isOfOrphans =
        filter.links() instanceof LinkNumbers numbers && Orphan.isOrphan(numbers.get(0));
    if (isAllTime && !isOfOrphans) {
      Count count = clicks.count(filter.links());
      return switch (filter.audience()) {
        case ALL -> count.total();
        case PEOPLE -> count.people();
        case BOTS -> count.bots();
      };
    }
    StatisticsQuery query = new StatisticsQuery(filter, Periods.one(from, until), Set.of(), 1);
    return call.compute(budget -> clicks.statistics(query, budget).clicks());
  }
}

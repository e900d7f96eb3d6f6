package gotourl.link.service;

import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.PrimaryCode;
import gotourl.link.LinkStore.Listed;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Total;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.TextFilter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Counts the rows of a {@link LinkService#search}. Its methods block.
 *
 * @param searches receives each store search as it starts, so that the caller can cancel it
 */
public record LinkCount(LinkService links, Consumer<PendingPage> searches) {

  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  /** Returns a page that has only a total, or the failure. */
  public Listed of(LinkFilter filter) {
    if (!filter.has(PrimaryCode.class)) {
      return filter.has(TextFilter.class) || links.countsHiddenAliases()
          ? withMatchingCodes(filter)
          : stored(filter);
    }
    // The stores have counters for tags, and a cluster also for totals. They include all codes.
    LinkFilter records = filter.without(PrimaryCode.class);
    LinkFilter restricted = records.and(links.restrictions());
    Optional<Long> count =
        (restricted.isCountedByTotals() && !links.isLocal()) || restricted.countedTag().isPresent()
            ? exact(records.and(LinkFilter.OTHER_CODES))
                .flatMap(others -> exact(records).map(all -> Math.max(0, all - others)))
            : Optional.empty();
    return count.isPresent() ? Page.of(new Total(count.get(), true)) : stored(filter);
  }

  /**
   * Reads the matching aliases and previous codes, which may be hidden or have outdated targets.
   */
  private Listed withMatchingCodes(LinkFilter filter) {
    Listed listed = of(filter.and(LinkFilter.PRIMARY_CODES));
    if (!(listed instanceof Page page)) {
      return listed;
    }
    Total primary = page.total().orElseThrow();
    AtomicLong count = new AtomicLong(primary.links());
    LinkWalk walk =
        new LinkWalk(links::search, filter.and(LinkFilter.OTHER_CODES))
            .withOtherCodes()
            .watchedBy(searches);
    Optional<Unlisted> failure = walk.forEach(TIME_LIMIT, _ -> count.incrementAndGet());
    return failure.isPresent()
        ? failure.get()
        : Page.of(new Total(count.get(), primary.isExact() && !walk.hasNext()));
  }

  private Optional<Long> exact(LinkFilter filter) {
    return stored(filter) instanceof Page page
        ? page.total().filter(Total::isExact).map(Total::links)
        : Optional.empty();
  }

  private Listed stored(LinkFilter filter) {
    PendingPage pending = links.list(ListRequest.count(filter));
    searches.accept(pending);
    return pending.join();
  }
}

package gotourl.compat;

import gotourl.api.Api.Services;
import gotourl.click.ClickStore.Count;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.SearchRow;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.service.LinkWalk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Reads a client's links and their visits, which include imported ones. A single server has the
 * clicks in memory, while a cluster reads them with one batch of queries for many links.
 */
public record ListedLinks(Services services) {
  /** Leaves out the trash, aliases and previous codes, which neither Shlink nor YOURLS has. */
  public static final LinkFilter FILTER =
      LinkFilter.of(new LinkFilter.NotInTrash()).and(LinkFilter.PRIMARY_CODES);

  /** The number of rows after which a page ends, so that other searches get their turn. */
  private static final int PAGE_ROWS = 1 << 16;

  /** Returns whether the server is part of a cluster, where reading many links is slow. */
  public boolean isCluster() {
    return services.clicks().clicks().hasGroups();
  }

  /** Starts a walk that passes each matching link to a visitor. */
  public LinkWalk walk(LinkFilter filter, SearchRow.Visitor visitor) {
    AtomicLong rows = new AtomicLong();
    return services
        .links()
        .walk(filter, row -> visitor.visit(row) && rows.incrementAndGet() % PAGE_ROWS != 0);
  }

  /** Works like {@link #walk}, and passes on the visits of each link too. */
  public LinkWalk walkWithVisits(LinkFilter filter, BiPredicate<SearchRow, Count> visitor) {
    LinkClicks clicks = services.clicks();
    if (!isCluster()) {
      return walk(
          filter, row -> visitor.test(row, withImported(clicks.count(row), row.importedVisits())));
    }
    Map<Long, Count> batch = new HashMap<>();
    return walk(filter, row -> visitor.test(row, batch.getOrDefault(row.number(), Count.NONE)))
        .preparedBy(links -> {
          batch.clear();
          Function<Link, Count> visits = visits(links);
          links.forEach(link -> batch.put(link.number(), visits.apply(link)));
        });
  }

  /** Returns the visits of these links. This blocks. */
  public Function<Link, Count> visits(List<Link> links) {
    LinkClicks clicks = services.clicks();
    Map<Long, LinkClicks.Total> batch = isCluster() ? clicks.totals(links) : Map.of();
    return link -> {
      LinkClicks.Total total = batch.get(link.number());
      Count recorded = total == null ? clicks.count(link) : total.count();
      return withImported(recorded, link.metadata().importedVisits());
    };
  }

  /** Adds imported visits, which do not count as bots. The total cannot overflow. */
  public static Count withImported(Count recorded, long imported) {
    long added = Math.min(imported, Long.MAX_VALUE - recorded.total());
    return new Count(recorded.total() + added, recorded.bots());
  }
}

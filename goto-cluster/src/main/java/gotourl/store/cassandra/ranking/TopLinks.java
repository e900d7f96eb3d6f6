package gotourl.store.cassandra.ranking;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.util.Objects.requireNonNull;

import gotourl.click.Aggregates;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.StatisticsQuery;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.OfDomain;
import gotourl.link.LinkFilter.Tagged;
import gotourl.link.TagName;
import gotourl.link.ranking.ExpiringCache;
import gotourl.link.ranking.LinkClicks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Finds the most clicked links in a cluster's daily aggregates, which know only the top links of
 * each day. Thread-safe.
 */
final class TopLinks {

  /** The maximum number of links returned. Half are from recent days, and half from earlier. */
  private static final int MAX_LINKS = 2 * StatisticsQuery.MAX_TOP;

  /** The maximum number of aggregates per query. Each one adds a row per day and server. */
  private static final int MAX_GROUPS = 5;

  private static final int RECENT_DAYS = 7;
  private static final int HISTORY_DAYS = 3 * 365;

  /** Earlier days take long to read, and change only when clicks are imported. */
  private static final Duration HISTORY_TTL = Duration.ofMinutes(10);

  /** The number of cached groups. Each takes about 25 KB. */
  private static final int MAX_CACHED = 32;

  private record Range(Links group, Instant from, Instant until) {}

  private final ClickStore clicks;
  private final ExpiringCache<Range, List<Long>> history;

  TopLinks(ClickStore clicks, LongSupplier nanos) {
    this.clicks = clicks;
    this.history = new ExpiringCache<>(MAX_CACHED, HISTORY_TTL, nanos);
  }

  /** Returns the numbers of much-clicked links. Not all of them still exist. */
  LinkNumbers find(List<Links> groups, Instant now, QueryBudget budget) {
    // Whole days make all servers read the same aggregates, and so find the same links.
    Instant tomorrow = now.truncatedTo(DAYS).plus(1, DAYS);
    Instant recent = tomorrow.minus(RECENT_DAYS, DAYS);
    Instant oldest = tomorrow.minus(HISTORY_DAYS, DAYS);
    int perRange = MAX_LINKS / (2 * groups.size());
    LinkNumbers.Builder found = new LinkNumbers.Builder();
    for (Links group : groups) {
      read(new Range(group, recent, tomorrow), budget).stream().limit(perRange).forEach(found::add);
      cached(new Range(group, oldest, recent), budget).stream().limit(perRange).forEach(found::add);
    }
    return found.build();
  }

  /**
   * Returns the aggregates to read. The one of all links is always among them, because a tag's
   * aggregate lacks the clicks from before a link got the tag.
   */
  static List<Links> groups(LinkFilter filter, LinkClicks totals) {
    Stream<Aggregates> tags =
        filter.conditions().stream()
            .flatMap(each -> each instanceof Tagged tagged ? tagged.names().stream() : Stream.of())
            .sorted(TagName.ORDER)
            .map(totals::aggregates);
    Stream<Aggregates> domains =
        filter.conditions().stream()
            .flatMap(each -> each instanceof OfDomain of ? of.domains().stream() : Stream.of())
            .sorted()
            .map(domain -> Aggregates.of(LinkGroup.ofDomain(domain)));
    return Stream.<Links>concat(Stream.of(Links.All.ALL), Stream.concat(tags, domains))
        .distinct()
        .limit(MAX_GROUPS)
        .toList();
  }

  private List<Long> cached(Range range, QueryBudget budget) {
    return history
        .get(range)
        .orElseGet(() -> {
          List<Long> links = read(range, budget);
          history.put(range, links);
          return links;
        });
  }

  /** Returns the top links of a range, most clicked first. */
  private List<Long> read(Range range, QueryBudget budget) {
    StatisticsQuery query =
        new StatisticsQuery(
            ClickFilter.of(range.group).by(Audience.PEOPLE),
            Periods.one(range.from, range.until),
            Set.of(Dimension.LINK),
            StatisticsQuery.MAX_TOP);
    return requireNonNull(clicks.statistics(query, budget).by().get(Dimension.LINK))
        .values()
        .stream()
        .map(link -> Long.parseLong(link.value()))
        .toList();
  }
}

package gotourl.store.cassandra.ranking;

import gotourl.click.QueryBudget;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.InState;
import gotourl.link.PendingPage;
import gotourl.link.ranking.ExpiringCache;
import gotourl.link.ranking.LinkClicks;
import gotourl.link.ranking.LinkRanking;
import gotourl.link.ranking.LinkRanking.Outcome;
import gotourl.link.ranking.LinkRanking.Refused;
import gotourl.link.ranking.RankCursor;
import gotourl.link.ranking.RankCursor.Measure;
import gotourl.link.ranking.Ranking;
import gotourl.link.service.LinkService;
import gotourl.store.cassandra.ranking.MatchingLinks.SearchFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Lists links by clicks or visits in a cluster, which has no table of all totals because keeping
 * one would cost a write per click. Thread-safe.
 *
 * <p>If few links match the filter, all of them are counted, and the order matches {@link
 * LinkRanking}. Otherwise only the {@link TopLinks} and the links with the most imported visits are
 * counted, and all others follow, newest first. A cursor holds only a position, so any server can
 * continue a list.
 */
public final class ClusterRanking implements Ranking {
  /** The time after which a partial page is returned. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(1);

  /** How long an order is reused, so that paging and polling do not count all links again. */
  static final Duration CACHE_TTL = Duration.ofSeconds(5);

  /** The number of cached orders. Each takes up to 250 KB. */
  private static final int MAX_CACHED = 16;

  /** An exact order of up to this many links costs about as much as a page, and is not cached. */
  static final int MAX_UNCACHED = 256;

  private record CacheKey(Measure measure, List<Object> conditions) {

    static CacheKey of(Measure measure, LinkFilter filter) {
      // A state condition also holds the time of its request.
      return new CacheKey(
          measure,
          filter.conditions().stream()
              .<Object>map(each -> each instanceof InState state ? state.states() : each)
              .toList());
    }
  }

  private final LinkClicks totals;
  private final LongSupplier nanos;
  private final TopLinks top;
  private final ExpiringCache<CacheKey, RankedLinks> cache;

  /** Creates a ranking. {@code nanos} is a monotonic clock. */
  public ClusterRanking(LinkClicks totals, LongSupplier nanos) {
    this.totals = totals;
    this.nanos = nanos;
    this.top = new TopLinks(totals.clicks(), nanos);
    this.cache = new ExpiringCache<>(MAX_CACHED, CACHE_TTL, nanos);
  }

  @Override
  public Outcome list(
      LinkService accessible,
      LinkFilter filter,
      RankCursor from,
      int limit,
      QueryBudget budget,
      Consumer<PendingPage> searches) {
    MatchingLinks matching =
        new MatchingLinks(totals, filter.and(accessible.restrictions()), searches);
    try {
      RankedLinks ranked = cachedOrder(matching, from.measure(), budget);
      long deadline = nanos.getAsLong() + TIME_LIMIT.toNanos();
      return new RankedPageBuilder(
              matching, ranked, from, limit, () -> nanos.getAsLong() - deadline > 0)
          .build();
    } catch (SearchFailedException e) {
      return new Refused(e.why);
    }
  }

  private RankedLinks cachedOrder(MatchingLinks matching, Measure measure, QueryBudget budget)
      throws SearchFailedException {
    CacheKey key = CacheKey.of(measure, matching.filter());
    Optional<RankedLinks> cached = cache.get(key);
    if (cached.isPresent()) {
      return cached.get();
    }
    RankedLinks ranked = order(matching, measure, budget);
    if (!ranked.isExact() || ranked.candidates().size() > MAX_UNCACHED) {
      cache.put(key, ranked);
    }
    return ranked;
  }

  private RankedLinks order(MatchingLinks matching, Measure measure, QueryBudget budget)
      throws SearchFailedException {
    RankCandidates candidates = new RankCandidates(matching, totals, nanos);
    boolean isExact = candidates.tryAddAll();
    if (!isExact) {
      candidates.add(
          top.find(
              TopLinks.groups(matching.filter(), totals), totals.links().states().at(), budget));
      if (measure == Measure.VISITS) {
        candidates.addMostImported();
      }
    }
    return RankedLinks.of(candidates, isExact, measure, totals.clicks());
  }
}

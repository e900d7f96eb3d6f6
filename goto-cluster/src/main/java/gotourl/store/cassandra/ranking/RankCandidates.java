package gotourl.store.cassandra.ranking;

import gotourl.click.LinkNumbers;
import gotourl.link.Cursor;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.WithImportedVisits;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.ranking.LinkClicks;
import gotourl.store.cassandra.ranking.MatchingLinks.SearchFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Collects the links that a {@link ClusterRanking} sorts by their counts. Not thread-safe. */
final class RankCandidates {

  /** The maximum number of links that are all ranked. Each takes about three reads. */
  static final int MAX_EXACT = 2_000;

  /** The maximum number of links that are chosen for their imported visits. */
  static final int MAX_IMPORTED = 1_000;

  /** The time after which a search requests no further page. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

  private final Map<Long, RankCandidate> found = new HashMap<>();
  private final MatchingLinks matching;
  private final LinkClicks totals;
  private final LongSupplier nanos;
  private boolean isSearchExact = true;

  RankCandidates(MatchingLinks matching, LinkClicks totals, LongSupplier nanos) {
    this.matching = matching;
    this.totals = totals;
    this.nanos = nanos;
  }

  Collection<RankCandidate> found() {
    return found.values();
  }

  boolean isSearchExact() {
    return isSearchExact;
  }

  /** Adds all matching links if there are few enough, and returns whether it did. */
  boolean tryAddAll() throws SearchFailedException {
    if (totals.links().minCount(matching.filter()) > MAX_EXACT) {
      return false;
    }
    Search all = search(LinkFilter.ALL, MAX_EXACT, nanos.getAsLong());
    // The newest of many links say little about the top, and differ from one request to the next.
    if (all.links.size() <= MAX_EXACT) {
      all.links.forEach(this::add);
    }
    return all.isComplete;
  }

  /** Adds the matching links that have or had one of these numbers. */
  void add(LinkNumbers numbers) {
    matching.find(numbers.stream().boxed()).forEach(link -> add(RankCandidate.of(link, totals)));
  }

  /** Adds the links with the most imported visits, by lowering a threshold until enough pass it. */
  void addMostImported() throws SearchFailedException {
    long begin = nanos.getAsLong();
    if (search(LinkFilter.of(new WithImportedVisits(1)), 0, begin).isComplete) {
      return; // No link has any.
    }
    for (long min : WithImportedVisits.THRESHOLDS.reversed()) {
      Search above = search(LinkFilter.of(new WithImportedVisits(min)), MAX_IMPORTED, begin);
      above.links.forEach(this::add);
      if (!above.isComplete) {
        return;
      }
    }
  }

  private void add(RankCandidate candidate) {
    found.put(candidate.number(), candidate);
  }

  private record Search(List<RankCandidate> links, boolean isComplete) {}

  /** Lists links, newest first, until it has found more than {@code max} or runs out of time. */
  private Search search(LinkFilter also, int max, long begin) throws SearchFailedException {
    List<RankCandidate> links = new ArrayList<>();
    Optional<Cursor> next = Optional.of(Cursor.start(Order.NEWEST));
    while (next.isPresent()
        && links.size() <= max
        && nanos.getAsLong() - begin <= TIME_LIMIT.toNanos()) {
      int limit = Math.min(max + 1 - links.size(), ListRequest.MAX_LIMIT);
      Page page = matching.list(also, next.get(), limit);
      page.links().forEach(link -> links.add(RankCandidate.of(link, totals)));
      isSearchExact &= page.isSearchExact();
      next = page.next();
    }
    return new Search(links, next.isEmpty() && links.size() <= max);
  }
}

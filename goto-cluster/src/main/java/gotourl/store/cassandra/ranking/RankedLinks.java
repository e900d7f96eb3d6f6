package gotourl.store.cassandra.ranking;

import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Rank;
import gotourl.click.LinkNumbers;
import gotourl.link.ranking.LinkRanking;
import gotourl.link.ranking.RankCursor.Measure;
import java.util.Collection;
import java.util.List;

/**
 * The order of some links at one point in time.
 *
 * @param entries the candidates with a count above 0, highest first
 * @param candidates the numbers of all links that were counted
 * @param isExact whether every matching link was counted
 * @param isSearchExact false if older links were searched only by their words
 */
record RankedLinks(
    List<Rank> entries, LinkNumbers candidates, boolean isExact, boolean isSearchExact) {

  static RankedLinks of(RankCandidates found, boolean isExact, Measure measure, ClickStore clicks) {
    Collection<RankCandidate> candidates = found.found();
    return new RankedLinks(
        RankCandidate.ranks(candidates, measure, clicks).values().stream()
            .sorted(LinkRanking.ORDER)
            .toList(),
        LinkNumbers.of(candidates.stream().mapToLong(RankCandidate::number).toArray()),
        isExact,
        found.isSearchExact());
  }

  List<Rank> after(Rank position) {
    return entries.stream()
        .dropWhile(entry -> LinkRanking.ORDER.compare(entry, position) <= 0)
        .toList();
  }

  /** Returns the link numbers of the entries. */
  LinkNumbers numbers() {
    return LinkNumbers.of(entries.stream().mapToLong(Rank::link).toArray());
  }
}

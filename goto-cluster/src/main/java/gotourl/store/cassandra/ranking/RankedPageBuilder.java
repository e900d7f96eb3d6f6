package gotourl.store.cassandra.ranking;

import gotourl.click.ClickStore.Rank;
import gotourl.click.LinkNumbers;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.WithNumber;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest.Order;
import gotourl.link.ranking.LinkRanking;
import gotourl.link.ranking.LinkRanking.FoundLinks;
import gotourl.link.ranking.LinkRanking.Ranked;
import gotourl.link.ranking.RankCursor;
import gotourl.link.service.LinkService;
import gotourl.store.cassandra.ranking.MatchingLinks.SearchFailedException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Builds one page of a {@link ClusterRanking}: first the {@link RankedLinks}, and then all other
 * links, newest first.
 *
 * <p>The ranked links may be a few seconds old, and the previous page may have come from a server
 * with newer ones. The links of a page are therefore counted again, and those that now rank before
 * the start of the page are left out, so that none appears twice.
 */
final class RankedPageBuilder {

  private final MatchingLinks matching;
  private final RankedLinks ranked;
  private final RankCursor from;
  private final BooleanSupplier isOver;
  private final FoundLinks found;

  /** The current ranks of the links that were read, by link number. */
  private final Map<Long, Rank> current = new HashMap<>();

  /** The position after the last link that was read. */
  private RankCursor at;

  /** Prepares a page, which ends early once {@code isOver} returns true. */
  RankedPageBuilder(
      MatchingLinks matching,
      RankedLinks ranked,
      RankCursor from,
      int limit,
      BooleanSupplier isOver) {
    this.matching = matching;
    this.ranked = ranked;
    this.from = from;
    this.isOver = isOver;
    this.found = new FoundLinks(limit);
    this.at = from;
  }

  Ranked build() throws SearchFailedException {
    if (!from.isUnclicked()) {
      addRanked();
    }
    boolean isLast = !found.isFull() && addOthers();
    List<Link> links =
        found.links.stream().sorted(Comparator.comparing(this::rank, LinkRanking.ORDER)).toList();
    return new Ranked(
        links,
        isLast ? Optional.empty() : Optional.of(at),
        ranked.isExact(),
        ranked.isSearchExact());
  }

  private void addRanked() {
    List<Rank> rest = ranked.after(from.rank());
    while (!rest.isEmpty() && !found.isFull()) {
      int size = Math.min(rest.size(), Math.min(found.remaining(), LinkService.MAX_LOOKUPS));
      addRanked(rest.subList(0, size));
      rest = rest.subList(size, rest.size());
    }
    if (!found.isFull()) {
      at = from.unclicked(Cursor.start(Order.NEWEST));
    }
  }

  private void addRanked(List<Rank> batch) {
    Map<Long, Link> links =
        count(matching.find(batch.stream().map(Rank::link)).toList()).stream()
            .collect(Collectors.toMap(Link::number, link -> link, (first, _) -> first));
    for (Rank entry : batch) {
      at = at.after(entry);
      // A link that was renamed meanwhile has a new number, and is listed with the others.
      Link link = links.get(entry.link());
      if (link != null && offer(link)) {
        return;
      }
    }
  }

  /** Adds the links that are not ranked, and returns whether it reached the last one. */
  private boolean addOthers() throws SearchFailedException {
    LinkNumbers listed = ranked.numbers();
    LinkFilter others = LinkFilter.of(new WithNumber(number -> !listed.has(number)));
    do {
      Page page = matching.list(others, at.cursor(), found.remaining());
      for (Link link : count(page.links())) {
        at = at.unclicked(new Cursor(Order.NEWEST, link.number()));
        if (offer(link)) {
          return page.next().isEmpty() && link.equals(page.links().getLast());
        }
      }
      if (page.next().isEmpty()) {
        return true;
      }
      at = at.unclicked(page.next().get());
    } while (!isOver.getAsBoolean());
    return false;
  }

  /** Looks up the current ranks of the candidates among these links, and returns the links. */
  private List<Link> count(List<Link> links) {
    List<RankCandidate> candidates =
        links.stream()
            .filter(link -> ranked.candidates().has(link.number()))
            .map(link -> RankCandidate.of(link, matching.totals()))
            .toList();
    current.putAll(RankCandidate.ranks(candidates, from.measure(), matching.totals().clicks()));
    return links;
  }

  /** Adds a link unless it belongs on an earlier page, and returns whether the page is full. */
  private boolean offer(Link link) {
    if (LinkRanking.ORDER.compare(rank(link), from.rank()) > 0) {
      found.add(link);
    }
    return found.isFull();
  }

  private Rank rank(Link link) {
    return current.getOrDefault(link.number(), new Rank(0, link.number()));
  }
}

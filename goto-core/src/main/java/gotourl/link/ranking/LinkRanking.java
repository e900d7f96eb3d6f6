package gotourl.link.ranking;

import gotourl.click.ClickStore.Rank;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Condition;
import gotourl.link.LinkFilter.Not;
import gotourl.link.LinkFilter.WithEarlierVisits;
import gotourl.link.LinkFilter.WithSeveralCodes;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.link.SearchRow;
import gotourl.link.ranking.RankCursor.Measure;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWalk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Lists links by non-bot clicks, most clicked first, followed by unclicked links, newest first. A
 * link is ranked by the sum of all its codes. Clicks that arrive during paging can move a link to
 * an earlier page, so a client may miss a link but never sees one twice.
 *
 * <p>The click store's ranking knows nothing about imports or code changes, so the links that have
 * such earlier visits are ranked from their rows. For all others, the top of that ranking usually
 * fills the page. If it does not, as with a rare tag, their rows are ranked too.
 */
public final class LinkRanking {
  /** Orders ranking entries by click count, highest first. Ties go to the newer link. */
  public static final Comparator<Rank> ORDER =
      Comparator.comparingLong(Rank::clicks).thenComparingLong(Rank::link).reversed();

  /**
   * The number of entries that are read from the click store's ranking. It exceeds the page size,
   * because some links turn out to be filtered out or deleted.
   */
  private static final int MIN_RANKS = 256;

  public sealed interface Outcome {}

  /**
   * A page of links.
   *
   * @param next empty on the last page
   * @param isExact false if only the top links are sorted, and the others follow newest first
   * @param isSearchExact false if older links were searched only by their words
   */
  public record Ranked(
      List<Link> links, Optional<RankCursor> next, boolean isExact, boolean isSearchExact)
      implements Outcome {

    Ranked(List<Link> links, Optional<RankCursor> next) {
      this(links, next, true, true);
    }
  }

  public record Refused(Unlisted why) implements Outcome {}

  private final LinkService accessible;
  private final LinkClicks totals;

  public LinkRanking(LinkService accessible, LinkClicks totals) {
    this.accessible = accessible;
    this.totals = totals;
  }

  /**
   * Lists one page of links. This method blocks and is CPU-intensive.
   *
   * @param searches receives each store search as it starts, so that the caller can cancel it
   */
  public Outcome list(
      LinkFilter filter, RankCursor from, int limit, Consumer<PendingPage> searches) {
    TopRanks top = new TopRanks(from.rank(), limit);
    Selection selection = new Selection(from.measure(), top, searches);
    Optional<Unlisted> failure =
        from.isUnclicked()
            ? selection.offerUpTo(from.rank(), filter, from.cursor())
            : selection.offerClicked(filter, from.rank(), Math.max(MIN_RANKS, 2 * limit));
    if (failure.isPresent()) {
      return new Refused(failure.get());
    }
    FoundLinks found = new FoundLinks(limit);
    Set<Long> seen = new HashSet<>();
    for (Rank rank : top.ranks()) {
      // A link that has changed during the search may have been ranked twice.
      if (seen.add(rank.link())) {
        link(rank.link(), filter).ifPresent(found::add);
      }
      if (found.isFull() || top.endsAt(rank)) {
        return new Ranked(found.links, Optional.of(from.after(rank)));
      }
    }
    return new Ranked(found.links, Optional.empty());
  }

  /** Returns the current version of a link, if it belongs on the list. */
  private Optional<Link> link(long number, LinkFilter filter) {
    return totals
        .links()
        .find(number)
        .filter(link -> link.number() == number && link.isCurrentCode())
        .filter(link -> filter.passes(link) && accessible.canAccess(link));
  }

  /** Offers links to the top ranks. Its methods block, and return the failure if there is one. */
  private final class Selection {
    private final Measure measure;
    private final TopRanks top;
    private final Consumer<PendingPage> searches;

    Selection(Measure measure, TopRanks top, Consumer<PendingPage> searches) {
      this.measure = measure;
      this.top = top;
      this.searches = searches;
    }

    Optional<Unlisted> offerClicked(LinkFilter filter, Rank after, int count) {
      Condition earlier =
          measure == Measure.VISITS ? new WithEarlierVisits() : new WithSeveralCodes();
      Cursor start = Cursor.start(Order.NEWEST);
      Optional<Unlisted> failure = offerUpTo(after, filter.and(LinkFilter.of(earlier)), start);
      if (failure.isPresent()) {
        return failure;
      }
      LinkFilter others = filter.and(LinkFilter.of(new Not(earlier)));
      List<Rank> clicked = totals.clicks().ranking(after, count);
      for (Rank rank : clicked) {
        if (top.wants(rank.clicks(), rank.link()) && link(rank.link(), others).isPresent()) {
          top.offer(rank.clicks(), rank.link());
        }
      }
      Rank highest = clicked.size() < count ? new Rank(0, Long.MAX_VALUE) : clicked.getLast();
      return offerUpTo(highest, others, start);
    }

    /**
     * Offers the links that pass a filter, newest first, for as long as one can reach the page.
     *
     * @param highest the best rank that a link can have if it has not been offered yet
     */
    Optional<Unlisted> offerUpTo(Rank highest, LinkFilter filter, Cursor from) {
      LongPredicate mayReachPage = number -> top.hasRoomFor(highest.clicks(), number);
      SearchRow.Visitor offer =
          row -> {
            top.offer(count(row), row.number());
            return mayReachPage.test(row.number());
          };
      LinkWalk walk = accessible.walk(filter, offer).from(from).watchedBy(searches);
      return walk.forEach(
          () -> !mayReachPage.test(walk.position().orElseThrow().number()), _ -> {});
    }

    private long count(SearchRow row) {
      long people = totals.count(row).people();
      return measure == Measure.VISITS ? LinkClicks.visits(people, row.importedVisits()) : people;
    }
  }

  /** Collects a page of links, up to a count and a size limit. */
  public static final class FoundLinks {

    public final List<Link> links = new ArrayList<>();
    private final int limit;
    private int bytes;

    public FoundLinks(int limit) {
      this.limit = limit;
    }

    public void add(Link link) {
      links.add(link);
      bytes += link.footprint();
    }

    /** Returns the number of links that the page still has room for. */
    public int remaining() {
      return bytes >= ListRequest.MAX_BYTES ? 0 : limit - links.size();
    }

    public boolean isFull() {
      return remaining() == 0;
    }
  }
}

package gotourl.link.ranking;

import gotourl.click.ClickStore.Rank;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkService;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkWalk;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Lists links by non-bot clicks, most clicked first, followed by unclicked links, newest first. A
 * link is ranked by the sum of all its codes. Clicks that arrive during paging can move a link to
 * an earlier page, so a client may miss a link but never sees one twice.
 *
 * <p>Sorting by visits also counts imported visits. Both orders merge the click store's ranking
 * with the one from {@link EarlierVisits}.
 */
public final class LinkRanking {

  /** The time limit after which a partial page is returned. */
  public static final Duration TIME_LIMIT = Duration.ofSeconds(1);

  /**
   * The number of ranking entries in the first batch. It exceeds the page size, because some links
   * turn out to be filtered out or deleted. Each fetch scans the click totals of all links, so
   * later batches are larger, up to 1 MB.
   */
  private static final int RANKS_AT_ONCE = 256;

  private static final int MAX_RANKS_AT_ONCE = 1 << 15;

  private static final int RANKS_GROWTH = 8;

  /**
   * The batch size for listing links without clicks. It exceeds the page size, because the links in
   * a batch that do have clicks are skipped.
   */
  private static final int UNCLICKED_AT_ONCE = 256;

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
  private final LongSupplier nanos;

  /** Creates a ranking of the {@code accessible} links. {@code nanos} is a monotonic clock. */
  public LinkRanking(LinkService accessible, LinkClicks totals, LongSupplier nanos) {
    this.accessible = accessible;
    this.totals = totals;
    this.nanos = nanos;
  }

  /**
   * Lists one page of links. This method blocks and is CPU-intensive.
   *
   * @param searches receives each store search as it starts, so that the caller can cancel it
   */
  public Outcome list(
      LinkFilter filter, RankCursor from, int limit, Consumer<PendingPage> searches) {
    if (from.isUnclicked()) {
      return addUnclicked(filter, from, searches, new FoundLinks(limit), nanos.getAsLong());
    }
    int batchSize = Math.max(RANKS_AT_ONCE, 2 * limit);
    List<Rank> clicked = totals.clicks().ranking(from.rank(), batchSize);
    EarlierVisits earlier = new EarlierVisits(totals, from.measure(), from.rank(), limit);
    Optional<Unlisted> failure = earlier.search(accessible, filter, searches);
    if (failure.isPresent()) {
      return new Refused(failure.get());
    }
    long begin = nanos.getAsLong();
    FoundLinks found = new FoundLinks(limit);
    RankCursor at = from;
    while (true) {
      boolean isLast = clicked.size() < batchSize;
      for (Rank rank : merge(clicked, earlier.after(at.rank()), isLast)) {
        at = at.after(rank);
        link(rank, earlier)
            .filter(link -> filter.passes(link) && accessible.canAccess(link))
            .ifPresent(found::add);
        if (found.isFull() || earlier.endsAt(rank)) {
          return new Ranked(found.links, Optional.of(at));
        }
      }
      if (isLast) {
        RankCursor rest = at.unclicked(Cursor.start(Order.NEWEST));
        return addUnclicked(filter, rest, searches, found, begin);
      }
      if (isOver(begin)) {
        return new Ranked(found.links, Optional.of(at));
      }
      batchSize = Math.min(batchSize * RANKS_GROWTH, MAX_RANKS_AT_ONCE);
      clicked = totals.clicks().ranking(at.rank(), batchSize);
    }
  }

  /**
   * Merges a batch of the click ranking with the {@link EarlierVisits} entries in the same range.
   * The last batch also gets all remaining entries.
   */
  private static List<Rank> merge(List<Rank> clicked, NavigableSet<Rank> earlier, boolean isLast) {
    Set<Rank> part = isLast ? earlier : earlier.headSet(clicked.getLast(), true);
    return part.isEmpty()
        ? clicked
        : Stream.concat(clicked.stream(), part.stream())
            .sorted(EarlierVisits.ORDER)
            .distinct()
            .toList();
  }

  private boolean isOver(long begin) {
    return nanos.getAsLong() - begin > TIME_LIMIT.toNanos();
  }

  /**
   * Returns the link for a ranking entry, or empty if it was deleted or appears at another rank.
   */
  private Optional<Link> link(Rank rank, EarlierVisits earlier) {
    return totals
        .links()
        .find(rank.link())
        .filter(link -> link.number() == rank.link() && LinkFilter.PRIMARY_CODES.passes(link))
        .filter(link -> earlier.contains(rank) || !earlier.covered().passes(link));
  }

  private Outcome addUnclicked(
      LinkFilter filter,
      RankCursor from,
      Consumer<PendingPage> searches,
      FoundLinks found,
      long begin) {
    Cursor at = from.cursor();
    LinkWalk walk =
        accessible.walk(filter).from(at).pageSize(UNCLICKED_AT_ONCE).watchedBy(searches);
    do {
      switch (walk.next()) {
        case Unlisted why when found.links.isEmpty() -> {
          return new Refused(why);
        }
        case Unlisted _ -> {
          return new Ranked(found.links, Optional.of(from.unclicked(at)));
        }
        case Page page -> {
          for (Link link : page.links()) {
            at = new Cursor(Order.NEWEST, link.number());
            if (EarlierVisits.count(totals, from.measure(), link) == 0) {
              found.add(link);
            }
            if (found.isFull()) {
              return new Ranked(found.links, Optional.of(from.unclicked(at)));
            }
          }
          if (page.next().isEmpty()) {
            return new Ranked(found.links, Optional.empty());
          }
          at = page.next().get();
        }
      }
    } while (!isOver(begin));
    return new Ranked(found.links, Optional.of(from.unclicked(at)));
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

package gotourl.link.ranking;

import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.LinkNumbers;
import gotourl.click.QueryBudget;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.PendingPage;
import gotourl.link.SearchRow;
import gotourl.link.service.LinkService;
import gotourl.link.service.LinkWalk;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Collects the link numbers of all links that match a filter, for use in one click query. Its
 * methods block until they have finished.
 */
public final class LinkSelection {

  public sealed interface Outcome {}

  public record Selected(LinkNumbers numbers) implements Outcome {}

  /** The memory that is available for link selections is used up. */
  public record NoMemory() implements Outcome {}

  public record SearchFailed(Unlisted why) implements Outcome {}

  /** The most numbers that are added before their memory is reserved. */
  private static final int NUMBERS_PER_PAGE = 1 << 16;

  private final LinkService accessible;
  private final LinkClicks totals;
  private final Consumer<PendingPage> searches;
  private final IntPredicate memory;
  private final LinkNumbers.Builder numbers = new LinkNumbers.Builder();
  private IntConsumer progress = _ -> {};
  private long reserved;
  private long size;
  private long pageEnd;

  /**
   * Creates a selection.
   *
   * @param searches receives each store search as it starts, so that the caller can cancel it
   * @param memory tries to reserve the given number of additional bytes, and returns whether it
   *     succeeded
   */
  public LinkSelection(
      LinkService accessible,
      LinkClicks totals,
      Consumer<PendingPage> searches,
      IntPredicate memory) {
    this.accessible = accessible;
    this.totals = totals;
    this.searches = searches;
    this.memory = memory;
  }

  /** Selects all links that match the filter. */
  public Outcome all(LinkFilter filter) {
    return select(accessible.walk(filter, row -> add(row, true)));
  }

  /** Works like {@link #all}, and reports the links of each page to a job's budget. */
  public Outcome all(LinkFilter filter, QueryBudget budget) {
    progress = budget::advance;
    return all(filter);
  }

  /**
   * Selects all links that match the filter, in a cluster, which reads their clicks one by one.
   *
   * @throws UnsupportedQueryException if there are too many
   */
  public Outcome few(LinkFilter filter) {
    return upTo(ClickStore.MAX_CLUSTER_LINKS, filter)
        .orElseThrow(() ->
            new UnsupportedQueryException(
                "In a cluster, this query can cover at most 1,000 links and aliases. Select a"
                    + " smaller tag or domain, or a single link."));
  }

  /** Selects all links that match the filter, or returns empty if they have too many numbers. */
  public Optional<Outcome> upTo(int limit, LinkFilter filter) {
    if (accessible.minCount(filter) > limit) {
      return Optional.empty();
    }
    // Two pages show that there are too many links.
    LinkWalk walk =
        accessible.walk(filter, row -> add(row, true)).pageSize(limit / 2 + 1).watchedBy(searches);
    while (walk.hasNext()) {
      Optional<Outcome> failure = addPage(walk);
      if (size > limit) {
        return Optional.empty();
      }
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.of(new Selected(numbers.build()));
  }

  /** Works like {@link #all}, but may leave out links without clicks, which saves memory. */
  public Outcome clicked(LinkFilter filter) {
    return select(
        accessible.walk(filter, row -> add(row, totals.clicks().count(row.number()).total() > 0)));
  }

  private Outcome select(LinkWalk walk) {
    walk.watchedBy(searches);
    while (walk.hasNext()) {
      Optional<Outcome> failure = addPage(walk);
      if (failure.isPresent()) {
        return failure.get();
      }
    }
    return new Selected(numbers.build());
  }

  /** Adds the next page, and returns the failure if there is one. */
  private Optional<Outcome> addPage(LinkWalk walk) {
    pageEnd = size + NUMBERS_PER_PAGE;
    switch (walk.next()) {
      case Unlisted why -> {
        return Optional.of(new SearchFailed(why));
      }
      case Page page -> progress.accept(page.links().size());
    }
    if (!memory.test(Math.toIntExact(numbers.bytes() - reserved))) {
      return Optional.of(new NoMemory());
    }
    reserved = numbers.bytes();
    return Optional.empty();
  }

  /** Adds a link's other codes and possibly its own. Returns whether the page may go on. */
  private boolean add(SearchRow link, boolean addsOwnNumber) {
    long[] others = link.otherNumbers();
    if (addsOwnNumber || others.length > 0) {
      add(link.number());
    }
    for (long number : others) {
      add(number);
    }
    return size < pageEnd;
  }

  private void add(long number) {
    numbers.add(number);
    size++;
  }
}

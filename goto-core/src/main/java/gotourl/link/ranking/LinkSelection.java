package gotourl.link.ranking;

import gotourl.click.ClickStore;
import gotourl.click.ClickStore.UnsupportedQueryException;
import gotourl.click.LinkNumbers;
import gotourl.click.QueryBudget;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.WithNumber;
import gotourl.link.LinkService;
import gotourl.link.LinkStore.Page;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkWalk;
import gotourl.link.PendingPage;
import java.util.List;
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

  private final LinkService accessible;
  private final LinkClicks totals;
  private final Consumer<PendingPage> searches;
  private final IntPredicate memory;
  private final LinkNumbers.Builder numbers = new LinkNumbers.Builder();
  private IntConsumer progress = _ -> {};
  private long reserved;
  private long size;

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
    return select(List.of(filter));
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
    LinkWalk walk = accessible.walk(filter).pageSize(limit / 2 + 1).watchedBy(searches);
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

  /**
   * Selects at least the matching links that have clicks. This is faster than {@link #all}, because
   * the store does not decode the others.
   */
  public Outcome clicked(LinkFilter filter) {
    // The second search finds links whose clicks are all on their previous codes.
    return select(
        List.of(
            filter.and(
                LinkFilter.of(new WithNumber(number -> totals.clicks().count(number).total() > 0))),
            filter.and(EarlierVisits.FILTER)));
  }

  private Outcome select(List<LinkFilter> filters) {
    for (LinkFilter filter : filters) {
      LinkWalk walk = accessible.walk(filter).watchedBy(searches);
      while (walk.hasNext()) {
        Optional<Outcome> failure = addPage(walk);
        if (failure.isPresent()) {
          return failure.get();
        }
      }
    }
    return new Selected(numbers.build());
  }

  /** Adds the next page, and returns the failure if there is one. */
  private Optional<Outcome> addPage(LinkWalk walk) {
    switch (walk.next()) {
      case Unlisted why -> {
        return Optional.of(new SearchFailed(why));
      }
      case Page page -> {
        page.links().forEach(this::add);
        progress.accept(page.links().size());
      }
    }
    if (!memory.test(Math.toIntExact(numbers.bytes() - reserved))) {
      return Optional.of(new NoMemory());
    }
    reserved = numbers.bytes();
    return Optional.empty();
  }

  /** Adds a link with all its codes. */
  private void add(Link link) {
    totals.numbers(link).stream().forEach(this::add);
  }

  private void add(long number) {
    numbers.add(number);
    size++;
  }
}

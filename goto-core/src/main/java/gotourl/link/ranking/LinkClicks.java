package gotourl.link.ranking;

import gotourl.click.Aggregates;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Count;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.concurrent.Blocking;
import gotourl.link.Link;
import gotourl.link.LinkService;
import gotourl.link.LinkStore;
import gotourl.link.LinkWithCodes;
import gotourl.link.TagName;
import gotourl.link.UnreachableException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Adds up the clicks of a link and its previous codes. Querying a previous code directly returns
 * only its own clicks.
 *
 * @param links an unrestricted service, because a previous code may have different tags from its
 *     link
 */
public record LinkClicks(LinkService links, ClickStore clicks) {

  public record Total(Count count, Optional<Instant> last) {}

  /** Returns the link numbers under which clicks on this link and its previous codes are stored. */
  public LinkNumbers numbers(Link link) {
    return LinkNumbers.of(numbersOf(link).toArray());
  }

  private LongStream numbersOf(Link link) {
    return !link.isCurrentCode() || !link.hasOtherCodes()
        ? LongStream.of(link.number())
        : withCodes(link).numbers();
  }

  /** Returns a cluster's aggregates of a tag. */
  public Aggregates aggregates(TagName tag) {
    return Aggregates.of(group(tag));
  }

  private LinkGroup group(TagName tag) {
    return LinkGroup.ofTag(links.tags().aggregateKey(tag));
  }

  /**
   * Returns when a code's link joined its domain and tags, for {@link ClickStore#reset}.
   *
   * @param visible the service with the caller's access
   * @throws UnreachableException if the history cannot be read
   */
  public Map<LinkGroup, Instant> joinedGroups(LinkService visible, Link code) {
    Link link = visible.linkOf(code);
    if (link.version() == 1) {
      return joinedGroups(List.of(link));
    }
    return switch (Blocking.await(visible.history(link))) {
      case LinkStore.Page page -> joinedGroups(page.links());
      case LinkStore.Unlisted why ->
          throw new UnreachableException(why.reason().message(), why.retryAfter());
    };
  }

  /**
   * Returns when a link joined its domain and tags. The first version counts from the epoch,
   * because imported clicks can be older than their link.
   *
   * @param history the stored versions, newest first
   */
  Map<LinkGroup, Instant> joinedGroups(List<Link> history) {
    // A previous code does not show the groups of its clicks, which are those of its link.
    if (history.isEmpty() || !history.getFirst().isCurrentCode()) {
      return Map.of();
    }
    Map<LinkGroup, Instant> joined = new HashMap<>();
    Set<LinkGroup> unchanged = groups(history.getFirst());
    int expected = history.getFirst().version();
    for (Link version : history) {
      if (version.version() != expected--) {
        break;
      }
      unchanged.retainAll(groups(version));
      Instant time = version.version() == 1 ? Instant.EPOCH : version.changed();
      unchanged.forEach(group -> joined.put(group, time));
    }
    return joined;
  }

  private Set<LinkGroup> groups(Link link) {
    Set<LinkGroup> groups = new HashSet<>(Set.of(LinkGroup.ofDomain(link.key().domain())));
    link.metadata().tags().names().forEach(tag -> groups.add(group(tag)));
    return groups;
  }

  public LinkWithCodes withCodes(Link link) {
    return links.withCodes(link);
  }

  /** Returns the link that a previous code belongs to. Any other argument is returned unchanged. */
  public Link currentLink(Link link) {
    return links.linkOf(link);
  }

  public Count count(Link link) {
    return clicks.count(numbers(link));
  }

  /** Returns the non-bot clicks plus the imported visits, capped at {@link Long#MAX_VALUE}. */
  public long visits(Link link) {
    long people = numbersOf(link).map(number -> clicks.count(number).people()).sum();
    return people + Math.min(link.metadata().importedVisits(), Long.MAX_VALUE - people);
  }

  /** Returns the totals of these links, keyed by link number. */
  public Map<Long, Total> totals(List<Link> some) {
    Map<Long, LinkNumbers> numbers = new HashMap<>();
    some.forEach(link -> numbers.computeIfAbsent(link.number(), _ -> numbers(link)));
    Map<Long, ClickStore.Total> all =
        clicks.totals(
            LinkNumbers.of(numbers.values().stream().flatMapToLong(LinkNumbers::stream).toArray()));
    Map<Long, Total> totals = new HashMap<>();
    numbers.forEach((link, own) -> totals.put(link, sum(own, all)));
    return totals;
  }

  private static Total sum(LinkNumbers numbers, Map<Long, ClickStore.Total> all) {
    List<ClickStore.Total> own =
        numbers.stream().mapToObj(all::get).filter(Objects::nonNull).toList();
    return new Total(
        own.stream().map(ClickStore.Total::count).reduce(Count.NONE, Count::plus),
        own.stream().map(ClickStore.Total::last).max(Comparator.naturalOrder()));
  }

  /**
   * Returns the number of non-bot clicks per day for each link. The result is indexed by link and
   * then by day, and the last day is {@code today}.
   */
  public int[][] daily(List<Link> some, LocalDate today, int days, ZoneId zone) {
    List<long[]> numbers = new ArrayList<>();
    some.forEach(link -> numbers.add(numbersOf(link).toArray()));
    long[] all = numbers.stream().flatMapToLong(LongStream::of).toArray();
    int[][] ofNumbers = clicks.daily(all, today, days, zone);
    int[][] ofLinks = new int[some.size()][days];
    int at = 0;
    for (int i = 0; i < ofLinks.length; i++) {
      for (int part = 0; part < numbers.get(i).length; part++) {
        int[] more = ofNumbers[at++];
        for (int day = 0; day < days; day++) {
          ofLinks[i][day] += more[day];
        }
      }
    }
    return ofLinks;
  }
}

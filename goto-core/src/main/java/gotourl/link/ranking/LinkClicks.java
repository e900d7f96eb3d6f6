package gotourl.link.ranking;

import gotourl.click.Aggregates;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.Count;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.link.Link;
import gotourl.link.LinkWithCodes;
import gotourl.link.SearchRow;
import gotourl.link.TagName;
import gotourl.link.service.LinkService;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

  LinkGroup group(TagName tag) {
    return LinkGroup.ofTag(links.tags().aggregateKey(tag));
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

  /** Works like {@link #count(Link)}, with one lookup for each of the link's numbers. */
  public Count count(SearchRow link) {
    Count count = clicks.count(link.number());
    for (long number : link.otherNumbers()) {
      count = count.plus(clicks.count(number));
    }
    return count;
  }

  /** Returns the non-bot clicks plus the imported visits, capped at {@link Long#MAX_VALUE}. */
  public long visits(Link link) {
    long people = numbersOf(link).map(number -> clicks.count(number).people()).sum();
    return visits(people, link.metadata().importedVisits());
  }

  static long visits(long people, long imported) {
    return people + Math.min(imported, Long.MAX_VALUE - people);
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

package gotourl.compat.shlink;

import gotourl.api.Api.Services;
import gotourl.api.message.ApiException;
import gotourl.click.ClickStore.Count;
import gotourl.link.Cursor;
import gotourl.link.LinkFilter;
import gotourl.link.ListRequest.Order;
import gotourl.link.SearchRow;
import gotourl.link.service.LinkWalk;
import gotourl.memory.Footprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Sorts links by a field. Most clients read only the first pages, and selecting those in memory is
 * much faster than sorting all links in a file. The others are sorted when a client reaches them.
 *
 * @param isWanted selects among the links that pass the filter, and must be as fast as a visitor
 */
record LinkSorter(
    LinkFilter filter, Predicate<SearchRow> isWanted, SortField field, boolean isDescending) {

  /** The number of first links, whose longest keys fit into {@link NumberSorter#MAX_BYTES}. */
  private static final int FIRST_LINKS = 5_000;

  /** The number of links to read concurrently by their numbers. */
  private static final int MAX_READS = 32;

  /**
   * Lists the links. The caller must have reserved the memory for a sort.
   *
   * @param needed the number of links that the caller is about to read or skip
   */
  Listing sort(ShlinkCall call, long needed) throws ApiException {
    // A second walk would double a cluster's queries.
    return needed > FIRST_LINKS || call.isCluster() ? sortAll(call) : sortFirst(call);
  }

  private Listing sortFirst(ShlinkCall call) throws ApiException {
    Comparator<byte[]> order = NumberSorter.order(isDescending);
    Queue<byte[]> kept = new PriorityQueue<>(order.reversed());
    LongSummaryStatistics numbers = new LongSummaryStatistics();
    Predicate<byte[]> select =
        entry -> {
          numbers.accept(NumberSorter.number(entry));
          if (kept.size() < FIRST_LINKS) {
            kept.add(entry);
          } else if (order.compare(entry, kept.element()) < 0) {
            kept.remove();
            kept.add(entry);
          }
          return true;
        };
    IntPredicate mayBeKept =
        firstByte -> {
          if (kept.size() < FIRST_LINKS) {
            return true;
          }
          int last = Byte.toUnsignedInt(kept.element()[0]);
          return isDescending ? firstByte >= last : firstByte <= last;
        };
    // In this direction, neither a tie nor the next creation time displaces a link.
    Cursor start = Cursor.start(isDescending ? Order.NEWEST : Order.OLDEST);
    LinkSearch.finish(call, walk(call, mayBeKept, select).from(start), () -> {});

    long[] first = kept.stream().sorted(order).mapToLong(NumberSorter::number).toArray();
    LinkSorter others = without(first, numbers.getMax());
    DeferredSort rest = new DeferredSort();
    Listing.Position next =
        first.length == numbers.getCount()
            ? Listing.Position.END
            : (later, limit) ->
                rest.at(later, 0, () -> others.sortAll(later)).orElseThrow().read(later, limit);
    return new Listing(
        numbers.getCount(),
        start(new SortedNumbers.InMemory(first)).followedBy(next),
        true,
        rest::close);
  }

  /**
   * Leaves out the links that are already listed, and those that are added later. Going by number
   * means that no link is repeated or missed if its field changes in the meantime.
   */
  private LinkSorter without(long[] listed, long highestNumber) {
    long[] sorted = LongStream.of(listed).sorted().toArray();
    Predicate<SearchRow> isLeft =
        link -> link.number() <= highestNumber && Arrays.binarySearch(sorted, link.number()) < 0;
    return new LinkSorter(filter, isWanted.and(isLeft), field, isDescending);
  }

  private Listing sortAll(ShlinkCall call) throws ApiException {
    // The sorter writes to a file, so it gets the entries only between pages.
    List<byte[]> page = new ArrayList<>();
    AtomicInteger bytes = new AtomicInteger();
    Predicate<byte[]> collect =
        entry -> {
          page.add(entry);
          return bytes.addAndGet(Footprint.OBJECT + entry.length) < NumberSorter.RUN_BYTES;
        };
    try (NumberSorter sorter = new NumberSorter(isDescending, NumberSorter.RUN_BYTES)) {
      LinkSearch.finish(
          call,
          walk(call, _ -> true, collect).newestFirst(),
          () -> {
            page.forEach(sorter::add);
            page.clear();
            bytes.set(0);
          });
      SortedNumbers sorted =
          sorter.needsMerge() ? call.compute(_ -> sorter.finish()) : sorter.finish();
      return new Listing(sorted.size(), start(sorted), true, sorted::close);
    }
  }

  /** Starts a walk that passes the {@link NumberSorter#entry} of each link to a visitor. */
  private LinkWalk walk(ShlinkCall call, IntPredicate needsRest, Predicate<byte[]> visitor)
      throws ApiException {
    BiPredicate<SearchRow, Count> visit =
        (link, visits) ->
            !isWanted.test(link)
                || visitor.test(
                    NumberSorter.entry(field.key(link, visits, needsRest), link.number()));
    return field.needsVisits()
        ? call.links().walkWithVisits(filter, visit)
        : call.links().walk(filter, link -> visit.test(link, Count.NONE));
  }

  private Listing.Position start(SortedNumbers sorted) {
    return sorted.position(0, MAX_READS, this::load);
  }

  /** Reads the current version of each link, and leaves out those that no longer match. */
  private Stream<?> load(long[] numbers, Services services) {
    return ShortUrlJson.of(
        services
            .links()
            .findAll(LongStream.of(numbers).boxed())
            .flatMap(found -> found.link().stream())
            .filter(filter::passes)
            .toList(),
        services);
  }
}

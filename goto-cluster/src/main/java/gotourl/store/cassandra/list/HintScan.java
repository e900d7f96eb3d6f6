package gotourl.store.cassandra.list;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkStore.Page;
import gotourl.link.ListRequest.Order;
import gotourl.store.cassandra.list.LinkHints.Day;
import gotourl.store.cassandra.session.CassandraSession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Reads the links whose {@link LinkHints} are due, in the order of their numbers, and deletes the
 * stale hints that it meets. It holds the hints of one number range at a time, at 8 bytes each.
 * This class makes blocking queries and is not thread-safe.
 */
final class HintScan {

  /** The number of links that are read concurrently. */
  private static final int BATCH = 64;

  private final LinkHints hints;
  private final Function<List<Long>, List<Link>> reader;
  private final Map<String, Instant> before;
  private final NavigableMap<Long, List<Day>> ranges;

  private long loadedRange = -1;
  private Map<Day, long[]> numbersByDay = Map.of();

  /** The numbers of all days, as offsets from the start of the loaded range. */
  private final BitSet offsets = new BitSet();

  private HintScan(
      LinkHints hints,
      Function<List<Long>, List<Link>> reader,
      Map<String, Instant> before,
      NavigableMap<Long, List<Day>> ranges) {
    this.hints = hints;
    this.reader = reader;
    this.before = before;
    this.ranges = ranges;
  }

  /**
   * Starts a scan by reading the directories.
   *
   * @param reader returns the links with these numbers that exist, in the same order
   * @param before the kinds to scan, and the time before which their hints must be due
   */
  static HintScan start(
      LinkHints hints, Function<List<Long>, List<Link>> reader, Map<String, Instant> before) {
    List<Day> days = new ArrayList<>();
    before.forEach((kind, time) -> days.addAll(hints.days(kind, time)));
    return new HintScan(hints, reader, before, hints.ranges(days));
  }

  /** Returns the next candidates, which may be none. The caller must still check each link. */
  Page read(Cursor from) {
    boolean isAscending = from.order() == Order.OLDEST;
    long start = isAscending ? from.number() : from.number() - 1;
    long startRange = Math.floorDiv(start, Buckets.RANGE);
    var range = isAscending ? ranges.ceilingEntry(startRange) : ranges.floorEntry(startRange);
    if (range == null) {
      return new Page(List.of(), Optional.empty());
    }
    load(range.getKey(), range.getValue());
    long first = loadedRange * Buckets.RANGE;
    int step = isAscending ? 1 : -1;
    IntUnaryOperator seek = isAscending ? offsets::nextSetBit : offsets::previousSetBit;
    List<Long> numbers =
        IntStream.iterate(
                seek.applyAsInt(Math.clamp(start - first, 0, Buckets.RANGE - 1)),
                offset -> offset >= 0,
                offset -> seek.applyAsInt(offset + step))
            .limit(BATCH)
            .mapToObj(offset -> first + offset)
            .toList();
    List<Link> links = reader.apply(numbers);
    removeStale(numbers, links);
    long lastOfRange = isAscending ? first + Buckets.RANGE - 1 : first;
    long last = numbers.size() == BATCH ? numbers.getLast() : lastOfRange;
    return new Page(links, Optional.of(after(last, from.order())));
  }

  /** Returns the position that follows a link number in a list. */
  static Cursor after(long number, Order order) {
    return new Cursor(order, order == Order.OLDEST ? number + 1 : number);
  }

  private void load(long range, List<Day> days) {
    if (range != loadedRange) {
      numbersByDay = hints.numbers(range, days, before);
      loadedRange = range;
      offsets.clear();
      numbersByDay.values().stream()
          .flatMapToLong(Arrays::stream)
          .forEach(number -> offsets.set((int) (number % Buckets.RANGE)));
    }
  }

  private void removeStale(List<Long> numbers, List<Link> links) {
    Map<Long, Link> found = new HashMap<>();
    links.forEach(link -> found.put(link.number(), link));
    numbersByDay.forEach((day, hinted) -> {
      List<CompletionStage<AsyncResultSet>> deletions = new ArrayList<>();
      for (long number : numbers) {
        Link link = found.get(number);
        if (Arrays.binarySearch(hinted, number) >= 0
            && (link == null || !LinkHints.belongsTo(link, day))) {
          deletions.add(hints.removeStale(number, day));
        }
      }
      deletions.forEach(CassandraSession::await);
    });
  }
}

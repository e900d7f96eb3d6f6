package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.store.cassandra.click.DayCountCache.CountedDay;
import gotourl.store.cassandra.click.LinkMonth.Slice;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;

/**
 * Counts clicks per 15-minute interval. A month with few blocks takes one read. In other months,
 * Cassandra adds up only what is not in the {@link DayCountCache}.
 */
final class BlockCounter {

  static final String RANGE =
      " FROM click_blocks"
          + " WHERE link = :link AND month = :month AND quarter >= :first AND quarter < :until";

  /** The number of blocks up to which reading them costs less than caching their counts. */
  static final int FEW_BLOCKS = 128;

  /** The number of months that are counted before they are cached, so a timeout loses little. */
  private static final int MONTHS_AT_ONCE = 32;

  /** The number of intervals with clicks per statement, which must end within the timeout. */
  private static final int QUARTERS_AT_ONCE = 96;

  private record DayOfMonth(LinkMonth month, long day) {}

  private final StatementWindow window;
  private final DayCountCache cache;
  private final PreparedQuery readFew;
  private final PreparedQuery addUp;

  BlockCounter(CassandraSession session, DayCountCache cache) {
    this.window = new StatementWindow(session);
    this.cache = cache;
    readFew =
        session.prepare(
            "SELECT quarter, CAST(clicks AS bigint) AS clicks, CAST(bots AS bigint) AS bots, last"
                + RANGE
                + " LIMIT "
                + (FEW_BLOCKS + 1));
    addUp =
        session.prepare(
            "SELECT quarter, sum(CAST(clicks AS bigint)) AS clicks,"
                + " sum(CAST(bots AS bigint)) AS bots, max(last) AS last"
                + RANGE
                + " GROUP BY link, month, quarter LIMIT "
                + QUARTERS_AT_ONCE);
  }

  /**
   * Passes on one total for each interval of the slices that has clicks, in no particular order.
   * The time of a total's last click identifies its interval.
   */
  void count(List<Slice> slices, CacheHorizon horizon, BiConsumer<LinkMonth, Total> each) {
    List<Slice> busy = new ArrayList<>();
    window.run(
        within(slices, 0, Integer.MAX_VALUE),
        slice -> slice.bind(readFew),
        (slice, rows) -> {
          if (rows.size() > FEW_BLOCKS) {
            busy.add(slice);
          } else {
            byQuarter(rows).forEach(total -> each.accept(slice.month(), total));
          }
        });
    within(busy, 0, horizon.until()).stream()
        .gather(Gatherers.windowFixed(MONTHS_AT_ONCE))
        .forEach(some -> countAndCache(some, horizon, each));
    addUp(within(busy, horizon.until(), Integer.MAX_VALUE), each);
  }

  private static List<Slice> within(List<Slice> slices, long from, long until) {
    return slices.stream()
        .map(each -> each.within(from, until))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  private void countAndCache(
      List<Slice> slices, CacheHorizon horizon, BiConsumer<LinkMonth, Total> each) {
    Map<Slice, List<CountedDay>> cached = cache.read(slices);
    Map<DayOfMonth, CountedDay> extended = new HashMap<>();
    List<Slice> missing = new ArrayList<>();
    for (List<CountedDay> days : cached.values()) {
      for (int i = 0; i < days.size(); i++) {
        CountedDay day = days.get(i);
        long end = Math.min(ClickTimes.firstQuarter(day.day() + 1), horizon.until());
        if (day.until() < end) {
          append(missing, new Slice(day.month(), day.until(), end));
          days.set(i, new CountedDay(day.month(), day.day(), end, new ArrayList<>(day.quarters())));
          extended.put(new DayOfMonth(day.month(), day.day()), days.get(i));
        }
      }
    }
    addUp(
        missing,
        (month, total) -> {
          DayOfMonth day = new DayOfMonth(month, ClickTimes.day(total.last()));
          Objects.requireNonNull(extended.get(day)).quarters().add(total);
        });
    cache.write(extended.values(), horizon);
    cached.forEach((slice, days) ->
        days.stream()
            .flatMap(day -> day.quarters().stream())
            .filter(total -> slice.has(ClickTimes.quarter(total.last())))
            .forEach(total -> each.accept(slice.month(), total)));
  }

  /** Adds a slice to a list, and joins it with the last one if they are adjacent. */
  private static void append(List<Slice> slices, Slice next) {
    boolean isAdjacent =
        !slices.isEmpty()
            && slices.getLast().month().equals(next.month())
            && slices.getLast().until() == next.from();
    slices.add(
        isAdjacent ? new Slice(next.month(), slices.removeLast().from(), next.until()) : next);
  }

  private void addUp(List<Slice> slices, BiConsumer<LinkMonth, Total> each) {
    List<Slice> rest = new ArrayList<>(slices);
    while (!rest.isEmpty()) {
      List<Slice> round = List.copyOf(rest);
      rest.clear();
      window.run(
          round,
          slice -> slice.bind(addUp),
          (slice, rows) -> {
            byQuarter(rows).forEach(total -> each.accept(slice.month(), total));
            if (rows.size() == QUARTERS_AT_ONCE) {
              rest.add(slice.within(rows.getLast().getInt("quarter") + 1L, slice.until()));
            }
          });
      rest.removeIf(Slice::isEmpty);
    }
  }

  private static List<Total> byQuarter(List<Row> rows) {
    Map<Integer, Total> quarters = new TreeMap<>();
    for (Row row : rows) {
      Count count = new Count(row.getLong("clicks"), row.getLong("bots"));
      quarters.merge(
          row.getInt("quarter"), new Total(count, BlockPages.last(row)), BlockCounter::sum);
    }
    return List.copyOf(quarters.values());
  }

  static Total sum(Total one, Total other) {
    return new Total(
        one.count().plus(other.count()),
        one.last().isAfter(other.last()) ? one.last() : other.last());
  }
}

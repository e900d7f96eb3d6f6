package gotourl.store.cassandra.click;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.store.cassandra.click.DayCountCache.CountedDay;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.StatementWindow;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/**
 * Counts clicks per 15-minute interval. A month with few blocks takes one read. In other months,
 * Cassandra adds up only the days that are not in the {@link DayCountCache}.
 */
final class BlockCounter {

  static final String RANGE =
      " FROM click_blocks"
          + " WHERE link = :link AND month = :month AND quarter >= :first AND quarter < :until";

  /** The number of blocks up to which reading them costs less than caching their counts. */
  static final int FEW_BLOCKS = 128;

  /** The number of days that are counted before they are cached, so that a timeout loses little. */
  private static final int DAYS_AT_ONCE = 32;

  private record DayOfMonth(LinkMonth month, long day) {}

  private final StatementWindow window;
  private final DayCountCache cache;
  private final InstantSource clock;
  private final BooleanSupplier isUpgraded;
  private final PreparedQuery readFew;
  private final PreparedQuery addUp;

  BlockCounter(
      CassandraSession session,
      DayCountCache cache,
      InstantSource clock,
      BooleanSupplier isUpgraded) {
    this.window = new StatementWindow(session);
    this.cache = cache;
    this.clock = clock;
    this.isUpgraded = isUpgraded;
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
                + " GROUP BY link, month, quarter");
  }

  /**
   * Passes on one total for each interval in a range that has clicks, in no particular order. The
   * time of a total's last click identifies its interval.
   */
  void count(List<LinkMonth> months, long from, long until, BiConsumer<LinkMonth, Total> each) {
    List<LinkMonth> busy = new ArrayList<>();
    window.run(
        months,
        month -> month.bind(readFew, from, until),
        (month, rows) -> {
          if (rows.size() > FEW_BLOCKS) {
            busy.add(month);
          } else {
            byQuarter(rows).forEach(total -> each.accept(month, total));
          }
        });
    Instant begin = clock.instant();
    long firstUncached = Math.max(from, ClickTimes.firstQuarter(firstUncachedDay(begin)));
    countEndedDays(busy, from, Math.min(until, firstUncached), begin, each);
    window.run(
        busy.stream().filter(month -> month.overlaps(firstUncached, until)).toList(),
        month -> month.bind(addUp, firstUncached, until),
        (month, rows) -> byQuarter(rows).forEach(total -> each.accept(month, total)));
  }

  long firstUncachedDay(Instant begin) {
    // Servers of earlier versions write late clicks without invalidating the cache.
    return isUpgraded.getAsBoolean() ? DayCountCache.firstUncachedDay(begin) : 0;
  }

  private void countEndedDays(
      List<LinkMonth> months,
      long from,
      long until,
      Instant begin,
      BiConsumer<LinkMonth, Total> each) {
    BiConsumer<LinkMonth, List<Total>> select =
        (month, quarters) ->
            quarters.stream()
                .filter(total -> ClickTimes.quarter(total.last()) >= from)
                .filter(total -> ClickTimes.quarter(total.last()) < until)
                .forEach(total -> each.accept(month, total));
    List<DayOfMonth> missing = new ArrayList<>();
    cache.read(
        months.stream().filter(month -> month.overlaps(from, until)).toList(),
        ClickTimes.day(from),
        ClickTimes.day(until - 1),
        (month, cached) -> {
          cached.values().forEach(quarters -> select.accept(month, quarters));
          LongStream.rangeClosed(
                  ClickTimes.day(Math.max(from, month.firstQuarter())),
                  ClickTimes.day(Math.min(until, month.endQuarter()) - 1))
              .filter(day -> !cached.containsKey(day))
              .forEach(day -> missing.add(new DayOfMonth(month, day)));
        });
    missing.stream()
        .gather(Gatherers.windowFixed(DAYS_AT_ONCE))
        .flatMap(days -> countAndCache(days, begin).stream())
        .forEach(counted -> select.accept(counted.month(), counted.quarters()));
  }

  private List<CountedDay> countAndCache(List<DayOfMonth> days, Instant begin) {
    List<CountedDay> counted = new ArrayList<>();
    window.run(
        days,
        each ->
            each.month.bind(
                addUp, ClickTimes.firstQuarter(each.day), ClickTimes.firstQuarter(each.day + 1)),
        (each, rows) -> counted.add(new CountedDay(each.month, each.day, byQuarter(rows))));
    cache.write(counted, begin);
    return counted;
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

package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.click.FirstClick;
import gotourl.click.Interval;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares reports that use summaries with scans of the blocks, and checks what they read. */
class DaySummaryTest {

  private static final Instant NOW = Instant.parse("2026-04-06T13:07:00Z");
  private static final long TODAY = day(NOW.getEpochSecond());
  private static final Set<Dimension> ALL = Set.of(Dimension.values());

  private final Random random = new Random(7);

  /** The details of March have expired. */
  private final MemoryBlocks store = new MemoryBlocks(2, () -> NOW);

  private static long day(long second) {
    return ClickTimes.day(LinkBlock.quarter(second));
  }

  static StatisticsQuery range(ClickFilter filter, Periods periods, Set<Dimension> by) {
    return new StatisticsQuery(filter, periods, by, 5);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void write(long link, long day, int blocks, int perBlock, String page) {
    for (int i = 0; i < blocks; i++) {
      long quarter = ClickTimes.firstQuarter(day) + random.nextInt(96);
      List<Click> clicks = new ArrayList<>();
      while (clicks.size() < perBlock) {
        int visitor = random.nextInt(9) == 0 ? 0 : random.nextInt(-300, 300);
        clicks.add(
            Click.at(link, ClickTimes.start(quarter).plusSeconds(random.nextInt(900)))
                .visitor(visitor)
                .first(FirstClick.of(visitor == 0 && day % 4 == 0 && random.nextBoolean(), false))
                .isBot(random.nextInt(5) == 0)
                .browser(any(List.of("", "chrome", "firefox")))
                .referrer(any(List.of("", "t.co", "example.org")))
                .referrerPage(page.isEmpty() ? "" : page + random.nextInt(blocks * perBlock))
                .city("Köln " + random.nextInt(50))
                .build());
      }
      BlockKey key = new BlockKey(link, quarter, new UUID(0, random.nextLong()), 0);
      store.write(List.of(LinkBlock.of(key, NOW, clicks)));
    }
  }

  /** Returns the queries of a report, its preceding range and its trend. */
  private static List<StatisticsQuery> report(
      ClickFilter filter, Periods periods, Set<Dimension> by) {
    Instant from = periods.start(0);
    long length = periods.until() - periods.from();
    Instant before = from.minusSeconds(length);
    return List.of(
        range(filter, periods, by),
        range(filter, Periods.one(before, from), Set.of()),
        range(filter, Periods.one(before, from.minusSeconds(length / 17)), Set.of()));
  }

  private List<Statistics> run(List<StatisticsQuery> ranges, QueryBudget budget) {
    LinkNumbers links = (LinkNumbers) ranges.getFirst().filter().links();
    return ClusterStatisticsScan.statistics(ranges, TODAY + 2, store, links, budget);
  }

  private void assertEqualsScan(List<StatisticsQuery> ranges, QueryBudget budget) {
    store.hasSummaries = false;
    List<Statistics> scanned =
        ranges.stream().map(each -> run(List.of(each), QueryBudget.DEFAULT).getFirst()).toList();
    store.hasSummaries = true;
    assertThat(run(ranges, budget)).isEqualTo(scanned);
  }

  @Test
  void randomReportsEqualTheScanWhileLateClicksArrive() {
    for (long day = TODAY - 10; day <= TODAY; day++) {
      write(1, day, 40, 10, "");
      write(2, day, day % 2 == 0 ? 20 : 0, 10, "");
    }
    LongStream.range(3, 20).forEach(link -> write(link, TODAY - link % 5, 1, 9, "a/"));
    List<String> zones = List.of("UTC", "Europe/Berlin", "Pacific/Chatham", "-03:30", "+00:07");
    for (int i = 0; i < 200; i++) {
      ZoneId zone = ZoneId.of(any(zones));
      Instant from = NOW.minusSeconds(random.nextInt(800_000));
      from = random.nextBoolean() ? from : Interval.DAY.start(from, zone);
      Instant until = from.plus(Duration.ofHours(any(List.of(1, 24, 72, 100, 240))));
      long[] links = LongStream.rangeClosed(1, any(List.of(1, 1, 2, 3, 20))).toArray();
      ClickFilter filter =
          ClickFilter.of(LinkNumbers.of(links))
              .by(any(List.of(Audience.values())))
              .with(i % 9 == 0 ? Map.of(Dimension.BROWSER, Set.of("chrome")) : Map.of());
      Periods periods = Periods.of(any(List.of(Interval.values())), zone, from, until);
      assertEqualsScan(
          report(filter, periods, i % 4 == 0 ? ALL : Set.of(Dimension.CITY)),
          i % 5 == 0 ? new QueryBudget(16 << 10, () -> false) : QueryBudget.DEFAULT);
      write(1, TODAY - random.nextInt(10), 1, 1, "late/");
    }
  }

  @Test
  void daysWithTooManyValuesOrVisitorIdsAreScanned() {
    write(1, TODAY - 1, 60, 50, "long/".repeat(80));
    write(1, TODAY - 2, 20, 6_000, "");
    write(2, TODAY - 2, 1, 50, "");
    Periods periods = Periods.one(NOW.minus(Duration.ofDays(4)), NOW);
    ClickFilter filter = ClickFilter.of(LinkNumbers.of(1, 2));
    assertEqualsScan(report(filter, periods, Set.of(Dimension.REFERRER_PAGE)), QueryBudget.DEFAULT);
    assertThat(store.summaries(1, List.of(TODAY - 1, TODAY - 2), true).values())
        .hasSize(2)
        .allMatch(each -> each.counts().length + each.visitorIds().length < 50_000);
  }

  @Test
  void aRepeatedReportOfALinkWithOtherCodesReadsOnlyItsEdgeDaysAndEachBlockOnce() {
    for (long day = TODAY - 15; day <= TODAY; day++) {
      write(1, day, 5, 10, "a/");
      write(2, day, 5, 10, "a/");
    }
    ZoneId zone = ZoneId.of("Asia/Kathmandu");
    Instant until = Interval.DAY.next(NOW, zone);
    Periods week = Periods.of(Interval.DAY, zone, until.minus(Duration.ofDays(7)), until);
    List<StatisticsQuery> report = report(ClickFilter.of(LinkNumbers.of(1, 2, 3)), week, ALL);
    List<BlockKey> read = new ArrayList<>();
    store.onRead = read::add;
    List<Statistics> first = run(report, QueryBudget.DEFAULT);
    assertThat(read).doesNotHaveDuplicates();
    read.clear();
    assertThat(run(report, QueryBudget.DEFAULT)).isEqualTo(first);
    assertThat(read)
        .doesNotHaveDuplicates()
        .extracting(key -> TODAY - ClickTimes.day(key.quarter()))
        .containsOnly(0L, 7L, 14L);
  }
}

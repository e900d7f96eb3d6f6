package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.LinkName;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.Dimension;
import gotourl.click.Interval;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.QueryBudget.QueryTooLargeException;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.parquet.ParquetColumn;
import gotourl.parquet.ParquetColumn.ColumnType;
import gotourl.parquet.ParquetFile;
import gotourl.parquet.RowGroup;
import gotourl.store.cassandra.click.ClusterServer;
import gotourl.store.cassandra.click.MemoryBlocks;
import gotourl.store.clicks.column.ClickColumn;
import gotourl.support.MemoryClicks;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests statistics queries on the embedded store and on a cluster, with a memory budget that is far
 * too small to compute the result in one pass.
 */
class QueryBudgetTest {

  private static final Instant FIRST = Instant.parse("2026-10-29T00:00:00Z");
  private static final Duration SPAN = Duration.ofDays(6);
  private static final LinkNumbers LINKS = LinkNumbers.of(1, 2, 3);
  private static final Periods WHOLE = Periods.one(FIRST, FIRST.plus(SPAN));
  private static final InstantSource CLOCK = InstantSource.fixed(ClusterServer.NOW);

  private final long seed = Seed.next("QueryBudgetTest");
  private final Random random = new Random(seed);
  private final MemoryClicks expected = new MemoryClicks();
  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, CLOCK);
  private final ClusterServer cluster = new ClusterServer(seed, blocks, blocks.sums(), CLOCK);
  private final EmbeddedClicks embedded = new ClickOracle(seed).open(new SimClickDisks(0).disks());

  QueryBudgetTest() throws IOException {}

  @AfterEach
  void close() {
    embedded.close();
  }

  private static Click click(long link, Instant time, boolean isBot, String page, int visitor) {
    String country = visitor % 3 == 0 ? "AT" : "DE";
    return new Click(
        link, time, 0, isBot, page.split("/", 2)[0], page, country, "de", "", "", "", visitor);
  }

  private Click randomClick() {
    int page = random.nextInt(1 + random.nextInt(600));
    return click(
        1 + random.nextInt(3),
        FIRST.plusSeconds(random.nextLong(SPAN.toSeconds())),
        random.nextInt(4) == 0,
        page == 0 ? "" : "host" + page % 97 + ".example/" + page,
        random.nextInt(500));
  }

  private void add(List<Click> clicks) throws IOException {
    expected.add(clicks.toArray(Click[]::new));
    assertThat(embedded.intake().addAll(clicks)).isTrue();
    cluster.record(clicks.toArray(Click[]::new));
    cluster.clicks().share();
  }

  /**
   * Adds clicks so that the embedded store has some in each place that a query must read: in two
   * monthly files, in a file of recent clicks that has not been merged yet, and in memory.
   */
  private void fill() throws IOException {
    add(Stream.generate(this::randomClick).limit(1_200).toList());
    embedded.merge();
    add(Stream.generate(this::randomClick).limit(400).toList());
    embedded.intake().sealAll();
    assertThat(embedded.maintainer().workOnce()).isTrue();
    add(Stream.generate(this::randomClick).limit(400).toList());
  }

  private List<ClickStore> engines() {
    return List.of(embedded, cluster.clicks());
  }

  private static QueryBudget budget(long bytes) {
    return new QueryBudget(bytes, () -> false);
  }

  private StatisticsQuery randomQuery(Links links, boolean mayFilter) {
    ClickFilter filter =
        ClickFilter.of(links).by(List.of(Audience.values()).get(random.nextInt(3)));
    if (mayFilter && random.nextBoolean()) {
      filter = filter.with(Map.of(Dimension.COUNTRY, Set.of("DE")));
    }
    Set<Dimension> by = EnumSet.allOf(Dimension.class);
    by.removeIf(_ -> random.nextInt(3) == 0);
    Instant from = FIRST.plus(Duration.ofHours(random.nextInt(40)));
    Periods periods =
        Periods.of(Interval.DAY, ZoneId.of("Asia/Tokyo"), from, from.plus(Duration.ofDays(4)));
    return new StatisticsQuery(filter, periods, by, 1 + random.nextInt(300));
  }

  @Test
  void morePlacesThanAScanHoldsAtOnceAreCountedExactly() throws IOException {
    add(
        IntStream.range(0, 24_000)
            .map(i -> i % 20_000)
            .mapToObj(i -> Click.at(1, FIRST).region("r" + i / 200).city("c" + i % 200).build())
            .toList());
    var query = new StatisticsQuery(ClickFilter.of(LINKS), WHOLE, Set.of(Dimension.FULL_CITY), 300);
    for (ClickStore engine : engines()) {
      assertThat(engine.statistics(query)).isEqualTo(expected.statistics(query));
    }
  }

  @Test
  void severalPassesGiveTheSameAnswerAsOne() throws IOException {
    fill();
    for (int round = 0; round < Seed.rounds(6, 300); round++) {
      QueryBudget small = budget(10_000 + random.nextInt(30_000));
      StatisticsQuery query = randomQuery(LINKS, true);
      Statistics exact = expected.statistics(query);
      for (ClickStore engine : engines()) {
        assertThat(engine.statistics(query)).as("%s", query).isEqualTo(exact);
        assertThat(engine.statistics(query, small)).as("%s", query).isEqualTo(exact);
      }
      StatisticsQuery ofAll = randomQuery(Links.All.ALL, false);
      for (ClickStore engine : engines()) {
        assertThat(engine.statistics(ofAll, small)).isEqualTo(engine.statistics(ofAll));
      }
    }
  }

  /**
   * Proves that the budget has an effect. {@code severalPassesGiveTheSameAnswerAsOne} alone would
   * also pass if budgets were ignored.
   */
  @Test
  void aSmallBudgetCausesMorePassesForValuesAndForVisitors() throws IOException {
    fill();
    for (Set<Dimension> by : List.of(Set.of(Dimension.REFERRER_PAGE), Set.<Dimension>of())) {
      StatisticsQuery query = new StatisticsQuery(ClickFilter.of(LINKS), WHOLE, by, 10);
      for (ClickStore engine : engines()) {
        assertThat(steps(engine, query, 4_000)).isGreaterThan(steps(engine, query, 1 << 20));
      }
    }
  }

  private static int steps(ClickStore engine, StatisticsQuery query, long bytes) {
    var _ =
        engine.statistics(query); // A cluster's first query has extra steps, to cache summaries.
    AtomicInteger steps = new AtomicInteger();
    var _ = engine.statistics(query, new QueryBudget(bytes, () -> steps.incrementAndGet() < 0));
    return steps.get();
  }

  @Test
  void aQueryThatNeedsTooManyPassesIsRefusedWithAdvice() throws IOException {
    add(IntStream.range(0, 300).mapToObj(i -> click(1, FIRST, false, "a/" + i, 1)).toList());
    StatisticsQuery query =
        new StatisticsQuery(ClickFilter.of(LINKS), WHOLE, Set.of(Dimension.REFERRER_PAGE), 10);
    for (ClickStore engine : engines()) {
      assertThatThrownBy(() -> engine.statistics(query, budget(1)))
          .isInstanceOf(QueryTooLargeException.class)
          .hasMessageContaining("values of referrerPage")
          .hasMessageContaining("shorter time");
    }
  }

  @Test
  void aCancelledQueryStopsAtItsNextBlock() throws IOException {
    fill();
    for (ClickStore engine : engines()) {
      for (Links links : List.of(LINKS, Links.All.ALL)) {
        StatisticsQuery query =
            new StatisticsQuery(ClickFilter.of(links), WHOLE, Set.of(Dimension.REFERRER_PAGE), 10);
        int last = 1 + random.nextInt(steps(engine, query, 10_000));
        AtomicInteger steps = new AtomicInteger();
        QueryBudget budget = new QueryBudget(10_000, () -> steps.incrementAndGet() >= last);
        assertThatThrownBy(() -> engine.statistics(query, budget))
            .isInstanceOf(CancellationException.class);
        assertThat(steps).hasValue(last);
      }
      QueryBudget cancelled = new QueryBudget(1 << 20, () -> true);
      assertThatThrownBy(
              () -> engine.newest(ClickFilter.of(LINKS), ClickCursor.START, 10, cancelled))
          .isInstanceOf(CancellationException.class);
    }
  }

  @Test
  void aClusterPagesThroughManyClicksOfOneSecond() throws IOException {
    for (int block = 0; block < 3; block++) {
      add(
          IntStream.range(0, 40)
              .mapToObj(i ->
                  click(
                      1 + i % 2, FIRST.plusSeconds(i % 3), i % 5 == 0, "a/" + random.nextInt(), 1))
              .toList());
    }
    ClickFilter filter = ClickFilter.of(LINKS).by(Audience.PEOPLE);
    ClickCursor after = ClickCursor.START;
    for (int page = 0; page < 14; page++) {
      List<ListedClick> listed = cluster.clicks().newest(filter, after, 7, QueryBudget.DEFAULT);
      assertThat(listed)
          .isNotEmpty()
          .isEqualTo(expected.newest(filter, after, 7, QueryBudget.DEFAULT));
      after = listed.getLast().cursor();
    }
    assertThat(cluster.clicks().newest(filter, after, 7, QueryBudget.DEFAULT)).isEmpty();
  }

  @Test
  void longReferrersDoNotMakeLargeBlocks() throws IOException {
    String path = "a/" + "x".repeat(490);
    add(IntStream.range(0, 600).mapToObj(i -> click(1, FIRST, false, path + i, 1)).toList());
    assertThat(blocks.blocks(1, 0, Integer.MAX_VALUE, false))
        .allMatch(block -> block.bytes() < 2 * ClusterServer.MAX_TEXT_BYTES);
    assertThat(cluster.clicks().count(1).total()).isEqualTo(600);
  }

  private byte[] parquet(ClickFilter filter, QueryBudget budget) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    cluster.clicks().writeParquet(filter, _ -> new LinkName("", "a"), out, budget);
    return out.toByteArray();
  }

  @Test
  void aClusterWritesParquetDayByDay() throws IOException {
    fill();
    List<ParquetColumn> columns = new ArrayList<>(ClickColumn.SCHEMA);
    columns.addAll(
        ClickColumn.VERSION_0.size(),
        List.of(
            new ParquetColumn("domain", ColumnType.TEXT),
            new ParquetColumn("code", ColumnType.TEXT)));
    columns.add(new ParquetColumn("external_id", ColumnType.TEXT));
    byte[] file = parquet(ClickFilter.of(LINKS), budget(200_000));
    List<RowGroup> groups =
        ParquetFile.read(MemorySegment.ofArray(file), columns, columns.size()).groups();
    assertThat(groups).hasSize((int) SPAN.toDays());
    assertThat(groups.stream().mapToInt(RowGroup::rows).sum()).isEqualTo(2_000);
  }

  @Test
  void aClusterSpillsADayThatDoesNotFitAndWritesTheSameParquetFile() throws IOException {
    fill();
    SimDisk temporary = cluster.journals().temporary();
    ClickFilter day = ClickFilter.of(LINKS).between(FIRST, FIRST.plus(Duration.ofDays(1)));
    for (ClickFilter filter : List.of(day, day.by(Audience.PEOPLE))) {
      long opened = temporary.opened();
      byte[] inMemory = parquet(filter, QueryBudget.DEFAULT);
      assertThat(temporary.opened()).isEqualTo(opened);
      assertThat(parquet(filter, budget(40_000))).isEqualTo(inMemory);
      assertThat(temporary.opened()).isGreaterThan(opened);
      assertThat(temporary.list()).isEmpty();
    }
  }

  @Test
  void aFullDiskFailsAParquetDownloadAndLeavesNoTemporaryFile() throws IOException {
    fill();
    SimDisk temporary = cluster.journals().temporary();
    temporary.capacity(100);
    assertThatThrownBy(() -> parquet(ClickFilter.of(LINKS), budget(40_000)))
        .isInstanceOf(IOException.class);
    assertThat(temporary.list()).isEmpty();
  }
}

package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.ranking.ReportWarmup;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Counts the blocks and aggregates that a server reads. */
class ClusterReadsTest {

  private Instant now = ClusterServer.NOW;
  private int rowsRead;
  private final MemoryBlocks memory = new MemoryBlocks(ClusterServer.FULL_DAYS, () -> now);
  private final BlockStore blocks = counting(BlockStore.class, memory);
  private final SumStore sums = counting(SumStore.class, memory.sums());
  private final List<ClusterServer> servers =
      Stream.of(1, 2).map(seed -> new ClusterServer(seed, blocks, sums, () -> now)).toList();
  private final ClusterClicks clicks = servers.getFirst().clicks();

  private <T> T counting(Class<T> type, T store) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              Object result = method.invoke(store, arguments);
              rowsRead += result instanceof List<?> rows ? rows.size() : 0;
              return result;
            }));
  }

  private void clickOnEachServer(int times, Duration pause) throws IOException {
    Campaign campaign = new Campaign("", "", "sale");
    int visitor = 0;
    for (int i = 0; i < times; i++) {
      for (ClusterServer server : servers) {
        server.redirect(Click.at(3, now).visitor(++visitor).campaign(campaign).build());
        server.clicks().share();
      }
      now = now.plus(pause);
    }
  }

  @Test
  void aMergeReadsOnlyTheBlocksOfItsOwnServer() throws IOException {
    clickOnEachServer(BlockMerger.MIN_BLOCKS, Duration.ofSeconds(3));
    now = now.plus(Duration.ofMinutes(16));

    clicks.share();

    assertThat(rowsRead).isEqualTo(BlockMerger.MIN_BLOCKS);
    assertThat(memory.size()).isEqualTo(BlockMerger.MIN_BLOCKS + 1);
  }

  @Test
  void theFirstReportOfABusyLinkReadsNoBlocksAfterTheHourlyJob() throws IOException {
    clickOnEachServer(18, Duration.ofSeconds(3));
    now = now.plus(Duration.ofDays(2));
    ReportWarmup.run(clicks, now);
    rowsRead = 0;

    assertThat(clicks.statistics(hours(ClickFilter.of(LinkNumbers.of(3)), -24, 48)).clicks())
        .isEqualTo(36);
    assertThat(rowsRead).isZero();
  }

  @Test
  void aBreakdownIsAnEstimateIfItsAggregateHasDroppedValues() throws IOException {
    for (int link = 0; link <= FrequentValues.MAX_VALUES; link++) {
      servers.getFirst().redirect(Click.at(link, now).country("DE").build());
    }
    clicks.share();

    assertThat(
            clicks
                .statistics(hours(ClickFilter.ALL, -1, 1, Dimension.LINK, Dimension.COUNTRY))
                .by())
        .hasSize(2)
        .allSatisfy((dimension, top) ->
            assertThat(top.isEstimated()).isEqualTo(dimension == Dimension.LINK));
  }

  private static StatisticsQuery hours(ClickFilter filter, int from, int until, Dimension... by) {
    Instant start = ClusterServer.NOW;
    Periods range =
        Periods.one(start.plus(Duration.ofHours(from)), start.plus(Duration.ofHours(until)));
    return new StatisticsQuery(filter, range, Set.of(by), 9);
  }

  @Test
  void queriesOfOneReportReadEachAggregateOnceAndSkipTheDaysBetweenThem() throws IOException {
    clickOnEachServer(6, Duration.ofDays(1));
    ClickFilter sale = ClickFilter.ALL.with(Map.of(Dimension.UTM_CAMPAIGN, Set.of("sale")));
    for (ClickFilter filter : List.of(ClickFilter.ALL, sale)) {
      List<StatisticsQuery> queries =
          List.of(
              hours(filter, 96, 121, Dimension.LINK),
              hours(filter, 0, 25, Dimension.COUNTRY),
              hours(filter, 96, 120),
              hours(filter, 0, 1));
      List<Statistics> separate = queries.stream().map(clicks::statistics).toList();
      rowsRead = 0;

      assertThat(clicks.statistics(queries, QueryBudget.DEFAULT))
          .isEqualTo(separate)
          .extracting(Statistics::visitors)
          .containsExactly(4L, 4L, 2L, 2L);
      assertThat(rowsRead).isEqualTo(filter.equals(sale) ? 16 : 8);
    }
  }
}

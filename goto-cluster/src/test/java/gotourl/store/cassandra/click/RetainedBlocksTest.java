package gotourl.store.cassandra.click;

import static gotourl.store.cassandra.click.ClusterServer.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.Dimension;
import gotourl.click.FirstClick;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.StatisticsQuery;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests a server whose retention is shorter than the one with which the clicks were stored. */
class RetainedBlocksTest {

  private static final LinkNumbers LINKS = LinkNumbers.of(3, 6);

  /** Both links have enough old clicks for a summary, and one also has recent clicks. */
  private static final List<Click> CLICKS =
      IntStream.range(0, 300)
          .mapToObj(i ->
              Click.at(
                      i < 100 ? 3 : 6,
                      NOW.minus(Duration.ofDays(i < 200 ? 100 : 5)).plusSeconds(i * 31L))
                  .visitor(i % 7)
                  .first(FirstClick.of(i % 14 == 0, false))
                  .isBot(i % 5 == 0)
                  .referrer("news.example")
                  .referrerPage("news.example/" + i % 3)
                  .path("path" + i % 2)
                  .build())
          .toList();

  private static ClusterClicks server(MemoryBlocks blocks, int days) {
    return ClusterClicks.open(
        new SimClickJournals(0),
        blocks,
        blocks.sums(),
        new ClusterClicks.Options(days, _ -> CLICKS.getFirst(), _ -> Map.of(), () -> NOW));
  }

  private static MemoryBlocks stored(int days) throws IOException {
    MemoryBlocks blocks = new MemoryBlocks(days, () -> NOW);
    var _ = ClusterClicksStepsTest.imported(server(blocks, days), CLICKS);
    return blocks;
  }

  private static List<Object> answers(ClusterClicks clicks) throws IOException {
    ClickFilter both = ClickFilter.of(LINKS);
    List<Object> answers = new ArrayList<>();
    for (ClickFilter filter :
        List.of(
            both,
            ClickFilter.of(LinkNumbers.of(3)),
            ClickFilter.of(Links.All.ALL),
            both.with(Map.of(Dimension.REFERRER_PAGE, Set.of("news.example/1"))))) {
      Periods year = Periods.one(NOW.minus(Duration.ofDays(365)), NOW);
      for (Audience audience : Audience.values()) {
        answers.add(
            clicks.statistics(
                new StatisticsQuery(filter.by(audience), year, Set.of(Dimension.values()), 9)));
      }
    }
    answers.add(clicks.totals(LINKS));
    answers.addAll(clicks.newest(both, ClickCursor.START, 300, QueryBudget.DEFAULT));
    clicks.forEach(both, answers::add);
    return answers;
  }

  @Test
  void hiddenDetailsLookExpiredButRemainForOtherServers() throws IOException {
    MemoryBlocks blocks = stored(400);
    List<Object> expired = answers(server(stored(30), 30));
    assertThat(answers(server(blocks, 30))).isEqualTo(expired);
    assertThat(answers(server(blocks, 400)))
        .isEqualTo(answers(server(stored(400), 400)))
        .isNotEqualTo(expired);
    assertThat(answers(server(blocks, 30))).isEqualTo(expired);
  }

  @Test
  void anImportRecognizesClicksWhoseDetailsAreHidden() throws IOException {
    assertThat(ClusterClicksStepsTest.imported(server(stored(400), 30), CLICKS)).isZero();
  }
}

package gotourl.store.cassandra.click;

import static gotourl.store.cassandra.click.ClusterServer.NOW;
import static java.time.temporal.ChronoUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.Dimension;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests what the public aggregates provide for shares. Every third link has the tag "news". */
class ExampleLinksTest {

  private static final ClickFilter NEWS =
      ClickFilter.of(Aggregates.of(LinkGroup.ofTag("news")).publicPart());
  private static final Periods WEEK = Periods.one(NOW.minus(7, DAYS), NOW).wholeDays();

  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, () -> NOW);
  private final ClusterServer server = new ClusterServer(0, blocks, blocks.sums(), () -> NOW);

  private void click(int daysAgo, String source, String campaign, long... links)
      throws IOException {
    for (long link : links) {
      server.record(
          Click.at(link, NOW.minus(daysAgo, DAYS))
              .campaign(new Campaign(source, "", campaign))
              .build());
    }
    server.clicks().share();
  }

  private List<Long> examples(Dimension dimension, String value) {
    return server
        .clicks()
        .exampleLinks(NEWS, WEEK, Map.of(dimension, Set.of(value)), QueryBudget.DEFAULT)
        .getOrDefault(dimension, Map.of())
        .getOrDefault(value, List.of());
  }

  @Test
  void eachSourceAndCampaignHasOnlyTheLinksThatHadIt() throws IOException {
    click(2, "flyer", "fall", 3);
    click(2, "poster", "fall", 6);
    server.restart();
    click(1, "FLYER", "", 9);

    assertThat(examples(Dimension.SOURCE, "flyer")).containsExactly(9L, 3L);
    assertThat(examples(Dimension.SOURCE, "poster")).containsExactly(6L);
    assertThat(examples(Dimension.UTM_CAMPAIGN, "fall")).containsExactly(3L, 6L);
  }

  @Test
  void examplesStayWithTheirValuesWhenRareOnesAreDropped() throws IOException {
    int values = 2 * FrequentValues.MAX_VALUES;
    for (int i = 1; i <= values; i++) {
      server.record(Click.at(3L * i, NOW).campaign(new Campaign("s" + i, "", "")).build());
    }
    click(0, "s" + values, "", 3L * values, 3L * values);

    assertThat(examples(Dimension.SOURCE, "s" + values)).containsExactly(3L * values);
    for (int i = 1; i < values; i++) {
      assertThat(examples(Dimension.SOURCE, "s" + i)).isSubsetOf(3L * i);
    }
  }

  @Test
  void aValueHasEightExamplesADayAndSixteenInAll() throws IOException {
    click(3, "flyer", "", LongStream.range(1, 21).map(i -> 3 * i).toArray());
    assertThat(examples(Dimension.SOURCE, "flyer")).hasSize(8);

    click(2, "flyer", "", LongStream.range(21, 41).map(i -> 3 * i).toArray());
    click(1, "flyer", "", 300);
    assertThat(examples(Dimension.SOURCE, "flyer")).hasSize(16).startsWith(300L);
  }

  @Test
  void privateAndBotClicksAreNoExamples() throws IOException {
    server.setPrivate(3, true);
    server.record(Click.at(6, NOW).isBot(true).campaign(new Campaign("flyer", "", "")).build());
    click(0, "flyer", "", 3);

    assertThat(examples(Dimension.SOURCE, "flyer")).isEmpty();
  }

  @Test
  void aPurgedLinkIsNoExampleEvenIfItsClickIsUploadedLater() throws IOException {
    click(0, "flyer", "fall", 3, 6);
    server.record(Click.at(3, NOW).campaign(new Campaign("poster", "", "")).build());

    var _ = server.clicks().purge(ClickFilter.of(LinkNumbers.of(3)));
    server.clicks().share();

    assertThat(examples(Dimension.SOURCE, "flyer")).containsExactly(6L);
    assertThat(examples(Dimension.UTM_CAMPAIGN, "fall")).containsExactly(6L);
    assertThat(examples(Dimension.SOURCE, "poster")).isEmpty();
  }

  @Test
  void thePublicPartOfACampaignIsNeverFilledInWithOtherClicks() throws IOException {
    for (int i = 0; i < FrequentValues.MAX_VALUES; i++) {
      click(1, "", "number " + i, 6);
    }
    server.setPrivate(3, true);
    click(1, "", "late", 3, 3, 3);

    Aggregates late = Aggregates.of(LinkGroup.ofCampaign("late"));
    assertThat(ofCampaign(late).clicks()).isEqualTo(3);
    assertThat(ofCampaign(late.publicPart()).clicks()).isZero();
    assertThat(ofCampaign(late.publicPart()).isIncomplete()).isTrue();
  }

  private Statistics ofCampaign(Aggregates sums) {
    ClickFilter filter = ClickFilter.of(sums).with(Map.of(Dimension.UTM_CAMPAIGN, Set.of("late")));
    return server.clicks().statistics(new StatisticsQuery(filter, WEEK, Set.of(), 1));
  }
}

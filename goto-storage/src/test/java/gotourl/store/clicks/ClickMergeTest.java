package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.Dimension;
import gotourl.click.FirstClick;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that merging delta files into their monthly file changes no query result. */
class ClickMergeTest {

  private static final Instant DAY = Instant.parse("2021-03-31T10:00:07Z");

  /**
   * The current time in these tests, just after the month of the clicks has ended. It must be
   * within a day of the clicks, because the store deletes no click details while the clock appears
   * to have jumped further ahead.
   */
  private static final Instant NOW = Instant.parse("2021-04-01T09:00:00Z");

  private static final int SHORT_DAYS = 0;
  private static final int LONG_DAYS = 36_500;

  private final SimClickDisks disks = new SimClickDisks(0);

  private EmbeddedClicks open(int fullDays) throws IOException {
    return EmbeddedClicks.open(
        disks.disks(),
        fullDays,
        _ -> {
          throw new AssertionError("no link is followed here");
        },
        InstantSource.fixed(NOW));
  }

  private static Click click(long link, int seconds, boolean isBot, int visitor) {
    return new Click(
        link, DAY.plusSeconds(seconds), 0, isBot, "a", "a/page", "DE", "", "", "", "", visitor);
  }

  private static void add(EmbeddedClicks clicks, Click... more) throws IOException {
    assertThat(clicks.intake().addAll(List.of(more))).isTrue();
  }

  /** Merges all clicks into their monthly file, and drops their details if those have expired. */
  private static void mergeAndReduce(EmbeddedClicks clicks) throws IOException {
    clicks.merge();
    assertThat(clicks.maintainer().workOnce()).isTrue();
  }

  private static long visitors(EmbeddedClicks clicks, ClickFilter filter) {
    Periods day = Periods.one(DAY.minusSeconds(3_607), DAY.plusSeconds(3_593));
    return clicks.statistics(new StatisticsQuery(filter, day, Set.of(), 1)).visitors();
  }

  private static void assertVisitors(EmbeddedClicks clicks) {
    for (Links links : List.of(Links.All.ALL, LinkNumbers.of(1))) {
      ClickFilter filter = ClickFilter.of(links);
      assertThat(visitors(clicks, filter.by(Audience.PEOPLE))).isEqualTo(3);
      assertThat(visitors(clicks, filter.by(Audience.BOTS))).isEqualTo(2);
      assertThat(visitors(clicks, filter.by(Audience.ALL))).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @CsvSource({"1000, false", "140000, true"})
  void onlyALargeImportIsMergedAtOnce(int count, boolean isMerged) throws IOException {
    try (EmbeddedClicks clicks = open(LONG_DAYS)) {
      try (ClickStore.Import into = clicks.beginImport()) {
        for (int i = 0; i < count; i++) {
          into.add(click(i % 100, i % 1_000, false, 0));
        }
      }

      assertThat(clicks.maintainer().workOnce()).isTrue();

      assertThat(disks.months().list().contains("2021-03.parquet")).isEqualTo(isMerged);
    }
  }

  @Test
  void aVisitorWhoIsBothBotAndPersonCountsOnceInEachAudience() throws IOException {
    try (EmbeddedClicks clicks = open(LONG_DAYS)) {
      add(clicks, click(1, 0, true, 7), click(1, 1, false, 7), click(1, 2, false, 7));
      add(clicks, click(1, 3, false, 8), click(1, 4, true, 8), click(1, 5, false, 9));
      assertVisitors(clicks);
      clicks.merge();
      assertVisitors(clicks);
      // Add a click that sorts before all others, so that the merge moves every existing row of the
      // monthly file. The click is on the day before the one that is queried, so the visitor counts
      // must not change.
      add(clicks, click(0, -86_400, false, 7));
      clicks.merge();
      assertVisitors(clicks);
    }
    try (EmbeddedClicks clicks = open(SHORT_DAYS)) {
      mergeAndReduce(clicks);
      assertThat(all(clicks)).allMatch(click -> click.visitor() == 0);
      assertVisitors(clicks);
    }
  }

  private static List<Click> all(EmbeddedClicks clicks) throws IOException {
    List<Click> all = new ArrayList<>();
    clicks.forEach(ClickFilter.ALL, all::add);
    return all;
  }

  private static Statistics statistics(EmbeddedClicks clicks, ClickFilter filter, Instant from) {
    return clicks.statistics(
        new StatisticsQuery(filter, Periods.one(from, NOW), Set.of(Dimension.REFERRER), 1));
  }

  @Test
  void aVisitorWhoReturnsWithinTheRangeIsAUniqueVisitorOfThatRange() throws IOException {
    try (EmbeddedClicks clicks = open(LONG_DAYS)) {
      add(clicks, click(1, -7_200, false, 7), click(1, 0, false, 7), click(1, 1, false, 0));

      Statistics later = statistics(clicks, ClickFilter.ALL, DAY.minusSeconds(7));

      assertThat(later.visitors()).isZero();
      assertThat(later.uniqueVisitors()).isOne();
      assertThat(later.clicksWithoutVisitor()).isOne();
      assertThat(later.areVisitorsEstimated()).isFalse();
    }
  }

  @Test
  void filteredVisitorsAreMarkedAsEstimatedOnceTheIdsHaveExpired() throws IOException {
    ClickFilter german = ClickFilter.ALL.with(Map.of(Dimension.COUNTRY, Set.of("DE")));
    try (EmbeddedClicks clicks = open(LONG_DAYS)) {
      add(clicks, click(1, 0, false, 7), click(2, 1, false, 7));
      clicks.merge();
      assertThat(statistics(clicks, german, Instant.EPOCH).areVisitorsEstimated()).isFalse();
    }
    try (EmbeddedClicks clicks = open(SHORT_DAYS)) {
      mergeAndReduce(clicks);
      assertThat(statistics(clicks, german, Instant.EPOCH).areVisitorsEstimated()).isTrue();
      assertThat(statistics(clicks, ClickFilter.ALL, Instant.EPOCH).areVisitorsEstimated())
          .isFalse();
    }
  }

  @Test
  void importedFirstClickFlagsCountBeforeAndAfterAMerge() throws IOException {
    try (EmbeddedClicks clicks = open(LONG_DAYS)) {
      add(
          clicks,
          Click.at(1, DAY).first(FirstClick.TODAY).build(),
          Click.at(2, DAY).first(FirstClick.ON_LINK).build(),
          Click.at(2, DAY).build());
      for (int merges = 0; merges < 2; merges++) {
        assertThat(visitors(clicks, ClickFilter.ALL)).isOne();
        assertThat(visitors(clicks, ClickFilter.of(LinkNumbers.of(2)))).isOne();
        assertThat(all(clicks))
            .map(Click::first)
            .containsExactly(FirstClick.TODAY, FirstClick.ON_LINK, FirstClick.NO);
        clicks.merge();
      }
    }
  }

  @Test
  void rareReferrersAreDisplacedByALaterOneThatArrivesClickByClick() throws IOException {
    try (EmbeddedClicks clicks = open(LONG_DAYS)) {
      for (int i = 0; i < 70_000; i += 10_000) {
        add(
            clicks,
            IntStream.range(i, i + 10_000)
                .mapToObj(rare -> Click.at(1, DAY).referrer(rare + ".example").build())
                .toArray(Click[]::new));
      }
      clicks.merge();
      for (int i = 0; i < 3; i++) {
        add(clicks, Click.at(2, DAY).referrer("news.example").build());
        clicks.merge();
      }

      Statistics ofLink = statistics(clicks, ClickFilter.of(LinkNumbers.of(2)), Instant.EPOCH);

      assertThat(ofLink.by())
          .containsEntry(
              Dimension.REFERRER,
              new Statistics.Breakdown(List.of(new Statistics.Value("news.example", 3)), 0));
      assertThat(clicks.count().total()).isEqualTo(70_003);
    }
  }

  @Test
  void clicksImportedIntoAReducedMonthKeepTheirDetailsWithinTheRetention() throws IOException {
    try (EmbeddedClicks clicks = open(SHORT_DAYS)) {
      add(clicks, click(1, 0, false, 7), click(1, 1, false, 8));
      clicks.merge();
    }
    try (EmbeddedClicks clicks = open(SHORT_DAYS)) {
      mergeAndReduce(clicks);
    }
    ClickFilter german = ClickFilter.ALL.with(Map.of(Dimension.COUNTRY, Set.of("DE")));
    try (EmbeddedClicks clicks = open(LONG_DAYS)) {
      List<Click> wanted = all(clicks);
      assertThat(wanted).hasSize(2).allMatch(click -> click.referrerPage().isEmpty());
      for (int visitor = 9; visitor < 11; visitor++) {
        Click imported = click(1, 61, false, visitor);
        wanted.add(imported);
        add(clicks, imported);
        assertThat(visitors(clicks, ClickFilter.ALL)).isEqualTo(wanted.size());
        mergeAndReduce(clicks);
        assertThat(all(clicks)).isEqualTo(wanted);
        assertThat(visitors(clicks, ClickFilter.ALL)).isEqualTo(wanted.size());
        assertThat(visitors(clicks, german)).isEqualTo(wanted.size());
      }
    }
    try (EmbeddedClicks clicks = open(SHORT_DAYS)) {
      mergeAndReduce(clicks);
      assertThat(all(clicks)).hasSize(4).allMatch(click -> click.referrerPage().isEmpty());
      assertThat(visitors(clicks, ClickFilter.ALL)).isEqualTo(4);
    }
  }
}

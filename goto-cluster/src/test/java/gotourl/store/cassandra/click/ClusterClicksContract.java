package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Aggregates;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.Import;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.Dimension;
import gotourl.click.FirstClick;
import gotourl.click.Interval;
import gotourl.click.LinkGroup;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import gotourl.support.ClickRangeContract;
import gotourl.support.MemoryClicks;
import gotourl.support.Seed;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Records clicks on two servers of a cluster, and checks that queries return the same results as a
 * simple in-memory list of the same clicks.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals only serve to pick random enum constants.
abstract class ClusterClicksContract implements ClickRangeContract {

  private static final Instant FIRST = Instant.parse("2026-09-28T00:00:00Z");
  private static final List<ZoneId> ZONES =
      List.of(ZoneId.of("UTC"), ZoneId.of("Europe/Berlin"), ZoneId.of("Asia/Kathmandu"));

  private static final Duration DAY = Duration.ofDays(1);
  private static final int LINKS = 12;

  private final MemoryClicks expected = new MemoryClicks();

  abstract BlockStore blocks();

  abstract SumStore sums();

  abstract int rounds();

  private static String oneOf(Random random, String... values) {
    return values[random.nextInt(values.length)];
  }

  private static Click click(Random random) {
    int visitor = random.nextInt(30);
    boolean isOrphan = random.nextInt(9) == 0;
    long link = isOrphan ? Orphan.UNKNOWN.number(random.nextInt(3)) : random.nextInt(LINKS);
    return Click.at(link, day(random).plusSeconds(random.nextLong(DAY.toSeconds())))
        .target(random.nextInt(3))
        .storedRule(oneOf(random, "", Click.OWN_TARGET, "a1b2c3"))
        .isBot(visitor % 5 == 1 || random.nextInt(20) == 0)
        .referrer(oneOf(random, "", "", "t.co", "x.com", "google.com", "news.example"))
        .referrerPage("page" + random.nextInt(20))
        .campaign(
            new Campaign(
                oneOf(random, "", "", "", "x.com", "Newsletter"),
                oneOf(random, "", "", "", "email", "poster"),
                oneOf(random, "", "Frühling")))
        .isQr(random.nextInt(6) == 0)
        .country(oneOf(random, "DE", "FR", ""))
        .region(oneOf(random, "", "Bavaria"))
        .city(oneOf(random, "", "Munich", "Passau"))
        .language("de")
        .browser(oneOf(random, "", "firefox", "instagram"))
        .system("linux")
        .device("desktop")
        .path(isOrphan ? "missing" + random.nextInt(4) : "")
        .visitor(visitor)
        .build();
  }

  /** Returns the start of one of a few UTC days, so that visitors often return on the same day. */
  private static Instant day(Random random) {
    return FIRST.plus(DAY.multipliedBy(13L * random.nextInt(5) + random.nextInt(2)));
  }

  @Test
  void everyQueryMatchesAReferenceList() throws IOException {
    Random random = new Random(Seed.next("ClusterClicksTest"));
    InstantSource clock = InstantSource.fixed(ClusterServer.NOW);
    List<ClusterServer> servers =
        List.of(
            new ClusterServer(1, blocks(), sums(), clock),
            new ClusterServer(2, blocks(), sums(), clock));
    int rounds = rounds();
    for (int round = 0; round < rounds; round++) {
      for (ClusterServer server : servers) {
        for (int i = random.nextInt(200); i > 0; i--) {
          Click click = click(random);
          server.record(click);
          expected.add(click);
        }
        server.clicks().share();
      }
      compare(servers.get(random.nextInt(2)).clicks(), random);
    }
  }

  @Override
  public ClusterClicks storeWith(List<Click> clicks) throws IOException {
    return share(clicks.toArray(Click[]::new));
  }

  private ClusterClicks share(Click... clicks) throws IOException {
    ClusterServer server =
        new ClusterServer(1, blocks(), sums(), InstantSource.fixed(ClusterServer.NOW));
    server.record(clicks);
    server.clicks().share();
    return server.clicks();
  }

  /** Returns the statistics for the period from {@code from} to the end of that UTC day. */
  private static Statistics since(Instant from, ClusterClicks clicks, ClickFilter filter) {
    Periods rest = Periods.one(from, from.truncatedTo(ChronoUnit.DAYS).plus(DAY));
    return clicks.statistics(new StatisticsQuery(filter, rest, EnumSet.allOf(Dimension.class), 9));
  }

  private static List<Value> values(Statistics statistics, Dimension dimension) {
    return requireNonNull(statistics.by().get(dimension)).values();
  }

  @Test
  void firstClickFlagsOfImportedClicksCountAsVisitors() throws IOException {
    Instant noon = FIRST.plus(Duration.ofHours(12));
    ClusterClicks clicks =
        share(
            Click.at(3, FIRST).first(FirstClick.TODAY).build(),
            Click.at(6, FIRST).first(FirstClick.ON_LINK).build(),
            Click.at(6, noon).first(FirstClick.TODAY).country("DE").build());
    ClickFilter link = ClickFilter.of(LinkNumbers.of(6));
    for (ClickFilter exact : List.of(link, ClickFilter.ALL)) {
      assertThat(since(FIRST, clicks, exact))
          .returns(2L, Statistics::visitors)
          .returns(2L, Statistics::uniqueVisitors)
          .returns(0L, Statistics::clicksWithoutVisitor)
          .returns(false, Statistics::areVisitorsEstimated);
      assertThat(since(noon, clicks, exact))
          .as("the visitor of the morning may have returned")
          .returns(1L, Statistics::visitors)
          .returns(true, Statistics::areVisitorsEstimated);
    }
    for (Links several : List.of(LinkNumbers.of(3, 6), Aggregates.of(LinkGroup.ofTag("news")))) {
      assertThat(since(FIRST, clicks, ClickFilter.of(several)))
          .returns(3L, Statistics::visitors)
          .returns(true, Statistics::areVisitorsEstimated);
    }
    assertThat(since(FIRST, clicks, link.with(Map.of(Dimension.COUNTRY, Set.of("DE")))))
        .returns(1L, Statistics::visitors)
        .returns(true, Statistics::areVisitorsEstimated);
  }

  @Test
  void pagesPathsAndVisitorIdsExpireInBlocksAndAggregates() throws IOException {
    Instant old = FIRST.minus(Duration.ofDays(ClusterServer.FULL_DAYS));
    long unknown = Orphan.UNKNOWN.number(0);
    ClusterClicks clicks =
        share(
            Click.at(unknown, old)
                .referrer("news.example")
                .referrerPage("news.example/private")
                .path("private")
                .campaign(new Campaign("", "email", "spring"))
                .visitor(7)
                .build(),
            Click.withoutDetails(unknown, old));
    for (Links links : List.of(LinkNumbers.of(unknown), Links.Orphans.ORPHANS)) {
      Statistics statistics = since(old, clicks, ClickFilter.of(links));
      assertThat(values(statistics, Dimension.REFERRER_PAGE)).containsExactly(new Value("", 2));
      assertThat(values(statistics, Dimension.PATH)).containsExactly(new Value("", 2));
      assertThat(values(statistics, Dimension.UTM_CAMPAIGN)).contains(new Value("spring", 1));
      assertThat(values(statistics, Dimension.CHANNEL)).contains(new Value("email", 1));
      assertThat(statistics)
          .returns(0L, Statistics::visitors)
          .returns(0L, Statistics::clicksWithoutVisitor)
          .returns(true, Statistics::areVisitorsEstimated);
    }
    long day = old.getEpochSecond() / DAY.toSeconds();
    assertThat(sums().sums(GroupSums.ORPHANS.label(), day, day + 1))
        .singleElement()
        .satisfies(
            sum -> assertThat(new String(sum.values(), ISO_8859_1)).doesNotContain("private"));
  }

  private static ClickFilter campaign(String name) {
    return ClickFilter.ALL.with(Map.of(Dimension.UTM_CAMPAIGN, Set.of(name)));
  }

  private static Click clickOf(String campaign) {
    return Click.at(3, FIRST).campaign(new Campaign("", "", campaign)).build();
  }

  @Test
  void aCampaignCountsTheClicksOfEarlierVersionsWithoutTheirDetails() throws IOException {
    DaySum earlier = new DaySum();
    earlier.add(clickOf("fall"), false, Map.of());
    earlier.add(clickOf("Fall"), false, Map.of());
    var key =
        new SumStore.SumKey(GroupSums.LINKS.label(), GroupSums.day(clickOf("")), new UUID(1, 1));
    sums().write(List.of(new SumStore.Sum(key, 2, earlier.values(), earlier.details())));

    Statistics fall = since(FIRST, share(clickOf("fall"), clickOf("fall")), campaign("fall"));

    assertThat(fall)
        .returns(3L, Statistics::clicks)
        .returns(false, Statistics::isIncomplete)
        .returns(true, Statistics::areVisitorsEstimated);
    assertThat(fall.by().get(Dimension.LINK))
        .isEqualTo(new Statistics.Breakdown(List.of(new Value("3", 2)), 1, true));
  }

  @Test
  void onlyTheLargestCampaignsOfADayGetAnAggregate() throws IOException {
    List<Click> clicks = new ArrayList<>(List.of(clickOf("rare")));
    for (int i = 0; i < 2 * CampaignGroups.MAX_PER_DAY; i++) {
      clicks.add(clickOf("c" + i / 2));
    }
    ClusterClicks shared = share(clicks.toArray(Click[]::new));
    assertThat(since(FIRST, shared, campaign("rare")).isIncomplete()).isTrue();
    assertThat(since(FIRST, shared, ClickFilter.ALL).isIncomplete()).isFalse();
    long day = GroupSums.day(clickOf(""));
    assertThat(sums().sums(LinkGroup.ofCampaign("rare").label(), day, day + 1)).isEmpty();
    assertThat(sums().sums(LinkGroup.ofCampaign("c255").label(), day, day + 1)).hasSize(1);
  }

  private static Click clickFrom(String page, long link, Instant time) {
    return Click.at(link, time).referrerPage(page).campaign(new Campaign("", "", "fall")).build();
  }

  @Test
  void deletedClicksLeaveNoLinkOrPageInAggregates() throws IOException {
    Instant start = ClusterServer.NOW;
    Instant[] now = {start};
    ClusterServer one = new ClusterServer(1, blocks(), sums(), () -> now[0]);
    ClusterServer other = new ClusterServer(2, blocks(), sums(), () -> now[0]);
    one.record(
        clickFrom("private", 6, start.minusSeconds(9)),
        clickFrom("public", 6, start.minusSeconds(9)),
        clickFrom("public", 12, start.minusSeconds(9)));
    one.clicks().share();
    other.record(clickFrom("not uploaded yet", 6, start.minusSeconds(1)));
    assertThat(other.clicks().purge(ClickFilter.of(LinkNumbers.of(6)))).isEqualTo(2);
    now[0] = start.plusSeconds(5);
    other.clicks().share();
    one.record(clickFrom("public", 12, now[0]));
    one.clicks().share();
    Instant from = start.minus(Duration.ofHours(1));
    for (ClickFilter filter :
        List.of(
            ClickFilter.ALL,
            ClickFilter.of(Aggregates.of(LinkGroup.ofDomain(2))),
            ClickFilter.of(Aggregates.of(LinkGroup.ofTag("news"))),
            campaign("fall"))) {
      Statistics statistics = since(from, other.clicks(), filter);
      assertThat(values(statistics, Dimension.LINK)).containsExactly(new Value("12", 2));
      assertThat(values(statistics, Dimension.REFERRER_PAGE))
          .containsExactly(new Value("public", 3));
    }

    one.record(clickFrom("later", 6, now[0]));
    one.clicks().share();
    Statistics again = since(from, other.clicks(), ClickFilter.ALL);
    assertThat(values(again, Dimension.LINK))
        .containsExactly(new Value("12", 2), new Value("6", 1));
    assertThat(values(again, Dimension.REFERRER_PAGE))
        .containsExactly(new Value("public", 3), new Value("later", 1));
  }

  private static ClickFilter filter(Random random) {
    Map<Dimension, Set<String>> values = new EnumMap<>(Dimension.class);
    if (random.nextInt(3) == 0) {
      values.put(Dimension.COUNTRY, Set.of("DE", ""));
    }
    if (random.nextInt(5) == 0) {
      values.put(Dimension.TARGET, Set.of("1"));
    }
    if (random.nextInt(5) == 0) {
      values.put(Dimension.CHANNEL, Set.of("social", "direct"));
    }
    return ClickFilter.of(LinkNumbers.of(random.longs(1 + random.nextInt(3), -2, LINKS).toArray()))
        .by(Audience.values()[random.nextInt(3)])
        .with(values);
  }

  private static Periods periods(Random random, ZoneId zone) {
    LocalDate day = LocalDate.ofInstant(day(random), ZoneOffset.UTC);
    Instant from = day.atTime(random.nextInt(24), 0).atZone(zone).toInstant();
    Instant until =
        from.plus(Duration.ofHours(1 + random.nextInt(random.nextBoolean() ? 12 : 960)));
    Interval interval = List.of(Interval.HOUR, Interval.DAY, Interval.MONTH).get(random.nextInt(3));
    return Periods.of(interval, zone, from, until);
  }

  private void compare(ClusterClicks clicks, Random random) throws IOException {
    assertThat(clicks.count()).isEqualTo(expected.count());
    for (int i = 0; i < 10; i++) {
      Periods periods = periods(random, ZONES.get(random.nextInt(ZONES.size())));
      Set<Dimension> by = EnumSet.allOf(Dimension.class);
      by.removeIf(_ -> random.nextBoolean());
      StatisticsQuery query =
          new StatisticsQuery(filter(random), periods, by, 1 + random.nextInt(10));
      assertThat(clicks.statistics(query)).as("%s", query).isEqualTo(expected.statistics(query));
    }
    compareSums(clicks, random);
    LinkNumbers some = LinkNumbers.of(random.longs(5, 0, LINKS).toArray());
    assertThat(clicks.totals(some)).isEqualTo(expected.totals(some));
    assertThat(clicks.count(some)).isEqualTo(expected.count(some));
    ZoneId zone = ZONES.get(random.nextInt(ZONES.size()));
    LocalDate today = LocalDate.of(2026, 11, 26);
    long[] links = some.stream().toArray();
    assertThat(clicks.daily(links, today, 30, zone))
        .isDeepEqualTo(expected.daily(links, today, 30, zone));
    compareNewest(clicks, filter(random), 1 + random.nextInt(50));
    ClickFilter all = filter(random);
    List<Click> passed = new ArrayList<>();
    clicks.forEach(all, passed::add);
    List<Click> wanted = new ArrayList<>();
    expected.forEach(all, wanted::add);
    assertThat(passed).containsExactlyInAnyOrderElementsOf(wanted);
  }

  /**
   * Checks the queries that are answered from aggregates. Aggregates are exact only for whole UTC
   * hours, so this method does not use the Kathmandu time zone (UTC+5:45).
   */
  private void compareSums(ClusterClicks clicks, Random random) {
    Periods periods = periods(random, ZONES.get(random.nextInt(2)));
    Map<Links, Links> groups =
        Map.of(
            Links.All.ALL,
            Links.All.ALL,
            Links.Orphans.ORPHANS,
            Links.Orphans.ORPHANS,
            Aggregates.of(LinkGroup.ofDomain(2)),
            LinkNumbers.of(0, 2, 4, 6, 8, 10),
            Aggregates.of(LinkGroup.ofTag("news")),
            LinkNumbers.of(0, 3, 6, 9),
            Aggregates.of(LinkGroup.ofDomain(2), LinkGroup.ofDomain(0)),
            Links.All.ALL);
    Audience audience = Audience.values()[random.nextInt(3)];
    Set<Dimension> by = EnumSet.allOf(Dimension.class);
    by.removeIf(Dimension::isPlace); // Aggregates count places only by name.
    groups.forEach((group, links) -> {
      assertThat(
              clicks.statistics(
                  new StatisticsQuery(ClickFilter.of(group).by(audience), periods, by, 20)))
          .isEqualTo(
              expected.statistics(
                  new StatisticsQuery(ClickFilter.of(links).by(audience), periods, by, 20)));
    });
    var ofCampaign = new StatisticsQuery(campaign("Frühling").by(audience), periods, by, 20);
    assertThat(clicks.statistics(ofCampaign)).isEqualTo(expected.statistics(ofCampaign));
    assertThat(clicks.count(Aggregates.of(LinkGroup.ofTag("news"))))
        .isEqualTo(expected.count(LinkNumbers.of(0, 3, 6, 9)));
  }

  private void compareNewest(ClusterClicks clicks, ClickFilter filter, int page) {
    List<ListedClick> all = new ArrayList<>();
    ClickCursor at = ClickCursor.START;
    while (true) {
      List<ListedClick> next = clicks.newest(filter, at, page, QueryBudget.DEFAULT);
      all.addAll(next);
      if (next.size() < page) {
        break;
      }
      at = next.getLast().cursor();
    }
    List<ListedClick> wanted =
        expected.newest(filter, ClickCursor.START, Integer.MAX_VALUE, QueryBudget.DEFAULT);
    assertThat(all)
        .extracting(ListedClick::cursor)
        .isEqualTo(wanted.stream().map(ListedClick::cursor).toList());
    assertThat(all)
        .extracting(ListedClick::click)
        .containsExactlyInAnyOrderElementsOf(wanted.stream().map(ListedClick::click).toList());
  }

  private ClusterServer importer(BlockStore blocks) {
    return new ClusterServer(0, blocks, sums(), InstantSource.fixed(ClusterServer.NOW));
  }

  /** Returns a server whose import has failed after it wrote the aggregates and one block. */
  private ClusterServer interruptImport(List<Click> clicks) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    Object failing =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {BlockStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals("write") && !hasFailed.getAndSet(true)) {
                method.invoke(blocks(), ((List<?>) arguments[0]).subList(0, 1));
                throw new IllegalStateException("killed");
              }
              return method.invoke(blocks(), arguments);
            });
    ClusterServer server = importer((BlockStore) failing);
    assertThatThrownBy(() -> ClusterClicksStepsTest.imported(server.clicks(), clicks))
        .hasMessage("killed");
    return server;
  }

  private static List<Click> pastClicks() {
    Random random = new Random(1);
    return Stream.generate(() -> click(random).toBuilder().link(3).build()).limit(60).toList();
  }

  private void assertStoredOnce(List<Click> clicks) throws IOException {
    ClusterClicks reader = importer(blocks()).clicks();
    for (Links links :
        List.of(LinkNumbers.of(3), Aggregates.of(LinkGroup.ofTag("news")), Links.All.ALL)) {
      assertThat(reader.count(links).total()).as("%s", links).isEqualTo(clicks.size());
    }
    List<Click> stored = new ArrayList<>();
    reader.forEach(ClickFilter.of(LinkNumbers.of(3)), stored::add);
    assertThat(stored).containsExactlyInAnyOrderElementsOf(clicks);
  }

  @Test
  void repeatingAnInterruptedImportOnAnotherServerCountsEachClickOnce() throws IOException {
    List<Click> clicks = pastClicks();
    ClusterServer killed = interruptImport(clicks.subList(0, 40));
    var _ = ClusterClicksStepsTest.imported(importer(blocks()).clicks(), clicks);
    assertStoredOnce(clicks);
    killed.restart();
    killed.clicks().share();
    assertStoredOnce(clicks);
  }

  @Test
  void theCleanupCompletesAnImportThatIsNotRepeated() throws IOException {
    var _ = interruptImport(pastClicks());
    new ClusterServer(0, blocks(), sums(), () -> ClusterServer.NOW.plus(DAY))
        .clicks()
        .completeAbandonedImport();
    assertStoredOnce(pastClicks());
    assertThat(blocks().importLog().pending()).isEmpty();
  }

  @Test
  void anImportWaitsForARunningOneUntilItIsCancelled() throws IOException {
    ClusterClicks first = importer(blocks()).clicks();
    ClusterClicks second = importer(blocks()).clicks();
    Runnable cancel =
        () -> {
          throw new IllegalStateException("cancelled");
        };
    try (Import running = first.beginImport(cancel)) {
      running.add(pastClicks().getFirst());
      assertThatThrownBy(() -> second.beginImport(cancel)).hasMessage("cancelled");
    }
    second.beginImport(cancel).close();
    var _ = ClusterClicksStepsTest.imported(first, pastClicks());
    assertStoredOnce(pastClicks());
  }

  @Test
  void anImportThatHasLostItsTurnCannotChangeTheLog() {
    ImportLog log = blocks().importLog();
    ImportLog.Batch late = new ImportLog.Batch(new UUID(1, 1), 0, FIRST, new byte[1]);
    ImportLog.Batch next = new ImportLog.Batch(new UUID(2, 2), 0, FIRST, new byte[1]);
    ImportLog.Turn lost = log.tryBeginTurn().orElseThrow();
    lost.end();
    ImportLog.Turn current = log.tryBeginTurn().orElseThrow();
    assertThat(current.tryWrite(next)).isTrue();
    assertThat(lost.tryWrite(late)).isFalse();
    log.remove(late);
    assertThat(log.pending().map(ImportLog.Batch::journal)).contains(next.journal());
    current.end();
  }

  @Test
  void anImportCanHaveSeveralBatches() throws IOException {
    Random random = new Random(2);
    List<Click> clicks =
        Stream.generate(() ->
                Click.at(3, FIRST).referrerPage("p".repeat(2_000) + random.nextLong()).build())
            .limit(600)
            .toList();
    var _ = ClusterClicksStepsTest.imported(importer(blocks()).clicks(), clicks);
    assertStoredOnce(clicks);
  }
}

package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickRing;
import gotourl.click.ClickStore.ClickCursor;
import gotourl.click.ClickStore.ListedClick;
import gotourl.click.ClickStore.Rank;
import gotourl.click.Dimension;
import gotourl.click.Interval;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.Statistics;
import gotourl.click.StatisticsQuery;
import gotourl.store.clicks.column.ClickBlock;
import gotourl.support.MemoryClicks;
import gotourl.support.RandomClicks;
import gotourl.support.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares random queries with a plain list of clicks, between merges, purges and restarts. */
class ClickModelTest {

  private static final Instant FIRST = Instant.parse("2026-09-29T00:00:00Z");
  private static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");
  private static final List<ZoneId> ZONES =
      List.of(ZoneId.of("UTC"), ZoneId.of("Europe/Berlin"), ZoneId.of("Asia/Kolkata"));

  @TempDir private Path directory;

  private final MemoryClicks expected = new MemoryClicks();
  private final List<Click> recorded = new ArrayList<>();

  @SuppressWarnings("NullAway.Init") // Set by open().
  private EmbeddedClicks clicks;

  @SuppressWarnings("NullAway.Init") // Set by open().
  private ClickRing ring;

  private void open() throws IOException {
    open(400);
  }

  private void open(int fullDays) throws IOException {
    clicks =
        EmbeddedClicks.open(
            ClickDisks.in(directory),
            fullDays,
            entry -> recorded.get((int) entry.millis()),
            InstantSource.fixed(NOW));
    ring = clicks.rings().newRing();
  }

  private void record(Click click) {
    recorded.add(click);
    expected.add(click);
    if (ring.begin(click.link(), click.target(), recorded.size() - 1L)) {
      ring.field("");
      ring.field("");
      ring.field("");
      ring.end(new byte[0]);
    }
  }

  @Test
  @Tag("slow")
  void everyQueryMatchesAReferenceList() throws IOException {
    Random random = new Random(Seed.next("ClickModelTest"));
    open();
    int rounds = Seed.rounds(10, 200);
    for (int round = 0; round < rounds; round++) {
      for (int i = random.nextInt(400); i > 0; i--) {
        record(click(random));
      }
      clicks.intake().recordOnce();
      switch (random.nextInt(5)) {
        case 0 -> clicks.merge();
        case 1 -> {
          clicks.intake().sealAll();
          assertThat(clicks.maintainer().workOnce()).isTrue();
        }
        case 2 -> {
          clicks.close();
          open();
        }
        case 3 -> {
          ClickFilter some = filter(random);
          assertThat(clicks.purge(some)).isEqualTo(expected.purge(some));
        }
        default -> {}
      }
      compare(random);
    }
    clicks.close();
  }

  @Test
  void filtersMatchInAMonthWithSeveralBatchesOfClicks() throws IOException {
    Random random = new Random(Seed.next("ClickModelTest batches"));
    Instant start = Instant.parse("2026-10-01T00:00:00Z");
    open();
    for (int i = 0; i < 5 * ClickBlock.BATCH_ROWS; i++) {
      Instant time = start.plusSeconds(random.nextInt(3 * 24 * 60 * 60));
      record(
          Click.at(1 + random.nextInt(30), time)
              .country(random.nextBoolean() ? "DE" : "FR")
              .referrer(random.nextInt(300) + ".example")
              .visitor(1 + random.nextInt(2_000))
              .build());
      if (i % 1_000 == 0) {
        clicks.intake().recordOnce();
      }
    }
    clicks.intake().recordOnce();
    clicks.merge();
    Periods days = Periods.of(Interval.DAY, ZONES.getLast(), start.plusSeconds(7_200), NOW);
    for (Map<Dimension, Set<String>> values :
        List.of(
            Map.of(Dimension.COUNTRY, Set.of("DE")),
            Map.of(Dimension.COUNTRY, Set.of("FR"), Dimension.SOURCE, Set.of("7.example")))) {
      StatisticsQuery query =
          new StatisticsQuery(
              ClickFilter.ALL.with(values), days, Set.of(Dimension.LINK, Dimension.REFERRER), 10);
      assertThat(expected.statistics(query).clicks()).isPositive();
      assertThat(clicks.statistics(query)).isEqualTo(expected.statistics(query));
    }
    clicks.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {8 << 10, 8 << 20})
  void filtersCountOneTimeAndRepeatVisitorsOnce(int bytes) throws IOException {
    Random random = new Random(Seed.next("ClickModelTest repeats"));
    QueryBudget budget = new QueryBudget(bytes, () -> false);
    Periods hours = Periods.of(Interval.HOUR, ZONES.getLast(), FIRST.plusSeconds(7_200), NOW);
    open();
    for (int i = 0; i < 3_000; i++) {
      long link = i % 5 == 0 ? Orphan.UNKNOWN.number(0) : 1 + random.nextInt(3);
      record(
          Click.at(link, FIRST.plusSeconds(random.nextInt(3 * 24 * 60 * 60)))
              .referrer(i % 3 == 0 ? "a.example" : "")
              .isQr(i == 1) // Only one of the two months has a scan.
              .isBot(random.nextBoolean())
              .visitor(random.nextInt(2_000) * 0x9E37_79B9)
              .build());
      clicks.intake().recordOnce();
      if (i == 2_500) {
        clicks.merge();
      } else if (i == 2_750) {
        clicks.intake().sealAll();
        assertThat(clicks.maintainer().workOnce()).isTrue();
      }
    }
    Links mixed = LinkNumbers.of(Orphan.UNKNOWN.number(0), 1);
    for (Links links : List.of(Links.All.ALL, Links.Orphans.ORPHANS, mixed)) {
      for (Audience audience : Audience.values()) {
        ClickFilter filter =
            ClickFilter.of(links).by(audience).with(Map.of(Dimension.SOURCE, Set.of("")));
        List<StatisticsQuery> queries = List.of(new StatisticsQuery(filter, hours, Set.of(), 1));
        assertThat(clicks.statistics(queries, budget))
            .isEqualTo(expected.statistics(queries, budget));
      }
    }
    clicks.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void queriesGiveTheSameResultsTogetherAsSeparately(boolean isExpired) throws IOException {
    Random random = new Random(Seed.next("ClickModelTest together"));
    open();
    recordSome(random, 3_000);
    record(Click.withoutDetails(1, NOW));
    clicks.intake().recordOnce();
    clicks.merge();
    clicks.close();
    open(isExpired ? 0 : 400);
    assertThat(clicks.maintainer().workOnce()).isTrue();
    recordSome(random, 100);
    QueryBudget small = new QueryBudget(8 << 10, () -> false);
    boolean hasEstimates = false;
    for (int round = 0; round < Seed.rounds(30, 1_000); round++) {
      List<StatisticsQuery> queries = report(random);
      List<Statistics> together =
          clicks.statistics(queries, random.nextBoolean() ? small : QueryBudget.DEFAULT);
      assertThat(together).isEqualTo(queries.stream().map(clicks::statistics).toList());
      if (!isExpired) {
        assertThat(together).isEqualTo(expected.statistics(queries, QueryBudget.DEFAULT));
      }
      hasEstimates |= together.stream().anyMatch(Statistics::areVisitorsEstimated);
    }
    assertThat(hasEstimates).isEqualTo(isExpired);
    clicks.close();
  }

  private void recordSome(Random random, int count) {
    for (int i = 0; i < count; i++) {
      record(click(random));
      clicks.intake().recordOnce();
    }
  }

  /** Returns a report, an unrelated one, the earlier range, and prefixes of both ranges. */
  private static List<StatisticsQuery> report(Random random) {
    ClickFilter filter = filter(random);
    Periods periods = periods(random);
    long length = periods.until() - periods.from();
    Instant from = periods.start(0);
    Instant earlier = from.minusSeconds(length);
    Duration part = Duration.ofMinutes(random.nextLong(random.nextBoolean() ? 600 : length / 60));
    return Stream.of(
            periods,
            periods(random),
            Periods.one(earlier, from),
            Periods.one(from, from.plus(part)),
            Periods.one(earlier, earlier.plus(part)))
        .map(each ->
            new StatisticsQuery(
                filter, each, random.nextBoolean() ? Set.of() : Set.of(Dimension.SOURCE), 3))
        .toList();
  }

  private void compare(Random random) throws IOException {
    assertThat(clicks.count()).isEqualTo(expected.count());
    for (int link = 0; link < 40; link++) {
      assertThat(clicks.count(link)).isEqualTo(expected.count(link));
      assertThat(clicks.totals(LinkNumbers.of(link)))
          .isEqualTo(expected.totals(LinkNumbers.of(link)));
    }
    for (int i = 0; i < 10; i++) {
      StatisticsQuery query =
          new StatisticsQuery(
              filter(random), periods(random), dimensions(random), 1 + random.nextInt(10));
      assertThat(clicks.statistics(query)).as("%s", query).isEqualTo(expected.statistics(query));
    }
    long[] some = random.longs(5, 0, 40).toArray();
    assertThat(clicks.totals(LinkNumbers.of(some)))
        .isEqualTo(expected.totals(LinkNumbers.of(some)));
    LocalDate today = LocalDate.of(2026, 10, 26);
    ZoneId zone = ZONES.get(random.nextInt(ZONES.size()));
    assertThat(clicks.daily(some, today, 30, zone))
        .isDeepEqualTo(expected.daily(some, today, 30, zone));
    compareRanking(1 + random.nextInt(20));
    compareNewest(filter(random), 1 + random.nextInt(200));
    ClickFilter all = filter(random);
    List<Click> passed = new ArrayList<>();
    clicks.forEach(all, passed::add);
    List<Click> wanted = new ArrayList<>();
    expected.forEach(all, wanted::add);
    assertThat(passed).containsExactlyInAnyOrderElementsOf(wanted);
  }

  private void compareRanking(int page) {
    Rank after = Rank.FIRST;
    while (after != null) {
      List<Rank> ranks = clicks.ranking(after, page);
      assertThat(ranks).isEqualTo(expected.ranking(after, page));
      after = ranks.isEmpty() ? null : ranks.getLast();
    }
  }

  private void compareNewest(ClickFilter filter, int page) {
    ClickCursor after = ClickCursor.START;
    while (after != null) {
      List<ListedClick> listed = clicks.newest(filter, after, page, QueryBudget.DEFAULT);
      assertThat(listed).isEqualTo(expected.newest(filter, after, page, QueryBudget.DEFAULT));
      after = listed.isEmpty() ? null : listed.getLast().cursor();
    }
  }

  private static Click click(Random random) {
    long link =
        random.nextInt(10) == 0 ? Orphan.UNKNOWN.number(random.nextInt(2)) : random.nextInt(40);
    Instant time = FIRST.plusSeconds(random.nextInt((int) Duration.ofDays(40).toSeconds()));
    return RandomClicks.of(random, link, time, 40);
  }

  @SuppressWarnings("EnumOrdinal") // Picks a random constant.
  private static ClickFilter filter(Random random) {
    Links links =
        switch (random.nextInt(5)) {
          case 0 -> Links.Orphans.ORPHANS;
          case 1 -> LinkNumbers.of(random.nextInt(40));
          case 2 -> LinkNumbers.of(random.longs(random.nextInt(30), -2, 40).toArray());
          default -> Links.All.ALL;
        };
    ClickFilter filter = ClickFilter.of(links);
    if (random.nextInt(3) == 0) {
      Instant from = time(random);
      filter = filter.between(from, from.plus(Duration.ofHours(random.nextInt(500))));
    }
    if (random.nextBoolean()) {
      filter = filter.by(Audience.values()[random.nextInt(3)]);
    }
    if (random.nextInt(3) == 0) {
      Map<Dimension, Set<String>> values = new EnumMap<>(Dimension.class);
      values.put(Dimension.COUNTRY, Set.of("DE", ""));
      if (random.nextBoolean()) {
        values.put(Dimension.TARGET, Set.of("1"));
      }
      if (random.nextInt(3) == 0) {
        values.put(Dimension.SOURCE, Set.of("X", "flyer", ""));
      }
      if (random.nextInt(3) == 0) {
        values.put(Dimension.CHANNEL, Set.of("qr", "social", "direct"));
      }
      filter = filter.with(values);
    }
    return random.nextInt(5) == 0 ? filter.ofVisitor(1 + random.nextInt(39)) : filter;
  }

  private static Instant time(Random random) {
    return FIRST
        .plus(Duration.ofMinutes(random.nextInt(40 * 24 * 60)))
        .plusSeconds(random.nextBoolean() ? 0 : random.nextInt(60));
  }

  @SuppressWarnings("EnumOrdinal") // Picks a random constant.
  private static Periods periods(Random random) {
    Instant from = time(random);
    return Periods.of(
        Interval.values()[random.nextInt(Interval.values().length)],
        ZONES.get(random.nextInt(ZONES.size())),
        from,
        from.plus(Duration.ofMinutes(1 + random.nextInt(30 * 24 * 60))));
  }

  private static Set<Dimension> dimensions(Random random) {
    Set<Dimension> some = EnumSet.noneOf(Dimension.class);
    for (Dimension dimension : Dimension.values()) {
      if (random.nextBoolean()) {
        some.add(dimension);
      }
    }
    return some;
  }
}

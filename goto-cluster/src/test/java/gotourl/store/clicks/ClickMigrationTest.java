package gotourl.store.clicks;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.ClickStore;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.StatisticsQuery;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.cassandra.click.ClusterClicks;
import gotourl.store.cassandra.click.ClusterServer;
import gotourl.store.cassandra.click.MemoryBlocks;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.support.Seed;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.Transfer;
import gotourl.transfer.export.ExportFormat;
import gotourl.transfer.export.ExportFormat.ExportOptions;
import gotourl.transfer.model.Report.ClickReport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exports and imports clicks with the real click stores. */
class ClickMigrationTest {

  private static final BaseUrl BASE = new BaseUrl("http", "localhost:3000");
  private static final Instant DAY = Instant.parse("2021-03-31T10:00:00Z");

  /**
   * The current time in these tests, which is just after the month of the clicks has ended. It must
   * be less than a day after the last click. After a longer gap, the store would suspect that the
   * clock is wrong, and would not expire any click details.
   */
  private static final Instant NOW = Instant.parse("2021-04-01T09:00:00Z");

  private static final int CLICKS = 500;
  private static final int VISITORS = 40;

  private final MemoryStore links = new MemoryStore();
  private final MemoryClicks original = new MemoryClicks();

  @BeforeEach
  void addLinksAndClicks() {
    links.add(key("a"), "https://example.org/a");
    links.add(key("b"), "https://example.org/b");
    Random random = new Random(Seed.next("ClickMigrationTest"));
    for (int i = 0; i < CLICKS; i++) {
      original.add(
          Click.at(random.nextInt(2), DAY.plusSeconds(random.nextInt(3_600)))
              .country(random.nextBoolean() ? "DE" : "US")
              .referrerPage("news.example/" + i)
              .visitor(1 + i % VISITORS)
              .storedRule(Click.OWN_TARGET)
              .build());
    }
  }

  private static EmbeddedClicks open(SimClickDisks disks, int fullDays) throws IOException {
    return EmbeddedClicks.open(
        disks.disks(),
        fullDays,
        _ -> {
          throw new AssertionError("this test records no live clicks");
        },
        InstantSource.fixed(NOW));
  }

  private static EmbeddedClicks openEmpty() throws IOException {
    return open(new SimClickDisks(0), 400);
  }

  /** Returns a store with the original clicks, whose details have expired. */
  private EmbeddedClicks openExpired() throws IOException {
    SimClickDisks disks = new SimClickDisks(0);
    try (EmbeddedClicks clicks = open(disks, 400)) {
      copy(original, clicks);
      merge(clicks);
    }
    EmbeddedClicks clicks = open(disks, 0);
    merge(clicks);
    assertThat(all(clicks)).hasSize(CLICKS).noneMatch(click -> click.visitor() != 0);
    return clicks;
  }

  private Transfer transfer(ClickStore clicks) {
    UrlPolicy policy = new UrlPolicy(new UrlPolicy.Options(BASE, Set.of()));
    return new Transfer(links, new MemoryCredentials(), policy, BASE).withClicks(clicks);
  }

  private ClickReport copy(ClickStore from, ClickStore to) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    transfer(from)
        .exporting(LinkFilter.ALL)
        .run(file, new ExportOptions(ExportFormat.CLICKS_CSV, false), _ -> {});
    return transfer(to)
        .importing("a file", ImportOptions.DEFAULT, _ -> {})
        .run(new ByteArrayInputStream(file.toByteArray()))
        .clicks();
  }

  private static void merge(EmbeddedClicks clicks) throws IOException {
    clicks.merge();
    assertThat(clicks.maintainer().workOnce()).isTrue();
  }

  private static List<Click> all(ClickStore clicks) throws IOException {
    List<Click> all = new ArrayList<>();
    clicks.forEach(ClickFilter.ALL, all::add);
    return all;
  }

  /**
   * Returns the number of visitors for all links together, followed by the number for each link.
   */
  private static List<Long> visitors(ClickStore clicks) {
    Periods day = Periods.one(DAY, DAY.plus(Duration.ofHours(1)));
    return Stream.<Links>of(Links.All.ALL, LinkNumbers.of(0), LinkNumbers.of(1))
        .map(some -> new StatisticsQuery(ClickFilter.of(some), day, Set.of(), 1))
        .map(query -> clicks.statistics(query).visitors())
        .toList();
  }

  @Test
  void visitorsAreEqualAfterRetentionExportAndImport() throws IOException {
    try (EmbeddedClicks old = openExpired();
        EmbeddedClicks next = openEmpty()) {
      assertThat(copy(old, next)).isEqualTo(new ClickReport(CLICKS, 0, 0));
      merge(next);

      assertThat(visitors(next)).isEqualTo(visitors(original)).startsWith((long) VISITORS);
      assertThat(all(next)).isEqualTo(all(old));
    }
  }

  @Test
  void theClicksOfADeletedPreviousCodeAreExportedWithTheLinkAndNotImportedTwice()
      throws IOException {
    links.move(key("a"), 1, key("c"), LinkContent.to("https://example.org/a"), true);
    links.remove(key("a"), LinkStore.ANY_VERSION);

    assertThat(copy(original, new MemoryClicks())).isEqualTo(new ClickReport(CLICKS, 0, 0));
    assertThat(copy(original, original)).isEqualTo(new ClickReport(0, CLICKS, 0));
  }

  @Test
  void importingAgainAddsNothingWhicheverSideHasExpired() throws IOException {
    try (EmbeddedClicks expired = openExpired();
        EmbeddedClicks full = openEmpty()) {
      copy(original, full);

      for (ClickStore from : List.of(full, expired)) {
        for (ClickStore to : List.of(full, expired)) {
          assertThat(copy(from, to)).isEqualTo(new ClickReport(0, CLICKS, 0));
        }
      }
    }
  }

  @Test
  void aClusterImportsEachClickOnceAlthoughItDropsExpiredDetails() throws IOException {
    InstantSource clock = InstantSource.fixed(ClusterServer.NOW);
    MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, clock);
    ClusterClicks cluster = new ClusterServer(1, blocks, blocks.sums(), clock).clicks();

    assertThat(copy(original, cluster)).isEqualTo(new ClickReport(CLICKS, 0, 0));
    assertThat(copy(original, cluster)).isEqualTo(new ClickReport(0, CLICKS, 0));
    original.add(Click.at(0, DAY.plusSeconds(5)).country("FR").build());
    assertThat(copy(original, cluster)).isEqualTo(new ClickReport(1, CLICKS, 0));
  }

  @Test
  @Tag("long")
  void importingAgainAddsNothingAfterADictionaryHasOverflowed() throws IOException {
    int more = 70_000;
    for (int i = 0; i < more; i++) {
      original.add(
          Click.at(0, DAY.plusSeconds(i % 3_600)).referrerPage("many.example/" + i).build());
    }
    try (EmbeddedClicks clicks = openEmpty()) {
      copy(original, clicks);
      merge(clicks);
      assertThat(all(clicks).stream().map(Click::referrerPage).distinct().count()).isLessThan(more);

      assertThat(copy(original, clicks)).isEqualTo(new ClickReport(0, CLICKS + more, 0));
      assertThat(copy(clicks, clicks)).isEqualTo(new ClickReport(0, CLICKS + more, 0));
    }
  }
}

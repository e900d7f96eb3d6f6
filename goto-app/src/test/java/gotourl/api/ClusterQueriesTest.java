package gotourl.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.api.message.ApiResponse;
import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.click.LinkGroup;
import gotourl.click.Orphan;
import gotourl.click.ReadLimits;
import gotourl.store.cassandra.click.ClusterClicks;
import gotourl.store.cassandra.click.MemoryBlocks;
import gotourl.store.cassandra.ranking.ClusterRanking;
import gotourl.support.FakeOutbound;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which click queries a cluster supports. */
class ClusterQueriesTest {

  private static final List<LinkGroup> DOMAIN = List.of(LinkGroup.ofDomain(0));
  private final Instant now = Instant.now();

  /** The names of the threads on which resets have waited. */
  private final List<String> sleepers = new ArrayList<>();

  @TempDir private Path data;

  @SuppressWarnings("NullAway.Init") // open() initializes it.
  private TestApi api;

  @SuppressWarnings("NullAway.Init") // open() initializes it.
  private ClusterClicks clicks;

  @BeforeEach
  void open() {
    InstantSource clock = InstantSource.fixed(now);
    MemoryBlocks blocks = new MemoryBlocks(400, clock);
    clicks =
        ClusterClicks.open(
            data,
            blocks,
            blocks.sums(),
            new ClusterClicks.Options(
                400,
                entry -> {
                  throw new IllegalStateException("nobody clicks");
                },
                links ->
                    links.stream().boxed().collect(Collectors.toMap(link -> link, _ -> DOMAIN)),
                _ -> DOMAIN,
                () -> Instant.MAX,
                ReadLimits.DEFAULT,
                clock,
                _ -> sleepers.add(Thread.currentThread().getName())));
    api =
        new TestApi(
            clicks, totals -> new ClusterRanking(totals, System::nanoTime), new FakeOutbound());
    api.link("docs", "https://example.org/");
  }

  private ApiResponse exchange(String path, String... parameters) {
    TestCall call = new TestCall("GET", path);
    for (int i = 0; i < parameters.length; i += 2) {
      call.parameter(parameters[i], parameters[i + 1]);
    }
    return api.admin(call);
  }

  private void answers(String path, String... parameters) {
    assertThat(exchange(path, parameters).status()).as(path).isEqualTo(200);
  }

  private void refuses(String reason, String path, String... parameters) {
    ApiResponse response = exchange(path, parameters);
    assertThat(response.status()).as(path).isEqualTo(501);
    assertThat(new String(response.body(), UTF_8))
        .contains("urn:goto:problem:not-supported")
        .contains(reason);
  }

  @Test
  void statisticsExistOverallAndPerDomainTagAndLink() {
    answers("stats");
    answers("stats", "by", "country,link", "bots", "include");
    answers("stats", "domain", "DEFAULT");
    answers("stats", "tag", "news");
    answers("stats", "orphans", "true");
    answers("stats", "code", "docs", "country", "DE", "by", "browser");
  }

  /** Clicks the links with these numbers once. */
  private void click(LongStream links, String campaign) throws IOException {
    try (ClickStore.Import saving = clicks.beginImport()) {
      for (long link : links.toArray()) {
        Instant time = now.minusSeconds(7_200).truncatedTo(ChronoUnit.SECONDS);
        saving.add(Click.at(link, time).campaign(new Click.Campaign("", "", campaign)).build());
      }
    }
  }

  @Test
  void aSmallSelectionIsExactUntilItHasManyClicks() throws IOException {
    click(LongStream.generate(() -> 0).limit(5_000), "");
    assertThat(body(exchange("stats"))).contains("\"clicks\":5000").doesNotContain("\"estimate\"");

    click(LongStream.of(0), "");
    assertThat(body(exchange("stats"))).contains("\"clicks\":5001", "\"estimate\":\"aggregates\"");
  }

  @Test
  void queriesWithoutAnAggregateCoverUpToAThousandLinks() throws IOException {
    List<String[]> queries =
        List.of(
            new String[] {"country", "DE"},
            new String[] {"domain", "DEFAULT", "utmCampaign", "fall"});
    for (int i = 1; i < 1_000; i++) {
      api.link("more" + i, "https://example.org/");
    }
    queries.forEach(query -> answers("stats", query));
    answers("clicks");
    assertThat(body(exchange("stats"))).doesNotContain("tooManyLinks");

    api.link("one-too-many", "https://example.org/");
    click(LongStream.range(0, 400), "fall");
    queries.forEach(query -> answers("stats", query));

    click(LongStream.rangeClosed(400, 1_001), "fall");
    click(LongStream.rangeClosed(1, 15), "small");
    assertThat(body(exchange("stats", "utmCampaign", "small", "domain", "DEFAULT", "qr", "false")))
        .contains("\"clicks\":15")
        .doesNotContain("\"estimate\"");
    queries.forEach(query -> refuses("at most 1,000 links", "stats", query));
    refuses("at most 1,000 links", "clicks");
    assertThat(body(exchange("stats", "utmCampaign", "fall"))).contains("\"tooManyLinks\":true");
    answers("stats", "tag", "news", "domain", "DEFAULT");
    answers("stats", "tag", "news", "country", "DE");
    answers("stats", "orphans", "true", "country", "DE");
    answers("clicks", "tag", "news");
    answers("clicks", "orphans", "true");
  }

  @Test
  void linksAreSortedByClicksAndAnInexactOrderIsMarked() {
    assertThat(body(exchange("links", "order", "clicks")))
        .contains("docs")
        .doesNotContain("orderExact");
    for (int i = 0; i < 2_000; i++) {
      api.link("more" + i, "https://example.org/");
    }
    assertThat(body(exchange("links", "order", "visits"))).contains("\"orderExact\":false");
    assertThat(body(exchange("links", "order", "visits", "codePrefix", "do")))
        .contains("docs")
        .doesNotContain("orderExact");
  }

  private static String body(ApiResponse response) {
    return new String(response.body(), UTF_8);
  }

  @Test
  void tagsAreBrokenDown() {
    answers("stats", "by", "tag");
    answers("stats", "by", "tag", "tag", "news");
    answers("stats", "by", "tag", "code", "docs", "country", "DE");
    answers("stats", "by", "tag", "orphans", "true");
    answers("stats", "by", "tag", "domain", "DEFAULT", "country", "DE");
    answers("stats", "by", "tag", "domain", "DEFAULT");
  }

  @Test
  void individualClicksOfALinkAreListed() {
    answers("clicks", "code", "docs");
    answers("clicks", "code", "docs", "country", "DE");
    answers("clicks", "orphans", "true", "domain", "DEFAULT");
  }

  @Test
  void theOrphanVisitsOfAllDomainsAreDeletedWithOneWaitOutsideTheQueryPool() throws IOException {
    TestCall create = new TestCall("POST", "domains").json("{\"name\": \"shop.example\"}");
    assertThat(api.admin(create).status()).isEqualTo(201);
    click(Orphan.ofDomains(0, 1).stream(), "");

    ApiResponse response = api.admin(new TestCall("DELETE", "clicks").parameter("orphans", "true"));

    assertThat(body(response)).isEqualTo("{\"deleted\":6}");
    assertThat(sleepers).singleElement().asString().doesNotContain("goto-question");
  }

  @Test
  void theDashboardLearnsThatItIsInACluster() {
    assertThat(new String(exchange("session").body(), UTF_8)).contains("\"cluster\":true");
    assertThat(new String(new TestApi().admin(new TestCall("GET", "session")).body(), UTF_8))
        .doesNotContain("cluster");
  }
}

package gotourl.transfer.remote;

import static gotourl.support.Keys.key;
import static gotourl.transfer.remote.ShlinkFixture.later;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Links;
import gotourl.click.Orphan;
import gotourl.link.Link;
import gotourl.link.service.LinkWriter;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.support.FakeApi.Fault;
import gotourl.support.FakeShlink;
import gotourl.support.FakeShlink.Visit;
import gotourl.support.MemoryClicks;
import gotourl.support.MemoryCredentials;
import gotourl.support.MemoryStore;
import gotourl.transfer.HostOptions;
import gotourl.transfer.ImportOptions;
import gotourl.transfer.ImportOptions.OnConflict;
import gotourl.transfer.RemoteToExport;
import gotourl.transfer.Transfer;
import gotourl.transfer.model.Report;
import gotourl.transfer.model.Report.ClickReport;
import gotourl.transfer.remote.RemoteInstance.RemoteProduct;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests importing the visits that Shlink or YOURLS has recorded. */
class PastVisitsImportTest {

  private static final BaseUrl BASE = BaseUrl.parse("goto.example");

  private static final UrlPolicy POLICY =
      new UrlPolicy(new UrlPolicy.Options(new BaseUrl("http", "localhost:3000"), Set.of()));

  private static final String CHROME =
      "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko)"
          + " Chrome/143.0.0.0 Mobile Safari/537.36";

  private static final ImportOptions SUM =
      new ImportOptions(
          ImportOptions.DEFAULT.format(),
          ImportOptions.DEFAULT.onConflict(),
          false,
          ImportOptions.DEFAULT.domains(),
          HostOptions.DEFAULT,
          ImportOptions.DEFAULT.charset(),
          ImportOptions.DEFAULT.zone(),
          ImportOptions.DEFAULT.table(),
          ImportOptions.DEFAULT.site(),
          false,
          false);

  private final ShlinkFixture reading = new ShlinkFixture("PastVisitsImportTest");
  private final MemoryStore store = new MemoryStore();
  private final MemoryClicks clicks = new MemoryClicks();
  private final List<String> reports = new ArrayList<>();

  @AfterEach
  void stop() {
    reading.close();
  }

  private void link(String code) {
    reading.shlink.add(
        FakeShlink.Link.of(
            code, "https://example.org/" + code, later(reading.shlink.links().size())));
  }

  private static List<Visit> visits(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> Visit.at(later(60 * i))).toList();
  }

  private RemoteInstance shlink() {
    return new RemoteInstance(
        RemoteProduct.SHLINK, reading.shlink.base(), ShlinkFixture.KEY, Optional.empty());
  }

  private Report runImport(ImportOptions options) throws IOException {
    return transfer(options).run(shlink());
  }

  private gotourl.transfer.ImportTask transfer(ImportOptions options) {
    reports.clear();
    return new Transfer(store, new MemoryCredentials(), POLICY, BASE, reading.pauses::add)
        .withClicks(clicks)
        .importing(
            "a server",
            options,
            row -> {
              if (row.outcome().needsAttention()) {
                reports.add(row.toString());
              }
            });
  }

  private Link here(String code) {
    return store.find(key(code)).toCompletableFuture().join().orElseThrow();
  }

  /** Returns the link's imported visit count and its number of stored clicks. */
  private List<Long> numbers(String code) {
    Link link = here(code);
    return List.of(link.metadata().importedVisits(), clicks.count(link.number()).total());
  }

  @Test
  void anUpdateSkipsTheVisitsOfADeletedLink() throws IOException {
    link("a");
    reading.shlink.visit("a", "", visits(1, 3));
    runImport(ImportOptions.DEFAULT);
    new LinkWriter(store, store).remove(here("a"), 1);
    store.add(key("a"), "https://example.org/ours");

    Report report = runImport(ImportOptions.DEFAULT.onConflict(ImportOptions.OnConflict.UPDATE));

    assertThat(report.clicks()).isEqualTo(new ClickReport(0, 0, 0));
    assertThat(reports).singleElement().asString().contains("was deleted in Goto");
  }

  @Test
  void aVisitBecomesAClickWithoutItsUserAgent() throws IOException {
    link("a/b");
    reading.shlink.visit(
        "a/b",
        "",
        List.of(
            new Visit(later(7), "https://www.news.example/x?q=1", CHROME, "DE", false, "", ""),
            new Visit(later(8), null, "curl/8.5.0", null, true, "", "")));

    assertThat(runImport(ImportOptions.DEFAULT).clicks()).isEqualTo(new ClickReport(2, 0, 0));

    List<Click> all = new ArrayList<>();
    clicks.forEach(ClickFilter.ALL, all::add);
    Click first = all.getFirst();
    assertThat(first)
        .isEqualTo(
            new Click(
                here("a/b").number(),
                later(7).toInstant(),
                0,
                false,
                "news.example",
                "news.example/x",
                "DE",
                "",
                "chrome",
                "android",
                "mobile",
                0));
    assertThat(all.get(1).isBot()).isTrue();
    assertThat(numbers("a/b")).containsExactly(0L, 2L);
  }

  /**
   * Shlink can be configured not to record user agents. A missing user agent is then no sign of a
   * bot, so the import must rely on Shlink's own bot flag.
   */
  @Test
  void aVisitWithoutAUserAgentIsABotOnlyIfTheSourceSaysSo() throws IOException {
    link("a");
    reading.shlink.visit(
        "a",
        "",
        List.of(
            new Visit(later(7), null, "", null, false, "", ""),
            new Visit(later(8), null, "", null, true, "", "")));

    runImport(ImportOptions.DEFAULT);

    List<Click> all = new ArrayList<>();
    clicks.forEach(ClickFilter.ALL, all::add);
    assertThat(all).extracting(Click::isBot).containsExactly(false, true);
  }

  @Test
  void takesCampaignsAndUnknownPathsFromTheVisitedUrl() throws IOException {
    link("a");
    String url = "https://s.test/a?x=1&utm_source=News+letter&utm_campaign=caf%C3%A9#utm_medium=no";
    reading.shlink.visit("a", "", List.of(new Visit(later(1), null, CHROME, null, false, "", url)));
    reading.shlink.addOrphanVisits(
        List.of(
            new Visit(later(2), null, "", null, false, "regular_404", "https://s.test/%C3%BC/x?y"),
            new Visit(later(3), null, "", null, false, "expired_short_url", "https://s.test/x")));

    runImport(ImportOptions.DEFAULT);

    assertThat(all(Links.All.ALL))
        .extracting(Click::campaign)
        .containsExactly(new Campaign("News letter", "", "café"));
    assertThat(all(Links.Orphans.ORPHANS))
        .extracting(Click::path)
        .containsExactlyInAnyOrder("ü/x", "");
  }

  @Test
  void aVisitWithoutAUserAgentIsNotABot() throws IOException {
    link("a");
    reading.shlink.visit("a", "", visits(0, 1));

    runImport(ImportOptions.DEFAULT);

    assertThat(all(Links.All.ALL)).extracting(Click::isBot).containsExactly(false);
  }

  private List<Click> all(Links links) throws IOException {
    List<Click> all = new ArrayList<>();
    clicks.forEach(ClickFilter.of(links), all::add);
    return all;
  }

  @Test
  void eachVisitIsImportedOnceEvenIfNewVisitsShiftThePages() throws IOException {
    link("a");
    reading.shlink.visit("a", "", visits(0, 3_500));
    int[] more = {3_500};
    reading.shlink.before(request -> {
      if (!reading.shlink.asked().isEmpty()
          && reading.shlink.asked().getLast().contains("/visits?")) {
        reading.shlink.visit("a", "", visits(more[0], more[0] + 700));
        more[0] += 700;
      }
    });

    assertThat(runImport(ImportOptions.DEFAULT).clicks().added()).isEqualTo(3_500 + 700);
    reading.shlink.before(_ -> {});
    assertThat(runImport(ImportOptions.DEFAULT).clicks())
        .isEqualTo(new ClickReport(more[0] - 4_200L, 4_200, 0));
    assertThat(numbers("a")).containsExactly(0L, (long) more[0]);
  }

  @Test
  void visitsThatShlinkCountsButDoesNotListAreKeptAsACount() throws IOException {
    link("a");
    reading.shlink.visit("a", "", visits(0, 30));
    FakeShlink.Link known = reading.shlink.links().getFirst();
    reading.shlink.remove(known);
    reading.shlink.add(known.with("visitsSummary", "{\"total\":100}"));

    runImport(ImportOptions.DEFAULT);
    runImport(ImportOptions.DEFAULT);

    assertThat(numbers("a")).containsExactly(70L, 30L);
    assertThat(here("a").version()).isEqualTo(1);
  }

  @Test
  void anInterruptedImportCountsNothingTwice() throws IOException {
    for (int i = 0; i < 20; i++) {
      link("c" + i);
      reading.shlink.visit("c" + i, "", visits(0, 10 + i));
    }
    reading.shlink.fail(request -> request >= 12 ? Fault.CUT : Fault.NONE);
    assertThatThrownBy(() -> runImport(ImportOptions.DEFAULT)).isInstanceOf(IOException.class);
    long some = clicks.count().total();
    reading.shlink.fail(_ -> Fault.NONE);

    Report rest = runImport(ImportOptions.DEFAULT);

    assertThat(some).isPositive();
    assertThat(rest.clicks().same()).isEqualTo(some);
    for (int i = 0; i < 20; i++) {
      assertThat(numbers("c" + i)).containsExactly(0L, 10L + i);
    }
  }

  @Test
  void aVisitCountFromAnEarlierImportIsReplacedByClicks() throws IOException {
    link("a");
    reading.shlink.visit("a", "", visits(0, 30));
    runImport(SUM);
    assertThat(numbers("a")).containsExactly(30L, 0L);
    assertThat(reading.shlink.asked()).noneMatch(path -> path.contains("/visits"));
    reading.shlink.visit("a", "", visits(30, 40));

    Report report = runImport(ImportOptions.DEFAULT);

    assertThat(report.same()).isEqualTo(1);
    assertThat(numbers("a")).containsExactly(0L, 40L);
    runImport(SUM);
    assertThat(numbers("a")).containsExactly(0L, 40L);
  }

  @Test
  void clicksFollowTheirLinkToAnotherCodeAndNeverGoToAnotherLink() throws IOException {
    link("a");
    reading.shlink.visit("a", "", visits(0, 5));
    store.add(key("a"), "https://example.org/other").toCompletableFuture().join();

    assertThat(runImport(ImportOptions.DEFAULT).clicks()).isEqualTo(new ClickReport(0, 0, 5));
    assertThat(reports)
        .anySatisfy(row ->
            assertThat(row)
                .endsWith(
                    "code \"a\" has a different destination on this server, so its 5 clicks were skipped"));
    runImport(ImportOptions.DEFAULT.onConflict(OnConflict.RENAME));
    runImport(ImportOptions.DEFAULT.onConflict(OnConflict.RENAME));

    assertThat(numbers("a")).containsExactly(0L, 0L);
    assertThat(numbers("a-2")).containsExactly(0L, 5L);
  }

  @Test
  void aDryRunCountsTheClicksOfLinksThatItDoesNotCreate() throws IOException {
    link("a");
    reading.shlink.visit("a", "", visits(0, 5));

    assertThat(runImport(ImportOptions.DEFAULT.dry()).clicks()).isEqualTo(new ClickReport(5, 0, 0));
    assertThat(clicks.count().total()).isZero();
  }

  @Test
  void orphanVisitsComeAtTheEndWithTheirDomain() throws IOException {
    reading.shlink.domains(
        "{\"data\":[{\"domain\":\"s.test\",\"isDefault\":true},{\"domain\":\"other.example\",\"isDefault\":false}]}");
    reading.shlink.addOrphanVisits(
        List.of(
            new Visit(later(1), null, "", null, false, "base_url", "https://s.test/"),
            new Visit(later(2), null, "", null, true, "regular_404", "https://other.example/x/y"),
            new Visit(later(3), null, "", null, true, "expired_short_url", "https://s.test/x")));

    assertThat(runImport(ImportOptions.DEFAULT).clicks()).isEqualTo(new ClickReport(3, 0, 0));
    assertThat(runImport(ImportOptions.DEFAULT).clicks()).isEqualTo(new ClickReport(0, 3, 0));

    int other = store.domains().current().named("other.example").orElseThrow().number();
    assertThat(clicks.count(Orphan.BASE.number(0)).total()).isEqualTo(1);
    assertThat(clicks.count(Orphan.INACTIVE.number(0)).total()).isEqualTo(1);
    assertThat(clicks.count(Orphan.UNKNOWN.number(other)).total()).isEqualTo(1);
  }

  @Test
  void visitsAreRelayedToARunningServerWithoutUserAgents() throws IOException {
    link("a");
    reading.shlink.visit(
        "a", "", List.of(new Visit(later(7), "https://x.example/", CHROME, "FR", false, "", "")));
    ByteArrayOutputStream relayed = new ByteArrayOutputStream();
    new RemoteToExport(shlink(), true).run(relayed, row -> reports.add(row.toString()));

    Report report =
        transfer(ImportOptions.DEFAULT).run(new ByteArrayInputStream(relayed.toByteArray()));

    assertThat(relayed.toString(UTF_8)).contains("\"visit\"").doesNotContain("Mozilla");
    assertThat(report.clicks()).isEqualTo(new ClickReport(1, 0, 0));
    assertThat(numbers("a")).containsExactly(0L, 1L);
  }

  private static final String YOURLS =
      """
      SET TIME_ZONE='+00:00';
      CREATE TABLE `yourls_log` (`click_id` int, `click_time` datetime, `shorturl` varchar(100),
        `referrer` varchar(200), `user_agent` varchar(255), `ip_address` varchar(41), `country_code` char(2));
      INSERT INTO `yourls_log` VALUES (1,'2024-02-01 12:00:00','abc','https://x.example/y','%1$s','192.0.2.7','DE'),
      (2,'2024-02-01 13:00:00','abc','direct','%1$s','192.0.2.7',''),
      (3,'2024-02-01 14:00:00','abc','direct','%1$s','192.0.2.8',''),
      (4,'2024-02-02 12:00:00','abc','direct','%1$s','192.0.2.7',''),
      (5,'0000-00-00 00:00:00','abc','direct','','',''),
      (6,'2024-02-01 12:00:00','deleted','direct','','','');
      CREATE TABLE `yourls_url` (`keyword` varchar(100), `url` text, `clicks` int);
      INSERT INTO `yourls_url` VALUES ('abc','https://example.org/',1000),('b','https://example.org/b',7);
      """
          .formatted(CHROME);

  private Report yourls(String dump) throws IOException {
    return transfer(ImportOptions.DEFAULT).run(new ByteArrayInputStream(dump.getBytes(UTF_8)));
  }

  @Test
  void aYourlsLogBecomesClicksWithDistinctVisitors() throws IOException {
    assertThat(yourls(YOURLS).clicks()).isEqualTo(new ClickReport(4, 0, 2));

    assertThat(numbers("abc")).containsExactly(996L, 4L);
    assertThat(numbers("b")).containsExactly(7L, 0L);
    assertThat(reports)
        .containsExactly(
            "line 8: code \"abc\": the click has no timestamp",
            "line 4: times without a time zone, such as \"2024-02-01 12:00:00\", are read as UTC; to choose another zone, pass an option such as -zone Europe/Berlin",
            "line 11: the source redirected with status 301, but these links use the server's default of 302; to keep it, start the server with -redirect 301",
            "line 9: code \"deleted\" does not exist on this server, so its 1 click was skipped");
    List<Click> all = new ArrayList<>();
    clicks.forEach(ClickFilter.ALL, all::add);
    assertThat(all)
        .extracting(Click::time)
        .first()
        .isEqualTo(Instant.parse("2024-02-01T12:00:00Z"));
    assertThat(all).extracting(Click::referrerPage).containsExactly("x.example/y", "", "", "");
    assertThat(all).extracting(Click::country).containsExactly("DE", "", "", "");
    assertThat(all.get(0).visitor()).isEqualTo(all.get(1).visitor()).isNotZero();
    assertThat(Set.of(all.get(0).visitor(), all.get(2).visitor(), all.get(3).visitor())).hasSize(3);

    assertThat(yourls(YOURLS).clicks()).isEqualTo(new ClickReport(0, 4, 2));
    assertThat(numbers("abc")).containsExactly(996L, 4L);
  }

  @Test
  void aLogTableAfterTheLinksIsReportedAndOnlyCountsAreImported() throws IOException {
    String links = YOURLS.substring(YOURLS.indexOf("CREATE TABLE `yourls_url`"));
    String log = YOURLS.substring(0, YOURLS.length() - links.length());

    assertThat(yourls(links + log).clicks()).isEqualTo(ClickReport.NONE);

    assertThat(numbers("abc")).containsExactly(1_000L, 0L);
    assertThat(reports).last().asString().contains("yourls_log", "comes after the links");
  }
}

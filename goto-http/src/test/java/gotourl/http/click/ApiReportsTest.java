package gotourl.http.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Click;
import gotourl.click.ExpiredVisits;
import gotourl.click.Orphan;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests sharing the statistics of a campaign, and the click totals that include imported visits.
 */
public class ApiReportsTest {

  private static final String API = "/-/api/v1/";
  private static final String SHARES = API + "shares";
  private static final String CAMPAIGN = "{\"utmCampaign\": \"sale, autumn\"}";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));

  protected ApiReportsTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  /** Creates a link with one click for each campaign. */
  private void create(String code, String... campaigns) throws IOException {
    admin.post("{\"longUrl\": \"https://example.org/\", \"shortCode\": \"" + code + "\"}");
    click(code, campaigns);
  }

  private void click(String code, String... campaigns) {
    long number =
        server.store().find(server.key(code)).toCompletableFuture().join().orElseThrow().number();
    for (String campaign : campaigns) {
      Instant time = Instant.parse("2026-12-02T12:00:00Z");
      server
          .clicks()
          .add(Click.at(number, time).campaign(new Click.Campaign("", "", campaign)).build());
    }
  }

  private static Reply share(ApiClient client, String body) throws IOException {
    return client.send("POST", SHARES, body, "Content-Type: application/json");
  }

  private Reply statistics(Reply share) throws IOException {
    return new ApiClient(server, "")
        .get(
            API + "shared-stats?from=2026-12-01&to=2026-12-31&by=link,utmCampaign",
            "Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", ""));
  }

  @Test
  void aCampaignShareCountsOnlyItsClicksOnPublicLinks() throws IOException {
    create("flyer", "sale, autumn", "sale, autumn", "hiring");
    create("jobs", "hiring");
    create("plans", "sale, autumn");
    create("merger", "sale, autumn");
    Reply share = share(admin, CAMPAIGN);
    assertThat(statistics(share).field("clicks")).isEqualTo(4L);

    admin.patch(API + "links/plans", "{\"private\": true, \"shortCode\": \"plans2\"}");
    admin.patch(API + "links/merger", "{\"private\": true}");
    admin.delete(API + "links/merger?purge=true");

    Reply shared = statistics(share);
    assertThat(shared.field("clicks")).isEqualTo(2L);
    assertThat(shared.response().body())
        .contains("flyer")
        .doesNotContain("hiring", "jobs", "plans", "merger");
    assertThat(admin.get(SHARES + "?utmCampaign=sale,+autumn").list("shares"))
        .containsExactly(share.json());
    assertThat(admin.get(SHARES + "?utmCampaign=hiring").list("shares")).isEmpty();
  }

  @Test
  void onlyACallerWithAccessToAllLinksManagesCampaignShares() throws IOException {
    Reply share = share(admin, CAMPAIGN);
    assertThat(share.status()).isEqualTo(201);
    for (String key :
        List.of(
            secrets.ofTags(Set.of("shop"), Scope.READ, Scope.WRITE),
            secrets.ofDomains(List.of("other.example"), Scope.READ, Scope.WRITE))) {
      var limited = new ApiClient(server, key);
      assertThat(share(limited, CAMPAIGN).status()).isEqualTo(403);
      assertThat(limited.get(SHARES).list("shares")).isEmpty();
      assertThat(limited.delete(SHARES + "/" + share.field("id")).status()).isEqualTo(404);
    }
  }

  @Test
  void visitsAfterExpiryNameTheirLinkUntilItIsPurged() throws IOException {
    create("poster");
    long number =
        server
            .store()
            .find(server.key("poster"))
            .toCompletableFuture()
            .join()
            .orElseThrow()
            .number();
    Instant time = Instant.parse("2026-12-02T12:00:00Z");
    String reference = ExpiredVisits.reference(number);
    server.clicks().add(Click.at(Orphan.INACTIVE.number(0), time).storedRule(reference).build());
    server.clicks().add(Click.withoutDetails(Orphan.INACTIVE.number(0), time));
    server.clicks().add(Click.at(number, time).storedRule(reference).build());
    admin.patch(API + "links/poster", "{\"shortCode\": \"flyer\"}");

    assertThat(december("stats?orphans=true&by=expiredLink"))
        .contains("value=flyer", "clicks=1}], others=0")
        .doesNotContain("rule");
    for (String other :
        List.of(
            "stats?by=expiredLink",
            "stats?orphans=true&by=path,rule,link",
            "clicks?orphans=true")) {
      assertThat(december(other)).doesNotContain("poster", "flyer", reference);
    }
    assertThat(december("stats?orphans=true&rule=")).contains("interval=day, clicks=2,");
    assertThat(december("clicks?orphans=true&rule=")).isEqualTo(december("clicks?orphans=true"));
    assertThat(december("stats?orphans=true&rule=" + reference))
        .contains("interval=day, clicks=0,");
    assertThat(december("stats?rule=" + reference)).contains("interval=day, clicks=1,");
    admin.delete(API + "links/flyer?purge=true");
    create("poster");
    assertThat(december("stats?orphans=true&by=expiredLink")).doesNotContain("poster", "flyer");
  }

  @Test
  void anInactiveLinkCountsTheVisitsThatItHasTurnedAway() throws IOException {
    create("poster");
    assertThat(admin.get(API + "stats?code=poster").json()).doesNotContainKey("inactiveClicks");
    admin.patch(API + "links/poster", "{\"enabled\": false}");
    long number =
        server
            .store()
            .find(server.key("poster"))
            .toCompletableFuture()
            .join()
            .orElseThrow()
            .number();
    for (long link : List.of(number, number, number + 1)) {
      server
          .clicks()
          .add(
              Click.at(Orphan.INACTIVE.number(0), Instant.parse("2026-12-02T12:00:00Z"))
                  .storedRule(ExpiredVisits.reference(link))
                  .build());
    }

    assertThat(december("stats?code=poster"))
        .contains("interval=day, clicks=0,", "inactiveClicks=2");
  }

  @Test
  void aCsvDownloadIsInTheOrderOfTime() throws IOException {
    for (int second : List.of(3, 1, 4, 2)) {
      server
          .clicks()
          .add(Click.at(second % 2, Instant.parse("2026-12-02T12:00:0" + second + "Z")).build());
    }

    String csv = admin.send("GET", API + "clicks", "", "Accept: text/csv").response().body();

    assertThat(csv).containsSubsequence("T12:00:01", "T12:00:02", "T12:00:03", "T12:00:04");
  }

  @Test
  void aNamedPeriodReplacesTheDates() throws IOException {
    assertThat(admin.get(API + "stats?period=year&interval=month").field("from"))
        .asString()
        .contains("-01-01T");
    assertThat(admin.get(API + "stats?period=year&from=2026-01-01").errors())
        .containsExactly("period: cannot be combined with from or to");
  }

  private String december(String request) throws IOException {
    Reply reply = admin.get(API + request + "&from=2026-12-01&to=2026-12-31");
    assertThat(reply.status()).isEqualTo(200);
    return reply.json().toString();
  }

  @Test
  void aCampaignNeedsANameAndNoOtherSubject() throws IOException {
    for (String more : List.of("''", "'a', 'tag': 'b'", "'a', 'shortCode': 'b'")) {
      assertThat(share(admin, ("{'utmCampaign': " + more + "}").replace('\'', '"')).errors())
          .singleElement()
          .asString()
          .matches("utmCampaign: (must|cannot) .*");
    }
  }

  @Test
  void importedVisitsAreAddedUpForTheLinksThatTheCallerSees() throws IOException {
    admin.send(
        "POST",
        API + "import?from=csv",
        "code,url,tags,clicks\na,https://example.org/,shop,70\nb,https://example.org/,food,5\n",
        "Content-Type: text/csv");
    admin.patch(API + "links/a", "{\"shortCode\": \"renamed\"}");
    String imported = API + "stats/imported";
    assertThat(admin.get(imported).json())
        .containsEntry("importedVisits", 75L)
        .containsEntry("exact", true);
    assertThat(admin.get(imported + "?tag=food").field("importedVisits")).isEqualTo(5L);
    var shop = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ));
    assertThat(shop.get(imported).field("importedVisits")).isEqualTo(70L);
  }

  @Test
  void theCsvExportHasTheClicksOfTheListWhichAnImportIgnores() throws IOException {
    String type = "Content-Type: text/csv";
    admin.send(
        "POST", API + "import?from=csv", "code,url,clicks\na,https://example.org/,7\n", type);
    click("a", "", "");
    admin.patch(API + "links/a", "{\"shortCode\": \"b\"}");
    click("b", "");

    String csv = admin.get(API + "export?form=csv").response().body();

    assertThat(csv.lines().map(line -> line.split(",", -1)[32])).containsExactly("clicks", "10");
    try (TestServer other = new TestServer(Setup.USUAL, secrets)) {
      var there = new ApiClient(other, admin.secret());
      there.send("POST", API + "import?from=csv", csv, type);
      assertThat(there.get(API + "links/b").field("importedVisits")).isEqualTo(7L);
    }
  }
}

package gotourl.http.click;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickBuilder;
import gotourl.click.Dimension;
import gotourl.click.Orphan;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.JsonTree;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests statistics by source, campaign, rule, place, path and tag. */
class ApiClickOriginsTest {

  private static final String STATS = "/-/api/v1/stats?from=2026-12-01&to=2026-12-31&";
  private static final String CLICKS = "/-/api/v1/clicks?";
  private static final Instant TIME = Instant.parse("2026-12-02T10:00:00Z");

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));

  ApiClickOriginsTest() throws IOException {}

  @BeforeEach
  void createLinks() throws IOException {
    create("docs", "[\"Shop\", \"news\"]");
    create("menu", "[\"food\"]");
    create("plain", "[]");
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void create(String code, String tags) throws IOException {
    String body =
        "{\"longUrl\": \"https://example.org/\", \"shortCode\": \"%s\", \"tags\": %s}"
            .formatted(code, tags);
    assertThat(admin.post(body).status()).isEqualTo(201);
  }

  private ClickBuilder on(String code) {
    var link = server.store().find(server.key(code)).toCompletableFuture().join();
    return Click.at(link.orElseThrow().number(), TIME);
  }

  private void add(int count, ClickBuilder click) {
    for (int i = 0; i < count; i++) {
      server.clicks().add(click.build());
    }
  }

  private long clicks(String query) throws IOException {
    Reply reply = admin.get(STATS + query);
    assertThat(reply.status()).as(query).isEqualTo(200);
    return (long) Objects.requireNonNull(reply.field("clicks"));
  }

  /**
   * Returns a breakdown as one {@code value=clicks} string for each value. The last string is
   * {@code others=clicks}, for the clicks that belong to none of the listed values.
   */
  private static List<String> rows(ApiClient client, String by, String query) throws IOException {
    Reply reply = client.get(STATS + "by=" + by + query);
    assertThat(reply.status()).as(query).isEqualTo(200);
    Map<?, ?> all = (Map<?, ?>) Objects.requireNonNull(reply.field("by"));
    Map<?, ?> breakdown = (Map<?, ?>) Objects.requireNonNull(all.get(by));
    List<String> rows = new ArrayList<>();
    for (Object each : (List<?>) Objects.requireNonNull(breakdown.get("values"))) {
      Map<?, ?> row = (Map<?, ?>) each;
      rows.add(row.get("value") + "=" + row.get("clicks"));
    }
    rows.add("others=" + breakdown.get("others"));
    return rows;
  }

  @Test
  void everyRowOfEveryBreakdownCanBeUsedAsAFilter() throws IOException {
    add(1, on("docs"));
    add(2, on("docs").referrer("t.co").browser("Chrome").storedRule("0a1b2c3d").isQr(true));
    add(4, on("menu").campaign(new Campaign("A, B", "C, D", "E, F")).storedRule(Click.OWN_TARGET));
    add(8, on("menu").region("Bonaire, Saba").city("Washington, D.C.").path("Ä,b").country("US"));
    add(16, on("menu").region("a|b").city("%7C|"));
    for (Dimension dimension : EnumSet.complementOf(EnumSet.of(Dimension.LINK))) {
      List<String> rows = rows(admin, dimension.apiName(), "");
      for (String row : rows.subList(0, rows.size() - 1)) {
        String[] parts = row.split("=", -1);
        String value = URLEncoder.encode(parts[0], StandardCharsets.UTF_8);
        assertThat(clicks(dimension.apiName() + "=" + value))
            .as("%s: %s", dimension, row)
            .isEqualTo(Long.parseLong(parts[1]));
      }
    }
  }

  @Test
  void freeTextKeepsItsCaseAndItsCommas() throws IOException {
    add(1, on("docs").campaign(new Campaign("", "", "Spring,Sale")));
    add(2, on("docs").campaign(new Campaign("", "", "Spring")));
    add(4, on("docs").campaign(new Campaign("", "", "spring")));
    assertThat(clicks("utmCampaign=Spring,Sale")).isEqualTo(1);
    assertThat(clicks("utmCampaign=Spring")).isEqualTo(2);
  }

  @Test
  void adsHaveTheirOwnChannelGroupButStayInTheirChannel() throws IOException {
    add(1, on("docs").campaign(new Campaign("google", "cpc", "")));
    add(2, on("docs").referrer("google.com"));
    assertThat(clicks("channelGroup=paid-search")).isEqualTo(1);
    assertThat(clicks("channelGroup=search")).isEqualTo(2);
    assertThat(clicks("channel=search")).isEqualTo(3);
  }

  @Test
  void placesWithTheSameNameHaveTheirOwnRowsAndFilters() throws IOException {
    add(16, on("docs").country("US").region("Oregon").city("Portland"));
    add(8, on("docs").country("US").region("Maine").city("Portland"));
    add(4, on("docs").city("Portland"));
    add(2, on("docs").country("NL").region("Limburg"));
    add(1, on("docs").country("BE").region("Limburg"));
    assertThat(rows(admin, "city", "")).containsExactly("Portland=28", "=3", "others=0");
    assertThat(rows(admin, "fullCity", ""))
        .containsExactly(
            "Portland|Oregon|US=16", "Portland|Maine|US=8", "Portland||=4", "=3", "others=0");
    assertThat(rows(admin, "fullRegion", "")).contains("Limburg|NL=2", "Limburg|BE=1");
    assertThat(clicks("fullCity=Portland%7CMaine%7Cus&country=US,NL")).isEqualTo(8);
    assertThat(clicks("fullCity=Portland%7CMaine%7CUS&region=Oregon")).isZero();
    assertThat(clicks("fullCity=Portland%7C%7C")).isEqualTo(4);
    assertThat(clicks("fullCity=Portland")).isEqualTo(28);
  }

  @Test
  void namesAreFoundInAnyCase() throws IOException {
    add(1, on("docs").referrer("t.co").browser("Chrome"));
    add(2, on("docs").browser("chrome"));
    add(4, on("docs").browser("firefox"));
    assertThat(clicks("browser=Chrome")).isEqualTo(3);
    assertThat(clicks("browser=chrome")).isEqualTo(3);
    assertThat(clicks("source=x")).isEqualTo(1);
    assertThat(clicks("source=X")).isEqualTo(1);
    assertThat(clicks("channel=Social,email")).isEqualTo(1);
  }

  @Test
  void aReferrerIsFoundWithOrWithoutWww() throws IOException {
    add(1, on("docs").referrer("t.co"));
    add(2, on("docs").referrer("www.imported.example"));
    add(4, on("docs"));
    assertThat(clicks("referrer=WWW.t.co")).isEqualTo(1);
    assertThat(clicks("referrer=www.imported.example")).isEqualTo(2);
    assertThat(clicks("referrer=no%20host")).isZero();
  }

  @Test
  void invalidChannelsRulesAndFlagsAreRejected() throws IOException {
    assertThat(admin.get(STATS + "channel=mail&qr=1&rule=1").errors())
        .containsExactlyInAnyOrder(
            "channel: must be a comma-separated list of these channels: search, social, email, ai,"
                + " qr, direct, other",
            "qr: must be true or false",
            "rule: must be \"default\" for the link's own destination, or the ID of a rule");
  }

  @Test
  void unknownPathsAreListedAndFiltered() throws IOException {
    add(2, Click.at(Orphan.UNKNOWN.number(0), TIME).path("Dosc"));
    add(1, Click.at(Orphan.BASE.number(0), TIME));
    assertThat(rows(admin, "path", "&orphans=true")).containsExactly("Dosc=2", "=1", "others=0");
    assertThat(admin.get(CLICKS + "orphans=true&path=Dosc").list("clicks"))
        .hasSize(2)
        .allSatisfy(click -> assertThat(click).containsEntry("path", "Dosc"));
  }

  @Test
  void aListedClickHasItsCampaignPlaceAndSource() throws IOException {
    add(
        1,
        on("docs")
            .storedRule("0a1b2c3d")
            .campaign(new Campaign("poster", "print", "Spring"))
            .isQr(true)
            .region("Bavaria")
            .city("Munich"));
    assertThat(admin.get(CLICKS + "qr=true").list("clicks").getFirst())
        .containsAllEntriesOf(
            JsonTree.object(
                """
                {"rule": "0a1b2c3d", "utmSource": "poster", "utmMedium": "print",
                 "utmCampaign": "Spring", "qr": true, "region": "Bavaria", "city": "Munich",
                 "path": null, "source": "poster", "channel": "qr", "channelGroup": "qr"}
                """));
  }

  @Test
  void aVisitorWhoseFirstClickWasBeforeTheRangeIsStillUnique() throws IOException {
    Click click = on("docs").visitor(7).build();
    server.clicks().add(click, Click.at(click.link(), TIME.plusSeconds(7_200)).visitor(7).build());
    add(3, Click.at(click.link(), TIME.plusSeconds(7_200)));
    assertThat(admin.get("/-/api/v1/stats?from=2026-12-02T11:00:00Z&to=2026-12-02").json())
        .containsEntry("visitors", 0L)
        .containsEntry("uniqueVisitors", 1L)
        .containsEntry("clicksWithoutVisitor", 3L)
        .containsEntry("visitorsEstimated", false);
  }

  private void clickAllLinks() {
    add(8, on("docs").country("DE"));
    add(4, on("menu"));
    add(2, on("plain").country("DE"));
    // No link has the ID 1,000, so this is a click on a link that has been deleted.
    add(1, Click.at(1_000, TIME));
    add(16, on("menu").isBot(true));
  }

  @Test
  void aClickCountsForEachTagOfItsLink() throws IOException {
    clickAllLinks();
    assertThat(rows(admin, "tag", ""))
        .containsExactly("news=8", "Shop=8", "food=4", "=3", "others=0");
    assertThat(rows(admin, "tag", "&top=1")).containsExactly("news=8", "others=15");
    assertThat(rows(admin, "tag", "&country=DE"))
        .containsExactly("news=8", "Shop=8", "=2", "others=0");
    assertThat(rows(admin, "tag", "&bots=only")).containsExactly("food=16", "others=0");
    assertThat(rows(admin, "tag", "&code=menu")).containsExactly("food=4", "others=0");
    assertThat(rows(admin, "tag", "&tag=shop")).containsExactly("news=8", "Shop=8", "others=0");
  }

  @Test
  void orphanVisitsHaveNoTag() throws IOException {
    add(2, Click.at(Orphan.UNKNOWN.number(0), TIME));
    assertThat(rows(admin, "tag", "&orphans=true")).containsExactly("=2", "others=0");
    assertThat(rows(admin, "tag", "&orphans=true&domain=DEFAULT"))
        .containsExactly("=2", "others=0");
  }

  @Test
  void aPreviousCodeCountsForTheCurrentTags() throws IOException {
    add(4, on("menu"));
    admin.patch(LINKS + "/menu", "{\"shortCode\": \"lunch\"}");
    admin.patch(LINKS + "/lunch", "{\"tags\": [\"private\"]}");
    assertThat(rows(admin, "tag", "")).containsExactly("private=4", "others=0");
    assertThat(clicks("tag=private")).isEqualTo(4);
    assertThat(clicks("tag=food")).isZero();
  }

  @Test
  void aRestrictedKeySeesOnlyTheTagsAndClicksOfItsLinks() throws IOException {
    clickAllLinks();
    ApiClient food = new ApiClient(server, secrets.ofTags(Set.of("food"), Scope.READ));
    assertThat(rows(food, "tag", "")).containsExactly("food=4", "others=0");
    assertThat(rows(food, "tag", "&tag=news")).containsExactly("others=0");

    admin.patch(LINKS + "/menu", "{\"shortCode\": \"lunch\"}");
    admin.patch(LINKS + "/lunch", "{\"tags\": [\"private\"]}");
    assertThat(rows(food, "tag", "")).containsExactly("others=0");
    assertThat(food.get("/-/api/v1/stats?code=menu").status()).isEqualTo(404);
  }
}

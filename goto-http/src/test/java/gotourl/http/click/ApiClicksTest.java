package gotourl.http.click;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Click;
import gotourl.click.Orphan;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.LinkContent;
import gotourl.support.JsonTree;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the API for clicks and statistics, and who may call it. */
class ApiClicksTest {

  private static final String STATS = "/-/api/v1/stats";
  private static final String CLICKS = "/-/api/v1/clicks";
  private static final String DECEMBER = "from=2026-12-01&to=2026-12-31";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));

  ApiClicksTest() throws IOException {}

  @BeforeEach
  void makeLinks() throws IOException {
    make("docs", "\"tags\": [\"shop\"]");
    make("menu", "\"title\": \"Menu\"");
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void make(String code, String more) throws IOException {
    assertThat(
            admin
                .post(
                    "{\"longUrl\": \"https://example.org/\", \"shortCode\": \"%s\", %s}"
                        .formatted(code, more))
                .status())
        .isEqualTo(201);
  }

  private long number(String code) {
    return server
        .store()
        .find(server.key(code))
        .toCompletableFuture()
        .join()
        .orElseThrow()
        .number();
  }

  private void click(long link, String time, String referrer, String country, int visitor) {
    click(link, time, referrer, country, visitor, false);
  }

  private void click(
      long link, String time, String referrer, String country, int visitor, boolean isBot) {
    server
        .clicks()
        .add(
            new Click(
                link,
                Instant.parse(time),
                0,
                isBot,
                referrer,
                referrer.isEmpty() ? "" : referrer + "/a,b",
                country,
                "de",
                "chrome",
                "android",
                "mobile",
                visitor));
  }

  private void clickDocsAndMenu() {
    click(number("docs"), "2026-12-01T23:30:00Z", "news.example", "DE", 1);
    click(number("docs"), "2026-12-02T10:00:00Z", "news.example", "DE", 2);
    click(number("docs"), "2026-12-02T11:00:00Z", "", "AT", 2);
    click(number("docs"), "2026-12-02T11:00:00Z", "", "", -1, true);
    click(number("menu"), "2026-12-02T12:00:00Z", "blog.example", "DE", 3);
    click(number("menu"), "2026-11-30T12:00:00Z", "blog.example", "DE", 4);
  }

  // Statistics

  @Test
  void clicksAreCountedByDayAndComparedWithThePreviousPeriod() throws IOException {
    clickDocsAndMenu();
    Reply told = admin.get(STATS + "?from=2026-12-01&to=2026-12-03");
    assertThat(told.header("Cache-Control")).isEqualTo("no-store");
    assertThat(told.response().body())
        .isEqualTo(
            """
            {"from":"2026-12-01T00:00:00Z","to":"2026-12-04T00:00:00Z","zone":"UTC","interval":"day",\
            "clicks":4,"bots":1,"visitors":3,\
            "uniqueVisitors":3,"clicksWithoutVisitor":0,"visitorsEstimated":false,\
            "previous":{"from":"2026-11-28T00:00:00Z","to":"2026-12-01T00:00:00Z",\
            "clicks":1,"bots":0,"visitors":1,\
            "uniqueVisitors":1,"clicksWithoutVisitor":0,"visitorsEstimated":false},\
            "periods":[{"from":"2026-12-01T00:00:00Z","clicks":1,"visitors":1},\
            {"from":"2026-12-02T00:00:00Z","clicks":3,"visitors":2},\
            {"from":"2026-12-03T00:00:00Z","clicks":0,"visitors":0}],"by":{},\
            "comparison":{"current":{"from":"2026-12-01T00:00:00Z","to":"2026-12-04T00:00:00Z",\
            "clicks":4,"bots":1,"visitors":3,\
            "uniqueVisitors":3,"clicksWithoutVisitor":0,"visitorsEstimated":false},\
            "previous":{"from":"2026-11-28T00:00:00Z","to":"2026-12-01T00:00:00Z",\
            "clicks":1,"bots":0,"visitors":1,\
            "uniqueVisitors":1,"clicksWithoutVisitor":0,"visitorsEstimated":false}}}\
            """);
  }

  @Test
  void reducedClicksAreReportedWithTheQuarterHoursThatWereCounted() throws IOException {
    server.clicks().expireDetailsBefore(Instant.parse("2025-12-01T00:00:00Z"));
    click(number("docs"), "2025-11-30T23:00:00Z", "", "", 0);
    click(number("docs"), "2025-11-30T23:15:00Z", "", "", 0);
    click(number("docs"), "2025-12-01T00:00:04Z", "", "", 0);
    click(number("docs"), "2025-12-01T00:00:05Z", "", "", 0);

    Reply told = admin.get(STATS + "?from=2025-11-30T23:05:00Z&to=2025-12-01T00:00:05Z");

    assertThat(told.response().body())
        .startsWith("{\"from\":\"2025-11-30T23:15:00Z\",\"to\":\"2025-12-01T00:00:05Z\"")
        .contains("\"interval\":\"day\",\"clicks\":2,")
        .contains("\"periods\":[{\"from\":\"2025-11-30T23:15:00Z\",\"clicks\":1,")
        .contains(
            "\"previous\":{\"from\":\"2025-11-30T22:15:00Z\",\"to\":\"2025-11-30T23:15:00Z\",\"clicks\":1,");
  }

  @Test
  void daysFollowTheRequestedTimeZone() throws IOException {
    clickDocsAndMenu();
    Reply told =
        admin.get(STATS + "?from=2026-12-02&to=2026-12-02&zone=Europe/Berlin&interval=week");
    assertThat(told.json()).containsEntry("clicks", 4L).containsEntry("zone", "Europe/Berlin");
    assertThat(told.list("periods"))
        .isEqualTo(
            List.of(Map.of("from", "2026-12-02T00:00:00+01:00", "clicks", 4L, "visitors", 3L)));
  }

  @Test
  void theDefaultRangeIsThirtyDaysIncludingToday() throws IOException {
    click(number("docs"), Instant.now().toString(), "", "", 1);
    Reply told = admin.get(STATS);
    assertThat(told.field("clicks")).isEqualTo(1L);
    assertThat(told.list("periods")).hasSize(30);
  }

  @Test
  void theMostFrequentValuesAreListedAndTheOthersCounted() throws IOException {
    clickDocsAndMenu();
    Reply told = admin.get(STATS + "?" + DECEMBER + "&by=country,referrer,link&top=1");
    assertThat(told.field("by"))
        .isEqualTo(
            JsonTree.object(
                """
                {"link": {"values": [{"value": "docs", "shortUrl": "http://goto.example/docs",
                   "title": null, "domain": null, "clicks": 3}], "others": 1},
                 "referrer": {"values": [{"value": "news.example", "clicks": 2}], "others": 2},
                 "country": {"values": [{"value": "DE", "clicks": 3}], "others": 1}}
                """));
  }

  @Test
  void filtersAndBotsCanBeSelected() throws IOException {
    clickDocsAndMenu();
    assertThat(clicks("&country=de")).isEqualTo(3);
    assertThat(clicks("&country=DE,AT")).isEqualTo(4);
    assertThat(clicks("&referrer=&country=AT")).isEqualTo(1);
    assertThat(clicks("&referrerPage=news.example/a,b")).isEqualTo(2);
    assertThat(clicks("&bots=include")).isEqualTo(5);
    assertThat(clicks("&bots=only")).isEqualTo(1);
    assertThat(clicks("&bots=only&country=")).isEqualTo(1);
    assertThat(clicks("&device=desktop")).isEqualTo(0);
  }

  private long clicks(String more) throws IOException {
    return clicks(admin, more);
  }

  private static long clicks(ApiClient client, String more) throws IOException {
    Reply told = client.get(STATS + "?" + DECEMBER + more);
    assertThat(told.status()).as(more).isEqualTo(200);
    return (long) Objects.requireNonNull(told.field("clicks"));
  }

  @Test
  void clicksCanBeSelectedByLinkTagDomainOrAsOrphans() throws IOException {
    assertThat(
            admin
                .send(
                    "POST",
                    "/-/api/v1/domains",
                    "{\"name\": \"go.example\"}",
                    "Content-Type: application/json")
                .status())
        .isEqualTo(201);
    make("there", "\"domain\": \"go.example\"");
    clickDocsAndMenu();
    int domain = server.store().domains().current().named("go.example").orElseThrow().number();
    click(server.store().nextNumber() - 1, "2026-12-05T00:00:00Z", "", "", 1);
    click(Orphan.UNKNOWN.number(0), "2026-12-05T00:00:00Z", "", "", 1);
    click(Orphan.BASE.number(domain), "2026-12-05T00:00:00Z", "", "", 1);
    click(Orphan.UNKNOWN.number(domain), "2026-12-05T00:00:00Z", "", "", 1);
    assertThat(clicks("")).isEqualTo(5);
    assertThat(clicks("&code=docs")).isEqualTo(3);
    assertThat(clicks("&code=there&domain=go.example")).isEqualTo(1);
    assertThat(clicks("&tag=Shop")).isEqualTo(3);
    assertThat(clicks("&domain=DEFAULT")).isEqualTo(4);
    assertThat(clicks("&domain=go.example")).isEqualTo(1);
    assertThat(clicks("&domain=go.example&tag=shop")).isEqualTo(0);
    assertThat(clicks("&orphans=true")).isEqualTo(3);
    assertThat(clicks("&orphans=true&domain=go.example")).isEqualTo(2);
    assertThat(admin.get(STATS + "?" + DECEMBER + "&orphans=true&by=link").field("by"))
        .isEqualTo(
            JsonTree.object(
                """
                {"link": {"values": [{"value": "base", "domain": "go.example", "clicks": 1},
                  {"value": "unknown", "domain": null, "clicks": 1},
                  {"value": "unknown", "domain": "go.example", "clicks": 1}], "others": 0}}
                """));
    ApiClient limited =
        new ApiClient(server, secrets.ofDomains(Set.of("go.example"), Scope.READ, Scope.WRITE));
    assertThat(clicks(limited, "")).isEqualTo(1);
    assertThat(clicks(limited, "&orphans=true")).isEqualTo(2);
    assertThat(limited.get(STATS + "?domain=DEFAULT").errors())
        .containsExactly("domain: is not a domain of this server");
    assertThat(limited.get(STATS + "?code=docs").status()).isEqualTo(404);
    assertThat(limited.delete(CLICKS + "?visitor=1&day=2026-12-05").status()).isEqualTo(403);
  }

  @Test
  void anApiKeySeesOnlyTheClicksOnItsLinks() throws IOException {
    clickDocsAndMenu();
    click(Orphan.UNKNOWN.number(0), "2026-12-05T00:00:00Z", "", "", 1);
    ApiClient shop = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ));
    assertThat(clicks(shop, "")).isEqualTo(3);
    assertThat(shop.get(CLICKS).list("clicks"))
        .extracting(click -> String.valueOf(click.get("shortCode")))
        .containsOnly("docs");
    for (String path : new String[] {STATS, CLICKS, STATS + "/live"}) {
      assertThat(shop.get(path + "?code=menu").status()).as(path).isEqualTo(404);
      assertThat(shop.get(path + "?orphans=true").status())
          .as(path)
          .isEqualTo(path.equals(STATS + "/live") ? 400 : 403);
    }
    assertThat(shop.get(STATS + "?orphans=true").field("detail"))
        .isEqualTo(
            "This request is not allowed for an API key that is limited to certain domains or tags.");
    assertThat(shop.delete(CLICKS + "?code=docs").status()).isEqualTo(403);
    assertThat(shop.delete(CLICKS + "?code=menu").status()).isEqualTo(403);
    ApiClient maker = new ApiClient(server, secrets.of(Scope.CREATE));
    assertThat(maker.get(STATS).status()).isEqualTo(404);
    assertThat(maker.delete(CLICKS + "?code=docs").status()).isEqualTo(404);
    assertThat(new ApiClient(server, "").get(STATS).status()).isEqualTo(401);
  }

  @Test
  void allQueryErrorsAreReportedAtOnceWithTheAllowedValues() throws IOException {
    Reply told =
        admin.get(
            STATS
                + "?code=docs&tag=a,b&domain=none&zone=Mars&interval=minute&by=street&top=0&bots=no"
                + "&target=x&country=Germany&folder=1");
    assertThat(told.status()).isEqualTo(400);
    assertThat(told.errors())
        .containsExactlyInAnyOrder(
            "folder: is unknown",
            "tag: cannot be combined with code",
            "tag: must not contain a comma, because commas separate tags",
            "zone: must be a time zone such as Europe/Berlin, UTC or -03:00 (encode + as %2B in a URL)",
            "interval: must be one of hour, day, week, month, year",
            "by: must be a comma-separated list of these properties: link, referrer, referrerPage,"
                + " country, language, browser, system, device, target, rule, source, channel,"
                + " utmSource, utmMedium, utmCampaign, qr, region, city, path, channelGroup,"
                + " fullRegion, fullCity, tag, expiredLink",
            "top: must be an integer from 1 to 1000",
            "bots: must be \"exclude\", \"include\" or \"only\"",
            "country: must be a comma-separated list of two-letter country codes, such as DE",
            "target: must be 0 for the link's own destination, or the number of a rule");
    assertThat(admin.get(STATS + "?domain=none&from=2026-12-02&to=2026-12-01").errors())
        .containsExactly(
            "domain: is not a domain of this server",
            "from: must be before the end of the time range");
    assertThat(admin.get(STATS + "?from=2020-01-01&to=2026-12-01&interval=hour").errors())
        .containsExactly(
            "interval: divides the time range into more than 10000 periods; choose a longer"
                + " interval or a shorter range");
  }

  // Click counts of links

  @Test
  void aLinkShowsItsClicksAndOptionallyDailyCounts() throws IOException {
    assertThat(admin.get(LINKS + "/docs").field("clicks"))
        .isEqualTo(JsonTree.object("{\"total\": 0, \"bots\": 0, \"last\": null}"));
    String now = Instant.now().toString();
    click(number("docs"), now, "", "", 1);
    click(number("docs"), now, "", "", 1, true);
    String last =
        String.valueOf(
            ((Map<?, ?>) Objects.requireNonNull(admin.get(LINKS + "/docs").field("clicks")))
                .get("last"));
    assertThat(Instant.parse(last))
        .isBetween(Instant.parse(now).minusMillis(1), Instant.parse(now));
    Map<String, @Nullable Object> listed =
        admin.get(LINKS + "?days=3&zone=Asia/Kolkata&search=docs").list("links").getFirst();
    assertThat(listed.get("clicks"))
        .isEqualTo(Map.of("total", 2L, "bots", 1L, "last", last, "days", List.of(0L, 0L, 1L)));
    assertThat(admin.get(LINKS + "/docs?days=3&zone=Asia/Kolkata").field("clicks"))
        .isEqualTo(listed.get("clicks"));
    assertThat(listed).containsEntry("visitsCounted", 0L);
    assertThat(admin.get(LINKS + "/docs?days=0&limit=1").errors())
        .containsExactly("days: must be an integer from 1 to 366", "limit: is unknown");
  }

  /**
   * A link's ETag is its version, which does not change when clicks are added or deleted. A link
   * with clicks must therefore never get a 304, or the client would keep outdated counts.
   */
  @Test
  void clicksAreNeverHiddenByACache() throws IOException {
    String menu = LINKS + "/menu";
    Reply unclicked = admin.get(menu);
    assertThat(unclicked.header("Cache-Control")).isEqualTo("private, no-cache");
    assertThat(admin.get(menu, "If-None-Match: \"1\"").status()).isEqualTo(304);
    click(number("menu"), "2026-12-02T10:00:00Z", "", "", 1);
    Reply clicked = admin.get(menu, "If-None-Match: \"1\"");
    assertThat(clicked.status()).isEqualTo(200);
    assertThat(clicked.header("Cache-Control")).isEqualTo("no-store");
    assertThat(clicked.header("ETag")).isEqualTo("\"1\"");
    assertThat(admin.patch(menu, "{\"title\": \"x\"}", "If-Match: \"1\"").status()).isEqualTo(200);
  }

  @Test
  void allCodesOfALinkCountAsOne() throws IOException {
    clickDocsAndMenu();
    admin.patch(LINKS + "/docs", "{\"shortCode\": \"manual\"}");
    click(number("manual"), "2026-12-03T10:00:00Z", "", "", 1);
    assertThat(clicks("&code=manual")).isEqualTo(4);
    assertThat(clicks("&code=docs")).as("the former code alone").isEqualTo(3);
    assertThat(String.valueOf(admin.get(STATS + "?" + DECEMBER + "&by=link&top=1").field("by")))
        .contains("value=manual", "clicks=4", "others=1");
    assertThat(listed("?order=clicks")).containsExactly("manual", "menu");
    assertThat(admin.delete(CLICKS + "?code=manual").field("deleted")).isEqualTo(5L);
    assertThat(clicks("")).isEqualTo(1);
  }

  @Test
  void anAliasHasTheStatisticsOfItsLink() throws IOException {
    clickDocsAndMenu();
    admin.patch(LINKS + "/docs", "{\"aliases\": [\"help\"]}");
    assertThat(clicks("&code=help")).isEqualTo(3);
  }

  @Test
  void aLinkRowHasTheCurrentTitleIfTheKeyCanAccessTheLink() throws IOException {
    clickDocsAndMenu();
    ApiClient shop = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ));
    String byLink = STATS + "?" + DECEMBER + "&by=link&code=docs";
    admin.patch(LINKS + "/docs", "{\"shortCode\": \"manual\"}");
    admin.patch(LINKS + "/manual", "{\"title\": \"Manual\"}");
    assertThat(shop.get(byLink).response().body()).contains("\"title\":\"Manual\"");

    admin.patch(LINKS + "/manual", "{\"tags\": [\"private\"]}");
    assertThat(shop.get(byLink).status()).isEqualTo(404);
    assertThat(admin.get(byLink).response().body()).contains("\"title\":\"Manual\"");
  }

  @Test
  void onlyTheOrderByVisitsCountsImportedVisits() throws IOException {
    LinkContent plain = LinkContent.to("https://example.org/");
    var _ =
        server
            .store()
            .add(server.key("old"), plain.withMetadata(plain.metadata().withImportedVisits(6_941)))
            .toCompletableFuture()
            .join();
    clickDocsAndMenu();
    assertThat(listed("?order=visits")).containsExactly("old", "docs", "menu");
    assertThat(listed("?order=clicks")).containsExactly("docs", "menu", "old");
    assertThat(listed("?order=visits&tag=shop")).containsExactly("docs");
    Object next = admin.get(LINKS + "?order=visits&limit=1").field("next");
    assertThat(listed("?order=visits&cursor=" + next)).containsExactly("docs", "menu");
    assertThat(admin.get(LINKS + "?order=clicks&cursor=" + next).status()).isEqualTo(400);
    Object byClicks = admin.get(LINKS + "?order=clicks&limit=1").field("next");
    assertThat(admin.get(LINKS + "?order=visits&cursor=" + byClicks).errors())
        .containsExactly("cursor: is invalid: it does not belong to a list sorted by visits");
  }

  @Test
  void linksAreListedByClicksPageByPageWithAllFilters() throws IOException {
    make("new", "\"title\": \"New\"");
    clickDocsAndMenu();
    assertThat(listed("?order=clicks")).containsExactly("docs", "menu", "new");
    assertThat(listed("?order=clicks&search=men")).containsExactly("menu");
    Reply first = admin.get(LINKS + "?order=clicks&limit=2");
    assertThat(listed("?order=clicks&cursor=" + first.field("next"))).containsExactly("new");
    Object other = admin.get(LINKS + "?limit=1").field("next");
    assertThat(admin.get(LINKS + "?order=clicks&cursor=" + other).errors())
        .containsExactly("cursor: is invalid: it does not belong to a list sorted by clicks");
    assertThat(admin.get(LINKS + "?cursor=" + first.field("next")).status()).isEqualTo(400);
  }

  private List<String> listed(String query) throws IOException {
    return admin.get(LINKS + query).list("links").stream()
        .map(link -> String.valueOf(link.get("shortCode")))
        .toList();
  }

  // Individual clicks

  @Test
  void individualClicksArePagedNewestFirst() throws IOException {
    clickDocsAndMenu();
    Reply first = admin.get(CLICKS + "?limit=2");
    assertThat(first.list("clicks").getFirst())
        .isEqualTo(
            JsonTree.object(
                """
                {"time": "2026-12-02T12:00:00.000Z", "shortCode": "menu", "domain": null,
                 "externalId": null, "orphan": null, "target": 0, "bot": false, "referrer": "blog.example",
                 "referrerPage": "blog.example/a,b", "country": "DE", "language": "de",
                 "browser": "chrome", "system": "android", "device": "mobile", "visitor": 3,
                 "rule": null, "utmSource": null, "utmMedium": null, "utmCampaign": null,
                 "qr": false, "region": null, "city": null, "path": null,
                 "source": "blog.example", "channel": "other", "channelGroup": "other"}
                """));
    Reply second = admin.get(CLICKS + "?limit=2&cursor=" + first.field("next"));
    Reply third = admin.get(CLICKS + "?limit=2&cursor=" + second.field("next"));
    assertThat(second.list("clicks"))
        .extracting(click -> String.valueOf(click.get("time")))
        .containsExactly("2026-12-02T10:00:00.000Z", "2026-12-01T23:30:00.000Z");
    assertThat(third.list("clicks")).hasSize(1);
    assertThat(third.field("next")).isNull();
    assertThat(admin.get(CLICKS + "?code=docs&bots=only").list("clicks").getFirst())
        .containsEntry("visitor", 4_294_967_295L)
        .containsEntry("country", null);
    assertThat(admin.get(CLICKS + "?cursor=x").errors())
        .containsExactly("cursor: is invalid: omit it to start from the first page");
  }

  @Test
  void clicksAreDownloadedAsAFileDependingOnAccept() throws IOException {
    click(number("docs"), "2026-12-02T10:00:00Z", "=cmd", "DE", 1);
    click(Orphan.INACTIVE.number(0), "2026-12-02T10:00:00Z", "", "", 0);
    Reply csv = admin.get(CLICKS, "Accept: text/csv");
    assertThat(csv.header("Content-Disposition"))
        .isEqualTo("attachment; filename=\"goto-clicks.csv\"");
    assertThat(csv.response().body())
        .isEqualTo(
            """
            \uFEFFtime,shortCode,domain,orphan,target,bot,referrer,referrerPage,country,language,browser,system,device,visitor,rule,utmSource,utmMedium,utmCampaign,qr,region,city,path,first,localTime,source,channelGroup,externalId\r
            2026-12-02T10:00:00.000Z,docs,,,,false,'=cmd,"'=cmd/a,b",DE,de,chrome,android,mobile,1,,,,,,,,,,2026-12-02 10:00:00,'=cmd,other,\r
            """);
    Reply rows = admin.get(CLICKS + "?orphans=true", "Accept: application/x-ndjson, */*;q=0.1");
    assertThat(rows.rows())
        .singleElement()
        .asString()
        .contains("orphan=inactive")
        .doesNotContain("visitor");
    assertThat(admin.get(CLICKS + "?limit=5", "Accept: text/csv").errors())
        .containsExactly("limit: is unknown");
    assertThat(admin.send("HEAD", CLICKS, "", "Accept: text/csv").header("Content-Type"))
        .isEqualTo("text/csv");
  }

  @Test
  void aCsvFileHasTheLocalTimeAndTheSourceAndChannelOfTheReport() throws IOException {
    click(number("docs"), "2026-11-01T06:59:59Z", "t.co", "", 1);
    click(number("docs"), "2026-11-01T08:30:00Z", "", "", 1);
    for (String medium : List.of("cpc", "organic")) {
      server
          .clicks()
          .add(
              Click.at(number("docs"), Instant.parse("2026-11-01T21:05:09Z"))
                  .campaign(new Click.Campaign("google", medium, ""))
                  .build());
    }

    String csv =
        admin.get(CLICKS + "?zone=America/Los_Angeles", "Accept: text/csv").response().body();

    assertThat(csv.lines().skip(1).map(row -> row.replaceFirst(".*,(?=2026-)", "")))
        .containsExactlyInAnyOrder(
            "2026-10-31 23:59:59,X,social,",
            "2026-11-01 01:30:00,,direct,",
            "2026-11-01 13:05:09,Google,paid-search,",
            "2026-11-01 13:05:09,Google,search,");
    assertThat(admin.get(CLICKS + "?zone=Nowhere", "Accept: text/csv").errors()).hasSize(1);
  }

  // Deletion

  @Test
  void clicksAreDeletedByLinkOrByVisitorAndDay() throws IOException {
    clickDocsAndMenu();
    click(Orphan.UNKNOWN.number(0), "2026-12-02T13:00:00Z", "", "", 2);
    assertThat(admin.delete(CLICKS).errors())
        .containsExactly(
            "code: is required unless you specify orphans=true, or both visitor and day;"
                + " use only one of these three options");
    assertThat(admin.delete(CLICKS + "?visitor=2").errors())
        .containsExactly("day: is required, because visitor numbers change every day");
    assertThat(admin.delete(CLICKS + "?domain=DEFAULT").status()).isEqualTo(400);
    assertThat(clicks("&bots=include")).isEqualTo(5);
    assertThat(admin.delete(CLICKS + "?visitor=2&day=2026-12-02").field("deleted")).isEqualTo(3L);
    assertThat(admin.delete(CLICKS + "?code=docs").field("deleted")).isEqualTo(2L);
    assertThat(clicks("&bots=include")).isEqualTo(1);
    ApiClient writer = new ApiClient(server, secrets.of(Scope.WRITE));
    assertThat(writer.delete(CLICKS + "?code=menu").status()).isEqualTo(204);
    assertThat(server.clicks().count().total()).isZero();
  }

  @Test
  void aDiskErrorDeletesNothingAndIsReported() throws IOException {
    clickDocsAndMenu();
    server.clicks().fill(true);
    Reply told = admin.delete(CLICKS + "?code=docs");
    assertThat(told.problem()).isEqualTo("not-saved");
    assertThat(server.clicks().count().total()).isEqualTo(6);
  }

  @Test
  void aClickOnAnyCodeHasTheExternalIdOfItsLink() throws IOException {
    click(number("docs"), "2026-11-01T08:30:00Z", "", "", 1);
    admin.patch(ApiClient.LINKS + "/docs", "{\"shortCode\": \"manual\", \"externalId\": \"c:1\"}");
    String clicks = CLICKS + "?code=manual";

    assertThat(admin.get(clicks).list("clicks"))
        .isNotEmpty()
        .allMatch(it -> "c:1".equals(it.get("externalId")));
    assertThat(admin.get(clicks, "Accept: application/x-ndjson").rows())
        .isNotEmpty()
        .allMatch(it -> "c:1".equals(it.get("externalId")));
    assertThat(admin.get(clicks, "Accept: text/csv").response().body().lines().skip(1))
        .isNotEmpty()
        .allMatch(it -> it.endsWith(",c:1"));
  }
}

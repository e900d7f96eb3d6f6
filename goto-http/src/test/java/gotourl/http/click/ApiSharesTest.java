package gotourl.http.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Click;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

public class ApiSharesTest {

  private static final String API = "/-/api/v1/";
  private static final String SHARES = API + "shares";
  private static final String STATS = API + "shared-stats?from=2026-12-01&to=2026-12-31";
  private static final String BY_LINK = API + "stats?from=2026-12-01&to=2026-12-04&by=link";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));
  private final ApiClient anybody = new ApiClient(server, "");

  protected ApiSharesTest() throws IOException {}

  @BeforeEach
  void createLinks() throws IOException {
    create("docs", "shop", 3);
    create("menu", "food", 2);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void create(String code, String tag, int clicks) throws IOException {
    admin.post(
        "{\"longUrl\": \"https://example.org/secret\", \"shortCode\": \"%s\", \"title\": \"A title\", \"tags\": [\"%s\"]}"
            .formatted(code, tag));
    long number =
        server.store().find(server.key(code)).toCompletableFuture().join().orElseThrow().number();
    for (int i = 0; i < clicks; i++) {
      server.clicks().add(Click.at(number, Instant.parse("2026-12-02T23:30:00Z")).build());
    }
  }

  private static Reply share(ApiClient client, String body) throws IOException {
    return client.send("POST", SHARES, body.replace('\'', '"'), "Content-Type: application/json");
  }

  private Reply unlock(Reply share, String password) throws IOException {
    String token = "Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", "");
    return anybody.get(STATS, token, "Share-Password: " + password);
  }

  private Reply statistics(Reply share, String more) throws IOException {
    String url = String.valueOf(share.field("url"));
    return anybody.get(STATS + more, "Share-Token: " + url.substring(url.indexOf("token=") + 6));
  }

  @Test
  void anybodyWithTheTokenSeesTheTotalsUntilTheShareIsRevoked() throws IOException {
    Reply share = share(admin, "{'shortCode': 'docs', 'zone': 'Europe/Berlin'}");
    assertThat(share.status()).isEqualTo(201);
    assertThat(admin.get(SHARES + "?code=docs").list("shares")).containsExactly(share.json());
    assertThat(admin.get(SHARES + "?code=menu").list("shares")).isEmpty();

    Reply shared = statistics(share, "&by=country,source");
    assertThat(shared.field("clicks")).isEqualTo(3L);
    assertThat(shared.list("periods").get(2))
        .containsEntry("from", "2026-12-03T00:00:00+01:00")
        .containsEntry("clicks", 3L);
    assertThat(shared.response().body()).contains("\"title\":\"A title\"").doesNotContain("secret");

    assertThat(admin.delete(SHARES + "/" + share.field("id")).status()).isEqualTo(204);
    assertThat(statistics(share, "").status()).isEqualTo(404);
    assertThat(admin.get(SHARES).list("shares")).isEmpty();
  }

  @Test
  void aLinkRowHasItsUtmLabelAndExternalIdExceptInShares() throws IOException {
    admin.patch(
        API + "links/docs",
        "{\"longUrl\": \"https://example.org/?utm_content=banner\", \"externalId\": \"cust_1\"}");

    assertThat(admin.get(BY_LINK).response().body())
        .containsOnlyOnce("utmLabel")
        .contains("\"utmLabel\":\"banner\"", "\"externalId\":\"cust_1\"");
    for (String subject : List.of("{'shortCode': 'docs'}", "{'tag': 'shop'}")) {
      assertThat(statistics(share(admin, subject), "&by=link").response().body())
          .contains("\"value\":\"docs\"")
          .doesNotContain("utmLabel", "banner", "cust_1");
    }
  }

  @Test
  void aCallerWhoCannotAccessALinkDoesNotGetItsUtmLabel() throws IOException {
    ApiClient shop = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ));
    admin.patch(API + "links/docs", "{\"longUrl\": \"https://example.org/?utm_content=banner\"}");
    admin.patch(API + "links/docs", "{\"shortCode\": \"manual\"}");
    assertThat(shop.get(BY_LINK).response().body()).contains("banner");

    admin.patch(API + "links/manual", "{\"tags\": [\"food\"]}");
    assertThat(shop.get(BY_LINK).response().body()).contains("clicks").doesNotContain("banner");
  }

  @Test
  void aPrivateLinkIsLeftOutOfAllSharesThatAlreadyExist() throws IOException {
    create("plans", "shop", 4);
    Reply ofLink = share(admin, "{'shortCode': 'plans'}");
    Reply ofTag = share(admin, "{'tag': 'shop'}");
    assertThat(statistics(ofTag, "").field("clicks")).isEqualTo(7L);

    admin.patch(API + "links/plans", "{\"private\": true, \"shortCode\": \"plans2\"}");

    assertThat(statistics(ofLink, "").status()).isEqualTo(404);
    Reply shared = statistics(ofTag, "&by=link");
    assertThat(shared.field("clicks")).isEqualTo(3L);
    assertThat(shared.response().body()).contains("docs").doesNotContain("plans");
    assertThat(share(admin, "{'shortCode': 'plans2'}").errors())
        .containsExactly("shortCode: is a private link, whose statistics cannot be shared");
  }

  @Test
  void aShareAndItsClicksOutlastEveryCodeOfItsLink() throws IOException {
    admin.patch(API + "links/docs", "{\"aliases\": [\"manual\"]}");
    Reply ofLink = share(admin, "{'shortCode': 'docs'}");
    Reply ofTag = share(admin, "{'tag': 'shop'}");

    admin.patch(API + "links/docs", "{\"shortCode\": \"manual\"}");
    assertThat(admin.delete(API + "links/docs?release=true").status()).isEqualTo(204);
    admin.patch(API + "links/manual", "{\"shortCode\": \"guide\"}");
    assertThat(admin.delete(API + "links/manual?purge=true").header("Goto-Warning"))
        .startsWith("link-remains=");
    create("docs", "other", 1);

    assertThat(statistics(ofLink, "").field("clicks")).isEqualTo(3L);
    Reply shared = statistics(ofTag, "&by=link");
    assertThat(shared.field("clicks")).isEqualTo(3L);
    assertThat(shared.response().body()).contains("guide").doesNotContain("docs");
  }

  @Test
  void theLinksOfAPrivateDomainAreLeftOutOfShares() throws IOException {
    Reply ofLink = share(admin, "{'shortCode': 'docs'}");
    Reply ofTag = share(admin, "{'tag': 'shop'}");

    admin.patch(API + "domains/DEFAULT", "{\"private\": true}");

    assertThat(statistics(ofLink, "").status()).isEqualTo(404);
    assertThat(statistics(ofTag, "").field("clicks")).isEqualTo(0L);
  }

  @Test
  void aShareHasANameAndOpensOnAPeriodThatIsNoLimit() throws IOException {
    for (String period : List.of("90d", "all", "2026-11-01/2026-11-30")) {
      Reply share = share(admin, "{'tag': 'shop', 'name': ' Board ', 'period': '" + period + "'}");
      assertThat(share.json()).containsEntry("name", "Board").containsEntry("period", period);
      Reply shared = statistics(share, "");
      assertThat(shared.field("clicks")).isEqualTo(3L);
      assertThat(shared.response().body()).contains("\"Board\"", "\"" + period + "\"");
    }
    admin.patch(API + "tags/shop", "{\"name\": \"store\"}");
    assertThat(admin.get(SHARES).list("shares"))
        .hasSize(3)
        .allSatisfy(each -> assertThat(each).containsEntry("name", "Board"));
  }

  @Test
  void theLengthOfANameCountsCharacters() throws IOException {
    String name = "x".repeat(99) + "🎉";
    assertThat(share(admin, "{'tag': 'shop', 'name': '" + name + "'}").field("name"))
        .isEqualTo(name);
  }

  @Test
  void anInvalidNameOrPeriodIsRejected() throws IOException {
    for (String period : List.of("ever", "2026-02-30/2026-03-01", "2026-03-02/2026-03-01")) {
      assertThat(share(admin, "{'tag': 'shop', 'period': '" + period + "'}").errors())
          .singleElement()
          .asString()
          .startsWith("period: must be");
    }
    for (String name : List.of("x".repeat(101), "two\\nlines")) {
      assertThat(share(admin, "{'tag': 'shop', 'name': '" + name + "'}").errors())
          .singleElement()
          .asString()
          .startsWith("name: must");
    }
  }

  @Test
  void aMissingOrWrongTokenRevealsNothing() throws IOException {
    Reply share = share(admin, "{'shortCode': 'docs'}");
    assertThat(anybody.get(STATS).status()).isEqualTo(404);
    for (String token : List.of("x", "" + share.field("id"), share.field("id") + "0".repeat(32))) {
      assertThat(anybody.get(STATS, "Share-Token: " + token).status()).isEqualTo(404);
    }
  }

  @Test
  void noParameterCanFilterClicksOrSelectOtherLinks() throws IOException {
    Reply share = share(admin, "{'shortCode': 'docs'}");
    for (String more :
        List.of(
            "code=menu",
            "tag=food",
            "country=DE",
            "zone=Asia/Tokyo",
            "bots=only",
            "interval=hour",
            "by=city",
            "by=referrerPage",
            "by=tag")) {
      assertThat(statistics(share, "&" + more).errors())
          .singleElement()
          .asString()
          .startsWith(more.split("=", -1)[0] + ": ");
    }
    String token = "Share-Token: " + String.valueOf(share.field("url")).replaceAll(".*=", "");
    assertThat(anybody.get(API + "shared-stats?from=2026-12-02T23:00:00Z", token).errors())
        .containsExactly("from: must be a date such as 2026-01-31");
    assertThat(anybody.get(API + "clicks?code=docs", token).status()).isEqualTo(401);
  }

  @Test
  void aShareFollowsItsLinkButNotALaterLinkWithTheSameCode() throws IOException {
    Reply share = share(admin, "{'shortCode': 'docs'}");
    admin.patch(API + "links/docs", "{\"shortCode\": \"manual\"}");
    assertThat(statistics(share, "").field("clicks")).isEqualTo(3L);
    assertThat(admin.get(SHARES + "?code=manual").list("shares"))
        .singleElement()
        .satisfies(each -> assertThat(each).containsEntry("shortCode", "manual"));

    admin.delete(API + "links/manual");
    assertThat(statistics(share, "").status()).as("in the trash").isEqualTo(404);
    admin.send("POST", API + "links/manual/restore", "");
    assertThat(statistics(share, "").status()).isEqualTo(200);

    assertThat(admin.delete(API + "links/manual?purge=true").status()).isEqualTo(204);
    create("docs", "shop", 1);
    assertThat(statistics(share, "").status()).isEqualTo(404);
    assertThat(admin.get(SHARES + "?code=docs").list("shares")).isEmpty();
    assertThat(admin.get(SHARES).list("shares"))
        .singleElement()
        .satisfies(each ->
            assertThat(each).containsEntry("active", false).containsEntry("shortUrl", null));
  }

  @Test
  void aShareFollowsItsTagButNotALaterTagWithTheSameName() throws IOException {
    Reply share = share(admin, "{'tag': 'SHOP'}");
    assertThat(share.field("tag")).isEqualTo("shop");
    admin.patch(API + "tags/shop", "{\"name\": \"store\"}");
    assertThat(statistics(share, "").response().body()).contains("\"tag\":\"store\"");

    admin.delete(API + "tags/store");
    create("new", "store", 1);
    assertThat(statistics(share, "").status()).isEqualTo(404);
  }

  @Test
  void aKeyManagesOnlyTheSharesOfWhatItCanReadAndEdit() throws IOException {
    Reply food = share(admin, "{'tag': 'food'}");
    share(admin, "{'shortCode': 'menu'}");
    var shop = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ, Scope.WRITE));
    assertThat(share(shop, "{'shortCode': 'menu'}").status()).isEqualTo(404);
    assertThat(share(shop, "{'tag': 'food'}").status()).isEqualTo(403);
    assertThat(shop.delete(SHARES + "/" + food.field("id")).status()).isEqualTo(404);
    Reply own = share(shop, "{'tag': 'shop'}");
    assertThat(shop.get(SHARES).list("shares")).containsExactly(own.json());

    var elsewhere =
        new ApiClient(server, secrets.ofDomains(List.of("other.example"), Scope.READ, Scope.WRITE));
    assertThat(elsewhere.get(SHARES).list("shares")).isEmpty();
    assertThat(new ApiClient(server, secrets.of(Scope.READ)).get(SHARES).status()).isEqualTo(403);
    assertThat(share(new ApiClient(server, secrets.of(Scope.WRITE)), "{'tag': 'shop'}").status())
        .isEqualTo(404);
  }

  @Test
  void aLinkHasALimitedNumberOfShares() throws IOException {
    for (int i = 0; i < 20; i++) {
      assertThat(share(admin, "{'shortCode': 'docs'}").status()).isEqualTo(201);
    }
    assertThat(share(admin, "{'shortCode': 'docs'}").problem()).isEqualTo("no-room");
    assertThat(share(admin, "{'shortCode': 'menu'}").status()).isEqualTo(201);
  }

  @Test
  void aSharedTagDoesNotRevealALinkThatHasLeftIt() throws IOException {
    Reply share = share(admin, "{'tag': 'shop'}");
    admin.patch(API + "links/docs", "{\"shortCode\": \"hidden\"}");
    admin.patch(API + "links/hidden", "{\"tags\": []}");
    assertThat(statistics(share, "&by=link").response().body())
        .contains("\"link\"")
        .doesNotContain("hidden");
  }

  @Test
  void aShareNeedsExactlyOneExistingSubject() throws IOException {
    for (String body :
        List.of(
            "{}",
            "{'shortCode': 'docs', 'tag': 'shop'}",
            "{'tag': 'shop', 'utmCampaign': 'fall'}",
            "{'tag': 1}",
            "{'tag': 'shop', 'zone': 'Mars'}")) {
      assertThat(share(admin, body).problem()).as(body).isEqualTo("invalid");
    }
    assertThat(share(admin, "{'shortCode': 'none'}").status()).isEqualTo(404);
    assertThat(share(admin, "{'tag': 'none'}").status()).isEqualTo(404);
  }

  @Test
  void onlyASensitiveExportHasSharesAndAnImportRestoresNoRevokedOne() throws IOException {
    Reply share = share(admin, "{'shortCode': 'docs'}");
    admin.send(
        "PUT",
        API + "utm-templates/news",
        "{\"source\": \"news\"}",
        "Content-Type: application/json");
    assertThat(admin.get(API + "export").response().body())
        .contains("utm-template/news")
        .doesNotContain("share/");
    String export = admin.get(API + "export?sensitive=true").response().body();

    try (TestServer other = new TestServer(Setup.USUAL, secrets)) {
      var there = new ApiClient(other, admin.secret());
      there.send("POST", API + "import", export, "Content-Type: " + ApiClient.ROWS);
      assertThat(there.get(SHARES).list("shares")).containsExactly(share.json());
      assertThat(there.get(API + "utm-templates").list("templates")).hasSize(1);

      there.delete(SHARES + "/" + share.field("id"));
      there.send("POST", API + "import", export, "Content-Type: " + ApiClient.ROWS);
      assertThat(there.get(SHARES).list("shares")).isEmpty();
    }
  }

  @Test
  void aServerWithLinksImportsOnlyTheSharesThatShowNoneOfThem() throws IOException {
    try (TestServer other = new TestServer(Setup.USUAL, secrets)) {
      var there = new ApiClient(other, admin.secret());
      there.post(
          "{\"longUrl\": \"https://example.org/\", \"shortCode\": \"doc\", \"tags\": [\"shop\", \"new\"]}");
      Reply ofLink = share(there, "{'shortCode': 'doc'}");
      Reply ofNewTag = share(there, "{'tag': 'new'}");
      share(there, "{'tag': 'shop'}");
      share(there, "{'domain': 'DEFAULT'}");
      // Test servers can have the same code generator, which would make them copies.
      String export =
          there
              .get(API + "export?sensitive=true")
              .response()
              .body()
              .replaceFirst("\"secret\":\"....", "\"secret\":\"AAAA");

      admin.send("POST", API + "import", export, "Content-Type: " + ApiClient.ROWS);

      assertThat(admin.get(SHARES).list("shares"))
          .map(share -> share.get("id"))
          .containsExactlyInAnyOrder(ofLink.field("id"), ofNewTag.field("id"));
      assertThat(statistics(ofLink, "").status()).isEqualTo(200);
    }
  }

  @Test
  void aPasswordIsRequiredAndNeverReturned() throws IOException {
    Reply share = share(admin, "{'tag': 'shop', 'password': 'grün +1'}");
    admin.patch(API + "tags/shop", "{\"name\": \"store\"}");

    assertThat(share.field("hasPassword")).isEqualTo(true);
    assertThat(share.response().body() + admin.get(SHARES).response().body())
        .doesNotContain("+1", "pbkdf2");
    for (Reply refused : List.of(statistics(share, ""), unlock(share, "x"), unlock(share, "%"))) {
      assertThat(refused.problem()).isEqualTo("password-required");
      assertThat(refused.response().body()).doesNotContain("store");
    }
    assertThat(unlock(share, "gr%C3%BCn%20+1").field("clicks")).isEqualTo(3L);
    assertThat(share(admin, "{'tag': 'store', 'password': ''}").status()).isEqualTo(422);
  }

  @Test
  void aVerifiedPasswordIsNotHashedAgainAndOpensNoOtherShare() throws IOException {
    Reply share = share(admin, "{'tag': 'shop', 'password': 'right'}");
    Reply other = share(admin, "{'tag': 'shop', 'password': 'other'}");
    assertThat(unlock(share, "right").status()).isEqualTo(200);

    server.stopHashingPasswords();

    assertThat(unlock(share, "right").status()).isEqualTo(200);
    assertThat(unlock(share, "wrong").problem()).isEqualTo("busy");
    assertThat(unlock(other, "right").problem()).isEqualTo("busy");
  }

  @Test
  void onlyWrongPasswordsAreLimited() throws IOException {
    Reply share = share(admin, "{'tag': 'shop', 'password': 'right'}");
    for (int i = 0; i < 25; i++) {
      assertThat(unlock(share, "right").status()).isEqualTo(200);
    }
    for (int i = 0; i < 25; i++) {
      unlock(share, "wrong");
    }
    assertThat(unlock(share, "right").problem()).isEqualTo("too-many-attempts");
  }

  @Test
  void aDomainShareEndsWithItsDomain() throws IOException {
    String shop = "{\"name\": \"shop.example\"}";
    admin.send("POST", API + "domains", shop, "Content-Type: application/json");
    Reply ofDefault = share(admin, "{'domain': 'DEFAULT'}");
    Reply ofShop = share(admin, "{'domain': 'SHOP.example'}");
    assertThat(statistics(ofDefault, "").field("clicks")).isEqualTo(5L);
    assertThat(statistics(ofShop, "").field("clicks")).isEqualTo(0L);

    var limited =
        new ApiClient(server, secrets.ofDomains(List.of("shop.example"), Scope.READ, Scope.WRITE));
    assertThat(limited.get(SHARES).list("shares"))
        .map(each -> each.get("id"))
        .containsExactly(ofShop.field("id"));
    assertThat(share(limited, "{'domain': 'DEFAULT'}").status()).isEqualTo(404);
    var ofTag = new ApiClient(server, secrets.ofTags(Set.of("shop"), Scope.READ, Scope.WRITE));
    assertThat(ofTag.get(SHARES).list("shares")).isEmpty();
    assertThat(share(ofTag, "{'domain': 'DEFAULT'}").status()).isEqualTo(403);

    admin.patch(API + "domains/DEFAULT", "{\"private\": true}");
    assertThat(statistics(ofDefault, "").status()).isEqualTo(404);
    assertThat(share(admin, "{'domain': 'DEFAULT'}").status()).isEqualTo(422);

    admin.delete(API + "domains/shop.example");
    assertThat(admin.get(SHARES).list("shares")).hasSize(1);
    admin.send("POST", API + "domains", shop, "Content-Type: application/json");
    assertThat(statistics(ofShop, "").status()).isEqualTo(404);
  }

  @Test
  void passwordAndDomainSharesSurviveAnExportButLackTheTokenThatOlderVersionsRead()
      throws IOException {
    share(admin, "{'domain': 'DEFAULT'}");
    share(admin, "{'tag': 'shop', 'domains': ['DEFAULT']}");
    Reply locked = share(admin, "{'shortCode': 'docs', 'password': 'right'}");
    admin.patch(API + "links/docs", "{\"shortCode\": \"manual\"}");
    admin.delete(API + "links/docs?release=true");
    assertThat(server.store().documents().withPrefix("share/").values())
        .hasSize(3)
        .noneMatch(body -> body.contains("\"token\""));
    String export = admin.get(API + "export?sensitive=true").response().body();

    try (TestServer other = new TestServer(Setup.USUAL, secrets)) {
      var there = new ApiClient(other, admin.secret());
      there.send("POST", API + "import", export, "Content-Type: " + ApiClient.ROWS);
      assertThat(there.get(SHARES).list("shares"))
          .containsExactlyInAnyOrderElementsOf(admin.get(SHARES).list("shares"));
      String token = "Share-Token: " + String.valueOf(locked.field("url")).replaceAll(".*=", "");
      assertThat(there.get(STATS, token).status()).isEqualTo(403);
      assertThat(there.get(STATS, token, "Share-Password: right").status()).isEqualTo(200);
    }
  }
}

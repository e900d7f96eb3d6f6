package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests moving a link to another domain, in the API and for visitors. */
public class ApiDomainMoveTest {

  private static final String TARGET = "https://example.org/menu";
  private static final String MOVED = "links/menu?domain=shop.example";
  private static final String TO_SHOP = "{'newDomain': 'shop.example'}";

  private final TestAccounts accounts = new TestAccounts();
  private final TestServer server = accounts.server();
  private final Caller admin = accounts.admin();

  protected ApiDomainMoveTest() throws IOException {}

  @BeforeEach
  void createLinkAndDomain() throws IOException {
    admin.post("domains", "{'name': 'shop.example'}");
    admin.post("links", "{'shortCode': 'menu', 'longUrl': '" + TARGET + "'}");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private String key(String domain) throws IOException {
    String body =
        "{'name': '%1$s', 'scopes': ['read', 'write'], 'domains': ['%1$s']}".formatted(domain);
    return String.valueOf(admin.post("secrets", body).field("secret"));
  }

  @Test
  void theReleasedFieldsNeverNameACodeOfAnotherDomainAsIfItWereTheirOwn() throws IOException {
    admin.patch("links/menu", "{'aliases': ['food']}");

    Reply moved = admin.patch("links/menu", TO_SHOP);

    assertThat(moved.json())
        .containsEntry("domain", "shop.example")
        .containsEntry("aliases", List.of())
        .containsEntry("formerCodes", List.of("DEFAULT:food", "DEFAULT:menu"));
    assertThat(admin.get("links/menu").json())
        .containsEntry("state", "moved")
        .containsEntry("movedTo", "shop.example:menu")
        .containsEntry("formerCodes", List.of());
    assertThat(server.get("/food").one("Location")).isEqualTo(TARGET);
  }

  @Test
  void invalidMovesAreRefused() throws IOException {
    assertThat(admin.patch("links/menu", "{'newDomain': 'none.example'}").errors())
        .containsExactly(
            "newDomain: \"none.example\" is not one of your domains; ask an admin to add it or to grant access");
    assertThat(admin.post("links", "{'longUrl': 'http://a/', 'newDomain': 'DEFAULT'}").errors())
        .containsExactly("newDomain: can only be used when a link is edited");
  }

  @Test
  void aKeyThatIsLimitedToOneDomainLearnsNothingAboutTheOther() throws IOException {
    ApiClient old = new ApiClient(server, key("DEFAULT"));
    ApiClient shop = new ApiClient(server, key("shop.example"));
    assertThat(old.patch(LINKS + "/menu", TO_SHOP.replace('\'', '"')).errors())
        .containsExactly(
            "newDomain: \"shop.example\" is not one of your domains; ask an admin to add it or to grant access");

    admin.patch("links/menu", TO_SHOP);
    assertThat(old.get(LINKS + "/menu").status()).isEqualTo(404);
    assertThat(shop.get(LINKS + "/menu?domain=shop.example").json())
        .containsEntry("shortCode", "menu")
        .containsEntry("formerCodes", List.of());

    admin.patch(MOVED, "{'newDomain': 'DEFAULT'}");
    Reply history = old.get(LINKS + "/menu/history");
    assertThat(history.list("versions"))
        .extracting(each -> each.get("version"))
        .hasToString("[3, 1]");
    assertThat(history.response().body()).doesNotContain("shop.example");
  }

  @Test
  void theOldUrlRequiresAccessToThePrivateDomain() throws IOException {
    admin.patch("domains/shop.example", "{'private': true}");
    admin.patch("links/menu", TO_SHOP);

    assertThat(server.get("/menu").status()).isEqualTo(401);
    assertThat(server.get("/menu+").status()).isEqualTo(401);
    assertThat(server.get("/menu", "Authorization: Bearer " + key("DEFAULT")).status())
        .isEqualTo(401);
    var admitted = server.get("/menu", "Authorization: Bearer " + key("shop.example"));
    assertThat(admitted.one("Location")).isEqualTo(TARGET);
    assertThat(admitted.one("Cache-Control")).isEqualTo("no-store");

    admin.patch(MOVED, "{'newDomain': 'DEFAULT', 'private': false}");
    assertThat(server.get("/menu").status()).isEqualTo(302);
  }

  @Test
  void aLinkToAnotherShortLinkCanBeEditedAndRestoredUnlessItLeadsToItself() throws IOException {
    String chained = "http://late.example/card";
    for (String code : List.of("plan", "card")) {
      admin.post("links", "{'shortCode': '%s', 'longUrl': '%s'}".formatted(code, chained));
    }
    admin.post("domains", "{'name': 'late.example'}");
    admin.patch("links/card", "{'longUrl': 'http://a/'}");

    assertThat(admin.patch("links/plan", "{'title': 'A'}").status()).isEqualTo(200);
    assertThat(admin.post("links/plan/history/1/restore", "{}").status()).isEqualTo(200);
    admin.patch("links/plan", "{'longUrl': 'http://a/'}");
    assertThat(admin.patch("links/plan", "{'longUrl': '" + chained + "'}").status()).isEqualTo(422);
    assertThat(admin.post("links/plan/history/1/restore", "{}").field("longUrl"))
        .isEqualTo(chained);

    admin.patch("links/card", "{'newDomain': 'late.example'}");
    admin.patch("links/card?domain=late.example", "{'newDomain': 'DEFAULT'}");
    assertThat(admin.post("links/card/history/1/restore", "{}").status()).isEqualTo(422);
  }

  @Test
  void anEditMayRepeatTheUrlsOfALinkButNotGetNewOnesOnThisServer() throws IOException {
    String target = "'longUrl': 'http://late.example/%s'";
    String rules =
        "'rules': [{" + target + ", 'conditions': [{'type': 'language', 'value': 'de'}]}]";
    String template = "'template': 'http://late.example/%s/{1}'";
    String all = String.join(", ", target, rules, template).formatted("card", "karte", "page");
    admin.post("links", "{'shortCode': 'plan', " + all + "}");
    admin.post("domains", "{'name': 'late.example'}");

    Reply repeated = admin.patch("links/plan", "{'title': 'A', " + all + "}");

    assertThat(repeated.status()).as(repeated.response().body()).isEqualTo(200);
    assertThat(repeated.json())
        .containsEntry("title", "A")
        .containsEntry("longUrl", "http://late.example/card");
    for (String field : List.of(target, rules, template)) {
      assertThat(admin.patch("links/plan", "{" + field.formatted("other") + "}").status())
          .as(field)
          .isEqualTo(422);
    }
    assertThat(admin.patch("links/menu", "{" + target.formatted("card") + "}").response().body())
        .contains("redirect-loop");
  }

  @Test
  void aShareFollowsItsLinkToTheNewDomain() throws IOException {
    String url = String.valueOf(admin.post("shares", "{'shortCode': 'menu'}").field("url"));
    admin.patch("links/menu", "{'newDomain': 'shop.example', 'shortCode': 'lunch'}");

    String token = "Share-Token: " + url.substring(url.indexOf('=') + 1);
    assertThat(server.get("/-/api/v1/shared-stats", token).status()).isEqualTo(200);
    assertThat(admin.get("shares").list("shares").getFirst())
        .containsEntry("domain", "shop.example");
  }

  @Test
  void aMovedLinkIsReusedOnlyInItsNewDomain() throws IOException {
    admin.patch("links/menu", TO_SHOP);
    String body = "{'longUrl': '" + TARGET + "', 'domain': '%s'}";

    assertThat(admin.post("links?reuse=true", body.formatted("shop.example")).field("shortCode"))
        .isEqualTo("menu");
    assertThat(admin.post("links?reuse=true", body.formatted("DEFAULT")).status()).isEqualTo(201);
  }
}

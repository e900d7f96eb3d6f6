package gotourl.http.redirect;

import static gotourl.http.fixture.TestAccounts.ADA;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.Handoff;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a browser gets the cookie that gives access to private links, and how long that cookie
 * stays valid.
 */
class VisitHandoffTest {
  private static final LinkContent PRIVATE =
      LinkContent.to("https://secret.example/").withSettings(LinkSettings.NONE.withPrivate(true));

  private final TestAccounts accounts = new TestAccounts();

  VisitHandoffTest() throws IOException {}

  @BeforeEach
  void addPrivateLink() {
    addPrivateLink(accounts.server());
  }

  private static void addPrivateLink(TestServer server) {
    server.store().add(server.key("plans"), PRIVATE);
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private Handoff start(String... fields) throws IOException {
    return Handoff.start(accounts.server(), "h", fields);
  }

  private String pass(Caller user) throws IOException {
    Handoff handoff = start();
    return handoff.pass(user.post("visit-tokens", handoff.request()));
  }

  private static String token(Caller user, Handoff handoff) throws IOException {
    return Handoff.token(user.post("visit-tokens", handoff.request()));
  }

  private int visit(String... fields) throws IOException {
    return accounts.server().get("/plans", fields).status();
  }

  private Caller sessionOfKey(String fields) throws IOException {
    Object secret =
        accounts.admin().post("secrets", "{'name': 'key', " + fields + "}").field("secret");
    return accounts.withSession(
        accounts.anonymous().post("session", "{'secret': '" + secret + "'}"));
  }

  private Caller reader() throws IOException {
    return sessionOfKey("'scopes': ['read']");
  }

  @ParameterizedTest
  @ValueSource(strings = {"viewer", "member", "editor", "admin"})
  void everyRoleCanVisitUntilTheUserIsDisabled(String role) throws IOException {
    accounts.join("second-admin@example.org", "admin");
    Caller ada = accounts.join(ADA, role);
    String pass = pass(ada);
    assertThat(visit(pass)).isEqualTo(302);

    accounts.admin().patch(ada.user(), "{'disabled': true}");
    assertThat(visit(pass)).isEqualTo(401);
  }

  @Test
  void aPassLastsAsLongAsARememberedSessionEvenAcrossARestart() throws IOException {
    accounts.join(ADA, "viewer");
    Handoff handoff = start();
    Response finished =
        handoff.finish(token(accounts.withSession(accounts.staySignedIn(ADA)), handoff));
    assertThat(finished.one("Set-Cookie")).endsWith("; Max-Age=2592000");

    accounts.restart();
    addPrivateLink();
    accounts.advance(Duration.ofDays(29));
    assertThat(visit(Handoff.cookie(finished))).isEqualTo(302);
    accounts.advance(Duration.ofDays(1));
    assertThat(visit(Handoff.cookie(finished))).isEqualTo(401);
  }

  @Test
  void theCookieIsHostOnlyAndLaxAndIsSecureOverHttps() throws IOException {
    Caller user = reader();
    Handoff handoff = start();
    assertThat(handoff.finish(token(user, handoff)).one("Set-Cookie"))
        .matches("goto-80-visit=[-0-9a-f]+; Path=/; HttpOnly; SameSite=Lax");

    String https = "X-Forwarded-Proto: https";
    Handoff secure = start(https);
    Response finished =
        Handoff.send(
            accounts.server(),
            "POST",
            "h",
            "/-/visit",
            https,
            Handoff.cookie(secure.started()),
            "Visit-Token: " + token(user, secure));
    assertThat(finished.one("Set-Cookie"))
        .matches("__Host-goto-visit=[-0-9a-f]+; Path=/; HttpOnly; SameSite=Lax; Secure");
  }

  @Test
  void neitherThePassNorTheTokenGrantsAnythingInTheApi() throws IOException {
    Caller user = reader();
    String pass = pass(user);
    assertThat(accounts.anonymous().with(pass).isAuthenticated()).isFalse();
    for (String part : pass.replaceAll(".*=", "").split("-", -1)) {
      assertThat(accounts.withSession(part).isAuthenticated()).isFalse();
      assertThat(accounts.withKey(part).isAuthenticated()).isFalse();
    }
    String signInToken = token(user, start()).replaceAll("-.*", "");
    assertThat(accounts.anonymous().post("session", "{'token': '" + signInToken + "'}").status())
        .isEqualTo(401);
  }

  @Test
  void aForgedPassIsAnonymous() throws IOException {
    String pass = pass(reader());
    for (String forged :
        List.of(
            pass.replaceAll("-\\w+$", "-" + "0".repeat(64)),
            pass + "0",
            pass.replaceAll("-\\w+$", ""))) {
      assertThat(visit(forged)).as(forged).isEqualTo(401);
    }
  }

  @Test
  void aTokenWorksOnceAndForAMinute() throws IOException {
    Caller user = reader();
    Handoff handoff = start();
    String token = token(user, handoff);
    assertThat(handoff.finish(token).status()).isEqualTo(204);
    assertThat(handoff.finish(token).status()).isEqualTo(403);

    String late = token(user, handoff);
    String extended = token(user, handoff) + "0";
    accounts.advance(Duration.ofMinutes(1));
    assertThat(handoff.finish(late).status()).isEqualTo(403);
    assertThat(handoff.finish(extended).status()).isEqualTo(403);
  }

  @Test
  void aTokenIsBoundToItsBrowserAndItsDomain() throws IOException {
    accounts.admin().post("domains", "{'name': 'team.example'}");
    Caller user = reader();
    Handoff handoff = start();

    assertThat(start().finish(token(user, handoff)).status()).isEqualTo(403);
    Handoff elsewhere = new Handoff(accounts.server(), "team.example", handoff.started());
    assertThat(elsewhere.finish(token(user, handoff)).status()).isEqualTo(403);
    Response withoutCookies =
        Handoff.send(
            accounts.server(), "POST", "h", "/-/visit", "Visit-Token: " + token(user, handoff));
    assertThat(withoutCookies.status()).isEqualTo(403);
    assertThat(withoutCookies.all("Set-Cookie")).isEmpty();
  }

  @Test
  void twoTabsCanSignInAtOnce() throws IOException {
    Handoff first = start();
    Handoff second = start(Handoff.cookie(first.started()));
    assertThat(second.finish(token(reader(), first)).status()).isEqualTo(204);
  }

  @Test
  void theHostHeaderNeverChoosesWhereTheBrowserGoes() throws IOException {
    Handoff handoff = Handoff.start(accounts.server(), "evil.example");
    assertThat(handoff.started().one("Location"))
        .startsWith("http://goto.example/-/#/visit?domain=DEFAULT&");
    assertThat(
            Handoff.send(accounts.server(), "GET", "evil.example", "/plans", "Accept: text/html")
                .body())
        .contains("http://goto.example/-/visit/start")
        .doesNotContain("evil");
    String foreign = handoff.request().replace("DEFAULT", "evil.example");
    assertThat(reader().post("visit-tokens", foreign).status()).isEqualTo(403);
  }

  @Test
  void onlyASessionThatMayReadTheDomainGetsAToken() throws IOException {
    accounts.admin().post("domains", "{'name': 'team.example'}");
    String request = start().request();
    assertThat(accounts.anonymous().post("visit-tokens", request).status()).isEqualTo(401);
    assertThat(reader().with("Sec-Fetch-Site: cross-site").post("visit-tokens", request).status())
        .isEqualTo(401);
    for (Caller refused :
        List.of(
            accounts.admin(),
            sessionOfKey("'scopes': ['create']"),
            sessionOfKey("'scopes': ['read'], 'domains': ['team.example']"))) {
      assertThat(refused.post("visit-tokens", request).problem()).isEqualTo("forbidden");
    }
  }

  @Test
  void theSessionCookieOfTheSameHostNeedsNoHandoff() throws IOException {
    Reply signedIn = accounts.accept(accounts.invite(ADA, "viewer"), TestAccounts.PASSWORD);
    assertThat(visit(Handoff.cookie(signedIn.response()))).isEqualTo(302);
  }

  @Test
  void aServerWithoutTheApiAdmitsNobody() throws IOException {
    try (TestServer server = new TestServer()) {
      addPrivateLink(server);
      assertThat(server.get("/plans", pass(reader())).status()).isEqualTo(403);
      assertThat(server.get("/-/visit/start").status()).isEqualTo(403);
    }
  }

  @Test
  void aServerThatCannotReachItsDatabaseAdmitsNobody() throws IOException {
    String pass = pass(reader());
    accounts.server().credentials().users().disconnect();

    Response response = accounts.server().get("/plans", pass);
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.one("Cache-Control")).isEqualTo("no-store");
  }

  @Test
  void anOpenAddPageDoesNotRevealTheCodesOfAPrivateDomain() throws IOException {
    KnownSecrets secrets = new KnownSecrets();
    try (TestServer server = new TestServer(Setup.USUAL, secrets)) {
      addPrivateLink(server);
      new ApiClient(server, secrets.of(Scope.ADMIN))
          .patch("/-/api/v1/domains/DEFAULT", "{\"private\": true}");
      for (String code : List.of("plans", "free")) {
        assertThat(server.get("/add?url=https://example.org/&code=" + code).status())
            .isEqualTo(401);
      }
    }
  }

  @Test
  void anImportMakesTheDefaultDomainPrivateOnlyOnAServerWithoutLinks() throws IOException {
    accounts.admin().patch("domains/DEFAULT", "{'private': true}");
    accounts.admin().post("links", "{'shortCode': 'wiki', 'longUrl': 'https://secret.example/'}");
    String export = accounts.admin().get("export").response().body();

    for (boolean hasLinks : List.of(true, false)) {
      KnownSecrets secrets = new KnownSecrets();
      try (TestServer other = new TestServer(Setup.USUAL, secrets)) {
        ApiClient admin = new ApiClient(other, secrets.of(Scope.ADMIN));
        if (hasLinks) {
          admin.post("{\"shortCode\": \"shop\", \"longUrl\": \"https://example.org/\"}");
        }
        admin.send("POST", "/-/api/v1/import", export, "Content-Type: application/octet-stream");

        assertThat(other.get("/shop").status()).isEqualTo(hasLinks ? 302 : 401);
        assertThat(other.get("/wiki").status()).isEqualTo(401);
      }
    }
  }

  @Test
  void anImportKeepsTheLinksOfAPrivateDomainPrivate() throws IOException {
    for (String domain : List.of("new.example", "known.example")) {
      accounts.admin().post("domains", "{'name': '%s', 'private': true}".formatted(domain));
      accounts
          .admin()
          .post(
              "links",
              "{'shortCode': 'wiki', 'longUrl': 'https://secret.example/', 'domain': '%s'}"
                  .formatted(domain));
    }
    String export = accounts.admin().get("export").response().body();

    KnownSecrets secrets = new KnownSecrets();
    try (TestServer other = new TestServer(Setup.USUAL, secrets)) {
      ApiClient admin = new ApiClient(other, secrets.of(Scope.ADMIN));
      admin.send(
          "POST",
          "/-/api/v1/domains",
          "{\"name\": \"known.example\"}",
          "Content-Type: application/json");
      Reply job =
          admin.send(
              "POST",
              "/-/api/v1/import",
              export,
              "Content-Type: application/octet-stream",
              "Prefer: wait=60");
      assertThat(job.json()).containsEntry("state", "done");

      assertThat(admin.get("/-/api/v1/domains/new.example").field("private")).isEqualTo(true);
      assertThat(admin.get(ApiClient.LINKS + "/wiki?domain=new.example").field("private"))
          .isEqualTo(false);
      assertThat(admin.get("/-/api/v1/domains/known.example").field("private")).isEqualTo(false);
      assertThat(admin.get(ApiClient.LINKS + "/wiki?domain=known.example").field("private"))
          .isEqualTo(true);
    }
  }

  @Test
  void aPassDoesNotOpenALinkThatHasMovedToADomainThatItsUserLacks() throws IOException {
    Caller admin = accounts.admin();
    admin.post("domains", "{'name': 'team.example'}");
    assertThat(admin.patch("links/plans", "{'newDomain': 'team.example'}").status()).isEqualTo(200);
    assertThat(admin.patch("domains/DEFAULT", "{'private': true}").status()).isEqualTo(200);
    String limited = pass(sessionOfKey("'scopes': ['read'], 'domains': ['DEFAULT']"));
    Object key = admin.post("secrets", "{'name': 'key', 'scopes': ['read']}").field("secret");

    assertThat(visit(limited)).isEqualTo(401);
    assertThat(visit(limited, "Authorization: Bearer " + key)).isEqualTo(302);
  }

  @Test
  void theHandoffKeepsTheSchemeAndThePathAndEndsOnAPage() throws IOException {
    TestServer server = accounts.server();

    assertThat(server.get("/-/visit/start?path=a%26b", "X-Forwarded-Proto: https").one("Location"))
        .endsWith("&secure&path=a%26b");
    assertThat(server.get("/-/visit").status()).isEqualTo(200);
  }
}

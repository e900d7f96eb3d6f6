package gotourl.http.redirect;

import static gotourl.http.fixture.TestAccounts.ADA;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.Handoff;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestAccounts.Caller;
import gotourl.http.fixture.TestServer;
import gotourl.link.Link;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks who can follow private links, and what everyone else learns about them. */
public class PrivateLinksTest {
  private static final String TARGET = "https://secret.example/";
  private static final String HTML = "Accept: text/html";
  private static final String TEAM = "team.example";

  private final TestAccounts accounts = new TestAccounts();
  private final TestServer server = accounts.server();
  private final Caller admin = accounts.admin();

  protected PrivateLinksTest() throws IOException {}

  @BeforeEach
  void createPrivateLink() throws IOException {
    create("plans", ", 'private': true");
  }

  @AfterEach
  void close() {
    accounts.close();
  }

  private void create(String code, String fields) throws IOException {
    String body = "{'shortCode': '%s', 'longUrl': '%s'%s}".formatted(code, TARGET, fields);
    assertThat(admin.post("links", body).status()).isEqualTo(201);
  }

  private void setDefaultDomain(String fields) throws IOException {
    assertThat(admin.patch("domains/DEFAULT", "{" + fields + "}").status()).isEqualTo(200);
  }

  private String bearer(String fields) throws IOException {
    Reply key = admin.post("secrets", "{'name': 'key', " + fields + "}");
    assertThat(key.status()).isEqualTo(201);
    return "Authorization: Bearer " + key.field("secret");
  }

  private String reader() throws IOException {
    return bearer("'scopes': ['read']");
  }

  private Link stored(String code) {
    return server.store().find(server.key(code)).toCompletableFuture().join().orElseThrow();
  }

  /**
   * Returns the response's headers and body without the Date header, so that responses can be
   * compared.
   */
  private static String content(Response response) {
    return response.head().replaceAll("(?i)date: .*", "") + response.body();
  }

  @Test
  void anAnonymousVisitorGetsTheSameResponseWhateverTheLinkAndThePath() throws IOException {
    create("off", ", 'private': true, 'enabled': false");
    create("expired", ", 'private': true, 'validUntil': '2020-01-01T00:00:00Z'");
    create("locked", ", 'private': true, 'password': 'open sesame'");
    create("card", ", 'private': true, 'ogTitle': 'Secret'");
    create("old", ", 'private': true, 'extraPath': 'append', 'aliases': ['alias']");
    admin.patch("links/old", "{'shortCode': 'docs'}");
    setDefaultDomain("'expiredRedirect': 'https://secret.example/expired'");

    for (String field : List.of(HTML, "Accept: */*", "User-Agent: Slackbot-LinkExpanding 1.0")) {
      Response prompt = server.get("/plans", field);
      assertThat(prompt.status()).isEqualTo(401);
      assertThat(prompt.one("Cache-Control")).isEqualTo("no-store");
      assertThat(content(prompt)).doesNotContainIgnoringCase("secret");
      for (String path :
          "plans+ Plans plans. plans?a=b off expired locked card old alias docs/a alias/a"
              .split(" ", -1)) {
        assertThat(content(server.get("/" + path, field))).as(path).isEqualTo(content(prompt));
      }
    }
    for (String method : List.of("HEAD", "POST", "PUT")) {
      assertThat(server.exchange(TestServer.request(method, "/plans")).status()).isEqualTo(401);
    }
    assertThat(server.get("/plan", HTML).body()).doesNotContain("plans");
    assertThat(server.get("/-/suggest?q=pla").body()).doesNotContain("plans");
  }

  @Test
  void theHttp2FastPathAlsoRequiresSignIn() throws IOException {
    create("docs", ", 'private': true, 'extraPath': 'append'");
    create("open", "");
    try (FrameClient client = FrameClient.connect(server.address())) {
      assertThat(client.answer(client.request("GET", "/plans")).status()).isEqualTo(401);
      assertThat(client.answer(client.request("GET", "/docs/a")).status()).isEqualTo(401);
      assertThat(client.answer(client.request("GET", "/open")).status()).isEqualTo(302);

      setDefaultDomain("'private': true");
      assertThat(client.answer(client.request("GET", "/open")).status()).isEqualTo(401);
    }
    assertThat(server.get("/open").status()).isEqualTo(401);
  }

  @Test
  void anApiKeyNeedsToReadAllLinksOfTheDomain() throws IOException {
    admin.post("domains", "{'name': 'team.example'}");

    assertThat(server.get("/plans", reader()).one("Location")).isEqualTo(TARGET);
    assertThat(server.get("/plans+", reader()).body()).isEqualTo(TARGET);
    for (String refused :
        List.of(
            "Authorization: Bearer wrong",
            bearer("'scopes': ['create', 'write']"),
            bearer("'scopes': ['read'], 'domains': ['team.example']"),
            bearer("'scopes': ['read'], 'tags': ['shop']"))) {
      assertThat(server.get("/plans", refused).status()).isEqualTo(401);
    }
  }

  @Test
  void aPrivateRedirectIsNeverCached() throws IOException {
    String cached = ", 'redirectStatus': 301, 'cacheSeconds': 600";
    create("own", cached + ", 'private': true");
    create("other", cached);
    String reader = reader();

    assertThat(server.get("/own", reader).one("Cache-Control")).isEqualTo("no-store");
    assertThat(server.get("/other", reader).one("Cache-Control")).isEqualTo("max-age=600");
    setDefaultDomain("'private': true");
    Response redirect = server.get("/other", reader);
    assertThat(redirect.status()).isEqualTo(301);
    assertThat(redirect.one("Cache-Control")).isEqualTo("no-store");
  }

  @Test
  void anonymousAttemptsUseUpNoVisitsAndAPasswordStillApplies() throws IOException {
    create("once", ", 'private': true, 'maxVisits': 1");
    create("locked", ", 'private': true, 'password': 'open sesame'");
    String reader = reader();

    assertThat(server.get("/once").status()).isEqualTo(401);
    assertThat(server.get("/once", reader).status()).isEqualTo(302);
    assertThat(server.get("/once", reader).status()).isEqualTo(404);

    String form = "application/x-www-form-urlencoded";
    assertThat(server.exchange(TestServer.post("/locked", form, "password=open+sesame")).status())
        .isEqualTo(401);
    assertThat(server.get("/locked", reader).one("Location")).isEmpty();
    assertThat(
            server
                .exchange(TestServer.post("/locked", form, "password=open+sesame", reader))
                .one("Location"))
        .isEqualTo(TARGET);
  }

  @Test
  void robotsTxtListsNoPrivateLink() throws IOException {
    admin.patch("links/plans", "{'crawlable': true}");
    create("open", ", 'crawlable': true");
    assertThat(server.get("/robots.txt").body()).contains("/open").doesNotContain("plans");

    setDefaultDomain("'private': true");
    assertThat(server.get("/robots.txt").body()).doesNotContain("/open");
  }

  @Test
  void aPrivateDomainHidesItsCodesAndFallbacksButNotItsAppLinkFiles() throws IOException {
    admin.post(
        "domains",
        """
        {'name': 'team.example', 'private': true, 'assetLinks': '[]',
         'baseUrlRedirect': 'https://secret.example/home', 'unknownRedirect': 'https://secret.example/{path}'}
        """);
    create("wiki", ", 'domain': 'team.example'");
    String reader = reader();

    Response prompt = Handoff.send(server, "GET", TEAM, "/wiki", HTML);
    assertThat(prompt.status()).isEqualTo(401);
    for (String path : List.of("/", "/none", "/none+", "/a/b", "/%ff")) {
      assertThat(content(Handoff.send(server, "GET", TEAM, path, HTML)))
          .as(path)
          .isEqualTo(content(prompt));
    }
    assertThat(Handoff.send(server, "GET", TEAM, "/.well-known/assetlinks.json").body())
        .isEqualTo("[]");
    assertThat(Handoff.send(server, "GET", TEAM, "/wiki", reader).one("Location"))
        .isEqualTo(TARGET);
    assertThat(Handoff.send(server, "GET", TEAM, "/", reader).one("Location"))
        .isEqualTo(TARGET + "home");
    assertThat(Handoff.send(server, "GET", TEAM, "/none", reader).one("Location"))
        .isEqualTo(TARGET + "none");
  }

  @Test
  void theLinksOfAPrivateDomainArePrivateUntilItIsPublicAgain() throws IOException {
    create("before", "");
    setDefaultDomain("'private': true");
    assertThat(stored("before").version()).isOne();
    create("after", "");
    create("old", "");
    admin.patch("links/old", "{'shortCode': 'renamed'}");
    admin.patch("links/before", "{'title': 'Edited'}");
    assertThat(admin.post("links/before/history/1/restore", "").status()).isEqualTo(200);

    List<String> codes = List.of("before", "after", "renamed");
    for (String code : codes) {
      assertThat(server.get("/" + code).status()).isEqualTo(401);
    }
    assertThat(admin.get("links/after").json())
        .containsEntry("private", false)
        .containsEntry("enabled", true);

    setDefaultDomain("'private': false");
    for (String code : codes) {
      assertThat(server.get("/" + code).status()).isEqualTo(302);
    }
    assertThat(server.get("/plans").status()).isEqualTo(401);
  }

  @Test
  void aPassWorksOnItsOwnDomainUntilTheUserSignsOut() throws IOException {
    admin.post("domains", "{'name': 'team.example', 'private': true}");
    create("wiki", ", 'domain': 'team.example'");
    Caller ada = accounts.join(ADA, "viewer");

    Handoff handoff = Handoff.start(server, TEAM);
    Reply issued = ada.post("visit-tokens", handoff.request());
    assertThat(String.valueOf(issued.field("url"))).startsWith("http://team.example/-/visit#");
    String pass = handoff.pass(issued);

    assertThat(
            Handoff.send(server, "GET", TEAM, "/wiki", pass, "Sec-Fetch-Site: cross-site")
                .one("Location"))
        .isEqualTo(TARGET);
    assertThat(server.get("/plans", pass).status()).isEqualTo(401);
    ada.delete("session");
    assertThat(Handoff.send(server, "GET", TEAM, "/wiki", pass).status()).isEqualTo(401);
  }

  @Test
  void aPasswordAndAVisitLimitApplyOnAPrivateDomain() throws IOException {
    create("once", ", 'password': 'open sesame', 'maxVisits': 1");
    setDefaultDomain("'private': true");
    String unlock =
        TestServer.post(
            "/once", "application/x-www-form-urlencoded", "password=open+sesame", reader());

    assertThat(server.exchange(unlock).one("Location")).isEqualTo(TARGET);
    assertThat(server.exchange(unlock).one("Location")).isEmpty();
  }
}

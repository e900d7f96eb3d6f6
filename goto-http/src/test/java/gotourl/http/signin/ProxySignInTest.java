package gotourl.http.signin;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.CredentialStore;
import gotourl.access.Scope;
import gotourl.access.TestScopes;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.Handoff;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.AddMode;
import gotourl.support.KnownSecrets;
import gotourl.support.MemoryCredentials;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a user whom a trusted proxy has signed in is also signed in to Goto. */
class ProxySignInTest {

  private static final String HERE = "127.0.0.1,::1,unix";
  private static final String SESSION = "/-/api/v1/session";
  private static final String SECRETS = "/-/api/v1/secrets";
  private static final String URL = "url=https%3A%2F%2Fexample.org%2F";
  private static final String ADA = "Remote-User: ada";
  private static final String OURS = "Origin: http://h";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String HTML = "Accept: text/html";
  private static final String BODY = "{\"longUrl\": \"https://example.org/\"}";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(setup(HERE), secrets);
  private ApiClient browser;

  private static Setup setup(String proxies) {
    return Setup.USUAL
        .add(AddMode.SECRET)
        .proxies(proxies)
        .signingIn("Remote-User", "Remote-Groups");
  }

  @BeforeEach
  void open() throws IOException {
    browser = new ApiClient(server, "");
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void permit(String lines) {
    server.remoteUsers().permit(TestScopes.of(lines));
  }

  @Test
  void aProxyUserIsSignedInImmediatelyAndIsTheAuthorOfTheirLinks() throws IOException {
    assertThat(browser.get(SESSION, ADA).json())
        .containsEntry("name", "ada")
        .containsEntry("scopes", List.of("create", "read", "write"))
        .containsEntry("signedInBy", "proxy");
    Object ada = browser.get(SESSION, ADA).field("number");
    assertThat(browser.post(BODY, ADA, OURS).field("author")).isEqualTo(ada);
    assertThat(browser.post(BODY, "Remote-User: bob", OURS).field("author")).isNotEqualTo(ada);
    assertThat(browser.get(SESSION).status()).as("nobody").isEqualTo(401);
  }

  @Test
  void aProxyUserFollowsPrivateLinksEvenWhereTheProxyDoesNotNameThem() throws IOException {
    try (TestServer real =
        new TestServer(setup(HERE), new MemoryCredentials(), InstantSource.system())) {
      ApiClient client = new ApiClient(real, "");
      client.post(
          "{\"longUrl\": \"https://example.org/\", \"shortCode\": \"plans\", \"private\": true}",
          ADA,
          OURS);
      assertThat(real.get("/plans", ADA, "Sec-Fetch-Site: cross-site").status()).isEqualTo(302);

      Handoff handoff = Handoff.start(real, "h");
      String json = "Content-Type: application/json";
      String pass =
          handoff.pass(
              client.send("POST", "/-/api/v1/visit-tokens", handoff.request(), json, ADA, OURS));
      assertThat(real.get("/plans", pass).status()).isEqualTo(302);

      real.remoteUsers().permit(TestScopes.of("ada = none"));
      assertThat(real.get("/plans", pass).status()).isEqualTo(401);
      assertThat(real.get("/plans", ADA).status()).isEqualTo(401);
    }
  }

  @Test
  void headersFromAnUntrustedPeerAreIgnored() throws IOException {
    for (Setup other : List.of(setup("192.0.2.1"), Setup.USUAL.proxies(HERE))) {
      try (TestServer strict = new TestServer(other, secrets)) {
        assertThat(strict.get(SESSION, ADA).status()).isEqualTo(401);
      }
    }
  }

  @Test
  void duplicateUserHeadersAreRejected() throws IOException {
    assertThat(browser.get(SESSION, "Remote-User: eve", ADA).status()).isEqualTo(401);
  }

  @ParameterizedTest
  @CsvSource({
    "GET,  Sec-Fetch-Site: same-origin, 200",
    "GET,  Sec-Fetch-Site: cross-site,  401",
    "GET,  Origin: http://evil.example, 401",
    "POST, Origin: http://h,            201",
    "POST, X: nothing is said,          401",
    "POST, Sec-Fetch-Site: same-site,   401",
    "POST, Origin: http://evil.example, 401"
  })
  void anotherSiteCannotActAsAProxyUser(String method, String from, int status) throws IOException {
    String body = method.equals("POST") ? BODY : "";
    assertThat(
            browser.send(method, LINKS, body, "Content-Type: application/json", ADA, from).status())
        .isEqualTo(status);
  }

  @Test
  void userNamesAndGroupsDetermineScopes() throws IOException {
    permit("ada = admin\n@editors = create, read\n");
    assertThat(browser.get("/-/api/v1/secrets", ADA).status()).isEqualTo(200);
    String[] bob = {"Remote-User: bob", "Remote-Groups: staff,editors"};
    assertThat(browser.get(SESSION, bob).field("scopes")).isEqualTo(List.of("create", "read"));
    ApiClient.Reply refused = browser.get(SESSION, "Remote-User: eve");
    assertThat(refused.status()).isEqualTo(403);
    assertThat(String.valueOf(refused.field("detail")))
        .startsWith("The user \"eve\" has no access");
  }

  @Test
  void anApiKeyOrSessionTakesPrecedenceOverTheProxyUser() throws IOException {
    String secret = secrets.of(Scope.ADMIN);
    assertThat(browser.get(SESSION, ADA, "Authorization: Bearer " + secret).field("name"))
        .isEqualTo("bearer 1");
    String cookie =
        browser
            .send(
                "POST",
                SESSION,
                "{\"secret\": \"" + secret + "\"}",
                "Content-Type: application/json",
                ADA,
                OURS)
            .header("Set-Cookie");
    assertThat(browser.get(SESSION, ADA, "Cookie: " + cookie.replaceFirst(";.*", "")).json())
        .containsEntry("name", "bearer 1")
        .containsEntry("signedInBy", "session");
  }

  @Test
  void aFirstSignInThatCannotBeSavedCanBeRetried() throws IOException {
    server.credentials().refuseWith(new CredentialStore.Unsaved("a test", Duration.ofSeconds(9)));
    assertThat(browser.get(SESSION, ADA).status()).isEqualTo(503);
    server.credentials().refuseWith(null);
    assertThat(browser.get(SESSION, ADA).status()).isEqualTo(200);
  }

  @Test
  void theFormDoesNotAskAProxyUserForAnApiKey() throws IOException {
    assertThat(server.get("/add", HTML, ADA).body())
        .contains("Signed in as <b>ada</b>")
        .doesNotContain("type=\"password\"");
    String url = "url=https%3A%2F%2Fexample.org%2F";
    assertThat(server.exchange(TestServer.post("/add", FORM, url, ADA, OURS)).status())
        .isEqualTo(200);
    assertThat(server.exchange(TestServer.post("/add", FORM, url, ADA)).status())
        .as("from no page")
        .isEqualTo(401);
    assertThat(server.get("/add?" + url, ADA).status()).as("only opened").isEqualTo(401);
    permit("* = read\n");
    assertThat(server.get("/add", HTML, ADA).body()).contains("type=\"password\"");
  }

  @Test
  void userNamedLikeAGroupDoesNotGetItsScopes() throws IOException {
    permit("@admins = admin\n");
    assertThat(browser.get(SESSION, "Remote-User: @admins").status()).isEqualTo(403);
  }

  @Test
  void spellingsOfAnEmailAddressAreOneUser() throws IOException {
    assertThat(browser.get(SESSION, "Remote-User: eve@EXAMPLE.org").field("number"))
        .isEqualTo(browser.get(SESSION, "Remote-User: Eve@example.org").field("number"));
    permit("Eve@example.org = none\n* = read\n");
    assertThat(browser.get(SESSION, "Remote-User: eve@example.org").status()).isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 500})
  void foreignBearerTokenGivesWayToTheProxy(int length) throws IOException {
    String token = "Authorization: Bearer eyJhbGci." + "e30".repeat(length) + ".c2ln";
    permit("ada = admin");
    assertThat(browser.get(SESSION, ADA, token).json())
        .containsEntry("name", "ada")
        .containsEntry("signedInBy", "proxy");
    assertThat(server.exchange(TestServer.post("/add", FORM, URL, ADA, OURS, token)).status())
        .isEqualTo(200);
    assertThat(browser.send("POST", "/-/api/v1/sign-in-links", "", ADA, OURS, token).status())
        .as("needs an API key")
        .isEqualTo(403);
    assertThat(browser.get(SESSION, token).status()).as("without a user").isEqualTo(401);
    assertThat(browser.get(SESSION, ADA, token, "Sec-Fetch-Site: cross-site").status())
        .isEqualTo(401);
  }

  @Test
  void wrongApiKeyDoesNotGiveWayToTheProxy() throws IOException {
    String key = "Authorization: Bearer goto_mistyped";
    assertThat(browser.get(SESSION, ADA, key).status()).isEqualTo(401);
    assertThat(server.exchange(TestServer.post("/add", FORM, URL, ADA, OURS, key)).status())
        .isEqualTo(401);
  }

  @Test
  void invalidNameGetsAClearMessage() throws IOException {
    String name = "Remote-User: Doe, Jane";
    ApiClient.Reply refused = browser.get(SESSION, name);
    assertThat(refused.status()).isEqualTo(401);
    assertThat(String.valueOf(refused.field("detail"))).contains("\"Doe, Jane\"", "comma");
    RawClient.Response form = server.exchange(TestServer.post("/add", FORM, URL, name, OURS));
    assertThat(form.status()).isEqualTo(401);
    assertThat(form.body()).contains("\"Doe, Jane\"", "comma");
  }

  @Test
  void theApiKeyListShowsTheCurrentScopesOfUsers() throws IOException {
    ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));
    assertThat(browser.get(SESSION, ADA).status()).isEqualTo(200);
    assertThat(admin.get(SECRETS).list("secrets"))
        .extracting(user -> user.get("scopes"))
        .containsExactly(List.of("create", "read", "write"));
    permit("ada = none\n@editors = read\n");
    assertThat(browser.get(SESSION, "Remote-User: bob", "Remote-Groups: editors").status())
        .isEqualTo(200);
    permit("ada = none\n@editors = admin\n");
    assertThat(admin.get(SECRETS).list("secrets"))
        .extracting(user -> user.get("scopes"))
        .containsExactly(List.of(), List.of("admin"));
  }
}

package gotourl.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.TestScopes;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestServer;
import gotourl.http.handler.ApiOptions;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that web pages from the origins listed in {@code -cors} can call the API, but only with an
 * API key.
 */
class CorsTest {
  private static final String APP = "https://app.example";
  private static final String ALLOW = "Access-Control-Allow-Origin";

  private final TestAccounts accounts = new TestAccounts();

  CorsTest() throws IOException {}

  @AfterEach
  void close() {
    accounts.close();
  }

  private void allow(String... origins) {
    accounts.restart(TestAccounts.SETUP.apis(new ApiOptions(false, false, Set.of(origins))));
  }

  private RawClient.Response preflight(String origin, String path) throws IOException {
    return accounts
        .server()
        .exchange(
            TestServer.request(
                "OPTIONS",
                "/-/api/v1/" + path,
                "Origin: " + origin,
                "Access-Control-Request-Method: PATCH"));
  }

  @Test
  void noOriginIsAllowedByDefault() throws IOException {
    assertThat(preflight(APP, "links").status()).isEqualTo(401);
    assertThat(accounts.admin().with("Origin: " + APP).get("links").response().head())
        .doesNotContain("Access-Control", "Vary");
  }

  @Test
  void aPreflightNeedsNoKeyAndRevealsNoPaths() throws IOException {
    allow(APP);
    for (String path : List.of("links/a", "secrets", "no-such-path")) {
      RawClient.Response response = preflight(APP, path);
      assertThat(response.status()).isEqualTo(204);
      assertThat(response.one(ALLOW)).isEqualTo(APP);
      assertThat(response.one("Access-Control-Allow-Methods")).contains("PATCH");
      assertThat(response.one("Access-Control-Allow-Headers"))
          .contains("Authorization", "If-Match");
      assertThat(response.all("Access-Control-Allow-Credentials")).isEmpty();
    }
  }

  @Test
  void onlyTheExactOriginIsAllowed() throws IOException {
    allow(APP);
    for (String other :
        List.of("http://app.example", APP + ":8443", APP + ".evil.example", "null")) {
      assertThat(preflight(other, "links").all(ALLOW)).isEmpty();
      RawClient.Response response =
          accounts.admin().with("Origin: " + other).get("links").response();
      assertThat(response.all(ALLOW)).isEmpty();
      assertThat(response.one("Vary")).isEqualTo("Origin");
    }
  }

  @Test
  void resultsErrorsAndStreamsCanBeRead() throws IOException {
    allow(APP);
    TestAccounts.Caller page =
        accounts.admin().with("Origin: " + APP).with("Sec-Fetch-Site: cross-site");
    List<RawClient.Response> responses =
        List.of(
            page.post("links", "{'longUrl': 'https://example.org/'}").response(),
            page.get("links/none").response(),
            page.get("export").response(),
            accounts.server().get("/-/api/v1/links", "Origin: " + APP),
            accounts
                .server()
                .exchange(
                    TestServer.request(
                        "POST", "/-/api/v1/links", "Origin: " + APP, "Content-Length: 99999999")));
    assertThat(responses)
        .extracting(RawClient.Response::status)
        .containsExactly(201, 404, 200, 401, 413);
    assertThat(responses)
        .allSatisfy(response -> {
          assertThat(response.one(ALLOW)).isEqualTo(APP);
          assertThat(response.one("Access-Control-Expose-Headers"))
              .contains("ETag", "Location", "Retry-After");
        });
  }

  @Test
  void neitherACookieNorAProxyUserCountsAcrossOrigins() throws IOException {
    allow("*");
    accounts.server().remoteUsers().permit(TestScopes.of("* = read"));
    String cookie =
        "Cookie: goto-80="
            + TestAccounts.sessionToken(
                accounts.accept(accounts.invite(TestAccounts.ADA, "admin"), TestAccounts.PASSWORD));
    for (String identity : List.of(cookie, "Remote-User: grace")) {
      assertThat(accounts.server().get("/-/api/v1/links", identity).status()).isEqualTo(200);
      for (String site :
          List.of("Sec-Fetch-Site: same-site", "Sec-Fetch-Site: cross-site", "Accept: */*")) {
        RawClient.Response response =
            accounts.server().get("/-/api/v1/links", identity, site, "Origin: " + APP);
        assertThat(response.status()).isEqualTo(401);
        assertThat(response.one(ALLOW)).isEqualTo("*");
      }
    }
  }

  private void addLinks() throws IOException {
    for (String fields :
        List.of(
            "'plain'",
            "'once', 'maxVisits': 9",
            "'staff', 'private': true",
            "'locked', 'password': 'open sesame'")) {
      accounts
          .admin()
          .post("links", "{'longUrl': 'https://example.org/', 'shortCode': " + fields + "}");
    }
  }

  @Test
  void onlyTheRedirectsOfPublicLinksAllowAnOrigin() throws IOException {
    addLinks();
    String origin = "Origin: " + APP;
    assertThat(accounts.server().get("/plain", origin).head()).doesNotContain(ALLOW, "Vary");

    allow(APP);
    addLinks();
    for (String path : List.of("/plain", "/PLAIN", "/once")) {
      RawClient.Response response = accounts.server().get(path, origin);
      assertThat(response.one("Location")).isEqualTo("https://example.org/");
      assertThat(response.one(ALLOW)).isEqualTo(APP);
      assertThat(response.head()).contains("Vary: Origin").doesNotContain("Credentials");
      assertThat(accounts.server().get(path).head()).contains("Vary: Origin").doesNotContain(ALLOW);
    }

    allow("*");
    addLinks();
    assertThat(accounts.server().get("/plain").one(ALLOW)).isEqualTo("*");
    accounts.server().remoteUsers().permit(TestScopes.of("* = read"));
    String password = "Authorization: Basic Om9wZW4gc2VzYW1l";
    for (RawClient.Response response :
        List.of(
            accounts.server().get("/staff", origin, "Remote-User: grace"),
            accounts.server().get("/locked", origin, password))) {
      assertThat(response.one("Location")).isEqualTo("https://example.org/");
      assertThat(response.all(ALLOW)).isEmpty();
    }
  }

  @Test
  void anotherOriginCannotSignIn() throws IOException {
    allow(APP);
    accounts.join(TestAccounts.ADA, "admin");
    RawClient.Response response =
        accounts
            .withHeader("Origin: " + APP)
            .post(
                "session", TestAccounts.signInBody(TestAccounts.ADA, TestAccounts.PASSWORD, false))
            .response();
    assertThat(response.status()).isEqualTo(403);
    assertThat(response.all("Set-Cookie")).isEmpty();
  }
}

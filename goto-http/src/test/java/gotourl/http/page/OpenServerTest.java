package gotourl.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.PublicOptions;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.message.Form;
import gotourl.http.proxy.ManagementAccess;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the defenses of a server on which anyone may create links, here two a day. */
class OpenServerTest {

  private static final String ADD = "/add?url=https://example.org/";
  private static final String HTML = "Accept: text/html";

  private final KnownSecrets secrets = new KnownSecrets();

  private TestServer start(String contact) {
    Optional<Rate> limit = Optional.of(new Rate(2, Duration.ofDays(1)));
    return new TestServer(
        Setup.USUAL
            .proxies("127.0.0.1")
            .forPublic(new PublicOptions(ManagementAccess.EVERYONE, limit, contact)),
        secrets);
  }

  private static String from(String address) {
    return "X-Forwarded-For: " + address;
  }

  @ParameterizedTest
  @CsvSource({
    "203.0.113.9, 203.0.113.9",
    "2001:db8::1, 2001:db8::2",
    "2001:db8:0:1::1, 2001:db8:0:ffff::1",
    "10.0.0.1, 10.0.0.1",
    "::1, 127.0.0.1"
  })
  void eachClientHasItsOwnLimit(String client, String sameClient) throws IOException {
    try (TestServer server = start("")) {
      assertThat(server.get(ADD, from(client)).status()).isEqualTo(200);
      assertThat(server.get(ADD, from(client)).status()).isEqualTo(200);
      Response refused = server.get(ADD + "kept", from(sameClient), HTML);
      assertThat(refused.status()).isEqualTo(429);
      assertThat(Integer.parseInt(refused.one("Retry-After"))).isBetween(1, 43_200);
      assertThat(refused.body()).contains("created too many links", "https://example.org/kept");
      assertThat(server.store().size()).isEqualTo(2);
      assertThat(server.get(ADD, from("203.0.113.10")).status()).isEqualTo(200);
      assertThat(server.get(ADD, from("2001:db8:1::1")).status()).isEqualTo(200);
    }
  }

  @Test
  void onlySavedLinksCount() throws IOException {
    try (TestServer server = start("")) {
      for (int i = 0; i < 3; i++) {
        assertThat(server.get("/add?url=javascript:1").status()).isEqualTo(422);
      }
      assertThat(server.get(ADD).status()).isEqualTo(200);
    }
  }

  @Test
  void aRevokedApiKeyIsRefusedInsteadOfCreatingAnAnonymousLink() throws IOException {
    String revoked = ApiKey.random(new SecureRandom()).reveal();
    try (TestServer server = start("")) {
      assertThat(server.get(ADD, "Authorization: Bearer " + revoked).status()).isEqualTo(401);
      String form = "url=https://example.org/&secret=" + revoked;
      assertThat(server.exchange(TestServer.post("/add", Form.URL_ENCODED, form)).status())
          .isEqualTo(401);
      assertThat(server.store().size()).isZero();
    }
  }

  @Test
  void linksThatAreCreatedWithAnApiKeyAreNeitherLimitedNorAnonymous() throws IOException {
    try (TestServer server = start("")) {
      String secret = secrets.of(Scope.values());
      server.get(ADD + "&code=first");
      server.get(ADD + "&code=second", "Authorization: Bearer wrong");
      assertThat(server.get(ADD, "Authorization: Bearer wrong").status()).isEqualTo(429);
      assertThat(server.get(ADD + "&code=own", "Authorization: Bearer " + secret).status())
          .isEqualTo(200);
      ApiClient api = new ApiClient(server, secret);
      assertThat(api.get(ApiClient.LINKS + "?anonymous=true").list("links"))
          .map(link -> link.get("shortCode"))
          .containsExactly("second", "first");
      assertThat(api.get(ApiClient.LINKS + "?anonymous=false").list("links"))
          .map(link -> link.get("shortCode"))
          .containsExactly("own");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aValidApiKeyIsTheAuthorAndItsQuotaAndRestrictionsApply(boolean hasLimit) throws IOException {
    try (TestServer server = hasLimit ? start("") : new TestServer(Setup.USUAL, secrets)) {
      String key = "Authorization: Bearer " + secrets.limited(1, Scope.CREATE);
      assertThat(server.get(ADD, key).status()).isEqualTo(200);
      assertThat(server.get(ADD, key).body()).contains("This API key has reached its limit");
      String restricted = secrets.ofDomains(List.of("shop.example"), Scope.CREATE);
      assertThat(server.get(ADD, "Authorization: Bearer " + restricted).status()).isEqualTo(403);

      ApiClient api = new ApiClient(server, secrets.of(Scope.READ));
      assertThat(api.get(ApiClient.LINKS + "?anonymous=true").list("links")).isEmpty();
      assertThat(api.get(ApiClient.LINKS + "?anonymous=false").list("links")).hasSize(1);
    }
  }

  @Test
  void theDefaultsOfTheDomainDoNotHideAnAnonymousLink() throws IOException {
    try (TestServer server = start("")) {
      ApiClient api = new ApiClient(server, secrets.of(Scope.values()));
      assertThat(
              api.patch("/-/api/v1/domains/DEFAULT", "{\"defaultExtraPath\": \"append\"}").status())
          .isEqualTo(200);
      server.get(ADD);
      assertThat(api.get(ApiClient.LINKS + "?anonymous=true").list("links")).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "abuse@example.org, mailto:abuse@example.org?subject=http%3A%2F%2Fgoto.example%2Fdocs",
    "https://example.org/report?a&b, https://example.org/report?a&amp;b"
  })
  void thePreviewPageShowsTheContactForReports(String contact, String href) throws IOException {
    try (TestServer server = start(contact)) {
      server.link("docs", "https://example.org/");
      assertThat(server.get("/docs+", HTML).body())
          .contains("Report abuse:", "href=\"" + href + "\"");
    }
  }

  @Test
  void withoutAContactThePreviewPageOffersNoReport() throws IOException {
    try (TestServer server = start("")) {
      server.link("docs", "https://example.org/");
      assertThat(server.get("/docs+", HTML).body())
          .contains("Link preview")
          .doesNotContain("Report abuse");
    }
  }
}

package gotourl.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiDescription;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.ApiOptions;
import gotourl.http.handler.PublicOptions;
import gotourl.http.proxy.ManagementAccess;
import gotourl.support.KnownSecrets;
import gotourl.visitor.AddressBlock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a server with {@code -management-allow}, whose local clients are listed. */
class ManagementRangesTest {

  private static final String OUTSIDE = "X-Forwarded-For: 203.0.113.9";
  private static final String HTML = "Accept: text/html";
  private static final String CLOSED =
      "Not found. This path is not available from your network (203.0.113.9).";

  private final KnownSecrets secrets = new KnownSecrets();
  private final String secret = secrets.of(Scope.values());
  private final String admin = "Authorization: Bearer " + secret;
  private final TestServer server =
      new TestServer(
          Setup.USUAL
              .proxies("127.0.0.1")
              .apis(new ApiOptions(true, true, Set.of()))
              .forPublic(
                  new PublicOptions(
                      new ManagementAccess(List.of(AddressBlock.parse("127.0.0.1")), false),
                      Optional.empty(),
                      "")),
          secrets);

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void sharedStatisticsAreTheOnlyRouteOfTheApiThatOthersReach() throws IOException {
    Map<?, ?> paths =
        (Map<?, ?>) Objects.requireNonNull(new ApiDescription(server).root().get("paths"));
    List<String> open = new ArrayList<>();
    for (Map.Entry<?, ?> path : paths.entrySet()) {
      for (Object key : ((Map<?, ?>) path.getValue()).keySet()) {
        String method = key.toString().toUpperCase(Locale.ROOT);
        String target = "/-/api/v1" + path.getKey().toString().replaceAll("\\{\\w+}", "1");
        Response response = server.exchange(TestServer.request(method, target, admin, OUTSIDE));
        if (response.status() != 404 || !response.body().equals(CLOSED)) {
          open.add(method + " " + path.getKey());
        }
      }
    }
    assertThat(open).containsExactly("GET /shared-stats");
  }

  @Test
  void pagesAndCompatibleApisAreClosedInEverySpelling() throws IOException {
    for (String target :
        List.of(
            "/add?url=https://example.org/",
            "/%61dd?url=https://example.org/",
            "/-",
            "/-/api",
            "/-/api/",
            "/-/api/v1/openapi.json",
            "/-/api/v1/%FF",
            "/-/api/v1/shared-stats/../links",
            "/%2D/api/v1/links",
            "/-/suggest?q=a",
            "/-/oidc/start",
            "/-/a-page-of-a-later-version",
            "/rest/v3/short-urls",
            "/rest/%FF",
            "/yourls-api.php?action=version")) {
      Response response = server.get(target, admin, OUTSIDE);
      assertThat(response.status()).as(target).isEqualTo(404);
      assertThat(response.body()).as(target).isEqualTo(CLOSED);
    }
    String rows = "{\"longUrl\": \"https://example.org/\"}\n";
    assertThat(
            server
                .exchange(TestServer.post(ApiClient.LINKS, ApiClient.ROWS, rows, admin, OUTSIDE))
                .body())
        .isEqualTo(CLOSED);
    assertThat(server.store().size()).isZero();
    assertThat(
            server
                .exchange(TestServer.request("POST", "/-/api/v1/shared-stats", admin, OUTSIDE))
                .body())
        .isEqualTo(CLOSED);
  }

  @Test
  void thePathOfQrCodesLeadsToNothingElse() throws IOException {
    for (String path :
        List.of("", "../api/v1/links", "..%2Fapi/v1/qr.svg?code=a", "../../add", "-/icon.svg")) {
      assertThat(server.get("/-/qr/" + path, admin, OUTSIDE).status()).as(path).isEqualTo(404);
    }
  }

  @Test
  void aProxyThatIsNotTrustedIsNamedAsTheReason() throws IOException {
    assertThat(server.get("/add", "X-Real-IP: 203.0.113.9").body())
        .isEqualTo(
            "Not found. This path is not available through a proxy (127.0.0.1) that is missing from -trust-proxy.");
  }

  @Test
  void visitorsKeepWhatTheyNeed() throws IOException {
    assertThat(server.get("/", OUTSIDE).status()).isEqualTo(200);
    server.link("docs", "https://example.org/");
    assertThat(server.get("/docs", OUTSIDE).status()).isEqualTo(302);
    assertThat(server.get("/-/search?q=docs", OUTSIDE).status()).isEqualTo(302);
    for (String target :
        List.of(
            "/docs+",
            "/",
            "/robots.txt",
            "/-/goto.css",
            "/-/qr/docs.png",
            "/-/health/live",
            "/-/health/ready",
            "/-/opensearch.xml",
            "/-/visit")) {
      assertThat(server.get(target, HTML, OUTSIDE).status()).as(target).isEqualTo(200);
    }
    assertThat(server.get("/-/oidc/backchannel-logout", OUTSIDE).body()).isNotEqualTo(CLOSED);
  }

  @Test
  void theDashboardHasStatus404ButCanStillShowAShare() throws IOException {
    assertThat(server.get("/-/").body()).contains("data-visitor=\"false\"", "api/v1/session");
    Response page = server.get("/-/", OUTSIDE);
    assertThat(page.status()).isEqualTo(404);
    assertThat(page.body()).contains("data-visitor=\"true\"").doesNotContain("api/v1/session");
    assertThat(page.one("Cache-Control")).isEqualTo("no-store");
    String script =
        page.body().replaceAll("(?s).*<script type=\"module\" src=\"([^\"]+)\".*", "$1");
    assertThat(server.get(script, OUTSIDE).status()).isEqualTo(200);
  }

  @Test
  void pagesShowOthersNeitherLinksNorAWayToSignIn() throws IOException {
    server.link("handbook", "https://example.org/");
    assertThat(server.get("/handbok", HTML, admin).body()).contains("/handbook");
    assertThat(server.get("/admin", HTML).body()).contains("href=\"/-/\"");
    for (String target : List.of("/handbok", "/-/missing/handbok", "/admin", "/", "/-/home")) {
      assertThat(server.get(target, HTML, admin, OUTSIDE).body())
          .as(target)
          .doesNotContain("handbook", "href=\"/-/\"", "/-/#");
    }
  }

  @Test
  void aPrivateLinkStillAdmitsThoseWhoHaveACredential() throws IOException {
    String link = "{'shortCode': 'plans', 'longUrl': 'https://example.org/', 'private': true}";
    assertThat(new ApiClient(server, secret).post(link.replace('\'', '"')).status()).isEqualTo(201);
    assertThat(server.get("/plans", OUTSIDE).status()).isEqualTo(401);
    assertThat(server.get("/plans", admin, OUTSIDE).status()).isEqualTo(302);
  }
}

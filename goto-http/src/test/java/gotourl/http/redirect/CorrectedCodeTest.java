package gotourl.http.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.TestServer;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.link.Domains;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that short links still work when they were mistyped, or copied from a text together with
 * the surrounding punctuation.
 */
public class CorrectedCodeTest {

  private static final String TARGET = "https://example.org/";
  private static final Rate TWO = new Rate(2, Duration.ofHours(1));
  private static final String CLIENT = "X-Forwarded-For: 203.0.113.7";

  private TestServer server = new TestServer();

  @AfterEach
  void close() {
    server.close();
  }

  private Optional<String> target(String path, String... fields) throws IOException {
    return server.get(path, fields).all("Location").stream().findFirst();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/docs/",
        "/docs.",
        "/docs,",
        "/docs)",
        "/docs%3E",
        "/docs%22",
        "/docs'",
        "/docs%20",
        "/docs%C2%A0",
        "/docs%E2%80%8B",
        "/docs%E2%80%A6",
        "/docs).",
        "//docs",
        "/%20docs",
        "/Docs",
        "/DOCS",
        "/Docs.",
        "/docs/?x=1",
        "/docs%23setup",
        "/docs%C2%A0text",
        "/docs%5D(https:",
        "/docs%3Fref%3Dpdf",
        "/docs%3fnext=/a/b%23c",
        "/Docs/%23setup",
        "/docs%2523setup",
        "/docs/&ref=pdf",
        "/docs%7Clabel%3E",
        "/docs%22%3Elabel",
        "/docs%E3%80%82%E6%AC%A1"
      })
  void aCorrectedCodeRedirectsToTheIntendedLink(String path) throws IOException {
    server.link("docs", TARGET);
    assertThat(target(path)).contains(TARGET);
  }

  @Test
  void aLinkThatForwardsPathsKeepsEncodedDelimiters() throws IOException {
    LinkSettings forwards = LinkSettings.NONE.withExtraPath(LinkSettings.ExtraPath.APPEND);
    assertThat(
            server.store().add(server.key("tags"), LinkContent.to(TARGET).withSettings(forwards)))
        .isCompleted();
    assertThat(target("/tags/%23java")).contains(TARGET + "%23java");
    assertThat(target("/tags%23java")).contains(TARGET);
  }

  @Test
  void theExactCodeAlwaysWins() throws IOException {
    server.link("v1", "https://example.org/1");
    server.link("v1.", "https://example.org/2");
    server.link("V1", "https://example.org/3");
    assertThat(target("/v1.")).contains("https://example.org/2");
    assertThat(target("/V1")).contains("https://example.org/3");
    assertThat(target("/v1.)")).contains("https://example.org/2");
  }

  @Test
  void aPreviewWorksWithATrailingPeriodOrWrongCase() throws IOException {
    server.link("docs", TARGET);
    assertThat(server.get("/docs+.").body()).isEqualTo(TARGET);
    assertThat(server.get("/Docs+").body()).isEqualTo(TARGET);
  }

  @Test
  void aWwwPrefixSelectsTheSameDomain() throws IOException {
    NamedDomain domain = domain("links.example");
    link(domain, "https://example.org/of-domain");
    server.link("a", "https://example.org/default");
    String request = "GET /a HTTP/1.1\r\nHost: www.links.example\r\n\r\n";
    assertThat(server.exchange(request).all("Location"))
        .containsExactly("https://example.org/of-domain");
    link(domain("www.links.example"), "https://example.org/of-www");
    assertThat(server.exchange(request).all("Location"))
        .containsExactly("https://example.org/of-www");
  }

  private NamedDomain domain(String name) {
    return ((Domains.Saved)
            server
                .store()
                .domains()
                .create(name, false, Fallbacks.NONE)
                .toCompletableFuture()
                .join())
        .domain();
  }

  private void link(NamedDomain domain, String target) {
    LinkKey key = ((LinkKey.Valid) LinkKey.parse(domain.domain(), "a")).key();
    assertThat(server.store().add(key, target)).isCompleted();
  }

  /**
   * Safari requests several icons from each new site, and a whole office may share one IP address.
   * If these requests counted as guesses, they would use up the office's rate limit.
   */
  @Test
  void iconRequestsDoNotCountAsGuesses() throws IOException {
    server.close();
    server =
        new TestServer(
            TestServer.Setup.USUAL
                .unknown(new UnknownCodeOptions(Optional.of(TWO), Optional.empty()))
                .proxies("127.0.0.0/8"));
    server.link("docs", TARGET);
    for (int i = 0; i < 10; i++) {
      assertThat(server.get("/apple-touch-icon-120x120-precomposed.png", CLIENT).status())
          .isEqualTo(404);
      assertThat(server.get("/apple-touch-icon.png", CLIENT).status()).isEqualTo(404);
      assertThat(target("/Docs.", CLIENT)).contains(TARGET);
    }
    assertThat(server.get("/guess", CLIENT).status()).isEqualTo(404);
    assertThat(server.get("/guess.", CLIENT).status()).isEqualTo(404);
    assertThat(server.get("/guess!", CLIENT).status()).isEqualTo(429);
  }
}

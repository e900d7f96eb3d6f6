package gotourl.http.click;

import static gotourl.http.fixture.ApiClient.LINKS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Orphan;
import gotourl.click.RecordedClick.OptionalField;
import gotourl.http.TestTransport;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.link.Domains;
import gotourl.link.domain.Fallbacks;
import gotourl.support.KnownSecrets;
import gotourl.support.RecordedClicks;
import gotourl.support.RecordedClicks.Recorded;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which requests count as clicks and what is recorded. The tests cover both the fast path,
 * which serves simple redirects without the HTTP decoder, and the normal path.
 */
class ClickRecordingTest {

  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String HTML = "Accept: text/html";
  private static final String REFERRER = "Referer: https://a.example/b?c=d";
  private static final String AGENT = "User-Agent: Mozilla/5.0 (X11)";
  private static final String LANGUAGES = "Accept-Language: de-CH,fr;q=0.5";
  private static final String CLIENT = "X-Forwarded-For: 203.0.113.7";

  /**
   * A header that makes the server handle a request with the HTTP decoder instead of the fast path
   * for simple redirects. It has no other effect.
   */
  private static final String BYPASS_FAST_PATH = "Content-Length: 0";

  private final RecordedClicks clicks = new RecordedClicks();
  private final KnownSecrets secrets = new KnownSecrets();
  private TestServer server =
      new TestServer(Setup.USUAL.proxies("127.0.0.1,::1,unix").clicks(clicks.rings()), secrets);
  private final ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));

  ClickRecordingTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  /** Creates a link, and returns its number, which is the ID that recorded clicks refer to. */
  private long make(String code, String fields) throws IOException {
    Reply made =
        api.post(
            "{\"longUrl\":\"https://example.org/own\",\"shortCode\":\""
                + code
                + "\""
                + fields
                + "}");
    assertThat(made.status()).as(made.response().body()).isEqualTo(201);
    return server.store().nextNumber() - 1;
  }

  private static Recorded plain(long link) {
    return of(link, 0);
  }

  private static Recorded of(long link, int target) {
    return new Recorded(link, target, "", "", "", "127.0.0.1");
  }

  private static Recorded orphan(Orphan kind) {
    return plain(kind.number(0));
  }

  @Test
  void requestDetailsAreRecordedOverEveryProtocol() throws IOException {
    long link = make("go", "");
    Recorded whole =
        new Recorded(
            link,
            0,
            "https://a.example/b?c=d",
            "Mozilla/5.0 (X11)",
            "de-CH,fr;q=0.5",
            "203.0.113.7");
    assertThat(server.get("/go", REFERRER, AGENT, LANGUAGES, CLIENT).status()).isEqualTo(302);
    assertThat(clicks.take()).containsExactlyInAnyOrder(whole);
    server.get("/go", REFERRER, AGENT, LANGUAGES, CLIENT, BYPASS_FAST_PATH);
    server.get("/go?x", LANGUAGES, REFERRER, CLIENT, AGENT);
    assertThat(clicks.take()).containsExactlyInAnyOrder(whole, whole);
    try (FrameClient client = FrameClient.connect(server.address())) {
      for (String path : List.of("/go", "/go?x")) {
        int stream =
            client.request(
                "GET",
                path,
                "referer",
                "https://a.example/b?c=d",
                "user-agent",
                "Mozilla/5.0 (X11)",
                "accept-language",
                "de-CH,fr;q=0.5",
                "x-forwarded-for",
                "203.0.113.7");
        assertThat(client.answer(stream).status()).isEqualTo(302);
        assertThat(clicks.take()).containsExactlyInAnyOrder(whole);
      }
    }
  }

  @Test
  void onlyAnAdmittedVisitToAPrivateLinkIsAClick() throws IOException {
    long link = make("go", ", \"private\": true");
    server.get("/go");
    api.patch("/-/api/v1/domains/DEFAULT", "{\"private\": true}");
    server.get("/go");
    server.get("/unknown");
    server.get("/");
    assertThat(clicks.take()).isEmpty();

    server.get("/go", "Authorization: Bearer " + api.secret());
    assertThat(clicks.take()).containsExactly(plain(link));
  }

  @Test
  void clientHintsAreRecordedOverEveryProtocol() throws IOException {
    make("go", "");
    String brands = "\"Brave\";v=\"143\", \"Chromium\";v=\"143\"";
    Map<OptionalField, String> hints =
        Map.of(
            OptionalField.BRANDS, brands,
            OptionalField.PLATFORM, "\"Android\"",
            OptionalField.MOBILE, "?1");
    for (String path : List.of("/go", "/go?x")) {
      server.get(
          path, "Sec-CH-UA: " + brands, "Sec-CH-UA-Platform: \"Android\"", "Sec-CH-UA-Mobile: ?1");
      assertThat(clicks.take()).hasSize(1);
      assertThat(clicks.lastOptional()).isEqualTo(hints);
      try (FrameClient client = FrameClient.connect(server.address())) {
        client.answer(
            client.request(
                "GET",
                path,
                "sec-ch-ua",
                brands,
                "sec-ch-ua-platform",
                "\"Android\"",
                "sec-ch-ua-mobile",
                "?1"));
      }
      assertThat(clicks.take()).hasSize(1);
      assertThat(clicks.lastOptional()).isEqualTo(hints);
    }
    // An event loop reuses its parser, so the Sec-CH-UA headers of the requests above could leak
    // into a later click. Send two requests without them, one for each of the server's two event
    // loops.
    for (int i = 0; i < 2; i++) {
      server.get("/go");
      assertThat(clicks.take()).hasSize(1);
      assertThat(clicks.lastOptional()).isEmpty();
    }
  }

  /**
   * The click recorder does not read the wall clock for each click. It reads it at each periodic
   * tick of the event loop, and adds the time that has elapsed since. This test checks that the
   * result is still the time of the request.
   */
  @Test
  void aClickHasTheTimeOfItsRequest() throws IOException {
    make("go", "");
    make("docs", ",\"password\":\"right\"");
    for (int i = 0; i < 3; i++) {
      for (String path : List.of("/go", "/go?x", "/docs")) {
        long before = System.currentTimeMillis();
        server.get(path, basic("right"));
        long after = System.currentTimeMillis();
        assertThat(clicks.take()).hasSize(1);
        // Allow one second for rounding errors, and for an adjustment of the system clock.
        assertThat(clicks.lastMillis()).isBetween(before - 1_000, after + 1_000);
      }
    }
  }

  @Test
  void requestDetailsAreRecordedOverTls() throws IOException {
    TestTransport.systemTls().begin();
    try (TestServer secure = new TestServer(Setup.USUAL.clicks(clicks.rings()))) {
      secure.link("go", "https://example.org/");
      secure.get("/go", AGENT);
      secure.get("/go?x", AGENT);
      assertThat(clicks.take())
          .hasSize(2)
          .allMatch(click -> click.agent().equals("Mozilla/5.0 (X11)"))
          .allMatch(click -> click.address().equals("127.0.0.1"));
    } finally {
      TestTransport.end();
    }
  }

  @Test
  void aClickRecordsItsTarget() throws IOException {
    long link =
        make(
            "go",
            ",\"forwardQuery\":true,\"rules\":["
                + "{\"longUrl\":\"https://example.org/a\",\"conditions\":[{\"type\":\"language\",\"value\":\"fr\"}]},"
                + "{\"longUrl\":\"https://example.org/b\",\"conditions\":[{\"type\":\"query\",\"name\":\"b\"}]}]");
    server.get("/go");
    server.get("/go?b");
    server.get("/go", "Accept-Language: fr");
    assertThat(clicks.take())
        .containsExactlyInAnyOrder(
            plain(link), of(link, 2), new Recorded(link, 1, "", "", "fr", "127.0.0.1"));
  }

  @Test
  void anAllowedVisitIsAClickAndOneOverTheLimitIsAnOrphanVisit() throws IOException {
    long link = make("go", ",\"maxVisits\":1");
    assertThat(server.exchange(TestServer.request("HEAD", "/go")).status()).isEqualTo(200);
    server.get("/go");
    server.get("/go");
    assertThat(clicks.take()).containsExactlyInAnyOrder(plain(link), orphan(Orphan.INACTIVE));
  }

  @Test
  void onlyTheRightPasswordIsAClick() throws IOException {
    long link = make("docs", ",\"password\":\"right\",\"redirectStatus\":307");
    server.get("/docs", HTML);
    server.get("/docs");
    server.get("/docs", basic("wrong"));
    server.exchange(TestServer.post("/docs", FORM, "password=wrong", HTML));
    server.exchange(TestServer.post("/docs+", FORM, "password=right", HTML));
    assertThat(clicks.take()).isEmpty();
    assertThat(server.get("/docs", basic("right")).status()).isEqualTo(307);
    assertThat(clicks.take()).containsExactlyInAnyOrder(plain(link));
    assertThat(server.exchange(TestServer.post("/docs", FORM, "password=right", HTML)).status())
        .isEqualTo(200);
    assertThat(clicks.take()).containsExactlyInAnyOrder(plain(link));
    assertThat(server.exchange(TestServer.post("/docs", FORM, "password=right")).status())
        .isEqualTo(303);
    assertThat(clicks.take()).containsExactlyInAnyOrder(plain(link));
  }

  private static String basic(String password) {
    return "Authorization: Basic "
        + Base64.getEncoder().encodeToString((":" + password).getBytes(UTF_8));
  }

  @Test
  void aRedirectedPostIsAClick() throws IOException {
    long link = make("keeps", ",\"redirectStatus\":308");
    make("changes", ",\"redirectStatus\":303");
    assertThat(server.exchange(TestServer.post("/keeps", FORM, "a=b")).status()).isEqualTo(308);
    assertThat(server.exchange(TestServer.post("/changes", FORM, "a=b")).status()).isEqualTo(405);
    assertThat(clicks.take()).containsExactlyInAnyOrder(plain(link));
  }

  @Test
  void headPrefetchAndPreviewRequestsAreNotClicks() throws IOException {
    make("go", "");
    make("terms", ",\"redirectStatus\":301");
    for (String path : List.of("/go", "/go?x", "/terms")) {
      server.exchange(TestServer.request("HEAD", path));
      server.get(path, "Sec-Purpose: prefetch;prerender");
      server.get(path, "X-Purpose: preview");
      try (FrameClient client = FrameClient.connect(server.address())) {
        client.answer(client.request("HEAD", path));
        client.answer(client.request("GET", path, "sec-purpose", "prefetch"));
      }
    }
    server.get("/go+");
    server.get("/go+", HTML);
    server.get("/none+");
    server.get("/none%20+");
    assertThat(clicks.take()).isEmpty();
  }

  @Test
  void aPreviousCodeCountsForTheCurrentLink() throws IOException {
    make("meun", "");
    assertThat(api.patch(LINKS + "/meun", "{\"shortCode\":\"menu\"}").status()).isEqualTo(200);
    server.get("/menu");
    server.get("/meun");
    List<Recorded> all = clicks.take();
    assertThat(all).hasSize(2).containsOnly(all.getFirst());
    assertThat(Orphan.isOrphan(all.getFirst().link())).isFalse();
  }

  @Test
  void theReferrerLanguageAndIpAddressOfAVisitorWhoOptsOutAreNotCopied() throws IOException {
    long link =
        make(
            "go",
            ",\"rules\":[{\"longUrl\":\"https://example.org/a\","
                + "\"conditions\":[{\"type\":\"language\",\"value\":\"de\"}]}]");
    Recorded bare = new Recorded(link, 1, "", "Mozilla/5.0 (X11)", "", "");
    for (String objection : List.of("DNT: 1", "Sec-GPC: 1")) {
      server.get("/go", objection, REFERRER, AGENT, LANGUAGES, CLIENT);
      server.get("/go?x", objection, REFERRER, AGENT, LANGUAGES, CLIENT);
      assertThat(clicks.take()).as(objection).containsExactlyInAnyOrder(bare, bare);
    }
    server.get("/go", "DNT: 0");
    assertThat(clicks.take()).containsExactlyInAnyOrder(plain(link));
  }

  @Test
  void visitsThatReachNoLinkAreOrphansOfTheirDomain() throws IOException {
    make("off", ",\"enabled\":false");
    make("past", ",\"validUntil\":\"2020-01-01T00:00:00Z\"");
    make("future", ",\"validSince\":\"2999-01-01T00:00:00Z\"");
    server.get("/");
    server.get("/none");
    server.get("/no%20code");
    server.get("/%ff");
    server.get("/off");
    server.get("/past");
    server.get("/future");
    assertThat(clicks.take())
        .containsExactlyInAnyOrder(
            orphan(Orphan.BASE),
            orphan(Orphan.UNKNOWN),
            orphan(Orphan.UNKNOWN),
            orphan(Orphan.UNKNOWN),
            orphan(Orphan.INACTIVE),
            orphan(Orphan.INACTIVE),
            orphan(Orphan.INACTIVE));
    Fallbacks fallbacks = Fallbacks.NONE.withBase(Optional.of("https://example.org/home"));
    int domain =
        switch (server
            .store()
            .domains()
            .create("d.example", false, fallbacks)
            .toCompletableFuture()
            .join()) {
          case Domains.Saved saved -> saved.domain().number();
          case Domains.CreateOutcome other -> throw new AssertionError(other);
        };
    for (String path : List.of("/", "/none")) {
      server.exchange("GET " + path + " HTTP/1.1\r\nHost: d.example\r\n\r\n");
    }
    assertThat(clicks.take())
        .containsExactlyInAnyOrder(
            plain(Orphan.BASE.number(domain)), plain(Orphan.UNKNOWN.number(domain)));
  }

  @Test
  void automaticBrowserRequestsAndBuiltInPagesAreNotOrphanVisits() throws IOException {
    for (String path :
        List.of(
            "/favicon.ico",
            "/robots.txt",
            "/apple-touch-icon-120x120.png",
            "/sitemap.xml",
            "/.well-known/security.txt",
            "/add",
            "/add/x",
            "/-/",
            "/-/none",
            "/-/%ff",
            "/-/api/v1/none",
            "/-/health/live")) {
      server.get(path);
      server.exchange(TestServer.request("HEAD", path));
    }
    server.exchange(TestServer.request("HEAD", "/"));
    server.exchange(TestServer.request("HEAD", "/none"));
    server.exchange(TestServer.request("POST", "/none"));
    server.exchange(TestServer.request("POST", "/"));
    assertThat(clicks.take()).isEmpty();
  }

  @Test
  void aRateLimitedClientIsNotCounted() throws IOException {
    server.close();
    server =
        new TestServer(
            Setup.USUAL
                .proxies("127.0.0.1,::1,unix")
                .unknown(
                    new UnknownCodeOptions(
                        Optional.of(new Rate(1, Duration.ofHours(1))), Optional.empty()))
                .clicks(clicks.rings()));
    server.link("go", "https://example.org/");
    assertThat(server.get("/none", CLIENT).status()).isEqualTo(404);
    assertThat(clicks.take()).hasSize(1);
    assertThat(server.get("/none", CLIENT).status()).isEqualTo(429);
    assertThat(server.get("/go", CLIENT).status()).isEqualTo(429);
    assertThat(clicks.take()).isEmpty();
  }
}

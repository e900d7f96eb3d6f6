package gotourl.http.redirect;

import static gotourl.support.SampleDomains.changeFallbacks;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.limit.ClientRateLimiter.Rate;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.support.Eventually;
import gotourl.support.ForwardingStore;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rate limit and the fallback target for unknown codes. */
class UnknownCodesTest {

  private static final String CLIENT = "X-Forwarded-For: 203.0.113.7";
  private static final String OTHER = "X-Forwarded-For: 203.0.113.8";
  private static final Rate THREE = new Rate(3, Duration.ofHours(3));
  private static final String HTML = "Accept: text/html";
  private static final String SEARCH = "/-/search?q=";
  private static final TestServer.Setup LIMITED =
      TestServer.Setup.USUAL
          .proxies("127.0.0.1")
          .unknown(new UnknownCodeOptions(Optional.of(THREE), Optional.empty()));

  @Test
  void aRateLimitedClientCannotTellKnownFromUnknownCodes() throws IOException {
    try (TestServer server = limited()) {
      guessAll(server);
      Response unknown = server.get("/none", CLIENT);
      assertThat(unknown.status()).isEqualTo(429);
      assertThat(unknown.one("Cache-Control")).isEqualTo("no-store");
      assertThat(Integer.parseInt(unknown.one("Retry-After"))).isBetween(3_500, 3_600);
      for (String path : new String[] {"/go", "/go+", "/none+", "/old", "/go?x"}) {
        Response other = server.get(path, CLIENT);
        assertThat(other.status()).as(path).isEqualTo(429);
        assertThat(other.body()).isEqualTo(unknown.body());
      }
      assertThat(server.exchange(TestServer.request("HEAD", "/go", CLIENT)).status())
          .isEqualTo(429);
      Response page = server.get("/go", CLIENT, HTML);
      assertThat(page.status()).isEqualTo(429);
      assertThat(page.one("Content-Type")).startsWith("text/html");
      assertThat(page.one("Retry-After")).isNotEmpty();
    }
  }

  @Test
  void otherClientsAreUnaffectedByTheLimit() throws IOException {
    try (TestServer server = limited()) {
      guessAll(server);
      assertThat(server.get("/go", OTHER).status()).isEqualTo(302);
      assertThat(server.get("/none", OTHER).status()).isEqualTo(404);
      assertThat(server.get("/go").status()).isEqualTo(302);
    }
  }

  @Test
  void builtInPagesAndInvalidCodesUseNoGuess() throws IOException {
    try (TestServer server = limited()) {
      for (int i = 0; i < 3; i++) {
        assertThat(server.get("/..%2Fx", CLIENT).status()).isEqualTo(404);
        assertThat(server.get("/go", CLIENT).status()).isEqualTo(302);
        assertThat(server.get("/favicon.ico", CLIENT).status()).isEqualTo(200);
      }
      guessAll(server);
      assertThat(server.get("/..%2Fx", CLIENT).status()).isEqualTo(404);
      assertThat(server.get("/add", CLIENT).status()).isEqualTo(200);
      assertThat(server.get("/", CLIENT).status()).isEqualTo(302);
    }
  }

  @Test
  void aBlockedLinkUsesAGuessLikeAnUnknownCode() throws IOException {
    try (TestServer server = limited()) {
      assertThat(server.get("/old", CLIENT).status()).isEqualTo(404);
      assertThat(guessesLeft(server, CLIENT)).isEqualTo(2);
      assertThat(server.get("/old", CLIENT).status()).isEqualTo(429);
    }
  }

  @ParameterizedTest
  @CsvSource({
    // The domain's redirects for expired and unknown codes, its 410, and the guesses left
    "https://a.example/, , false, 3",
    "https://a.example/, https://b.example/, false, 3",
    ", https://b.example/, true, 3",
    "https://a.example/, https://a.example/, false, 2",
    ", , false, 2"
  })
  void anExpiredLinkUsesAGuessOnlyIfItRespondsLikeAnUnknownCode(
      @Nullable String expired, @Nullable String unknown, boolean isGone, int left)
      throws IOException {
    try (TestServer server = new TestServer(LIMITED.around(ForwardingStore::elsewhere))) {
      LinkSettings ended = LinkSettings.NONE.withValidUntil(Optional.of(Instant.ofEpochSecond(1)));
      var _ =
          server
              .store()
              .add(server.key("sale"), LinkContent.to("https://example.org/").withSettings(ended));
      Fallbacks fallbacks =
          Fallbacks.NONE
              .withExpired(Optional.ofNullable(expired))
              .withUnknown(Optional.ofNullable(unknown))
              .withExpiredIsGone(isGone);
      changeFallbacks(server.store().domains(), 0, _ -> fallbacks).toCompletableFuture().join();

      server.get("/sale", CLIENT);

      assertThat(guessesLeft(server, CLIENT)).isEqualTo(left);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repeatingDeadLinksUsesOneGuessForEach(boolean isRemote) throws IOException {
    try (TestServer server =
        new TestServer(isRemote ? LIMITED.around(ForwardingStore::elsewhere) : LIMITED)) {
      server.link("go", "https://example.org/");
      server.link("old", "javascript:alert(1)");
      for (int i = 0; i < 10; i++) {
        assertThat(server.get("/none?visitor=" + i, CLIENT).status()).isEqualTo(404);
        assertThat(server.get("/old?visitor=" + i, CLIENT).status()).isEqualTo(404);
        assertThat(server.get("/go", CLIENT).status()).isEqualTo(302);
      }
      assertThat(guessesLeft(server, CLIENT)).isEqualTo(1);
    }
  }

  @Test
  void repeatingACodeOnAnotherDomainOrAsAnotherClientIsANewGuess() throws IOException {
    try (TestServer server = limited()) {
      server.store().domains().create("d.example", false, Fallbacks.NONE);
      String request = "GET /none HTTP/1.1\r\nHost: %s\r\n" + CLIENT + "\r\n\r\n";
      for (String host : List.of("goto.example", "alias.example", "d.example", "D.example")) {
        assertThat(server.exchange(request.formatted(host)).status()).isEqualTo(404);
      }
      assertThat(server.get("/none", OTHER).status()).isEqualTo(404);
      assertThat(guessesLeft(server, CLIENT)).isEqualTo(1);
      assertThat(guessesLeft(server, OTHER)).isEqualTo(2);
    }
  }

  /** Otherwise, a limited client could find out what others on its network have requested. */
  @Test
  void repeatingACodeOrASearchDoesNotGetPastTheLimit() throws IOException {
    try (TestServer server = limited()) {
      assertThat(server.get("/none", CLIENT).status()).isEqualTo(404);
      assertThat(server.get(SEARCH + "none+a+b", CLIENT).status()).isEqualTo(302);
      assertThat(guessesLeft(server, CLIENT)).isEqualTo(1);
      assertThat(server.get("/none", CLIENT).status()).isEqualTo(429);
      assertThat(server.get(SEARCH + "none+a+b", CLIENT).status()).isEqualTo(429);
    }
  }

  @ParameterizedTest
  @CsvSource({"active, 302, 3", "blocked, 404, 2", "missing, 404, 2"})
  void repeatingACodeDuringItsLookupUsesAtMostOneGuess(String kind, int status, int left)
      throws IOException {
    CompletableFuture<Boolean> release = new CompletableFuture<>();
    AtomicInteger lookups = new AtomicInteger();
    TestServer.Setup setup =
        LIMITED.around(store ->
            new ForwardingStore(store) {
              @Override
              public Peek peek(LinkKey key) {
                return key.code().equals(kind) ? Peek.Elsewhere.ELSEWHERE : store.peek(key);
              }

              @Override
              public CompletionStage<Optional<Link>> find(LinkKey key) {
                lookups.incrementAndGet();
                return release.thenCompose(_ -> store.find(key));
              }
            });
    List<RawClient> crowd = new ArrayList<>();
    try (TestServer server = new TestServer(setup)) {
      server.link("go", "https://example.org/");
      server.link("active", "https://example.org/");
      server.link("blocked", "javascript:alert(1)");
      while (crowd.size() < 10) {
        crowd.add(server.connect());
        crowd.getLast().send(TestServer.request("GET", "/" + kind, CLIENT));
        Eventually.until("the lookup has started", () -> lookups.get() >= crowd.size());
        assertThat(server.get("/go", CLIENT).status()).isEqualTo(302);
      }
      release.complete(true);
      for (RawClient visitor : crowd) {
        assertThat(visitor.read().status()).isEqualTo(status);
      }
      assertThat(guessesLeft(server, CLIENT)).isEqualTo(left);
    } finally {
      for (RawClient visitor : crowd) {
        visitor.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"active, active/a%20b, 3", "disabled, disabled/a/b, 2", "missing, missing/a/b, 2"})
  void repeatingASearchTreatsAnInactiveLinkLikeAnUnknownCode(String code, String path, int left)
      throws IOException {
    KnownSecrets secrets = new KnownSecrets();
    try (TestServer server = new TestServer(LIMITED, secrets)) {
      ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));
      String link =
          """
          {"shortCode": "%s", "enabled": %s, "longUrl": "https://example.org/",
           "template": "https://example.org/?q={path}"}
          """;
      assertThat(api.post(link.formatted("active", true)).status()).isEqualTo(201);
      assertThat(api.post(link.formatted("disabled", false)).status()).isEqualTo(201);
      for (int i = 0; i < 10; i++) {
        assertThat(server.get(SEARCH + code + "+a+b", CLIENT).all("Location"))
            .containsExactly("http://goto.example/" + path);
      }
      assertThat(guessesLeft(server, CLIENT)).isEqualTo(left);
    }
  }

  @Test
  void aLinkThatHasEndedIsNotForwardedToTheOldService() throws IOException {
    var forwarding =
        new UnknownCodeOptions(Optional.empty(), Optional.of("https://old.example/{path}"));
    LinkSettings trashed = LinkSettings.NONE.withTrashed(true);
    Map<String, LinkSettings> links =
        Map.of(
            "disabled", LinkSettings.NONE.withEnabled(false),
            "deleted", trashed,
            "expired", LinkSettings.NONE.withValidUntil(Optional.of(Instant.ofEpochSecond(1))),
            "used", LinkSettings.NONE.withMaxVisits(1),
            "undone", trashed.withIsUndone(true),
            "later",
                LinkSettings.NONE.withValidSince(
                    Optional.of(Instant.parse("2999-01-01T00:00:00Z"))));
    try (TestServer server = new TestServer(TestServer.Setup.USUAL.unknown(forwarding))) {
      links.forEach((code, settings) ->
          server
              .store()
              .add(server.key(code), LinkContent.to("https://example.org/").withSettings(settings))
              .toCompletableFuture()
              .join());
      server.get("/used");

      for (String code : List.of("disabled", "deleted", "expired", "used")) {
        assertThat(server.get("/" + code).status()).as(code).isEqualTo(404);
      }
      for (String code : List.of("undone", "later", "unknown")) {
        assertThat(server.get("/" + code).all("Location"))
            .containsExactly("https://old.example/" + code);
      }
    }
  }

  @Test
  void aRemoteLookupUsesAGuessOnlyIfNothingIsFound() throws IOException {
    TestServer.Setup setup = LIMITED.around(ForwardingStore::elsewhere);
    try (TestServer server = new TestServer(setup)) {
      server.link("go", "https://example.org/");
      for (int i = 0; i < 10; i++) {
        assertThat(server.get("/go", CLIENT).status()).isEqualTo(302);
        assertThat(server.get("/apple-touch-icon.png", CLIENT).status()).isEqualTo(404);
      }
      guessAll(server);
      assertThat(server.get("/none", CLIENT).status()).isEqualTo(429);
      assertThat(server.get("/go", CLIENT).status()).isEqualTo(429);
    }
  }

  @Test
  void anUnreachableStoreUsesNoGuess() throws IOException {
    TestServer.Setup setup =
        LIMITED.around(store ->
            new ForwardingStore(ForwardingStore.elsewhere(store)) {
              @Override
              public CompletionStage<Optional<Link>> find(LinkKey key) {
                return CompletableFuture.failedFuture(
                    new UnreachableException("no answer", Duration.ofSeconds(1)));
              }
            });
    try (TestServer server = new TestServer(setup)) {
      for (int i = 0; i < 10; i++) {
        assertThat(server.get("/go", CLIENT).status()).isEqualTo(503);
      }
    }
  }

  @Test
  void guessesAreUnlimitedWithoutARate() throws IOException {
    try (TestServer server = new TestServer(TestServer.Setup.USUAL.proxies("127.0.0.1"))) {
      for (int i = 0; i < 200; i++) {
        assertThat(server.get("/none", CLIENT).status()).isEqualTo(404);
      }
    }
  }

  @Test
  void anUnknownCodeRedirectsToTheConfiguredFallback() throws IOException {
    try (TestServer server = leading("https://example.org/lost?from=goto")) {
      Response response = server.get("/none");
      assertThat(response.status()).isEqualTo(302);
      assertThat(response.all("Location")).containsExactly("https://example.org/lost?from=goto");
      assertThat(response.one("Cache-Control")).isEqualTo("no-store");
      assertThat(response.one("Content-Length")).isEqualTo("0");
      assertThat(server.get("/none", HTML).status()).isEqualTo(302);
      assertThat(server.get("/old").status()).isEqualTo(302);
      assertThat(server.exchange(TestServer.request("HEAD", "/none")).status()).isEqualTo(302);
    }
  }

  @Test
  void otherRequestsDoNotUseTheFallback() throws IOException {
    try (TestServer server = leading("https://example.org/lost")) {
      assertThat(server.get("/none+").status()).isEqualTo(404);
      assertThat(server.get("/..%2Fx").status()).isEqualTo(404);
      assertThat(server.get("/%ff").status()).isEqualTo(404);
      assertThat(server.get("/-/none.css").status()).isEqualTo(404);
      assertThat(server.exchange(TestServer.request("POST", "/none")).status()).isEqualTo(405);
      assertThat(server.get("/go").one("Location")).isEqualTo("https://example.org/");
      for (String path : new String[] {"//evil.example", "/none?to=https://evil.example"}) {
        assertThat(server.get(path).all("Location")).isSubsetOf("https://example.org/lost");
      }
    }
  }

  @Test
  void onlyGetAndHeadUseTheFallbackEvenIfLinksAcceptAnyMethod() throws IOException {
    try (TestServer server =
        new TestServer(
            TestServer.Setup.USUAL
                .redirect(307)
                .unknown(
                    new UnknownCodeOptions(Optional.empty(), Optional.of("https://e.example/"))))) {
      assertThat(server.exchange(TestServer.request("POST", "/none")).status()).isEqualTo(404);
      assertThat(server.get("/none").status()).isEqualTo(302);
    }
  }

  /**
   * The host in the fallback URL could be another name for this server. The test therefore requests
   * the fallback URL's path from this server, which must not redirect again.
   */
  @ParameterizedTest
  @CsvSource({
    "https://alias.example/lost, /lost",
    "https://alias.example/lost?a=b, /lost?a=b",
    "https://alias.example/lost#x, /lost",
    "https://alias.example/gr%C3%BC%C3%9Fe, /gr%c3%bc%c3%9fe",
    "https://alias.example/a/b, /a/b",
  })
  void theFallbackNeverRedirectsInALoop(String target, String path) throws IOException {
    try (TestServer server = leading(target)) {
      assertThat(server.get("/none").all("Location")).containsExactly(target);
      Response back = server.get(path);
      assertThat(back.status()).isEqualTo(404);
      assertThat(back.all("Location")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://alias.example/", "https://alias.example/?x=/none"})
  void aFallbackWithoutAPathLeavesTheRootRedirectAlone(String target) throws IOException {
    try (TestServer server = leading(target)) {
      assertThat(server.get("/none").all("Location")).containsExactly(target);
      assertThat(server.get("/").one("Location")).isEqualTo("/add");
    }
  }

  private static void guessAll(TestServer server) throws IOException {
    for (int i = 0; i < THREE.count(); i++) {
      assertThat(server.get("/guess" + i, CLIENT).status()).isEqualTo(404);
    }
  }

  /** Requests new codes until the client is limited, and returns how many it could request. */
  private static int guessesLeft(TestServer server, String client) throws IOException {
    int count = 0;
    while (count <= THREE.count() && server.get("/guess" + count, client).status() != 429) {
      count++;
    }
    return count;
  }

  private static TestServer limited() {
    return server(new UnknownCodeOptions(Optional.of(THREE), Optional.empty()));
  }

  private static TestServer leading(String target) {
    return server(new UnknownCodeOptions(Optional.empty(), Optional.of(target)));
  }

  private static TestServer server(UnknownCodeOptions options) {
    TestServer server =
        new TestServer(TestServer.Setup.USUAL.proxies("127.0.0.1").unknown(options));
    server.link("go", "https://example.org/");
    server.link("old", "javascript:alert(1)");
    return server;
  }
}

package gotourl.http.redirect;

import static gotourl.support.SampleDomains.changeFallbacks;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.message.Form;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkMetadata;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.Fallbacks;
import gotourl.support.ForwardingStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests redirects of links that have a visit limit. */
public class VisitLimitRedirectTest {

  private static final String TARGET = "https://example.org/a";
  private static final String BOT = "User-Agent: Slackbot-LinkExpanding 1.0";

  private TestServer server = new TestServer();

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aLinkRedirectsUpToItsLimitAndIsThenUnknown() throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(2).withRedirectStatus(301).withCacheSeconds(60));
    for (int visit = 0; visit < 2; visit++) {
      Response response = server.get("/go");
      assertThat(response.status()).isEqualTo(301);
      assertThat(response.all("Location")).containsExactly(TARGET);
      assertThat(response.all("Cache-Control")).containsExactly("no-store");
    }
    assertSameAsUnknown("/go");
    assertSameAsUnknown("/go+");
  }

  @Test
  void theVisitLimitAppliesOverHttp2() throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1));
    try (FrameClient client = FrameClient.connect(server.address())) {
      FrameClient.Answer answer = client.answer(client.request("GET", "/go"));
      assertThat(answer.status()).isEqualTo(302);
      assertThat(answer.field("location")).isEqualTo(TARGET);
      assertThat(answer.field("cache-control")).isEqualTo("no-store");
      assertThat(client.answer(client.request("GET", "/go")).status()).isEqualTo(404);
    }
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrder() throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(2));
    server.link("plain", "https://plain.example/");
    String go = TestServer.request("GET", "/go");
    String plain = TestServer.request("GET", "/plain");
    try (RawClient client = server.connect()) {
      client.send(plain + go + plain + go + go + plain);
      List<Integer> statuses = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        statuses.add(client.read().status());
      }
      assertThat(statuses).containsExactly(302, 302, 302, 302, 404, 302);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HEAD, /go, Accept: */*, 200",
    "GET, /go, " + BOT + ", 200",
    "GET, /go, User-Agent: Google-Safety, 200",
    "GET, /go, User-Agent: Mozilla/5.0 (compatible; bingbot/2.0; +http://www.bing.com/bingbot.htm), 200",
    "GET, /go, User-Agent: Barracuda Sentinel (EE), 200",
    "GET, /go, User-Agent: Mozilla/5.0 (compatible; Baiduspider/2.0), 200",
    "GET, /go+, Accept: text/html, 200",
    "GET, /go+, Accept: */*, 403",
    "HEAD, /go+, Accept: */*, 403",
    "GET, /go+, " + BOT + ", 403"
  })
  void aRequestThatUsesNoVisitDoesNotGetTheTarget(
      String method, String path, String header, int status) throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1));
    String request = TestServer.request(method, path, header);

    Response response = server.exchange(request);

    assertThat(response.status()).isEqualTo(status);
    assertThat(response.head() + response.body()).doesNotContain(TARGET);
    assertThat(response.all("Cache-Control")).containsExactly("no-store");
    assertThat(server.get("/go").all("Location")).containsExactly(TARGET);
    assertThat(server.exchange(request).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl/8.14.1",
        "python-requests/2.32.3",
        "okhttp/4.12.0",
        "Go-http-client/2.0",
        "Shop/1.0",
        "Mozilla/5.0 (Linux; Android 13; CUBOT KingKong) AppleWebKit/537.36 Chrome/143.0 Mobile",
        "QR Scanner/3.1 (iPhone; iOS 26.1)"
      })
  void aProgramThatIsNoCrawlerGetsTheRedirect(String agent) throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1));

    assertThat(server.get("/go", "User-Agent: " + agent).all("Location")).containsExactly(TARGET);
  }

  @ParameterizedTest
  @CsvSource({"/go+, Accept: text/html", "/go, " + BOT})
  void aPersonWhoGotTheNeutralPageCanUseAVisitWithItsButton(String path, String header)
      throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1));
    assertThat(server.get(path, header).body()).contains("<form method=\"post\">");

    Response pressed = server.exchange(TestServer.post(path, Form.URL_ENCODED, "", header));

    assertThat(pressed.head() + pressed.body()).contains(TARGET);
    assertThat(server.get("/go").status()).isEqualTo(404);
  }

  @Test
  void aRefusedRequestUsesNoVisit() throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1));
    link("kept", LinkSettings.NONE.withMaxVisits(1).withRedirectStatus(307));
    assertThat(server.exchange(TestServer.request("POST", "/go", "Content-Length: 0")).status())
        .isEqualTo(405);
    assertThat(server.get("/go").status()).isEqualTo(302);
    assertThat(server.exchange(TestServer.request("POST", "/kept", "Content-Length: 0")).status())
        .isEqualTo(307);
    assertThat(server.get("/kept").status()).isEqualTo(404);
  }

  @Test
  void anInactiveLinkUsesNoVisit() throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1).withEnabled(false));
    assertThat(server.get("/go").status()).isEqualTo(404);
    replace("go", LinkSettings.NONE.withMaxVisits(1));
    assertThat(server.get("/go").status()).isEqualTo(302);
    replace("go", LinkSettings.NONE.withMaxVisits(2));
    assertThat(server.get("/go").status()).isEqualTo(302);
    assertThat(server.get("/go").status()).isEqualTo(404);
  }

  @Test
  void aDiskFailureMakesOnlyLimitedLinksUnavailable() throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1));
    server.link("plain", "https://plain.example/");
    server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
    Response response = server.get("/go");
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.one("Retry-After")).isEqualTo("9");
    assertThat(response.one("Cache-Control")).isEqualTo("no-store");
    assertThat(response.all("Location")).isEmpty();
    assertThat(response.body())
        .isEqualTo("This link is temporarily unavailable: the server cannot write to its disk.");
    assertThat(server.get("/plain").status()).isEqualTo(302);
    server.store().refuseWith(null);
    assertThat(server.get("/go").status()).isEqualTo(302);
  }

  @Test
  void aLinkThatIsNotInMemoryAlsoUsesAVisit() throws IOException {
    server.close();
    server =
        new TestServer(
            Setup.USUAL.around(store ->
                new ForwardingStore(store) {
                  @Override
                  public Peek peek(LinkKey key) {
                    return Peek.Elsewhere.ELSEWHERE;
                  }

                  @Override
                  public CompletionStage<Optional<Link>> find(LinkKey key) {
                    return super.find(key).thenApplyAsync(found -> found);
                  }

                  @Override
                  public CompletionStage<Charged> countVisit(LinkKey key, long number) {
                    return CompletableFuture.supplyAsync(
                        () -> super.countVisit(key, number).toCompletableFuture().join());
                  }
                }));
    link("go", LinkSettings.NONE.withMaxVisits(1));
    assertThat(server.get("/go").status()).isEqualTo(302);
    assertThat(server.get("/go").status()).isEqualTo(404);
  }

  @Test
  void exactlyOneOfManyRacingVisitorsGetsTheLastVisit() throws Exception {
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int round = 0; round < 20; round++) {
        String path = "/last" + round;
        link("last" + round, LinkSettings.NONE.withMaxVisits(1));
        List<Callable<Integer>> racing = new ArrayList<>();
        for (int i = 0; i < 64; i++) {
          racing.add(() -> server.get(path).status());
        }
        List<Integer> statuses = new ArrayList<>();
        for (Future<Integer> each : clients.invokeAll(racing)) {
          statuses.add(each.get());
        }
        assertThat(statuses).containsOnlyOnce(302).filteredOn(status -> status == 404).hasSize(63);
      }
    }
  }

  @Test
  void aUsedUpLinkGetsItsDomainsResponseForExpiredLinks() throws IOException {
    link("go", LinkSettings.NONE.withMaxVisits(1));
    link("off", LinkSettings.NONE.withMaxVisits(1).withEnabled(false));
    server.get("/go");
    fallbacks(Fallbacks.NONE.withUnknown(Optional.of("https://fall.example/unknown")));
    assertThat(server.get("/go").one("Location")).isEqualTo("https://fall.example/unknown");
    fallbacks(Fallbacks.NONE.withExpiredIsGone(true));
    assertThat(server.get("/go").status()).isEqualTo(410);
    assertThat(server.get("/go+").status()).isEqualTo(410);
    assertThat(server.get("/off").status()).isEqualTo(404);
    assertThat(server.get("/none").status()).isEqualTo(404);
    fallbacks(Fallbacks.NONE.withExpired(Optional.of("https://fall.example/was")));
    assertThat(server.get("/go").one("Location")).isEqualTo("https://fall.example/was");
    try (FrameClient client = FrameClient.connect(server.address())) {
      assertThat(client.answer(client.request("GET", "/go")).field("location"))
          .isEqualTo("https://fall.example/was");
    }
    assertThat(server.get("/none").status()).isEqualTo(404);
    replace("go", LinkSettings.NONE.withMaxVisits(2));
    assertThat(server.get("/go").one("Location")).isEqualTo(TARGET);
    assertThat(server.get("/go").one("Location")).isEqualTo("https://fall.example/was");
  }

  /**
   * The store in this test always reports zero visits. The server therefore learns that the limit
   * is reached only when the store refuses to count another visit.
   */
  @Test
  void losingTheRaceForTheLastVisitGetsTheUsedUpResponse() throws IOException {
    server.close();
    server =
        new TestServer(
            Setup.USUAL.around(store ->
                new ForwardingStore(store) {
                  @Override
                  public int visits(long number) {
                    return 0;
                  }
                }));
    link("go", LinkSettings.NONE.withMaxVisits(1));
    fallbacks(Fallbacks.NONE.withExpiredIsGone(true));
    assertThat(server.get("/go").status()).isEqualTo(302);
    assertThat(server.get("/go").status()).isEqualTo(410);
  }

  private void fallbacks(Fallbacks said) {
    changeFallbacks(server.store().domains(), 0, _ -> said).toCompletableFuture().join();
  }

  private void assertSameAsUnknown(String target) throws IOException {
    Response unknown = server.get("/none");
    Response response = server.get(target);
    assertThat(response.status()).isEqualTo(404);
    assertThat(response.body()).isEqualTo(unknown.body());
    assertThat(response.one("Cache-Control")).isEqualTo(unknown.one("Cache-Control"));
    assertThat(response.all("Location")).isEmpty();
  }

  private void link(String code, LinkSettings settings) {
    var _ = server.store().add(server.key(code), draft(settings));
  }

  private void replace(String code, LinkSettings settings) {
    var _ = server.store().replace(server.key(code), LinkStore.ANY_VERSION, draft(settings));
  }

  private static LinkContent draft(LinkSettings settings) {
    return new LinkContent(TARGET, settings, LinkMetadata.EMPTY, LinkContent.NO_AUTHOR);
  }
}

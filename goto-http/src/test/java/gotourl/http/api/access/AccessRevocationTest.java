package gotourl.http.api.access;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.http.fixture.ApiClient.ROWS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import gotourl.access.AccessServices;
import gotourl.access.ApiKeyService;
import gotourl.access.ApiKeyService.Created;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.TestScopes;
import gotourl.click.Click;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.AddOptions;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.code.LinkKey;
import gotourl.support.Eventually;
import gotourl.support.ForwardingStore;
import gotourl.support.JsonTree;
import gotourl.support.MemoryCredentials;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an API call in progress, such as a stream, ends when its caller loses access. */
@Timeout(60)
class AccessRevocationTest {

  private static final String API = "/-/api/v1/";
  private static final String CHUNKED = "Transfer-Encoding: chunked";
  private static final String NDJSON = "Content-Type: " + ROWS;
  private static final String SAME_ORIGIN = "Origin: http://h";
  private static final String UNAUTHENTICATED = "urn:goto:problem:unauthenticated";

  /** The error code with which HTTP/2 aborts a response. */
  private static final int INTERNAL_ERROR = 2;

  private static final Setup SETUP =
      Setup.USUAL.proxies("127.0.0.1,::1,unix").signingIn("Remote-User", "Remote-Groups");

  private volatile Instant now = Instant.parse("2026-01-31T08:00:00Z");

  /** The first thread that has polled the access of a call. Each call has its own. */
  private final CompletableFuture<Thread> firstPoller = new CompletableFuture<>();

  private final ApiKeyService secrets =
      new AccessServices(new MemoryCredentials(), this::readClock, new SecureRandom()).keys();
  private final String admin = createKey(Duration.ofDays(1)).secret().reveal();
  private final Created key = createKey(Duration.ofHours(1));
  private final String bearer = "Bearer " + key.secret().reveal();
  private final String authorization = "Authorization: " + bearer;
  private TestServer server = new TestServer(SETUP, secrets);

  /** The ways in which a caller can lose access. */
  enum Loss {
    KEY_REVOKED,
    KEY_EXPIRED,
    KEY_OF_SESSION_REVOKED,
    SIGNED_OUT,
    SESSION_ENDED_BY_ADMIN,
    USER_SET_TO_NONE,
    USER_LOSES_A_SCOPE,
    USER_DISABLED,
    USER_REVOKED
  }

  @AfterEach
  void close() {
    server.close();
  }

  private Instant readClock() {
    if (Thread.currentThread().getName().equals("goto-access")) {
      firstPoller.complete(Thread.currentThread());
    }
    return now;
  }

  private Created createKey(Duration life) {
    var key = new NewCredential("key", Set.of(Scope.ADMIN), CredentialLimits.NONE, now.plus(life));
    return (Created) secrets.create(key).toCompletableFuture().join();
  }

  private void revokeKey() {
    var _ = secrets.revoke(key.stored().credential().number()).toCompletableFuture().join();
  }

  private void restart(TestServer.Around around) {
    server.close();
    server = new TestServer(SETUP.around(around), secrets);
  }

  /** Returns the header by which the caller authenticates. */
  private String signIn(Loss loss) throws IOException {
    return switch (loss) {
      case KEY_REVOKED, KEY_EXPIRED -> authorization;
      case KEY_OF_SESSION_REVOKED, SIGNED_OUT, SESSION_ENDED_BY_ADMIN -> {
        String body = "{\"secret\":\"" + key.secret().reveal() + "\"}";
        Response created =
            server.exchange(
                TestServer.post(API + "session", "application/json", body, SAME_ORIGIN));
        yield "Cookie: " + created.one("Set-Cookie").replaceFirst(";.*", "");
      }
      case USER_SET_TO_NONE, USER_LOSES_A_SCOPE, USER_DISABLED, USER_REVOKED -> {
        server.remoteUsers().permit(TestScopes.of("ada = editor"));
        yield "Remote-User: ada";
      }
    };
  }

  private void cause(Loss loss, String header) throws IOException {
    switch (loss) {
      case KEY_REVOKED, KEY_OF_SESSION_REVOKED -> revokeKey();
      case KEY_EXPIRED -> now = now.plus(Duration.ofHours(1));
      case SIGNED_OUT -> delete("session", header);
      case SESSION_ENDED_BY_ADMIN -> {
        Object id = asAdmin().get(API + "sessions").list("sessions").getFirst().get("id");
        delete("sessions/" + id, "Authorization: Bearer " + admin);
      }
      case USER_SET_TO_NONE -> server.remoteUsers().permit(TestScopes.of("ada = none"));
      case USER_LOSES_A_SCOPE -> server.remoteUsers().permit(TestScopes.of("ada = read"));
      case USER_DISABLED -> {
        String disable = "{\"disabled\": true}";
        assertThat(
                asAdmin()
                    .send("PATCH", API + "users/1", disable, "Content-Type: application/json")
                    .status())
            .isEqualTo(200);
      }
      case USER_REVOKED -> delete("secrets/1", "Authorization: Bearer " + admin);
    }
  }

  private void delete(String path, String header) throws IOException {
    assertThat(
            server.exchange(TestServer.request("DELETE", API + path, header, SAME_ORIGIN)).status())
        .isEqualTo(204);
  }

  private ApiClient asAdmin() throws IOException {
    return new ApiClient(server, admin);
  }

  private RawClient open(String method, String path, String... headers) throws IOException {
    RawClient client = server.connect();
    client.send(TestServer.request(method, API + path, headers));
    return client;
  }

  private static String chunk(String text) {
    return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
  }

  private static String nextChunk(RawClient client) throws IOException {
    return new String(client.chunk(), UTF_8);
  }

  private static String row(String code) {
    return "{\"shortCode\":\"%s\",\"longUrl\":\"https://example.org/new\"}\n".formatted(code);
  }

  private static List<String> statuses(String results) {
    return results
        .lines()
        .map(JsonTree::object)
        .map(result -> result.get("row") + " " + result.get("status"))
        .toList();
  }

  private void awaitLink(String code) {
    Eventually.until("the link " + code + " exists", () -> server.get("/" + code).status() == 302);
  }

  private void awaitJob(String state) throws IOException {
    ApiClient client = asAdmin();
    Eventually.await(
        () -> client.get(API + "jobs").list("jobs"),
        jobs -> jobs.stream().anyMatch(job -> state.equals(job.get("state"))));
  }

  /**
   * Lets the API key expire, and waits until the test's only call has noticed. Its poller must read
   * the clock to see the expiry, and ends after it has told the call.
   */
  private void expireKeyAndAwaitPoller() throws Exception {
    now = now.plus(Duration.ofHours(1));
    firstPoller.get().join();
  }

  /**
   * Opens a live stream with the API key, revokes the key, and waits for the stream to end. Other
   * calls have their own pollers, so they may not have noticed yet.
   */
  private void revokeKeyAndWait() throws IOException {
    try (RawClient live = open("GET", "stats/live", authorization)) {
      assertThat(live.readHead().status()).isEqualTo(200);
      revokeKey();
      assertThat(readRest(live)).contains(UNAUTHENTICATED);
    }
  }

  private static String readRest(RawClient client) throws IOException {
    StringBuilder rest = new StringBuilder();
    for (String part = nextChunk(client); !part.isEmpty(); part = nextChunk(client)) {
      rest.append(part);
    }
    return rest.toString();
  }

  @ParameterizedTest
  @EnumSource
  void idleBulkChangeEndsWith401(Loss loss) throws IOException {
    server.link("docs", "https://example.org/old");
    String header = signIn(loss);
    try (RawClient client = open("POST", "changes", header, SAME_ORIGIN, NDJSON, CHUNKED)) {
      client.send(chunk(row("docs")));
      assertThat(client.readHead().status()).isEqualTo(200);
      assertThat(statuses(nextChunk(client))).containsExactly("1 200");
      cause(loss, header);
      String rest = readRest(client);
      assertThat(statuses(rest)).containsExactly("2 401");
      assertThat(rest).contains(UNAUTHENTICATED);
    }
  }

  @Test
  void otherCallersAndUsersWhoGainScopesContinue() throws IOException {
    try (RawClient client =
        open("POST", "links", "Remote-User: ada", SAME_ORIGIN, NDJSON, CHUNKED)) {
      assertThat(client.readHead().status()).isEqualTo(200);
      server.remoteUsers().permit(TestScopes.of("ada = admin"));
      revokeKeyAndWait();
      client.send(chunk(row("a")) + chunk(""));
      assertThat(statuses(readRest(client))).containsExactly("1 201");
    }
  }

  @Test
  void bulkCreationBehindAProxyEndsWith401() throws Exception {
    try (RawClient client = open("POST", "links", authorization, NDJSON, CHUNKED, "Via: 1.1 p")) {
      client.send(chunk(row("a")));
      awaitLink("a");
      revokeKey();
      assertThat(statuses(client.read().body())).containsExactly("1 201", "2 401");
    }
  }

  @Test
  void bulkCreationOverHttp2EndsWith401() throws Exception {
    try (FrameClient client = FrameClient.connect(server.address())) {
      int stream = client.open("POST", LINKS, "authorization", bearer, "content-type", ROWS);
      client.data(stream, row("a"), false);
      awaitLink("a");
      revokeKey();
      assertThat(statuses(client.answer(stream).body())).containsExactly("1 201", "2 401");
    }
  }

  /**
   * Restarts the server with a store that blocks the thread that adds the first link. The store
   * completes {@code held} when it blocks, and continues when the test completes {@code resume}.
   */
  private void holdFirstAdd(CompletableFuture<Void> held, CompletableFuture<Void> resume) {
    restart(store ->
        new ForwardingStore(store) {
          @Override
          public CompletionStage<Added> add(LinkKey key, LinkContent draft, AddOptions options) {
            hold();
            return super.add(key, draft, options);
          }

          private void hold() {
            held.complete(null);
            resume.join();
          }
        });
  }

  @Test
  void rowsThatHaveAlreadyArrivedAreNotProcessed() throws Exception {
    CompletableFuture<Void> held = new CompletableFuture<>();
    CompletableFuture<Void> resume = new CompletableFuture<>();
    holdFirstAdd(held, resume);
    try (RawClient client = server.connect()) {
      client.send(TestServer.post(LINKS, ROWS, row("a") + row("b"), authorization));
      held.get();
      expireKeyAndAwaitPoller();
      resume.complete(null);
      assertThat(statuses(client.read().body())).containsExactly("1 201", "2 401");
    }
    assertThat(server.get("/b").status()).isEqualTo(404);
  }

  @Test
  void importThatIsUploadingEndsWith401() throws Exception {
    try (RawClient client = open("POST", "import", authorization, NDJSON, CHUNKED)) {
      client.send(chunk(row("a")));
      awaitJob("running");
      revokeKey();
      Response response = client.read();
      assertThat(response.status()).isEqualTo(401);
      assertThat(response.one("WWW-Authenticate")).startsWith("Bearer");
      assertThat(response.one("Location")).isEqualTo(API + "jobs/1");
    }
    awaitJob("cancelled");
  }

  @Test
  void importThatIsFullyUploadedIsCancelled() throws Exception {
    CompletableFuture<Void> held = new CompletableFuture<>();
    CompletableFuture<Void> resume = new CompletableFuture<>();
    holdFirstAdd(held, resume);
    // The file is compressed to make it so small that the server has read the whole request body by
    // the time it saves the first link.
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(file)) {
      for (int i = 0; i < 5_000; i++) {
        gzip.write(row("c" + i).getBytes(UTF_8));
      }
    }
    String body = file.toString(ISO_8859_1);
    try (RawClient client = server.connect()) {
      client.send(TestServer.post(API + "import", "application/gzip", body, authorization));
      held.get();
      expireKeyAndAwaitPoller();
      resume.complete(null);
      assertThat(client.read().status()).isEqualTo(401);
    }
    assertThat(server.get("/c4999").status()).isEqualTo(404);
  }

  /**
   * Creates links with very long targets, so that an export of them does not fit in the buffers
   * between the server and the client.
   */
  private void createLongLinks(int count) {
    String target = "https://example.org/" + "x".repeat(8_000);
    IntStream.range(0, count).forEach(i -> server.link("c" + i, target));
  }

  @Test
  void exportIsAbortedWhileItWaitsForTheClient() throws Exception {
    createLongLinks(2_000);
    try (RawClient client = open("GET", "export", authorization)) {
      assertThat(client.readHead().status()).isEqualTo(200);
      revokeKey();
      awaitJob("cancelled");
      assertThatIOException().isThrownBy(() -> readRest(client));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"export", "clicks", "jobs/1/report"})
  void downloadOverHttp2IsReset(String path) throws Exception {
    switch (path) {
      case "export" -> createLongLinks(100);
      case "clicks" ->
          IntStream.range(0, 10_000)
              .forEach(_ -> server.clicks().add(Click.withoutDetails(1, Instant.now())));
      case String _ -> {
        String rows = row("a") + "{\"longUrl\":\"not a URL\"}\n".repeat(5_000);
        assertThat(
                server
                    .exchange(TestServer.post(API + "import", ROWS, rows, authorization))
                    .status())
            .isEqualTo(200);
      }
    }
    try (FrameClient client = FrameClient.withoutWindow(server.address())) {
      int stream = client.request("GET", API + path, "authorization", bearer, "accept", ROWS);
      assertThat(client.head(stream).status()).isEqualTo(200);
      revokeKey();
      assertThat(client.reset(stream)).isEqualTo(INTERNAL_ERROR);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"KEY_REVOKED", "SIGNED_OUT", "USER_SET_TO_NONE"})
  void liveStreamEndsWithAProblemEvent(Loss loss) throws IOException {
    String header = signIn(loss);
    try (RawClient client = open("GET", "stats/live", header)) {
      assertThat(client.readHead().status()).isEqualTo(200);
      cause(loss, header);
      assertThat(readRest(client))
          .matches("(?s).*\nevent: problem\ndata: \\{[^\n]*\"status\":401[^\n]*}\n\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET links", "POST hosts/example.org/disable"})
  void waitingSearchIsCancelledAndAnswered401(String call) throws Exception {
    BlockingQueue<PendingPage> searches = new LinkedBlockingQueue<>();
    restart(store ->
        new ForwardingStore(store) {
          @Override
          public PendingPage list(ListRequest request) {
            PendingPage search = new PendingPage();
            searches.add(search);
            return search;
          }
        });
    String[] methodAndPath = call.split(" ", -1);
    try (RawClient client = open(methodAndPath[0], methodAndPath[1], authorization)) {
      PendingPage search = searches.take();
      revokeKey();
      assertThat(client.read().status()).isEqualTo(401);
      if (methodAndPath[0].equals("GET")) {
        assertThat(search.get()).isInstanceOf(Unlisted.class);
      }
      search.cancel(true);
    }
  }

  @Test
  void checkingAnOpenCallIsNotAUseOfItsKey() throws IOException {
    try (RawClient client = open("GET", "stats/live", "Authorization: Bearer " + admin)) {
      assertThat(client.readHead().status()).isEqualTo(200);
      Instant opened = now;
      now = now.plusSeconds(600);
      revokeKeyAndWait();
      assertThat(secrets.list().getFirst().lastUsed()).isEqualTo(opened);
    }
  }
}

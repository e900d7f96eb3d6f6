package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.http.fixture.ApiClient.ROWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.ApiHandler;
import gotourl.http.message.ConnectionLimits;
import gotourl.link.AddOptions;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.code.LinkKey;
import gotourl.support.Eventually;
import gotourl.support.ForwardingStore;
import gotourl.support.JsonTree;
import gotourl.support.KnownSecrets;
import gotourl.support.LostWrite;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests bulk creation, which streams the results while the request body is still arriving. */
public class BulkTest {

  private static final int INITIAL_WINDOW_SIZE = 4;
  private static final int WINDOW = 65_535;

  private static final Duration SHORT = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofHours(1);

  private final KnownSecrets secrets = new KnownSecrets();
  private TestServer server = new TestServer(Setup.USUAL, secrets);

  @AfterEach
  void close() {
    server.close();
  }

  private void restart(Setup setup) {
    server.close();
    server = new TestServer(setup, secrets);
  }

  private void restartWithBodyGrace(Duration grace) {
    restart(
        Setup.USUAL.limits(
            new ConnectionLimits(
                LONG,
                grace,
                500,
                LONG,
                LONG,
                LONG,
                Duration.ofSeconds(2),
                LONG,
                Duration.ofMillis(10),
                100)));
  }

  private ApiClient admin() throws IOException {
    return new ApiClient(server, secrets.of(Scope.ADMIN));
  }

  private static String row(int i) {
    return "{\"longUrl\":\"https://example.org/" + i + "\"}\n";
  }

  private static String rows(int count) {
    StringBuilder rows = new StringBuilder();
    for (int i = 0; i < count; i++) {
      rows.append(row(i));
    }
    return rows.toString();
  }

  private String head(String more) {
    return "POST %s HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer %s\r\nContent-Type: %s\r\n%s\r\n"
        .formatted(LINKS, secrets.of(Scope.ADMIN), ROWS, more);
  }

  private String chunkedHead() {
    return head("Transfer-Encoding: chunked\r\n");
  }

  private static String chunk(String bytes) {
    return Integer.toHexString(bytes.length()) + "\r\n" + bytes + "\r\n";
  }

  private static Map<String, @Nullable Object> object(byte[] line) {
    return JsonTree.object(new String(line, StandardCharsets.UTF_8));
  }

  // JSON arrays

  private static String array(int count) {
    return "[" + rows(count).strip().replace('\n', ',') + "]";
  }

  private Reply postArray(String body, String... headers) throws IOException {
    String[] all = Arrays.copyOf(headers, headers.length + 1);
    all[headers.length] = "Content-Type: application/json";
    return admin().send("POST", "/-/api/v1/bulk-links", body, all);
  }

  @Test
  void anArrayGetsOneResultPerLink() throws IOException {
    Reply reply =
        postArray(
            """
            [{"longUrl": "https://example.org/a",
              "shortCode": "bulk-links"},
             {"longUrl": "https://example.org/b", "shortCode": "bulk-links"}, 1]
            """);

    assertThat(reply.list(ApiClient.ITEMS))
        .extracting(row -> row.get("row") + " " + row.get("status") + " " + row.get("shortUrl"))
        .containsExactly("1 201 http://goto.example/bulk-links", "2 409 null", "3 400 null");
    assertThat(admin().get(LINKS + "/bulk-links").field("longUrl"))
        .isEqualTo("https://example.org/a");
    assertThat(postArray("[]").list(ApiClient.ITEMS)).isEmpty();
  }

  @Test
  void anArrayMayHaveAThousandLinks() throws IOException {
    assumeTrue(storeSavesQuickly());

    assertThat(postArray(array(1_000)).list(ApiClient.ITEMS))
        .hasSize(1_000)
        .allMatch(row -> Long.valueOf(201).equals(row.get("status")));
  }

  @Test
  void anArrayThatIsTooLongOrIncompleteCreatesNothing() throws IOException {
    assertThat(postArray(array(1_001)).status()).isEqualTo(413);
    assertThat(postArray("[" + row(1) + "," + row(2)).problem()).isEqualTo("malformed");
    assertThat(postArray(row(1)).problem()).isEqualTo("malformed");
    assertThat(server.store().size()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2, 400", "2000, 413"})
  void anArrayForOneLinkIsToldTheRouteForArrays(int links, int status) throws IOException {
    Reply refused = admin().post(array(links));

    assertThat(refused.status()).isEqualTo(status);
    assertThat(refused.field("detail")).asString().contains("POST bulk-links");
  }

  @Test
  void anIdempotencyKeyIsRefusedInFavorOfExternalIds() throws IOException {
    assertThat(postArray(array(1), "Idempotency-Key: a").field("detail"))
        .asString()
        .contains("externalId");
  }

  // Row results

  @Test
  void eachRowHasItsResultInOrder() throws IOException {
    Reply told =
        admin()
            .postRows(
                """
                {"longUrl":"https://example.org/a","shortCode":"a","title":"A"}

                {"longUrl":"javascript:alert(1)"}
                {"longUrl":"https://example.org/b","shortCode":"a"}
                {"longUrl":"https://example.org/c","colour":1}
                nonsense
                {"longUrl":"https://example.org/d","codePrefix":"p/"}\
                """);
    assertThat(told.status()).isEqualTo(200);
    assertThat(told.rows())
        .extracting(row -> row.get("row") + " " + row.get("status"))
        .containsExactly("1 201", "3 422", "4 409", "5 400", "6 400", "7 201");
    assertThat(told.rows().getFirst())
        .containsEntry("shortCode", "a")
        .containsEntry("shortUrl", "http://goto.example/a");
    assertThat(String.valueOf(told.rows().get(2).get("problem"))).contains("code-taken");
    assertThat(String.valueOf(told.rows().get(3).get("problem"))).contains("colour");
    assertThat(String.valueOf(told.rows().getLast().get("shortCode"))).startsWith("p/");
    assertThat(admin().get(LINKS + "/a").json()).containsEntry("title", "A");
    assertThat(server.get("/a").one("Location")).isEqualTo("https://example.org/a");
  }

  /** Simulates a cluster, in which later writes can overtake the link to slow.example. */
  private static LinkStore withOneSlowTarget(LinkStore store) {
    Executor later = CompletableFuture.delayedExecutor(SHORT.toMillis(), TimeUnit.MILLISECONDS);
    return new ForwardingStore(store) {
      @Override
      public CompletionStage<Added> add(LinkKey key, LinkContent draft, AddOptions options) {
        return CompletableFuture.completedFuture(key)
            .thenComposeAsync(
                _ -> store.add(key, draft, options),
                draft.target().contains("slow.example") ? later : Runnable::run);
      }
    };
  }

  @ParameterizedTest
  @CsvSource({"a, x, a, y", "a, x, x, y", "a, x, b, a", "a, x, b, x", "a-b, x, a_b, y"})
  void theEarlierOfTwoRowsGetsAContestedCode(
      String code, String alias, String laterCode, String laterAlias) throws IOException {
    restart(Setup.USUAL.around(BulkTest::withOneSlowTarget));
    admin().patch("/-/api/v1/domains/DEFAULT", "{\"ignoreSeparators\":true}");
    String rows =
        """
        {"longUrl":"https://slow.example/","shortCode":"%s","aliases":["%s"]}
        {"longUrl":"https://fast.example/","shortCode":"%s","aliases":["%s"]}
        """
            .formatted(code, alias, laterCode, laterAlias);

    assertThat(admin().postRows(rows).rows())
        .extracting(row -> row.get("row") + " " + row.get("status"))
        .containsExactly("1 201", "2 409");
  }

  @Test
  void theEarlierOfTwoEditsGetsAContestedAlias() throws IOException {
    restart(Setup.USUAL.around(BulkTest::withOneSlowTarget));
    admin().post("{\"longUrl\":\"https://slow.example/\",\"shortCode\":\"a\"}");
    admin().post("{\"longUrl\":\"https://fast.example/\",\"shortCode\":\"b\"}");

    admin()
        .send(
            "POST",
            "/-/api/v1/changes",
            """
            [{"shortCode":"a","aliases":["x"]}, {"shortCode":"b","aliases":["x"]}]
            """,
            "Content-Type: application/json");

    assertThat(server.get("/x").one("Location")).isEqualTo("https://slow.example/");
  }

  @Test
  void aBulkBodyMayExceedTheUsualLimit() throws IOException {
    assumeTrue(storeSavesQuickly());
    int count = 5_000;
    Reply told = admin().postRows(rows(count));
    assertThat(told.rows())
        .hasSize(count)
        .filteredOn(row -> !Long.valueOf(201).equals(row.get("status")))
        .isEmpty();
    assertThat(server.store().size()).isEqualTo(count);
  }

  @Test
  void anOverlongRowGets413AndOtherRowsSucceed() throws IOException {
    String longRow =
        "{\"longUrl\":\"https://example.org/\",\"note\":\"" + "x".repeat(70_000) + "\"}\n";
    Reply told = admin().postRows(row(1) + longRow + row(3));
    assertThat(told.rows()).extracting(row -> row.get("status")).containsExactly(201L, 413L, 201L);
  }

  @Test
  void diskErrorsAreReportedPerRow() throws IOException {
    server.store().refuseWith(new Unsaved(Unsaved.Cause.DISK, Duration.ofSeconds(9)));
    assertThat(admin().postRows(rows(3)).rows())
        .hasSize(3)
        .allSatisfy(row -> assertThat(String.valueOf(row.get("problem"))).contains("not-saved"));
  }

  @Test
  void aRowWithAnUnknownOutcomeIsSettled() throws IOException {
    server.store().add(server.key("old"), "https://example.org/");
    Link link = server.store().find(server.key("old")).toCompletableFuture().join().orElseThrow();
    String change = "{\"shortCode\":\"old\",\"title\":\"A\"}\n";
    Map<Unsaved, String> results =
        Map.of(
            LostWrite.of(link, true), "status=20",
            LostWrite.of(link, false), "not-saved",
            LostWrite.unknown(link), "outcome-unknown");
    for (Map.Entry<Unsaved, String> result : results.entrySet()) {
      server.store().refuseWith(result.getKey());
      String row = "{\"shortCode\":\"new\",\"longUrl\":\"https://example.org/\"}\n";
      Reply changed =
          admin().send("POST", "/-/api/v1/changes", change, "Content-Type: application/x-ndjson");
      assertThat(changed.rows().toString()).contains(result.getValue());
      assertThat(admin().postRows(row).rows().toString()).contains(result.getValue());
    }
  }

  @Test
  void aQuotaIsUsedUpRowByRow() throws IOException {
    ApiClient limited = new ApiClient(server, secrets.limited(2, Scope.CREATE));
    assertThat(limited.postRows("{\"longUrl\":\"x\"}\n" + rows(3)).rows())
        .extracting(row -> row.get("status"))
        .containsExactly(422L, 201L, 201L, 429L);
  }

  @Test
  void anEmptyBodyHasNoResults() throws IOException {
    Reply told = admin().postRows("");
    assertThat(told.status()).isEqualTo(200);
    assertThat(told.response().body()).isEmpty();
  }

  // Authorization and validation

  @Test
  void anUnauthorizedOrInvalidRequestIsRefusedBeforeAnyRowIsRead() throws IOException {
    assertThat(new ApiClient(server, "").postRows(rows(1)).status()).isEqualTo(401);
    assertThat(new ApiClient(server, secrets.of(Scope.READ)).postRows(rows(1)).status())
        .isEqualTo(403);
    assertThat(new ApiClient(server, secrets.of(Scope.WRITE)).postRows(rows(1)).status())
        .isEqualTo(404);
    assertThat(admin().postRows(rows(1), "Content-Encoding: gzip").status()).isEqualTo(415);
    assertThat(admin().send("POST", LINKS + "?x=1", rows(1), "Content-Type: " + ROWS).problem())
        .isEqualTo("invalid");
    assertThat(server.store().size()).isZero();
  }

  @Test
  void aRefusalDuringTheBodyIsSentAndClosesTheConnection() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(
          "POST "
              + LINKS
              + " HTTP/1.1\r\nHost: h\r\nContent-Type: "
              + ROWS
              + "\r\n"
              + "Content-Length: 1000000\r\n\r\n"
              + row(1));
      Response response = client.read();
      assertThat(response.status()).isEqualTo(401);
      assertThat(response.one("Connection")).isEqualTo("close");
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  // Streaming

  @Test
  void aRowResultIsSentBeforeTheNextRowArrives() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(chunkedHead());
      for (int i = 1; i <= 3; i++) {
        client.send(chunk(row(i)));
        if (i == 1) {
          assertThat(client.readHead().one("Content-Type")).isEqualTo(ROWS);
        }
        assertThat(object(client.chunk())).containsEntry("row", (long) i);
      }
      client.send("0\r\n\r\n" + TestServer.request("GET", "/none"));
      assertThat(client.chunk()).isEmpty();
      assertThat(client.read().status()).isEqualTo(404);
    }
  }

  @Test
  @Tag("slow")
  protected void aSlowReaderGetsBackpressureAndEventuallyEveryResult() throws Exception {
    int count = 100_000;
    Socket socket = new Socket();
    socket.setReceiveBufferSize(4_096);
    socket.connect(server.address());
    try (RawClient client = new RawClient(socket);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      String rows = rows(count);
      Future<?> sending =
          threads.submit(() -> {
            client.send(head("Content-Length: " + rows.length() + "\r\n") + rows);
            return null;
          });
      long before = -1;
      while (before != server.store().size() || before == 0) {
        before = server.store().size();
        Thread.sleep(200);
      }
      assertThat(before).isLessThan(count);
      assertThat(client.read().body().lines()).hasSize(count);
      sending.get();
    }
  }

  @Test
  void aDisconnectedClientFreesItsSlot() throws IOException {
    for (int i = 0; i < 3 * ApiHandler.MAX_STREAMED; i++) {
      try (RawClient client = server.connect()) {
        client.send(chunkedHead() + chunk(row(i)));
        Response head = client.readHead();
        // The server limits the number of concurrent bulk requests. It responds with 503 if it has
        // not yet noticed that the earlier clients have disconnected.
        assertThat(head.status()).isIn(200, 503);
      }
    }
    Eventually.until("a slot is free", () -> admin().postRows(row(1)).status() != 503);
  }

  @Test
  void tooManyConcurrentBulkRequestsGetBusy() throws IOException {
    List<RawClient> clients = new ArrayList<>();
    try {
      for (int i = 0; i < ApiHandler.MAX_STREAMED; i++) {
        RawClient client = server.connect();
        clients.add(client);
        client.send(chunkedHead() + chunk(row(i)));
        assertThat(client.readHead().status()).isEqualTo(200);
      }
      assertThat(admin().postRows(row(1)).problem()).isEqualTo("busy");
      assertThat(admin().post("{\"longUrl\":\"https://example.org/\"}").status()).isEqualTo(201);
    } finally {
      for (RawClient client : clients) {
        client.close();
      }
    }
  }

  // Early termination

  @Test
  void aMalformedBodyEndsWithAFinal400Row() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(chunkedHead() + chunk(row(1)) + "no chunk\r\n");
      List<String> lines = new ArrayList<>();
      assertThat(client.readHead().status()).isEqualTo(200);
      for (byte[] chunk = client.chunk(); chunk.length > 0; chunk = client.chunk()) {
        new String(chunk, StandardCharsets.UTF_8).lines().forEach(lines::add);
      }
      assertThat(lines).hasSize(2);
      assertThat(JsonTree.object(lines.getLast()))
          .containsEntry("row", 2L)
          .containsEntry("status", 400L);
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  @Test
  void aStalledBodyEndsWithAFinal408Row() throws IOException {
    restartWithBodyGrace(SHORT);
    try (RawClient client = server.connect()) {
      client.send(chunkedHead() + chunk(row(1)));
      Response told = client.read();
      assertThat(told.body().lines()).hasSize(2);
      assertThat(JsonTree.object(told.body().lines().toList().getLast()))
          .containsEntry("row", 2L)
          .containsEntry("status", 408L);
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  @Test
  void aStoppingServerReportsTheFirstUnprocessedRow() throws Exception {
    restartWithBodyGrace(LONG);
    try (RawClient client = server.connect()) {
      client.send(chunkedHead() + chunk(row(1) + row(2)));
      assertThat(client.readHead().status()).isEqualTo(200);
      assertThat(client.chunk()).isNotEmpty();
      Thread drain = Thread.ofVirtual().start(() -> server.server().drain(Duration.ofSeconds(20)));
      String last = "";
      for (byte[] chunk = client.chunk(); chunk.length > 0; chunk = client.chunk()) {
        last = new String(chunk, StandardCharsets.UTF_8).strip();
      }
      assertThat(JsonTree.object(last.substring(last.lastIndexOf('\n') + 1)))
          .containsEntry("row", 3L)
          .containsEntry("status", 503L);
      assertThat(client.readToEnd()).isEmpty();
      client.hangUp();
      drain.join();
    }
  }

  // Other HTTP versions

  @Test
  void anHttp10ClientReadsUntilTheConnectionCloses() throws IOException {
    try (RawClient client = server.connect()) {
      String rows = rows(2);
      client.send(
          head("Content-Length: " + rows.length() + "\r\n").replace("HTTP/1.1", "HTTP/1.0") + rows);
      Response head = client.readHead();
      assertThat(head.one("Transfer-Encoding")).isEmpty();
      assertThat(head.one("Connection")).isEqualTo("close");
      assertThat(client.readToEnd().lines()).hasSize(2);
    }
  }

  @Test
  void http2ResultsAreSentWhileRowsAreStillArriving() throws IOException {
    try (FrameClient client = FrameClient.connect(server.address())) {
      int stream = begin(client);
      for (int i = 1; i <= 3; i++) {
        client.data(stream, row(i), i == 3);
        FrameClient.Frame frame = client.await(FrameClient.DATA);
        assertThat(JsonTree.object(frame.text())).containsEntry("row", (long) i);
      }
      FrameClient.Frame end = client.await(FrameClient.DATA);
      assertThat(end.has(FrameClient.END_STREAM)).isTrue();
      assertThat(client.answer(client.request("GET", "/none")).status()).isEqualTo(404);
    }
  }

  @Test
  void anHttp2BulkBodyMayExceedTheUsualLimit() throws IOException {
    assumeTrue(storeSavesQuickly());
    try (FrameClient client = FrameClient.connect(server.address(), INITIAL_WINDOW_SIZE, 1 << 24)) {
      client.send(FrameClient.WINDOW_UPDATE, 0, 0, new byte[] {1, 0, 0, 0});
      int stream = begin(client);
      String part = rows(100);
      int room = WINDOW;
      for (int i = 0; i < 50; i++) {
        while (room < part.length()) {
          FrameClient.Frame update = client.await(FrameClient.WINDOW_UPDATE);
          room += update.stream() == stream ? update.number(0) : 0;
        }
        client.data(stream, part, i == 49);
        room -= part.length();
      }
      assertThat(client.answer(stream).body().lines()).hasSizeLessThanOrEqualTo(5_000);
      assertThat(server.store().size()).isEqualTo(5_000);
    }
  }

  /**
   * The client's flow-control window is zero, so the server cannot send the results of the bulk
   * request, and soon stops reading rows from that stream.
   */
  @Test
  void aBlockedHttp2StreamDoesNotBlockOthers() throws Exception {
    try (FrameClient client = FrameClient.connect(server.address(), INITIAL_WINDOW_SIZE, 0)) {
      int held = begin(client);
      String part = rows(200);
      int room = WINDOW;
      int quiet = 0;
      while (quiet < 30) {
        quiet++;
        if (room >= part.length()) {
          client.data(held, part, false);
          room -= part.length();
          quiet = 0;
        } else {
          // Send a ping and read up to its reply, to collect any window updates. Pause first, or
          // the server would treat the repeated pings as a flood.
          Thread.sleep(10);
          client.send(FrameClient.PING, 0, 0, new byte[8]);
          FrameClient.Frame frame = Objects.requireNonNull(client.read());
          while (frame.type() != FrameClient.PING) {
            room +=
                frame.type() == FrameClient.WINDOW_UPDATE && frame.stream() == held
                    ? frame.number(0)
                    : 0;
            frame = Objects.requireNonNull(client.read());
          }
        }
      }
      int other =
          client.begin(
              FrameClient.END_HEADERS,
              FrameClient.block(
                  "POST", "/add", "content-type", "application/x-www-form-urlencoded"));
      client.data(other, "url=https://example.org/other", true);
      assertThat(client.head(other).status()).isEqualTo(200);
    }
  }

  @Test
  void anUnauthenticatedHttp2RequestGets401AndAStreamReset() throws IOException {
    try (FrameClient client = FrameClient.connect(server.address())) {
      int stream =
          client.begin(
              FrameClient.END_HEADERS, FrameClient.block("POST", LINKS, "content-type", ROWS));
      FrameClient.Answer answer = client.answer(stream);
      assertThat(answer.status()).isEqualTo(401);
      assertThat(client.reset(stream)).isEqualTo(FrameClient.NO_ERROR);
    }
  }

  @Test
  void aStoppingServerReportsTheFirstUnprocessedRowOverHttp2() throws Exception {
    restartWithBodyGrace(LONG);
    try (FrameClient client = FrameClient.connect(server.address())) {
      int stream = begin(client);
      client.data(stream, row(1), false);
      assertThat(JsonTree.object(client.await(FrameClient.DATA).text())).containsEntry("row", 1L);
      Thread drain = Thread.ofVirtual().start(() -> server.server().drain(Duration.ofSeconds(20)));
      FrameClient.Frame frame = Objects.requireNonNull(client.read());
      while (frame.type() != FrameClient.DATA) {
        frame = Objects.requireNonNull(client.read());
      }
      assertThat(JsonTree.object(frame.text()))
          .containsEntry("row", 2L)
          .containsEntry("status", 503L);
      client.hangUp();
      drain.join();
    }
  }

  private int begin(FrameClient client) throws IOException {
    return client.begin(
        FrameClient.END_HEADERS,
        FrameClient.block(
            "POST",
            LINKS,
            "content-type",
            ROWS,
            "authorization",
            "Bearer " + secrets.of(Scope.ADMIN)));
  }

  /** Returns whether the store can save thousands of links in a few seconds. */
  protected boolean storeSavesQuickly() {
    return true;
  }
}

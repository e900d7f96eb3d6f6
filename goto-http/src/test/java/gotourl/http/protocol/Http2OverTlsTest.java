package gotourl.http.protocol;

import static gotourl.http.fixture.ApiClient.LINKS;
import static gotourl.http.fixture.ApiClient.ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.Http2Internals;
import gotourl.http.TestTransport;
import gotourl.http.fixture.BlockedAdds;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.FrameClient.Answer;
import gotourl.http.fixture.FrameClient.Frame;
import gotourl.http.fixture.TestCertificate;
import gotourl.http.fixture.TestServer;
import gotourl.support.KnownSecrets;
import gotourl.support.LogLines;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests HTTP/2 when the server terminates TLS itself. The server must read each frame as soon as it
 * arrives, even if the frame's TLS record is short or other responses are pending.
 */
@ParameterizedClass
@EnumSource(names = {"BORINGSSL", "JDK_TLS"})
@Timeout(60)
@Tag("slow")
class Http2OverTlsTest {

  private static final String FORM = "application/x-www-form-urlencoded";

  /** The initial flow-control window of a stream and of the connection. */
  private static final int WINDOW = 65_535;

  private static final int UPDATE_WINDOWS_AFTER = 16_384;

  private final KnownSecrets secrets = new KnownSecrets();

  @Parameter TestTransport over = TestTransport.PLAIN;

  @BeforeEach
  void begin() {
    over.begin();
  }

  @AfterEach
  void end() {
    TestTransport.end();
  }

  private static FrameClient connect(TestServer server) throws IOException {
    return FrameClient.inTls(server.address(), TestCertificate.LOCALHOST.client())
        .updatingWindowsAfter(UPDATE_WINDOWS_AFTER);
  }

  private int open(FrameClient client, String method, String path, String type) throws IOException {
    String bearer = "Bearer " + secrets.of(Scope.ADMIN);
    return client.open(method, path, "authorization", bearer, "content-type", type);
  }

  private String get(FrameClient client, String path) throws IOException {
    int stream = client.request("GET", path, "authorization", "Bearer " + secrets.of(Scope.ADMIN));
    Answer answer = client.answer(stream);
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.isWhole()).isTrue();
    return answer.body();
  }

  private static String row(int number) {
    return "{\"longUrl\":\"https://example.org/%d?%s\"}\n".formatted(number, "x".repeat(900));
  }

  @Test
  void aPingIsAnsweredWhileAResponseIsPending() throws Exception {
    BlockedAdds adds = new BlockedAdds();
    try (TestServer server = new TestServer(adds.setup());
        FrameClient client = connect(server)) {
      int add = client.open("POST", "/add", "content-type", FORM);
      client.data(add, "url=https://e.example/", true);
      Runnable held = adds.take();
      client.send(FrameClient.PING, 0, 0, new byte[8]);
      Frame pong = client.await(FrameClient.PING);
      assertThat(pong.has(FrameClient.ACK)).isTrue();
      held.run();
      assertThat(client.answer(add).status()).isEqualTo(200);
    }
  }

  @Test
  void shortBodiesArriveWhileOtherResponsesArePending() throws Exception {
    BlockedAdds adds = new BlockedAdds();
    try (TestServer server = new TestServer(adds.setup());
        FrameClient client = connect(server)) {
      int first = client.open("POST", "/add", "content-type", FORM);
      client.data(first, "url=https://e.example/", true);
      Runnable held = adds.take();
      int second = client.open("POST", "/add", "content-type", FORM);
      client.data(second, "url=https://", false);
      client.data(second, "f.example/", false);
      client.data(second, "", true);
      adds.take().run();
      assertThat(client.answer(second).status()).isEqualTo(200);
      held.run();
      assertThat(client.answer(first).status()).isEqualTo(200);
    }
  }

  @Test
  void sequentialCallsOnOneConnectionAreAllAnswered() throws IOException {
    try (TestServer server = new TestServer(TestServer.Setup.USUAL, secrets);
        FrameClient client = connect(server)) {
      for (int i = 0; i < 20; i++) {
        int stream = open(client, "POST", LINKS, "application/json");
        client.data(stream, "{\"longUrl\":\"https://example.org/\"}", true);
        assertThat(client.answer(stream).status()).isEqualTo(201);
        assertThat(get(client, LINKS + "?limit=1")).contains("https://example.org/");
      }
    }
  }

  @Test
  void requestsAndResponsesMayExceedTheInitialWindows() throws IOException {
    int count = 2_000;
    try (TestServer server = new TestServer(TestServer.Setup.USUAL, secrets);
        FrameClient client = connect(server)) {
      int stream = open(client, "POST", LINKS, ROWS);
      int room = WINDOW;
      for (int i = 0; i < count; i++) {
        String row = row(i);
        while (room < row.length()) {
          Frame update = client.await(FrameClient.WINDOW_UPDATE);
          room += update.stream() == stream ? update.number(0) : 0;
        }
        client.data(stream, row, i == count - 1);
        room -= row.length();
      }
      Answer results = client.answer(stream);
      assertThat(results.isWhole()).isTrue();
      assertThat(server.store().size()).isEqualTo(count);
      List<String> export = get(client, "/-/api/v1/export").lines().toList();
      assertThat(export).hasSizeGreaterThan(count);
      assertThat(export.getLast()).contains("\"type\":\"end\"");
    }
  }

  /**
   * HTTP/2 has no half-closed connections, so a TLS close_notify means that the client has left.
   * That is a normal event, and the server must not log it as an error.
   */
  @Test
  void closingTlsWhileAResponseIsPendingLogsNothing() throws Exception {
    BlockedAdds adds = new BlockedAdds();
    try (LogLines log = LogLines.of(Http2Internals.CONNECTION_CLASS);
        TestServer server = new TestServer(adds.setup())) {
      try (FrameClient client = connect(server)) {
        int add = client.open("POST", "/add", "content-type", FORM);
        client.data(add, "url=https://e.example/", true);
        Runnable held = adds.take();
        client.endOutput();
        held.run();
        while (client.read() != null) {
          // Discard the frames that were already sent.
        }
      }
      assertThat(log.lines()).isEmpty();
    }
  }
}

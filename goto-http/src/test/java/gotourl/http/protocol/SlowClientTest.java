package gotourl.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestLimits;
import gotourl.http.fixture.TestServer;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the timeouts for slow clients. Each test shortens only the limit that it covers. */
class SlowClientTest {

  private static final Duration SHORT = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofHours(1);

  /** Leaves time for a TLS handshake. A client that has sent nothing by then gets no response. */
  private static final Duration HEADER = Duration.ofSeconds(1);

  @Test
  void anIncompleteHeaderTimesOut() throws IOException {
    try (TestServer server = server(HEADER, LONG, LONG, LONG);
        RawClient client = server.connect()) {
      client.send("GET /x HTTP/1.1\r\nHo");
      assertThat(client.read().status()).isEqualTo(408);
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  @Test
  void aTricklingHeaderStillTimesOut() throws IOException {
    try (TestServer server = server(HEADER, LONG, LONG, LONG);
        RawClient client = server.connect()) {
      Thread dripping =
          Thread.ofVirtual()
              .start(() -> {
                try {
                  client.send("GET /x HTTP/1.1\r\nX: ");
                  while (!Thread.interrupted()) {
                    client.send("x");
                    Thread.sleep(10);
                  }
                } catch (IOException | InterruptedException e) {
                  Thread.currentThread().interrupt();
                }
              });
      assertThat(client.read().status()).isEqualTo(408);
      dripping.interrupt();
    }
  }

  @Test
  void aSilentConnectionIsClosed() throws IOException {
    try (TestServer server = server(HEADER, LONG, LONG, LONG);
        RawClient client = server.connect()) {
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  @Test
  void theHeaderOfALaterRequestAlsoTimesOut() throws IOException {
    try (TestServer server = server(HEADER, LONG, LONG, LONG);
        RawClient client = server.connect()) {
      client.send(TestServer.request("GET", "/x") + "GET /y");
      assertThat(client.read().status()).isEqualTo(404);
      assertThat(client.read().status()).isEqualTo(408);
    }
  }

  @Test
  void aMissingBodyTimesOut() throws IOException {
    try (TestServer server = server(LONG, SHORT, LONG, LONG);
        RawClient client = server.connect()) {
      client.send("POST /add HTTP/1.1\r\nHost: h\r\nContent-Length: 50\r\n\r\nurl=");
      assertThat(client.read().status()).isEqualTo(408);
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  @Test
  void anIdleConnectionIsClosedWithoutAResponse() throws IOException {
    try (TestServer server = server(LONG, LONG, LONG, SHORT);
        RawClient client = server.connect()) {
      client.send(TestServer.request("GET", "/x"));
      assertThat(client.read().status()).isEqualTo(404);
      assertThat(client.readToEnd()).isEmpty();
    }
  }

  @Test
  void aClientThatNeverReadsIsDisconnected() throws Exception {
    try (TestServer server = server(LONG, LONG, SHORT, LONG);
        RawClient client = server.connect()) {
      server.link("long", "https://example.org/" + "x".repeat(8_000));
      Thread sender =
          Thread.ofVirtual()
              .start(() -> {
                try {
                  while (true) {
                    client.send(TestServer.request("GET", "/long"));
                  }
                } catch (IOException cutOff) {
                  Thread.currentThread().interrupt();
                }
              });
      assertThat(sender.join(Duration.ofSeconds(20))).isTrue();
    }
  }

  private static TestServer server(Duration header, Duration body, Duration stall, Duration idle) {
    return new TestServer(
        TestServer.Setup.USUAL.limits(TestLimits.of(header, body, stall, idle, 1_000)));
  }
}

package gotourl.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.TestTransport;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestCertificate;
import gotourl.http.fixture.TestServer;
import gotourl.http.message.ConnectionLimits;
import gotourl.support.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a stopping server answers the first request of each connection that it accepted. */
class FirstRequestTest {

  private static final Duration LONG = Duration.ofSeconds(20);
  private static final String REQUEST = TestServer.request("GET", "/x");

  @AfterEach
  void end() {
    TestTransport.end();
  }

  @Test
  void othersAreAcceptedWhileTheServerWaitsForAFirstRequest() throws Exception {
    try (TestServer server = server(Duration.ofSeconds(2));
        RawClient slow = server.connect()) {
      awaitAccepted(server);
      Thread drain = Thread.ofVirtual().start(() -> server.server().drain(LONG));
      Eventually.await(() -> server.get("/-/health/ready").status(), status -> status == 503);

      assertThat(server.get("/x").status()).isEqualTo(404);
      slow.send(REQUEST);

      assertThat(slow.read().status()).isEqualTo(404);
      slow.hangUp();
      drain.join();
    }
  }

  @Test
  void aNewConnectionOutlastsIdleOnes() throws Exception {
    try (TestServer server = server(LONG);
        RawClient slow = server.connect()) {
      Thread drain = closeIdleConnections(server);
      slow.send(REQUEST);

      assertThat(slow.read().one("Connection")).isEqualTo("close");
      slow.hangUp();
      drain.join();
    }
  }

  @Test
  void aTlsHandshakeCanStillBegin() throws Exception {
    TestTransport.JDK_TLS.begin();
    try (TestServer server = server(LONG);
        Socket socket = RawClient.connect(server.address())) {
      Thread drain = closeIdleConnections(server);
      try (RawClient slow =
          new RawClient(RawClient.tls(socket, TestCertificate.LOCALHOST.client()))) {
        slow.send(REQUEST);
        assertThat(slow.read().status()).isEqualTo(404);
      }
      drain.join();
    }
  }

  @Test
  void http2SendsGoAwayOnlyAfterTheFirstRequest() throws Exception {
    try (TestServer server = server(LONG);
        FrameClient slow = FrameClient.connect(server.address())) {
      Thread drain = closeIdleConnections(server);
      int stream = slow.request("GET", "/x");

      assertThat(slow.answer(stream).status()).isEqualTo(404);
      assertThat(slow.await(FrameClient.GOAWAY).number(0)).isEqualTo(Integer.MAX_VALUE);
      assertThat(slow.await(FrameClient.GOAWAY).number(0)).isEqualTo(stream);
      slow.hangUp();
      drain.join();
    }
  }

  /** Begins a shutdown, and returns once it has closed an idle connection on each event loop. */
  private static Thread closeIdleConnections(TestServer server) throws IOException {
    try (RawClient one = server.connect();
        RawClient other = server.connect()) {
      for (RawClient idle : new RawClient[] {one, other}) {
        idle.send(REQUEST);
        assertThat(idle.read().status()).isEqualTo(404);
      }
      Thread drain = Thread.ofVirtual().start(() -> server.server().drain(LONG));
      assertThat(one.readToEnd() + other.readToEnd()).isEmpty();
      return drain;
    }
  }

  /** Connections are accepted in order, and go to the two event loops in turn. */
  private static void awaitAccepted(TestServer server) throws IOException {
    assertThat(server.get("/x").status()).isEqualTo(404);
    assertThat(server.get("/x").status()).isEqualTo(404);
  }

  /** The listeners are closed at least {@code linger} before a shutdown's time limit. */
  private static TestServer server(Duration linger) {
    Duration brief = Duration.ofMillis(10);
    return new TestServer(
        TestServer.Setup.USUAL.limits(
            new ConnectionLimits(LONG, LONG, 500, LONG, LONG, LONG, linger, brief, brief, 100)));
  }
}

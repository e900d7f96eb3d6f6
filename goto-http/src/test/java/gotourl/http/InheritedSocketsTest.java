package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.http.fixture.NativeLibraries;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InheritedSocketsTest {

  @BeforeEach
  void requireEpoll() {
    NativeLibraries.assumeEpoll();
  }

  @Test
  void aVisitorWaitsForTheNextServerEvenIfItsFirstAttemptFails() throws IOException {
    try (TestServer first = new TestServer()) {
      first.link("go", "https://example.org/");
      Listener listener = new Listener(Listener.Kind.PLAIN, first.address());
      try (InheritedSockets sockets = first.server().keepSockets()) {
        first.server().close();
        try (RawClient visitor = first.connect()) {
          visitor.send(TestServer.request("GET", "/go"));
          first.bindAnother(listener, sockets).close();

          try (HttpServer next = first.bindAnother(listener, sockets)) {
            next.accept();
            assertThat(visitor.read().one("Location")).isEqualTo("https://example.org/");
          }
        }
      }
      assertThatThrownBy(first::connect).isInstanceOf(ConnectException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "::, 0.0.0.0, 80, true",
    "0.0.0.0, ::, 80, true",
    "::, ::, 81, false",
    "127.0.0.1, 127.0.0.1, 80, true",
    "::, 127.0.0.1, 80, false",
    "127.0.0.1, 0.0.0.0, 80, false"
  })
  void aListenerUsesOnlyASocketWithItsOwnReach(
      String socket, String listener, int port, boolean matches) throws IOException {
    assertThat(onPort80(socket).contains(address(listener, port))).isEqualTo(matches);
  }

  @Test
  void twoListenersCannotShareASocket() {
    List<Listener> listeners =
        List.of(
            new Listener(Listener.Kind.PLAIN, address("::", 80)),
            new Listener(Listener.Kind.TLS, address("::", 80)));

    assertThatThrownBy(() -> onPort80("::").requireServedBy(listeners))
        .hasMessageContaining("exactly one");
  }

  @Test
  void theSocketsOfAParentProcessAreIgnored() throws IOException {
    assertThat(InheritedSockets.of(Map.of("LISTEN_FDS", "1", "LISTEN_PID", "0")))
        .isSameAs(InheritedSockets.NONE);
  }

  private static InheritedSockets onPort80(String host) {
    return new InheritedSockets(List.of(new ListeningSocket(-1, address(host, 80))));
  }

  private static InetSocketAddress address(String host, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(host), port);
  }
}

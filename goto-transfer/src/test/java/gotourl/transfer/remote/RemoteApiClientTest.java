package gotourl.transfer.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import gotourl.support.FakeApi;
import gotourl.support.FakeApi.Fault;
import gotourl.support.FakeShlink;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RemoteApiClientTest {

  private static final String KEY = "the-key-itself";

  private final List<Duration> pauses = new ArrayList<>();
  private final List<HttpServer> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void retriesBackOffAndThenFailWithAdvice() throws IOException {
    try (FakeShlink shlink = FakeShlink.start("", KEY, 1)) {
      shlink.fail(_ -> Fault.BROKEN);

      assertThatThrownBy(() -> get(shlink.base()))
          .isInstanceOf(IOException.class)
          .hasMessage(
              "Shlink at "
                  + shlink.base()
                  + ": the server responded with status 500; gave up after 12 attempts. Run the import again when the server has recovered (links already imported are kept)");
      assertThat(shlink.asked()).hasSize(RemoteRetry.MAX_TRIES);
    }
    assertThat(pauses)
        .hasSize(RemoteRetry.MAX_TRIES - 1)
        .isSorted()
        .startsWith(Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofSeconds(2))
        .endsWith(RemoteRetry.LONGEST);
  }

  @Test
  void honorsRetryAfter() throws IOException {
    try (FakeShlink shlink = FakeShlink.start("", KEY, 1)) {
      shlink.fail(request -> request == 0 ? Fault.TOO_MANY : Fault.NONE);

      assertThat(get(shlink.base()).has("domains")).isTrue();
    }
    assertThat(pauses).containsExactly(Duration.ofSeconds(FakeApi.RETRY_AFTER_SECONDS));
  }

  @Test
  void retryAfterMayBeADateAndIsCapped() throws IOException {
    String inAnHour =
        DateTimeFormatter.RFC_1123_DATE_TIME.format(
            Instant.now().plusSeconds(3_600).atOffset(ZoneOffset.UTC));
    for (String wish : List.of(inAnHour, "3600", "99999999999999999999", "soon", "-5")) {
      URI base = answering(503, Map.of("Retry-After", wish), "");

      assertThatThrownBy(() -> get(base)).isInstanceOf(IOException.class);
    }
    assertThat(pauses.subList(0, 33)).containsOnly(RemoteRetry.MAX_GRANTED);
    assertThat(pauses.subList(33, pauses.size()))
        .hasSize(22)
        .allMatch(pause -> pause.compareTo(RemoteRetry.LONGEST) <= 0);
  }

  @Test
  void aRedirectIsNotFollowedAndItsHostIsReported() throws IOException {
    URI base = answering(301, Map.of("Location", "https://shlink.example/rest?k=" + KEY), "");

    assertThatThrownBy(() -> get(base))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "Shlink at "
                + base
                + " responded with a redirect (301); use the URL it redirects to:"
                + " https://shlink.example");
    assertThat(pauses).isEmpty();
  }

  @Test
  void gotosOwnShlinkApiIsNoSource() throws IOException {
    URI base =
        answering(200, Map.of("Content-Type", "application/json", "Goto-Adapter", "shlink"), "{}");

    assertThatThrownBy(() -> get(base)).hasMessageContaining("is a Goto server");
  }

  @Test
  void anHtmlResponseIsRejected() throws IOException {
    URI base = answering(200, Map.of("Content-Type", "text/html"), "<html>");

    assertThatThrownBy(() -> get(base))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("use the URL of the server itself, not of its web interface");
    assertThat(pauses).isEmpty();
  }

  @Test
  void a404IsNotRetried() throws IOException {
    URI base = answering(404, Map.of(), "");

    assertThatThrownBy(() -> get(base))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("has no API at this URL (404); use the server's base URL");
    assertThat(pauses).isEmpty();
  }

  @Test
  void theResponseSizeIsLimited() throws IOException {
    URI base =
        answering(
            200,
            Map.of("Content-Type", "application/json"),
            "{\"a\":\"" + "x".repeat(RemoteApiClient.MAX_ANSWER_BYTES) + "\"}");

    assertThatThrownBy(() -> get(base))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("sent a response larger than 16777216 bytes");
    assertThat(pauses).isEmpty();
  }

  @Test
  void aLongStringWithinTheLimitIsRead() throws IOException, InvalidRowException {
    String text = "x".repeat(RemoteApiClient.MAX_ANSWER_BYTES - 100);
    URI base =
        answering(200, Map.of("Content-Type", "application/json"), "{\"a\":\"" + text + "\"}");

    assertThat(get(base).text("a")).isEqualTo(text);
  }

  @Test
  void errorsAboutAResponseDoNotRevealTheApiKey() throws IOException {
    URI base =
        answering(
            200,
            Map.of("Content-Type", "application/json"),
            "{\"" + KEY + "\":1,\"" + KEY + "\":2}");

    assertThatThrownBy(() -> get(base))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("invalid JSON at character")
        .message()
        .doesNotContain(KEY);
  }

  @Test
  void aRefusedConnectionFailsImmediately() throws IOException {
    URI base;
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      base = URI.create("http://127.0.0.1:" + taken.getLocalPort());
    }

    assertThatThrownBy(() -> get(base))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("cannot connect to Shlink at " + base)
        .hasMessageEndingWith("check the URL");
    assertThat(pauses).isEmpty();
  }

  @Test
  void aResponseThatStopsMidwayIsAbandonedAndRetried() throws IOException {
    try (FakeShlink shlink = FakeShlink.start("", KEY, 1)) {
      shlink.fail(request -> request == 0 ? Fault.STALLED : Fault.NONE);
      RemoteEndpoint server =
          RemoteEndpoint.of("Shlink", shlink.base(), ShlinkSource.KEY_HEADER, KEY);
      try (RemoteApiClient api =
          new RemoteApiClient(server, Optional.empty(), pauses::add, Duration.ofMillis(500))) {
        assertThat(api.get("/rest/v3/domains").has("domains")).isTrue();
      }
      assertThat(shlink.asked()).hasSizeGreaterThan(1);
    }
  }

  @Test
  void anInterruptAbortsTheRequest() throws IOException {
    try (FakeShlink shlink = FakeShlink.start("", KEY, 1)) {
      shlink.fail(_ -> Fault.BROKEN);
      RemoteEndpoint server =
          RemoteEndpoint.of("Shlink", shlink.base(), ShlinkSource.KEY_HEADER, KEY);
      try (RemoteApiClient api =
          new RemoteApiClient(
              server,
              Optional.empty(),
              _ -> {
                throw new InterruptedException();
              })) {
        assertThatThrownBy(() -> api.get("/rest/v3/domains")).hasMessage("interrupted");
        assertThat(Thread.interrupted()).isTrue();
      }
    }
  }

  @Test
  void anInvalidServerUrlIsRefusedWithoutShowingIt() {
    assertThatThrownBy(() -> server("https://me:" + KEY + "@shlink.example", KEY))
        .hasMessage("the Shlink URL must not contain a username or password");
    assertThatThrownBy(() -> server("ftp://shlink.example", KEY))
        .hasMessage("the Shlink URL is invalid (expected https://shlink.example)");
    assertThatThrownBy(() -> server("shlink.example", KEY)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> server("https://shlink.example?a", KEY))
        .hasMessageContaining("a query (?) or a fragment (#)");
    assertThatThrownBy(() -> server("https://shlink.example#a", KEY))
        .isInstanceOf(IOException.class);
  }

  @Test
  void anApiKeyThatIsNotAValidHeaderIsRefusedWithoutShowingIt() {
    for (String key : List.of("", "a\nb", "kéy", "a\"b", "x".repeat(2_000))) {
      assertThatThrownBy(() -> server("https://shlink.example", key))
          .hasMessage(
              "the Shlink API key must be 1 to 1024 printable ASCII characters without spaces, double quotes or backslashes");
    }
  }

  @Test
  void toStringOmitsTheApiKey() throws IOException {
    assertThat(server("HTTPS://shlink.example:8443/a/b//", KEY))
        .hasToString("Shlink at https://shlink.example:8443/a/b");
  }

  private static RemoteEndpoint server(String base, String key) throws IOException {
    return RemoteEndpoint.of("Shlink", URI.create(base), ShlinkSource.KEY_HEADER, key);
  }

  private JsonMembers get(URI base) throws IOException {
    RemoteEndpoint server = RemoteEndpoint.of("Shlink", base, ShlinkSource.KEY_HEADER, KEY);
    try (RemoteApiClient api = new RemoteApiClient(server, Optional.empty(), pauses::add)) {
      return api.get("/rest/v3/domains");
    }
  }

  /** Starts a server that sends this response to every request, and returns its URL. */
  private URI answering(int status, Map<String, String> headers, String body) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    servers.add(server);
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            headers.forEach(exchange.getResponseHeaders()::add);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            if (bytes.length > 0) {
              exchange.getResponseBody().write(bytes);
            }
          }
        });
    server.start();
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }
}

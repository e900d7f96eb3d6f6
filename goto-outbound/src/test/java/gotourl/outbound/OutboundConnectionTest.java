package gotourl.outbound;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundException.Kind;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.support.LoopbackSite;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the client does on a connection, with a server that plays a script. */
class OutboundConnectionTest {

  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

  private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
  private final OutboundClient sites = LoopbackSite.client();
  private final OutboundClient service = service(ProxySelector.of(null));

  OutboundConnectionTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    sites.close();
    service.close();
    listener.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 000 x",
        "HTTP/1.1 -1 x",
        "HTTP/1.1",
        "SSH-2.0-OpenSSH",
        "HTTP/1.1 200 OK\r\n: x\r\nno colon"
      })
  void aMalformedResponseIsAnOrdinaryFailure(String head) {
    var _ = start(() -> answer(head + "\r\n\r\n"));
    assertThatThrownBy(() -> sites.send(request("/")))
        .isInstanceOf(IOException.class)
        .hasMessage("the response is not valid HTTP");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"X-Frame-Options : DENY", "X-Frame-Options\t:DENY", "X-Frame-Options:\r\n DENY"})
  void acceptsWhitespaceAroundTheColonOfAHeader(String header) throws IOException {
    for (OutboundClient client : List.of(sites, service)) {
      var _ = start(() -> answer("HTTP/1.1 200 OK\r\n" + header + "\r\n\r\n"));
      try (OutboundResponse response = client.send(request("/"))) {
        assertThat(response.header("X-Frame-Options")).contains("DENY");
      }
    }
  }

  @Test
  void aResponseWithoutABodyIsNotDecompressed() throws IOException {
    var _ = start(() -> answer("HTTP/1.1 204 No Content\r\nContent-Encoding: gzip\r\n\r\n"));
    assertThat(read(sites, request("/"))).isEmpty();
  }

  @Test
  void aRedirectToAnEmptyHostNameIsAnOrdinaryFailure() {
    var _ = start(() -> answer("HTTP/1.1 302 Found\r\nLocation: http://./\r\n\r\n"));
    assertThatThrownBy(() -> sites.get(request("/"))).hasFieldOrPropertyWithValue("kind", Kind.DNS);
  }

  @Test
  void limitsInformationalResponses() {
    var _ = start(() -> answer("HTTP/1.1 103 Early Hints\r\n\r\n".repeat(6) + OK));
    assertThatThrownBy(() -> sites.send(request("/"))).hasMessageContaining("only informational");
  }

  @Test
  void limitsTheNumberOfHeaders() {
    var _ = start(() -> answer("HTTP/1.1 200 OK\r\n" + "A: b\r\n".repeat(101) + "\r\n"));
    assertThatThrownBy(() -> sites.send(request("/")))
        .hasFieldOrPropertyWithValue("kind", Kind.TOO_LARGE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 2\r\nContent-Length: 2\r\n\r\nok",
        "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
        "Transfer-Encoding: Identity\r\n\r\nok",
        "Transfer-Encoding:\r\nContent-Length: 2\r\n\r\nok"
      })
  void ignoresARedundantLengthOrEncoding(String rest) throws IOException {
    var _ = start(() -> answer("HTTP/1.1 200 OK\r\n" + rest));
    assertThat(read(service, request("/"))).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "1\r\nContent-Length: 2"})
  void anInvalidLengthFailsOnlyTheBody(String length) throws IOException {
    var _ = start(() -> answer("HTTP/1.1 200 OK\r\nContent-Length: " + length + "\r\n\r\n"));
    try (OutboundResponse response = sites.send(request("/"))) {
      assertThat(response.status()).isEqualTo(200);
      assertThatThrownBy(response::bytes).hasMessage("the response is not valid HTTP");
    }
  }

  @Test
  void aServiceClientReusesItsConnectionAndSendsPathsVerbatim() throws Exception {
    Future<List<String>> requests = start(() -> answer(OK, OK));
    assertThat(read(service, request("/a/../b"))).isEqualTo("ok");
    assertThat(read(service, request("//c?d='"))).isEqualTo("ok");
    assertThat(requests.get()).containsExactly("GET /a/../b HTTP/1.1", "GET //c?d=' HTTP/1.1");
  }

  @Test
  void aServiceClientRepeatsOnlyAReadAfterALostConnection() throws IOException {
    var _ = start(() -> List.of(answer(""), answer(OK, ""), answer(OK)));
    assertThat(read(service, request("/"))).isEqualTo("ok");
    assertThatThrownBy(() -> read(service, request("/").withMethod("POST", Content.NONE)))
        .hasMessage("the connection was lost");
  }

  @Test
  void aServiceClientUsesTheProxyOfTheJvmForPlainHttp() throws Exception {
    Future<List<String>> requests = start(() -> answer(OK));
    var proxy = new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    try (OutboundClient proxied = service(ProxySelector.of(proxy))) {
      assertThat(read(proxied, request(URI.create("http://gone.test/a")))).isEqualTo("ok");
    }
    assertThat(requests.get()).containsExactly("GET http://gone.test/a HTTP/1.1");
  }

  @Test
  void anUploadWhoseSourceFailsDoesNotLookComplete() throws Exception {
    Future<String> received =
        start(() -> {
          try (Socket socket = listener.accept()) {
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
          }
        });
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    var source =
        new SequenceInputStream(new ByteArrayInputStream("abc".getBytes(US_ASCII)), closed);
    assertThatThrownBy(() -> service.send(request("/").withMethod("POST", Content.of(source))))
        .hasMessage("Stream closed");
    assertThat(received.get()).endsWith("\r\n3\r\nabc\r\n");
  }

  @Test
  void theResponseTimeoutCoversAStalledUpload() {
    OutboundRequest upload =
        request("/")
            .withMethod("PUT", Content.of(new byte[16 << 20]))
            .withResponseTimeout(Duration.ofMillis(200));
    assertThatThrownBy(() -> service.send(upload))
        .hasFieldOrPropertyWithValue("kind", Kind.TIMEOUT);
  }

  @Test
  void anInterruptCancelsARequest() throws Exception {
    Thread caller = Thread.currentThread();
    Future<Socket> accepted =
        start(() -> {
          Socket socket = listener.accept();
          caller.interrupt();
          return socket;
        });
    assertThatThrownBy(() -> service.send(request("/")))
        .hasFieldOrPropertyWithValue("kind", Kind.CANCELLED);
    assertThat(Thread.interrupted()).isTrue();
    accepted.get().close();
  }

  /** Answers requests on one connection, closes it, and returns their request lines. */
  private List<String> answer(String... responses) throws IOException {
    List<String> requests = new ArrayList<>();
    try (Socket socket = listener.accept()) {
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      for (String response : responses) {
        requests.add(in.lines().takeWhile(line -> !line.isEmpty()).toList().getFirst());
        socket.getOutputStream().write(response.getBytes(US_ASCII));
      }
    }
    return requests;
  }

  private static <T> Future<T> start(Callable<T> server) {
    FutureTask<T> task = new FutureTask<>(server);
    Thread.startVirtualThread(task);
    return task;
  }

  private static OutboundClient service(ProxySelector jvm) {
    return OutboundClient.forService(
        Optional.empty(), LoopbackSite::resolve, Optional.empty(), jvm);
  }

  private OutboundRequest request(String path) {
    return request(URI.create("http://site.test:" + listener.getLocalPort() + path));
  }

  private static OutboundRequest request(URI uri) {
    RequestUrl url = RequestUrl.verbatim(uri).orElseThrow();
    return new OutboundRequest(url, Map.of(), Duration.ofMinutes(1), 100, _ -> true);
  }

  private static String read(OutboundClient client, OutboundRequest request) throws IOException {
    try (OutboundResponse response = client.send(request)) {
      return new String(response.bytes(), US_ASCII);
    }
  }
}

package gotourl.cli.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.console.CommandException;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.OutboundRequest;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.server.ServerEndpoint;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnixSocketClientTest {

  private static final String OK = "HTTP/1.1 200 OK\r\nLocation: /a\r\n";
  private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";

  @TempDir Path dir;

  @ParameterizedTest
  @ValueSource(
      strings = {
        OK + "Content-Length: 3\r\n\r\nabcdef",
        CHUNKED + "2\r\nab\r\n1\r\nc\r\n0\r\n\r\n",
        OK + "\r\nabc",
        "HTTP/1.1 100 Continue\r\n\r\n" + OK + "Content-Length: 3\r\n\r\nabc"
      })
  void readsEachKindOfBody(String sent) throws Exception {
    HttpReply reply = receive(sent, client -> client.exchange(post(client)));
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.header("location")).isEqualTo("/a");
    assertThat(reply.text()).isEqualTo("abc");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        OK,
        OK + "Content-Length: 3\r\n\r\nab",
        CHUNKED + "3\r\nab",
        CHUNKED + "2\r\nab\r\n"
      })
  void reportsATruncatedResponse(String sent) {
    assertThatThrownBy(() -> receive(sent, client -> client.exchange(post(client))))
        .hasCauseInstanceOf(IOException.class)
        .hasMessageEndingWith(": the connection was lost");
  }

  @Test
  void closingABodyDoesNotReadItsRest() throws Exception {
    String sent = OK + "Content-Length: 1000\r\n\r\nab";
    Optional<HttpReply> error = receive(sent, client -> client.download(post(client), _ -> {}));
    assertThat(error).isEmpty();
  }

  @Test
  void readsAResponseThatEndsAnUploadEarly() throws Exception {
    Content large = Content.of(new byte[8 << 20]);
    HttpReply reply =
        receive(
            "HTTP/1.1 413 X\r\nContent-Length: 0\r\n\r\n",
            client -> client.exchange(client.request("/").withMethod("POST", large)));
    assertThat(reply.status()).isEqualTo(413);
  }

  /** Returns a request that the client never repeats. */
  private static OutboundRequest post(ServerClient client) throws CommandException {
    return client.request("/").withMethod("POST", Content.NONE);
  }

  private interface Exchange<T> {
    T run(ServerClient client) throws CommandException;
  }

  private <T> T receive(String response, Exchange<T> exchange) throws Exception {
    Path socket = dir.resolve("s");
    BaseUrl base = BaseUrl.parse("http://localhost");
    ServerAccess access =
        new ServerAccess(new ServerEndpoint.Socket(socket), base, Optional.empty(), "", false);
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        ServerClient client = new ServerClient(access)) {
      server.bind(UnixDomainSocketAddress.of(socket));
      FutureTask<Integer> answer =
          new FutureTask<>(() -> {
            try (SocketChannel accepted = server.accept()) {
              accepted.read(ByteBuffer.allocate(1024));
              return accepted.write(US_ASCII.encode(response));
            }
          });
      Thread.startVirtualThread(answer);
      try {
        return exchange.run(client);
      } finally {
        answer.get();
      }
    }
  }
}

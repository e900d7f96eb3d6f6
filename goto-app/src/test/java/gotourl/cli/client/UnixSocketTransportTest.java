package gotourl.cli.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnixSocketTransportTest {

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
    HttpTransport.Response response = receive(sent);
    try (InputStream body = response.body()) {
      assertThat(response.status()).isEqualTo(200);
      assertThat(response.headers().firstValue("location")).contains("/a");
      assertThat(body).hasContent("abc");
    }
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
    assertThatThrownBy(
            () -> {
              try (InputStream body = receive(sent).body()) {
                body.readAllBytes();
              }
            })
        .isInstanceOf(IOException.class)
        .hasMessage("the connection was lost");
  }

  @Test
  void closingABodyDoesNotReadItsRest() throws Exception {
    receive(OK + "Content-Length: 1000\r\n\r\nab").body().close();
  }

  private HttpTransport.Response receive(String response) throws Exception {
    Path socket = dir.resolve("s");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(socket));
      FutureTask<Integer> answer =
          new FutureTask<>(() -> {
            try (SocketChannel client = server.accept()) {
              client.read(ByteBuffer.allocate(1024));
              return client.write(US_ASCII.encode(response));
            }
          });
      Thread.startVirtualThread(answer);
      try {
        return new UnixSocketTransport(socket)
            .send(HttpRequest.newBuilder(URI.create("http://localhost/")).build());
      } finally {
        answer.get();
      }
    }
  }
}

package gotourl.outbound;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.url.RequestUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Http1ExchangeTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 000 x",
        "HTTP/1.1 -1 x",
        "HTTP/1.1",
        "SSH-2.0-OpenSSH",
        "HTTP/1.1 200 OK\r\n: x\r\nno colon"
      })
  void aMalformedResponseIsAnOrdinaryFailure(String head) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket listener = new ServerSocket(0, 1, loopback);
        Socket client = new Socket(loopback, listener.getLocalPort());
        Socket site = listener.accept()) {
      site.getOutputStream().write((head + "\r\n\r\n").getBytes(US_ASCII));
      site.shutdownOutput();
      RequestUrl url = RequestUrl.parse("http://site.test/").orElseThrow();
      assertThatThrownBy(() -> Http1Exchange.send(client, "GET", url, Map.of(), new byte[0]))
          .isInstanceOf(IOException.class);
    }
  }
}

package gotourl.http.handler;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.StandardResponses;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import gotourl.link.Domains;
import gotourl.link.ShortUrls;
import gotourl.link.domain.Fallbacks;
import gotourl.qr.Scanner;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QrImagesTest {

  private final TestServer server = new TestServer();

  @AfterEach
  void close() {
    server.close();
  }

  private byte[] image(String host, String file) throws IOException {
    try (RawClient client = server.connect()) {
      client.send("GET /-/qr/%s HTTP/1.0\r\nHost: %s\r\n\r\n".formatted(file, host));
      assertThat(client.read(true).status()).isEqualTo(200);
      return client.readToEnd().getBytes(StandardCharsets.ISO_8859_1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "goto.example,  docs.png,        http://goto.example/docs",
    "goto.example,  docs.svg,        http://goto.example/docs",
    "goto.example,  a/%C3%BC.png,    http://goto.example/a/%C3%BC",
    "goto.example,  logo.svg.png,    http://goto.example/logo.svg",
    "shop.example,  docs.png,        http://shop.example/docs",
    "other.example, docs.png,        http://goto.example/docs"
  })
  void anImageHasTheShortUrlOnAConfiguredDomain(String host, String file, String url)
      throws Exception {
    var _ =
        server
            .store()
            .domains()
            .create("shop.example", false, Fallbacks.NONE)
            .toCompletableFuture()
            .join();
    assertThat(Scanner.readFile(file, image(host, file))).isEqualTo(url);
  }

  @Test
  void theSizeAndTheMarkerOfScansCanBeChosen() throws IOException {
    byte[] png = image("h", "docs.png?size=1024&track=true");
    assertThat(Scanner.image(png).getWidth()).isEqualTo(1_024);
    assertThat(Scanner.read(png)).isEqualTo("http://goto.example/docs?qr=1");
  }

  @Test
  void anImageIsCacheableAndDoesNotShowWhetherItsLinkExists() throws IOException {
    RawClient.Response before = server.get("/-/qr/docs.svg");
    assertThat(before.one("Cache-Control")).isEqualTo("public, max-age=86400");
    server.link("docs", "https://example.org/");
    assertThat(server.get("/-/qr/docs.svg", "If-None-Match: " + before.one("ETag")).status())
        .isEqualTo(304);
  }

  @ParameterizedTest
  @CsvSource({"GET, \"old\", 200", "HEAD, \"old\", 200", "GET, *, 304"})
  void anyPageMayFetchAnImage(String method, String known, int status) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(TestServer.request(method, "/-/qr/docs.svg", "If-None-Match: " + known));
      RawClient.Response response = client.readHead();
      assertThat(response.status()).isEqualTo(status);
      assertThat(response.all("Access-Control-Allow-Origin")).containsExactly("*");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "docs,                     404, .png or .svg",
    "docs.gif,                 404, .png or .svg",
    ".png,                     404, must not be empty",
    "a%3Fb.png,                404, may only contain",
    "docs.png?size=1025,       400, from 64 to 1024",
    "docs.png?size=,           400, from 64 to 1024",
    "docs.png?size=64&size=64, 400, once each",
    "docs.png?track=yes,       400, true or false",
    "docs.png?color=f00,       400, Only size and track",
    "docs.png?size=%FF,        400, UTF-8"
  })
  void anInvalidRequestIsToldWhy(String file, int status, String reason) throws IOException {
    RawClient.Response response = server.get("/-/qr/" + file);
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.body()).contains(reason);
  }

  @Test
  void aLongCodeNeedsEnoughPixels() throws IOException {
    assertThat(server.get("/-/qr/" + "x".repeat(255) + ".png?size=64").body())
        .contains("size must be at least");
  }

  @Test
  void aFloodWaitsOffTheEventLoopUntilTheQueueIsFull() {
    Domains domains = server.store().domains();
    Request request =
        Request.of(
            HttpMethod.GET,
            "/-/qr/a.png",
            new DefaultHttpHeaders(),
            "HTTP/1.1",
            Peer.of(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                false,
                TrustedProxies.NONE));
    List<Runnable> queue = new ArrayList<>();
    QrImages images = new QrImages(new ShortUrls(TestServer.BASE, domains), queue::add);
    Supplier<HandlerResult> load =
        () -> images.answer(request, "-/qr/a.png", domains.current().ofDefault().domain());

    List<HandlerResult> results = Stream.generate(load).limit(513).toList();
    assertThat(queue).hasSize(512);
    assertThat(results.getLast()).isSameAs(StandardResponses.BUSY);

    ((HandlerResult.Later<?>) results.getFirst()).cancel().run();
    queue.removeFirst().run();
    queue.removeFirst().run();
    assertThat(Stream.generate(load).limit(3))
        .as("after a canceled image and a finished one")
        .containsOnlyOnce(StandardResponses.BUSY);
  }
}

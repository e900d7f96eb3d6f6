package gotourl.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.support.LogLines;
import gotourl.support.LoopbackSite;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests requests through a proxy on loopback, which connects every tunnel to the test's own site.
 */
class ProxyTunnelTest {

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private final SSLContext tls = SSLContext.getInstance("TLS");
  private final ServerSocket proxy = new ServerSocket(0, 0, LOOPBACK);
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final LoopbackSite site;
  private final OutboundClient client;

  ProxyTunnelTest() throws Exception {
    X509Bundle certificate =
        new CertificateBuilder()
            .subject("CN=gone.test")
            .addSanDnsName("gone.test")
            .addSanDnsName("inner.test")
            .addSanDnsName("intranet.test")
            .addSanIpAddress("127.0.0.1")
            .setIsCertificateAuthority(true)
            .ecp256()
            .buildSelfSigned();
    tls.init(
        certificate.toKeyManagerFactory().getKeyManagers(),
        certificate.toTrustManagerFactory().getTrustManagers(),
        null);
    site =
        new LoopbackSite(
            "127.0.0.1",
            () -> {
              HttpsServer server = HttpsServer.create();
              server.setHttpsConfigurator(new HttpsConfigurator(tls));
              return server;
            });
    site.on("/", LoopbackSite.status(204));
    client = LoopbackSite.client(tls);
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    proxy.close();
    site.close();
  }

  /**
   * Answers one CONNECT request with this status, in the background. The result of the background
   * task is ignored, because any failure also makes the client's request fail.
   */
  private void answerWith(int status) {
    start(() -> {
      try (Socket front = proxy.accept();
          Socket back = new Socket(LOOPBACK, URI.create(site.url("/")).getPort())) {
        new BufferedReader(new InputStreamReader(front.getInputStream(), ISO_8859_1))
            .lines()
            .takeWhile(line -> !line.isEmpty())
            .forEach(received::add);
        front.getOutputStream().write(("HTTP/1.1 " + status + " X\r\n\r\n").getBytes(ISO_8859_1));
        start(() -> back.getInputStream().transferTo(front.getOutputStream()));
        return front.getInputStream().transferTo(back.getOutputStream());
      }
    });
  }

  private static void start(Callable<Long> task) {
    Thread.startVirtualThread(new FutureTask<>(task));
  }

  private String siteAt(String host) {
    return "https://" + host + ":" + URI.create(site.url("/")).getPort() + "/";
  }

  private HttpProxy settings() {
    String address = "http://ada:hunter2@proxy.test:" + proxy.getLocalPort();
    return HttpProxy.of(Map.of("HTTPS_PROXY", address), new Properties()).orElseThrow();
  }

  private OutboundClient service() {
    return OutboundClient.forService(
        Optional.of(tls), LoopbackSite::resolve, Optional.of(settings()), ProxySelector.of(null));
  }

  private static int post(OutboundClient service, String url) throws IOException {
    var request =
        new OutboundRequest(
            RequestUrl.parse(url).orElseThrow(), Map.of(), Duration.ofMinutes(1), 100, _ -> true);
    try (OutboundResponse response = service.send(request.withMethod("POST", Content.of("body")))) {
      return response.status();
    }
  }

  private int get(String url, boolean checksNames) throws IOException {
    var request =
        new OutboundRequest(
            RequestUrl.parse(url).orElseThrow(), Map.of(), Duration.ofMinutes(1), 100, _ -> true);
    try (OutboundResponse response = client.through(settings(), checksNames).get(request)) {
      return response.status();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyTheProxyResolvesTheNameAndGetsTheCredentials(boolean checksNames) throws IOException {
    answerWith(200);
    assertThat(get("https://gone.test/", checksNames)).isEqualTo(204);
    assertThat(received)
        .containsExactly(
            "CONNECT gone.test:443 HTTP/1.1",
            "Host: gone.test:443",
            "Proxy-Authorization: Basic YWRhOmh1bnRlcjI=");
    assertThat(site.requests().getFirst().headers().getFirst("Proxy-Authorization")).isNull();
  }

  @Test
  void theCertificateMustMatchTheHostBehindTheProxy() {
    answerWith(200);
    assertThatThrownBy(() -> get(siteAt("other.test"), false))
        .hasFieldOrPropertyWithValue("kind", OutboundException.Kind.TLS);
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 407})
  void aRefusalNamesTheProxyAndTheStatusButNotThePassword(int status) {
    answerWith(status);
    assertThatThrownBy(() -> get("https://gone.test/", false))
        .hasMessageContainingAll("the proxy http://proxy.test:", "status " + status, "NO_PROXY")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void anIntranetHostThatTheProxyRefusesIsReachedDirectlyWithAWarning() throws IOException {
    answerWith(403);
    try (LogLines log = LogLines.of(Connector.class)) {
      assertThat(get(siteAt("intranet.test"), false)).isEqualTo(204);
      assertThat(log.lines()).singleElement().asString().contains("status 403", "NO_PROXY");
    }
  }

  @Test
  void thePolicyAppliesToRedirectsThroughTheProxyUnlessNamesAreLeftToIt() throws IOException {
    site.on("/moved", LoopbackSite.status(302, "Location", "https://inner.test/"));
    answerWith(200);
    answerWith(200);
    assertThatThrownBy(() -> get("https://gone.test/moved", true))
        .hasMessageContaining("inner.test has no public IP address");
    assertThat(get("https://inner.test/", false)).isEqualTo(204);
  }

  @Test
  void aServiceClientSendsItsRequestOnceThroughTheProxy() throws Exception {
    answerWith(200);
    try (OutboundClient service = service()) {
      assertThat(post(service, "https://gone.test/")).isEqualTo(204);
    }
    assertThat(received)
        .filteredOn("Proxy-Authorization: Basic YWRhOmh1bnRlcjI="::equals)
        .hasSize(1);
    assertThat(site.requests())
        .singleElement()
        .satisfies(
            request -> assertThat(request.headers().getFirst("Proxy-Authorization")).isNull());
  }

  @Test
  void aServiceClientReachesLoopbackDirectly() throws Exception {
    answerWith(403);
    try (OutboundClient service = service()) {
      assertThat(post(service, siteAt("127.0.0.1"))).isEqualTo(204);
    }
    assertThat(received).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HTTP/1.1 407 X\r\n\r\n", "HTTP/1.1 200 OK\r\n\r\n"})
  void aServiceClientConnectsDirectlyIfTheProxyOrItsTunnelFails(String response)
      throws IOException {
    start(() -> {
      try (Socket front = proxy.accept()) {
        front.getOutputStream().write(response.getBytes(ISO_8859_1));
        front.shutdownOutput();
        return front.getInputStream().transferTo(OutputStream.nullOutputStream());
      }
    });
    site.on("/", LoopbackSite.status(204, "Connection", "close"));
    try (OutboundClient service = service();
        LogLines log = LogLines.of(Connector.class)) {
      assertThat(post(service, siteAt("intranet.test"))).isEqualTo(204);
      assertThat(post(service, siteAt("intranet.test"))).isEqualTo(204);
      assertThat(log.lines()).singleElement().asString().contains("connecting directly");
    }
  }

  @Test
  void aServiceClientNeverBypassesAProxyThatHasWorked() throws IOException {
    site.on("/", LoopbackSite.status(204, "Connection", "close"));
    try (OutboundClient service = service()) {
      answerWith(200);
      assertThat(post(service, siteAt("intranet.test"))).isEqualTo(204);
      answerWith(503);
      assertThatThrownBy(() -> post(service, siteAt("intranet.test"))).hasMessageContaining("503");
    }
    assertThat(site.requests()).hasSize(1);
  }

  @Test
  void onlyAHostWithoutPublicAddressesCountsAsTheIntranet() {
    InetAddress inner = InetAddress.ofLiteral("10.0.0.1");
    assertThat(Connector.isIntranet(List.of(inner))).isTrue();
    assertThat(Connector.isIntranet(List.of(inner, InetAddress.ofLiteral("93.184.216.34"))))
        .isFalse();
    assertThat(Connector.isIntranet(List.of())).isFalse();
  }
}

package gotourl.outbound;

import static gotourl.support.LoopbackSite.gzip;
import static gotourl.support.LoopbackSite.html;
import static gotourl.support.LoopbackSite.respond;
import static gotourl.support.LoopbackSite.status;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import gotourl.link.url.RequestUrl;
import gotourl.outbound.OutboundException.Kind;
import gotourl.outbound.OutboundRequest.Content;
import gotourl.support.LoopbackSite;
import gotourl.visitor.AddressBlock;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * Tests the outbound HTTP client. Every destination is a loopback server that the test has started.
 */
class OutboundClientTest {

  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final int MAX_BYTES = 2_000;

  private final LoopbackSite site = new LoopbackSite();
  private final OutboundClient client = LoopbackSite.client();

  @AfterEach
  void close() {
    client.close();
    site.close();
  }

  @Test
  void postsABodyWithHeadersAndDoesNotFollowARedirect() throws IOException {
    site.on(
        "/hook",
        exchange -> {
          String sent =
              exchange.getRequestMethod()
                  + " "
                  + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          respond(307, sent.getBytes(UTF_8), "Location", "/other").handle(exchange);
        });
    RequestUrl url = RequestUrl.parse(site.url("/hook")).orElseThrow();
    var request =
        new OutboundRequest(url, Map.of("Authorization", "Bearer x"), LONG, MAX_BYTES, _ -> true);

    try (OutboundResponse response = client.send(request.withMethod("POST", Content.of("grüße")));
        InputStream body = response.body()) {
      assertThat(response.status()).isEqualTo(307);
      assertThat(new String(body.readAllBytes(), UTF_8)).isEqualTo("POST grüße");
    }
    assertThat(site.requests().getFirst().headers().getFirst("Authorization"))
        .isEqualTo("Bearer x");
    assertThat(site.takeTargets()).containsExactly("/hook");
  }

  @Test
  void followsRedirectsWithoutCookiesOrCredentials() throws IOException {
    site.on("/a", status(302, "Location", "b?x=1#f", "Set-Cookie", "id=1"));
    String utf8 = new String("/ü".getBytes(UTF_8), ISO_8859_1);
    site.on("/b", status(308, "Location", site.url("me:pw@other.test", utf8)));
    site.on("/%C3%BC", respond(200, gzip("hello".getBytes(UTF_8)), "Content-Encoding", "gzip"));

    assertThat(read(client, site.url("me:pw@site.test", "/a"), LONG)).isEqualTo("hello");
    assertThat(site.requests())
        .allSatisfy(request -> {
          assertThat(request.headers())
              .containsOnlyKeys("Host", "User-agent", "Accept-encoding", "Connection");
          assertThat(request.headers().getFirst("User-Agent")).isEqualTo("Goto/test");
        });
    assertThat(site.takeTargets()).containsExactly("/a", "/b?x=1", "/%C3%BC");
  }

  @Test
  void checksTheAddressAtEveryHop() throws IOException {
    assumeSecondLoopbackAddress();
    try (LoopbackSite inner = new LoopbackSite("127.0.0.2", HttpServer::create)) {
      for (String host : List.of("inner.test", "127.0.0.2", "0x7f.2", "[::ffff:127.0.0.2]")) {
        site.on("/", status(302, "Location", inner.url(host, "/")));
        assertThat(failure(inner.url(host, "/"), LONG)).isEqualTo(Kind.REFUSED);
        assertThat(failure(site.url("/"), LONG)).isEqualTo(Kind.REFUSED);
      }
      assertThat(inner.requests()).isEmpty();
    }
  }

  @Test
  void connectsOnlyToAnAddressThatItHasChecked() throws Exception {
    assumeSecondLoopbackAddress();
    try (ServerSocket inner = new ServerSocket()) {
      int port = RequestUrl.parse(site.url("/")).orElseThrow().port();
      inner.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), port));
      AtomicInteger lookups = new AtomicInteger();
      OutboundClient.Resolver changing =
          _ ->
              lookups.getAndIncrement() == 0
                  ? List.of(inner.getInetAddress(), InetAddress.ofLiteral("127.0.0.1"))
                  : List.of(inner.getInetAddress());
      site.on("/", html("outer"));
      try (OutboundClient other = client(changing)) {
        assertThat(read(other, site.url("/"), LONG)).isEqualTo("outer");
        assertThat(failure(other, site.url("/"), LONG)).isEqualTo(Kind.REFUSED);
      }
    }
  }

  @Test
  void limitsRedirectsAndTheirSchemes() {
    site.on("/loop", status(301, "Location", "/loop"));
    assertThat(failure(site.url("/loop"), LONG)).isEqualTo(Kind.REDIRECTS);
    assertThat(site.requests()).hasSize(OutboundClient.MAX_REDIRECTS + 1);
    site.on("/app", status(302, "Location", "myapp://open"));
    assertThat(failure(site.url("/app"), LONG)).isEqualTo(Kind.REFUSED);
  }

  @Test
  void limitsTheSizeOfBodiesAndHeaders() throws IOException {
    site.on("/fits", respond(200, new byte[MAX_BYTES]));
    assertThat(read(client, site.url("/fits"), LONG)).hasSize(MAX_BYTES);
    site.on("/plain", respond(200, new byte[MAX_BYTES + 1]));
    site.on("/packed", respond(200, gzip(new byte[MAX_BYTES + 1]), "Content-Encoding", "gzip"));
    site.on("/header", status(200, "X-Long", "x".repeat(20_000)));
    for (String path : List.of("/plain", "/packed", "/header")) {
      assertThat(failure(site.url(path), LONG)).as(path).isEqualTo(Kind.TOO_LARGE);
    }
  }

  @Test
  void theTimeLimitCoversASlowBodyAndASlowLookup() throws Exception {
    site.on(
        "/drip",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          while (true) {
            exchange.getResponseBody().write('x');
            exchange.getResponseBody().flush();
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
          }
        });
    assertThat(failure(site.url("/drip"), SHORT)).isEqualTo(Kind.TIMEOUT);

    site.on("/stall", _ -> LockSupport.parkNanos(LONG.toNanos()));
    assertThat(affectsBrowsers(client, site.url("/stall"), SHORT)).isFalse();

    CompletableFuture<List<InetAddress>> lookup = new CompletableFuture<>();
    try (OutboundClient other = client(_ -> lookup.join())) {
      assertThat(failure(other, site.url("/"), SHORT)).isEqualTo(Kind.TIMEOUT);
    } finally {
      lookup.complete(List.of());
    }
  }

  @Test
  void closingCancelsRunningAndLaterRequests() {
    site.on("/", _ -> client.close());
    assertThat(failure(site.url("/"), LONG)).isEqualTo(Kind.CANCELLED);
    assertThat(failure(site.url("/later"), LONG)).isEqualTo(Kind.CANCELLED);
    assertThat(site.takeTargets()).containsExactly("/");
  }

  @Test
  void classifiesNetworkFailures() {
    assertThat(failure(site.url("gone.test", "/"), LONG)).isEqualTo(Kind.DNS);
    site.on("/hang-up", _ -> {});
    assertThat(failure(site.url("/hang-up"), LONG)).isEqualTo(Kind.CONNECTION);
    site.on("/not-gzip", respond(200, new byte[20], "Content-Encoding", "gzip"));
    assertThat(failure(site.url("/not-gzip"), LONG)).isEqualTo(Kind.CONNECTION);
  }

  @Test
  void verifiesTheCertificateAndItsHostName() throws Exception {
    X509Bundle certificate =
        new CertificateBuilder()
            .subject("CN=site.test")
            .addSanDnsName("site.test")
            .setIsCertificateAuthority(true)
            .ecp256()
            .buildSelfSigned();
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        certificate.toKeyManagerFactory().getKeyManagers(),
        certificate.toTrustManagerFactory().getTrustManagers(),
        null);
    try (LoopbackSite secure = secureSite(tls);
        OutboundClient trusting = LoopbackSite.client(tls)) {
      secure.on("/", html("secure"));
      String url = secure.url("/").replace("http:", "https:");
      OutboundClient fixed =
          trusting.connectingTo("127.0.0.1", RequestUrl.parse(url).orElseThrow().port());
      assertThat(read(fixed, "https://site.test/", LONG)).isEqualTo("secure");
      assertThat(secure.requests().getFirst().headers().getFirst("Host")).isEqualTo("site.test");
      assertThatThrownBy(() -> read(fixed, "https://other.test/", LONG))
          .hasCauseInstanceOf(SSLException.class);
      assertThat(read(trusting, url, LONG)).isEqualTo("secure");
      assertThat(failure(trusting, url.replace("site.", "other."), LONG)).isEqualTo(Kind.TLS);
      assertThat(affectsBrowsers(trusting, url.replace("site.", "other."), LONG)).isTrue();
      assertThat(failure(url, LONG)).isEqualTo(Kind.TLS);
      assertThatThrownBy(() -> read(client, url, LONG)).hasMessageContaining("SSL_CERT_FILE");
    }
  }

  @Test
  void aRefusedConnectionAndAnExpiredCertificateAffectBrowsersButAMissingIntermediateDoesNot()
      throws Exception {
    CertificateBuilder authority =
        new CertificateBuilder().setIsCertificateAuthority(true).ecp256();
    X509Bundle root = authority.subject("CN=root").buildSelfSigned();
    X509Bundle intermediate = authority.subject("CN=intermediate").buildIssuedBy(root);
    CertificateBuilder leaf =
        new CertificateBuilder().subject("CN=site.test").addSanDnsName("site.test").ecp256();
    assertThat(affectsBrowsers(leaf.buildIssuedBy(intermediate), root)).isFalse();
    leaf.notBefore(Instant.EPOCH).notAfter(Instant.EPOCH.plusSeconds(60));
    assertThat(affectsBrowsers(leaf.buildIssuedBy(root), root)).isTrue();

    try (Socket notListening = new Socket()) {
      InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
      notListening.bind(new InetSocketAddress(loopback, 0));
      // The test needs a port that refuses connections. macOS does not refuse connections to a port
      // that is only bound, so the socket is also connected to the test site.
      int sitePort = RequestUrl.parse(site.url("/")).orElseThrow().port();
      notListening.connect(new InetSocketAddress(loopback, sitePort));
      assertThat(affectsBrowsers(client, "http://site.test:" + notListening.getLocalPort(), LONG))
          .isTrue();
    }
  }

  /**
   * Requests a site that sends its certificate without intermediate certificates. The request must
   * fail. Returns whether the client reports that the failure also affects browsers.
   */
  private static boolean affectsBrowsers(X509Bundle leaf, X509Bundle root) throws Exception {
    X509Certificate[] chain = {leaf.getCertificate()};
    X509Bundle sent =
        X509Bundle.fromCertificatePath(chain, root.getCertificate(), leaf.getKeyPair());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        sent.toKeyManagerFactory().getKeyManagers(),
        root.toTrustManagerFactory().getTrustManagers(),
        null);
    try (LoopbackSite secure = secureSite(tls);
        OutboundClient trusting = LoopbackSite.client(tls)) {
      return affectsBrowsers(trusting, secure.url("/").replace("http:", "https:"), LONG);
    }
  }

  private static boolean affectsBrowsers(OutboundClient client, String url, Duration timeout) {
    return catchThrowableOfType(OutboundException.class, () -> read(client, url, timeout))
        .affectsBrowsers();
  }

  /** Skips the test on a system such as macOS, where only 127.0.0.1 can be bound by default. */
  private static void assumeSecondLoopbackAddress() throws IOException {
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), 0));
    } catch (BindException e) {
      Assumptions.abort("this system cannot bind 127.0.0.2: " + e.getMessage());
    }
  }

  private static LoopbackSite secureSite(SSLContext tls) {
    return new LoopbackSite(
        "127.0.0.1",
        () -> {
          HttpsServer server = HttpsServer.create();
          server.setHttpsConfigurator(new HttpsConfigurator(tls));
          return server;
        });
  }

  private static OutboundClient client(OutboundClient.Resolver resolver)
      throws NoSuchAlgorithmException {
    AddressPolicy policy = new AddressPolicy(List.of(AddressBlock.parse("127.0.0.1")));
    return new OutboundClient(policy, resolver, SSLContext.getDefault(), "Goto/test");
  }

  private Kind failure(String url, Duration timeout) {
    return failure(client, url, timeout);
  }

  private static Kind failure(OutboundClient client, String url, Duration timeout) {
    return catchThrowableOfType(OutboundException.class, () -> read(client, url, timeout)).kind();
  }

  private static String read(OutboundClient client, String url, Duration timeout)
      throws IOException {
    RequestUrl parsed = RequestUrl.parse(url).orElseThrow();
    try (OutboundResponse response =
            client.get(new OutboundRequest(parsed, Map.of(), timeout, MAX_BYTES, _ -> true));
        InputStream body = response.body()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }
}

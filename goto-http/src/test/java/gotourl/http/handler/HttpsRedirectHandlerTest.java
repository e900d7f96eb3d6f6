package gotourl.http.handler;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.Listener;
import gotourl.http.Listener.Kind;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestAccounts;
import gotourl.http.fixture.TestServer;
import gotourl.http.message.Form;
import gotourl.link.domain.Fallbacks;
import gotourl.link.url.BaseUrl;
import gotourl.support.LogLines;
import gotourl.support.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the HTTPS redirect listener always redirects to the configured host. */
class HttpsRedirectHandlerTest {

  private final TestServer server = server(BaseUrl.parse("go.example"));

  @AfterEach
  void close() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "/go, /go",
    "/, /",
    "/go?a=b&c=%20d, /go?a=b&c=%20d",
    "/go?qr=1, /go?qr=1",
    "/go?, /go",
    "//evil.example/x, //evil.example/x",
    "/\\evil.example, /%5Cevil.example",
    "/@evil.example, /@evil.example",
    "/a#b, /a%23b",
    "/a%0d%0aX:%20y, /a%0d%0aX:%20y",
    "/100%, /100%",
    "/go?//evil?#<>, /go?//evil?%23%3C%3E",
    "/gr\u00c3\u00bc\u00c3\u009fe, /gr%C3%BC%C3%9Fe",
    "http://evil.example/go, /go",
    "HTTPS://evil.example, /",
    "http://evil.example?x, /?x",
    "http://evil.example\\@y/go, /go",
    "/.., /.."
  })
  void redirectsToTheSamePathOnTheConfiguredHost(String target, String path) throws IOException {
    for (String method : List.of("GET", "HEAD")) {
      Response response =
          server.exchange(TestServer.request(method, target, "X-Forwarded-Host: evil"));
      assertThat(response.status()).isEqualTo(301);
      assertThat(response.one("Location")).isEqualTo("https://go.example" + path);
      assertThat(response.one("Content-Length")).isEqualTo("0");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/s/go?a=b", "/s/s/go", "/shop"})
  void keepsThePathOnAServerWithABasePath(String path) throws IOException {
    try (TestServer other = server(BaseUrl.parse("go.example/s"))) {
      assertThat(other.get(path).one("Location")).isEqualTo("https://go.example" + path);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS", "PATCH", "TRACE"})
  void otherMethodsGet405WithTheHttpsUrl(String method) throws IOException {
    Response response = server.exchange(TestServer.request(method, "/add"));
    assertThat(response.status()).isEqualTo(405);
    assertThat(response.one("Allow")).isEqualTo("GET, HEAD");
    assertThat(response.body()).contains("https://go.example");
    assertThat(response.all("Location")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PLAIN,    127.0.0.1, https,         302",
    "TO_HTTPS, 127.0.0.1, https,         302",
    "TO_HTTPS, 127.0.0.1, 'http, HTTPS', 302",
    "TO_HTTPS, 127.0.0.1, 'https, http', 301",
    "TO_HTTPS, 127.0.0.1, '',            301",
    "TO_HTTPS, 10.0.0.1,  https,         301"
  })
  void aRequestThatATrustedProxyReportsAsHttpsIsServed(
      Kind kind, String trusted, String protocol, int status) throws IOException {
    String header = "X-Forwarded-Proto: " + protocol;
    try (TestServer other = new TestServer(setup(kind, TestServer.BASE).proxies(trusted))) {
      other.link("go", "https://example.org/");
      assertThat(other.get("/go", header).status()).isEqualTo(status);
      String form = TestServer.post("/add", Form.URL_ENCODED, "url=e.example&code=new", header);
      assertThat(other.exchange(form).status()).isEqualTo(status == 302 ? 200 : 405);
      assertThat(other.get("/new", header).status()).isEqualTo(status);
    }
  }

  @Test
  void theApiWorksThroughATrustedProxy() throws IOException {
    try (TestAccounts accounts = new TestAccounts()) {
      accounts.restart(TestAccounts.SETUP.listening(listening(Kind.TO_HTTPS, TestServer.BASE)));
      TestAccounts.Caller admin = accounts.admin().with("X-Forwarded-Proto: https");
      assertThat(admin.post("links", "{'longUrl': 'https://e.example/'}").status()).isEqualTo(201);
      assertThat(admin.page("/-/api/v1/export").body()).contains("https://e.example/");
    }
  }

  @Test
  void theRedirectPortAcceptsNoUserHeader() throws IOException {
    try (TestAccounts accounts = new TestAccounts()) {
      accounts.restart(TestAccounts.SETUP.listening(listening(Kind.TO_HTTPS, TestServer.BASE)));

      assertThat(
              accounts
                  .server()
                  .get(
                      "/-/api/v1/links",
                      "X-Forwarded-Proto: https",
                      "Remote-User: ada",
                      "Sec-Fetch-Site: same-origin")
                  .status())
          .isEqualTo(401);
    }
  }

  @Test
  void aRedirectThatMayLoopIsLoggedOnceAndNotCached() throws IOException {
    try (LogLines log = LogLines.of(HttpsRedirectHandler.class)) {
      assertThat(server.get("/go").one("Cache-Control")).isEqualTo("max-age=3600");
      assertThat(log.lines()).isEmpty();
      for (int i = 0; i < 2; i++) {
        assertThat(server.get("/go", "X-Forwarded-Proto: https").one("Cache-Control"))
            .isEqualTo("no-store");
      }
      assertThat(log.lines()).singleElement().asString().contains("-trust-proxy");
    }
  }

  @Test
  void malformedRequestsAreRefusedAsUsual() throws IOException {
    assertThat(server.exchange("GET /go HTTP/1.1\r\n\r\n").status()).isEqualTo(400);
    assertThat(server.exchange("GET /go HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n").status())
        .isEqualTo(400);
    assertThat(server.get("/" + "x".repeat(9_000)).status()).isEqualTo(414);
  }

  @Test
  void aConfiguredHttpsHostKeepsItsPortAndIsAscii() throws IOException {
    try (TestServer other = server(BaseUrl.parse("https://Bücher.example:8443"))) {
      assertThat(other.get("/go").one("Location"))
          .isEqualTo("https://xn--bcher-kva.example:8443/go");
    }
  }

  @Test
  void aDomainRedirectsToItsOwnHttpsUrl() throws IOException {
    server.store().domains().create("d.example", false, Fallbacks.NONE);
    String head = " HTTP/1.1\r\nHost: D.example.:80\r\n\r\n";
    assertThat(server.exchange("GET /go?x" + head).one("Location"))
        .isEqualTo("https://d.example/go?x");
    assertThat(server.exchange("POST /go" + head).body()).contains("https://d.example.");
    assertThat(server.exchange("GET http://go.example/go" + head).status()).isEqualTo(400);
    assertThat(server.get("/go").one("Location")).isEqualTo("https://go.example/go");
  }

  @Test
  void manyRequestsMayShareAConnection() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(TestServer.request("GET", "/a") + TestServer.request("GET", "/b"));
      assertThat(client.read().one("Location")).endsWith("/a");
      assertThat(client.read().one("Location")).endsWith("/b");
    }
  }

  @Test
  void noPathCanChangeTheHost() throws IOException {
    Random random = new Random(Seed.next("ToHttpsTest.noPathCanChangeTheHost"));
    try (RawClient client = server.connect()) {
      for (int round = Seed.rounds(2_000, 200_000); round > 0; round--) {
        StringBuilder target = new StringBuilder("/");
        for (int i = random.nextInt(12); i > 0; i--) {
          char c = (char) (0x21 + random.nextInt(0xdf));
          target.append(
              c == 0x7f ? '/' : random.nextInt(3) == 0 ? "/\\@#:?%".charAt(random.nextInt(7)) : c);
        }
        client.send(TestServer.request("GET", target.toString()));
        Response response = client.read();
        assertThat(response.status()).as(target.toString()).isEqualTo(301);
        String location = response.one("Location");
        assertThat(location).as(target.toString()).startsWith("https://go.example/");
        assertThat(location.chars()).allMatch(c -> c > 0x20 && c < 0x7f);
        // java.net.URI rejects a percent sign that does not start a valid escape, so remove all
        // percent signs before parsing. That does not affect the host, which is what the test
        // checks.
        URI uri = URI.create(location.replace("%", ""));
        assertThat(uri.getRawAuthority()).isEqualTo("go.example");
        assertThat(uri.getRawFragment()).isNull();
      }
    }
  }

  private static TestServer server(BaseUrl base) {
    return new TestServer(setup(Kind.TO_HTTPS, base));
  }

  private static TestServer.Setup setup(Kind kind, BaseUrl base) {
    return TestServer.Setup.USUAL.listening(listening(kind, base));
  }

  private static TestServer.Listening listening(Kind kind, BaseUrl base) {
    Listener listener =
        new Listener(kind, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return new TestServer.Listening(List.of(listener), null, 0, base);
  }
}

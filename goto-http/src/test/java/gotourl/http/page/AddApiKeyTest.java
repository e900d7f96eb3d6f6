package gotourl.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.accesslog.AccessLog;
import gotourl.accesslog.AccessLogFormat;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.AddMode;
import gotourl.link.LinkStore.Peek;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code /add} on a server that requires an API key for it. */
class AddApiKeyTest {

  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String HTML = "Accept: text/html,application/xml;q=0.9,*/*;q=0.8";
  private static final String URL = "url=https%3A%2F%2Fexample.org%2F";

  @TempDir Path dir;

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL.add(AddMode.SECRET), secrets);

  @AfterEach
  void close() {
    server.close();
  }

  private static String bearing(String secret) {
    return "Authorization: Bearer " + secret;
  }

  @Test
  void aRequestWithoutAnApiKeyAddsNothing() throws IOException {
    for (String request :
        List.of(
            TestServer.request("GET", "/add?" + URL),
            TestServer.post("/add", FORM, URL),
            TestServer.post("/add?" + URL, "", ""),
            TestServer.post("/add", FORM, URL + "&secret="),
            TestServer.request("GET", "/add?" + URL, "Authorization: Basic eDp5"))) {
      Response response = server.exchange(request);
      assertThat(response.status()).as(request).isEqualTo(401);
      assertThat(response.one("WWW-Authenticate")).isEqualTo("Bearer realm=\"Goto\"");
      assertThat(response.body()).contains("API key is required");
    }
    assertThat(server.store().size()).isZero();
  }

  @Test
  void theApiKeyCanBeSentInTheHeader() throws IOException {
    String secret = secrets.of(Scope.CREATE);
    assertThat(server.get("/add?" + URL, bearing(secret)).body())
        .isEqualTo("http://goto.example/0");
    assertThat(server.exchange(TestServer.post("/add", FORM, URL, bearing(secret))).body())
        .isEqualTo("http://goto.example/1");
  }

  @Test
  void theApiKeyCanBeSentInTheForm() throws IOException {
    String secret = secrets.of(Scope.CREATE);
    assertThat(server.get("/add", HTML).body())
        .contains("name=\"secret\" type=\"password\"", "method=\"post\"");
    String request =
        TestServer.post("/add", FORM, "secret=" + secret + "&" + URL, HTML, "Origin: http://h");
    Response response = server.exchange(request);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body()).contains("http://goto.example/0").doesNotContain(secret);
    String pasted = TestServer.post("/add", FORM, "secret=+" + secret + "%0A&" + URL);
    assertThat(server.exchange(pasted).body()).isEqualTo("http://goto.example/1");
    String body =
        "--b\r\nContent-Disposition: form-data; name=\"url\"\r\n\r\nhttps://example.org/m\r\n"
            + "--b\r\nContent-Disposition: form-data; name=\"secret\"\r\n\r\n"
            + (secret + "\r\n--b--\r\n");
    String multipart = TestServer.post("/add", "multipart/form-data; boundary=b", body);
    assertThat(server.exchange(multipart).body()).isEqualTo("http://goto.example/2");
  }

  @Test
  void aLinkRecordsTheApiKeyThatCreatedIt() throws IOException {
    String nobodys = secrets.of(Scope.READ);
    String secret = secrets.of(Scope.CREATE);
    assertThat(server.get("/add?" + URL, bearing(nobodys)).status()).isEqualTo(403);
    assertThat(server.get("/add?" + URL, bearing(secret)).status()).isEqualTo(200);
    assertThat(server.store().peek(server.key("0")))
        .isInstanceOfSatisfying(
            Peek.Found.class, found -> assertThat(found.link().author()).isEqualTo(2));
  }

  @Test
  void anUnknownOrRevokedApiKeyIsRejected() throws IOException {
    String secret = secrets.of(Scope.CREATE);
    secrets.revoke(secret);
    for (String shown : new String[] {secret, "x", "x".repeat(4_000)}) {
      assertThat(server.get("/add?" + URL, bearing(shown)).status()).isEqualTo(401);
      Response page =
          server.exchange(TestServer.post("/add", FORM, URL + "&secret=" + shown, HTML));
      assertThat(page.status()).isEqualTo(401);
      assertThat(page.body())
          .contains("The API key is invalid or has been revoked.", "value=\"https://example.org/\"")
          .doesNotContain(shown.length() > 1 ? shown : "secret=x");
    }
    assertThat(server.store().size()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ", "WRITE"})
  void anApiKeyWithoutTheScopeIsRefused(Scope scope) throws IOException {
    Response response = server.get("/add?" + URL, bearing(secrets.of(scope)));
    assertThat(response.status()).isEqualTo(403);
    assertThat(server.store().size()).isZero();
  }

  @Test
  void anApiKeyInTheUrlIsRefusedAndNotLogged() throws Exception {
    Path file = dir.resolve("access.log");
    AccessLog log = new AccessLog(AccessLog.Target.file(file), AccessLogFormat.COMBINED);
    String secret = secrets.of(Scope.ADMIN);
    try (TestServer logged = new TestServer(Setup.USUAL.add(AddMode.SECRET).log(log), secrets)) {
      for (String name : new String[] {"secret", "TOKEN", "%73ecret", "access_token"}) {
        String target = "/add?" + URL + "&" + name + "=" + secret;
        assertThat(logged.get(target).status()).as(name).isEqualTo(400);
        assertThat(logged.get(target, bearing(secret)).status()).as(name).isEqualTo(400);
        assertThat(logged.exchange(TestServer.post(target, "", "")).status())
            .as(name)
            .isEqualTo(400);
      }
      logged.get("/%61dd?" + URL + "&" + secret);
      assertThat(logged.store().size()).isZero();
    }
    log.start(Thread.ofPlatform().daemon().factory());
    log.close();
    assertThat(Files.readAllLines(file))
        .hasSize(13)
        .noneMatch(line -> line.contains(secret))
        .allMatch(line -> line.contains("dd?" + URL + "&... HTTP/1.1"));
  }

  @Test
  void linksCountAgainstTheSameQuotaAsThoseOfTheApi() throws IOException {
    String secret = secrets.limited(3, Scope.CREATE);
    ApiClient api = new ApiClient(server, secret);
    assertThat(server.get("/add?url=ftp://a.example/", bearing(secret)).status())
        .as("a link not made")
        .isEqualTo(422);
    assertThat(server.get("/add?" + URL, bearing(secret)).status()).isEqualTo(200);
    assertThat(api.post("{\"longUrl\": \"https://example.org/\"}").status()).isEqualTo(201);
    assertThat(server.get("/add?" + URL, bearing(secret)).status()).isEqualTo(200);
    Response response = server.get("/add?" + URL, bearing(secret));
    assertThat(response.status()).isEqualTo(429);
    assertThat(Long.parseLong(response.one("Retry-After"))).isBetween(3_000L, 3_660L);
    assertThat(api.post("{\"longUrl\": \"https://example.org/\"}").status()).isEqualTo(429);
    assertThat(server.store().size()).isEqualTo(3);
  }

  @Test
  void anotherSiteCannotUseABrowsersApiKey() throws IOException {
    String secret = secrets.of(Scope.CREATE);
    for (String field :
        new String[] {"Sec-Fetch-Site: cross-site", "Origin: http://evil.example"}) {
      String request = TestServer.post("/add", FORM, URL + "&secret=" + secret, field);
      assertThat(server.exchange(request).status()).isEqualTo(403);
    }
    assertThat(server.store().size()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:3000, X: y, true",
    "LOCALHOST, X: y, true",
    "127.0.0.1:3000, X: y, true",
    "[::1]:3000, X: y, true",
    "goto.localhost, 'X-Forwarded-For: ::1, 127.0.0.1', true",
    "localhost, X-Forwarded-For: ::ffff:127.0.0.1, true",
    "localhost, X-Forwarded-Host: localhost:5173, true",
    "localhost, Forwarded: for=\"[::1]:4711\";proto=http;host=localhost, true",
    "go.example, X: y, false",
    "localhost.go.example, X: y, false",
    "localhost, X-Forwarded-For: 203.0.113.9, false",
    "localhost, X-Forwarded-For: 192.168.1.7, false",
    "localhost, 'X-Forwarded-For: 127.0.0.1, 203.0.113.9', false",
    "localhost, 'X-Forwarded-For: 203.0.113.9, 127.0.0.1', false",
    "localhost, X-Forwarded-For: unknown, false",
    "localhost, X-Real-IP: 203.0.113.9, false",
    "localhost, CF-Connecting-IP: 2001:db8::1, false",
    "localhost, X-Forwarded-Host: go.example, false",
    "localhost, 'Forwarded: for=127.0.0.1, For=\"[2001:db8::1]\"', false",
    "localhost, Forwarded: host=go.example, false"
  })
  void onlyARequestWithoutAnySignOfAnotherMachineIsLocal(
      String host, String header, boolean isLocal) throws IOException {
    for (String proxies : List.of("", "127.0.0.1, unix")) {
      try (TestServer local =
          new TestServer(Setup.USUAL.add(AddMode.LOCAL).proxies(proxies), secrets)) {
        String head = " HTTP/1.1\r\nHost: " + host + "\r\n" + header + "\r\n";
        String add = "GET /add?" + URL + head;
        String form = local.exchange("GET /add" + head + HTML + "\r\n\r\n").body();
        assertThat(form.contains("name=\"secret\"")).isNotEqualTo(isLocal);
        assertThat(local.exchange(add + "\r\n").status()).isEqualTo(isLocal ? 200 : 401);
        assertThat(local.exchange(add + bearing(secrets.of(Scope.CREATE)) + "\r\n\r\n").status())
            .isEqualTo(200);
      }
    }
  }

  @Test
  void addingIsRefusedIfNoApiKeysExist() throws IOException {
    try (TestServer none = new TestServer(Setup.USUAL.add(AddMode.SECRET))) {
      assertThat(none.get("/add?" + URL, bearing("x")).status()).isEqualTo(401);
    }
  }
}

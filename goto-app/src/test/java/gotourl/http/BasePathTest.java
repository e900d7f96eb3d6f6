package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.support.GotoProcess;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a whole server whose {@code -host} has a path. */
@Tag("process")
@Tag("slow")
class BasePathTest {

  private static final String BASE = "/tools/s";
  private static final String URL = "https://example.com" + BASE;
  private static final String API = BASE + "/-/api/v1/";
  private static final String HTML = "Accept: text/html";
  private static final Pattern REFERENCE = Pattern.compile("(?:href|src|action)=\"([^\"]+)\"");

  @TempDir private static Path directory;
  private static GotoProcess server;
  private static InetSocketAddress address;
  private static String secret;

  @BeforeAll
  static void serve() throws Exception {
    Path challenges = Files.createDirectories(directory.resolve(".well-known/acme-challenge"));
    Files.writeString(challenges.resolve("token"), "proof");
    Files.writeString(directory.resolve("logo.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>");
    String flags = "-host %s -trust-proxy 127.0.0.1 -acme-webroot . -logo logo.svg".formatted(URL);
    server = GotoProcess.serve(directory, flags.split(" ", -1));
    address =
        new InetSocketAddress(
            InetAddress.getLoopbackAddress(), URI.create("//" + server.address()).getPort());
    secret = Files.readString(directory.resolve("goto-data/admin-secret")).strip();
    for (String code : List.of("docs", "s", "tools/s", "tools/s/docs")) {
      create("'shortCode':'%s','longUrl':'https://example.org/%s'".formatted(code, code));
    }
    create("'shortCode':'locked','longUrl':'https://example.org/','password':'open sesame'");
    create("'shortCode':'public','longUrl':'https://example.org/','crawlable':true");
    assertThat(api("POST", "domains", "'name':'other.example'").status()).isEqualTo(201);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs", "s", "tools/s", "tools/s/docs"})
  void removesTheBasePathExactlyOnce(String code) throws IOException {
    // The server handles a plain path in optimized code, and a percent-encoded path in its general
    // code. Each must remove the base path, so the test requests both spellings.
    for (String path : List.of(BASE + "/" + code, BASE + "/" + code.replace("s", "%73"))) {
      assertThat(get(path).one("Location")).isEqualTo("https://example.org/" + code);
      try (FrameClient client = FrameClient.connect(address)) {
        assertThat(client.answer(client.request("GET", path)).field("location"))
            .isEqualTo("https://example.org/" + code);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/docs",
        "/s",
        "/tools",
        "/tools/sdocs",
        "/TOOLS/S/docs",
        "/tools%2Fs/docs",
        "/add",
        "/-/",
        "/-/api/v1/links",
        "/-/api/v1/export"
      })
  void servesNothingOutsideTheBasePath(String path) throws IOException {
    Response response = get(path, "Authorization: Bearer " + secret);
    assertThat(response.status()).isEqualTo(404);
    assertThat(response.body()).contains("start with /tools/s/");
    try (FrameClient client = FrameClient.connect(address)) {
      assertThat(client.answer(client.request("GET", path)).body()).isEqualTo(response.body());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", BASE})
  void servesHostWidePathsWithAndWithoutTheBasePath(String prefix) throws IOException {
    assertThat(get(prefix + "/-/health/live").body()).isEqualTo("ok");
    assertThat(get(prefix + "/-/health/ready").body()).isEqualTo("ok");
    assertThat(get(prefix + "/.well-known/acme-challenge/token").body()).isEqualTo("proof");
    assertThat(get(prefix + "/robots.txt").body().lines().filter(line -> line.contains("llow:")))
        .contains("Allow: /tools/s/public$", "Disallow: /tools/s/")
        .allMatch(line -> line.contains(": /tools/s/"));
  }

  @ParameterizedTest
  @CsvSource({"'', /add", "/, /add", "/-, /-/", "/-/api, /-/api/", "/-/?url=x, /-/#/links?url=x"})
  void redirectsToItsOwnPagesBelowTheBasePath(String path, String location) throws IOException {
    assertThat(get(BASE + path).one("Location")).isEqualTo(BASE + location);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/add", "/docs+", "/locked", "/admin", "/-/", "/-/api/"})
  void pagesReferOnlyToFilesBelowTheBasePath(String path) throws IOException {
    List<String> references =
        REFERENCE
            .matcher(get(BASE + path, HTML).body())
            .results()
            .map(match -> URI.create(BASE + path).resolve(match.group(1)).toString())
            .filter(url -> !url.startsWith("https://example.org/"))
            .toList();
    assertThat(references).isNotEmpty().allMatch(url -> url.startsWith(BASE + "/"));
    for (String reference : references) {
      assertThat(get(reference).status())
          .as(reference)
          .isEqualTo(reference.endsWith("/session") ? 401 : 200);
    }
  }

  @Test
  void urlsInResponsesHaveTheBasePath() throws IOException {
    Response link = create("'shortCode':'new','longUrl':'https://example.org/'");
    assertThat(link.one("Location")).isEqualTo(API + "links/new");
    assertThat(field(link, "shortUrl")).isEqualTo(URL + "/new");
    assertThat(api("GET", "export", "").one("Location")).startsWith(API + "jobs/");
    assertThat(field(api("GET", "session", ""), "baseUrl")).isEqualTo(URL);
    assertThat(field(api("GET", "server", ""), "baseUrl")).isEqualTo(URL);
    assertThat(field(api("POST", "sign-in-links", ""), "url")).startsWith(URL + "/-/#signin=");
    assertThat(field(api("POST", "shares", "'shortCode':'new'"), "url"))
        .startsWith(URL + "/-/#/shared?");
    assertThat(get(API + "openapi.json").body()).contains("\"" + URL + "/-/api/v1\"");
    assertThat(JsonTree.object(get(BASE + "/-/manifest.webmanifest").body()))
        .containsEntry("id", BASE + "/-/")
        .containsEntry("scope", BASE + "/-/")
        .containsEntry("start_url", BASE + "/-/");
    assertThat(get(BASE + "/add", HTML).one("Refresh")).isEqualTo("0;url=" + BASE + "/add?");
  }

  @Test
  void sessionCookieIsLimitedToTheBasePath() throws IOException {
    String https = "X-Forwarded-Proto: https";
    String sameOrigin = "Sec-Fetch-Site: same-origin";
    String body = "{\"secret\":\"" + secret + "\"}";
    String cookie =
        send(TestServer.post(API + "session", "application/json", body, https, sameOrigin))
            .one("Set-Cookie");
    assertThat(cookie)
        .matches("__Secure-goto=\\w+; Path=/tools/s; HttpOnly; SameSite=Strict; Secure");

    String session = "Cookie: " + cookie.substring(0, cookie.indexOf(';'));
    assertThat(get(API + "links", https, session).status()).isEqualTo(200);
    Response signOut =
        send(TestServer.post(BASE + "/-/sign-out", "", "", https, sameOrigin, session));
    assertThat(signOut.one("Location")).isEqualTo(BASE + "/add");
    assertThat(signOut.one("Set-Cookie")).startsWith("__Secure-goto=; Path=/tools/s;");
  }

  @ParameterizedTest
  @CsvSource({
    "longUrl, https://example.com/, 201",
    "longUrl, https://example.com/tools/shop, 201",
    "longUrl, https://example.com/tools/s/../x, 201",
    "longUrl, https://other.example/docs, 201",
    "template, https://example.com/tools/shop/{1}, 201",
    "longUrl, https://example.com/tools/s, 422",
    "longUrl, https://example.com/x/../tools/s/docs, 422",
    "longUrl, https://other.example/tools/s/docs, 422",
    "template, https://example.com/tools/s/docs/{1}, 422"
  })
  void onlyTargetsBelowTheBasePathAreLoops(String field, String url, int status)
      throws IOException {
    String rest = field.equals("longUrl") ? "" : ",'longUrl':'https://example.org/'";
    assertThat(api("POST", "links", "'%s':'%s'%s".formatted(field, url, rest)).status())
        .isEqualTo(status);
  }

  @Test
  void rootCanRedirectToTheHomePageOfTheSameHost() throws IOException {
    String domain = "'name':'home.example','baseUrlRedirect':'https://home.example/'";
    assertThat(api("POST", "domains", domain).status()).isEqualTo(201);
    assertThat(send("GET " + BASE + "/ HTTP/1.1\r\nHost: home.example\r\n\r\n").one("Location"))
        .isEqualTo("https://home.example/");
  }

  @Test
  void apiReadsShortUrls() throws IOException {
    String fields = "'longUrl':'https://example.org/','shortCode':'%s'";
    String shortUrl = "https://other.example/tools/s/pasted";
    Response link = create(fields.formatted(shortUrl));
    assertThat(field(link, "shortCode")).isEqualTo("pasted");
    assertThat(field(link, "shortUrl")).isEqualTo(shortUrl);
    assertThat(api("GET", "links?search=" + shortUrl, "").body()).contains(shortUrl);
    assertThat(api("POST", "links", fields.formatted("https://example.com/pasted")).body())
        .contains("is not a short URL of this server");
  }

  @Test
  void importedLinksKeepTheirPaths() throws IOException {
    String rows =
        """
        shortUrl,longUrl
        https://example.com/tools/s/first,https://example.org/1
        https://example.com/tools/s/second,https://example.org/2
        https://bit.ly/third,https://example.org/3
        """;
    Path file = Files.writeString(directory.resolve("links.csv"), rows);
    assertThat(beside("import", file.toString()).err())
        .filteredOn(line -> line.contains("base path"))
        .hasSize(1);
    assertThat(get(BASE + "/first").one("Location")).isEqualTo("https://example.org/1");
    assertThat(get(BASE + "/second").one("Location")).isEqualTo("https://example.org/2");
    assertThat(get(BASE + "/third").one("Location")).isEqualTo("https://example.org/3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"goto", "csv"})
  void ownExportsKeepCodesThatResembleTheBasePath(String format, @TempDir Path other) {
    String file = other.resolve("export").toString();
    assertThat(beside("export", file, "-to", format).code()).isZero();
    assertThat(beside("import", file, "-dry-run").err())
        .noneMatch(line -> line.contains("base path"));
  }

  @Test
  void commandsReachARemoteServer() throws InterruptedException {
    String root = "http://" + server.address() + BASE;
    for (String key : List.of(secret, "")) {
      assertThat(CliTestServer.runAgainst(root, key, "", "get", root + "/s").out())
          .anyMatch(line -> line.endsWith("https://example.org/s"));
    }
    assertThat(CliTestServer.runAgainst(root, secret, "", "get", URL + "/tools/s/docs").out())
        .anyMatch(line -> line.endsWith("https://example.org/tools/s/docs"));
    assertThat(CliTestServer.runAgainst(root, secret, "", "get", "https://example.com/docs").err())
        .anyMatch(line -> line.contains("is not a short URL of"));
    assertThat(CliTestServer.runAgainst("http://" + server.address(), secret, "", "list").err())
        .anyMatch(line -> line.contains("start with /tools/s/"));

    Map<String, String> home = Map.of("XDG_CONFIG_HOME", directory.toString());
    assertThat(CliTestServer.run(secret, home, "login", root).code()).isZero();
    assertThat(CliTestServer.run("", home, "signin", "-server", root).line()).startsWith(URL);
    assertThat(CliTestServer.run("", home, "logout").line()).isEqualTo("logged out of " + root);
  }

  @Test
  void commandsReachTheLocalServer() {
    assertThat(beside("add", "https://example.org/local", "-code", "local").line())
        .isEqualTo(URL + "/local");
    assertThat(beside("get", URL + "/local").line()).isEqualTo("https://example.org/local");
  }

  @Test
  void commandsReachALocalServerOverItsSocket(@TempDir Path other) throws Exception {
    String socket = "unix:" + other.resolve("goto.sock");
    try (GotoProcess second = GotoProcess.start(other, "-http", socket, "-host", URL)) {
      second.out().await(line -> line.startsWith("Server listening at "));
      assertThat(beside(other, "add", "https://example.org/").line()).startsWith(URL + "/");
    }
  }

  private static Output beside(String... words) {
    return beside(directory, words);
  }

  private static Output beside(Path parent, String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("-file", parent.resolve("goto-data").toString()));
    return CliTestServer.run("", Map.of(), all.toArray(String[]::new));
  }

  private static String field(Response response, String name) {
    return String.valueOf(JsonTree.object(response.body()).get(name));
  }

  private static Response create(String fields) throws IOException {
    Response response = api("POST", "links", fields);
    assertThat(response.status()).as(response.body()).isEqualTo(201);
    return response;
  }

  /** Calls the API. Single quotes in the fields stand for double quotes. */
  private static Response api(String method, String path, String fields) throws IOException {
    String body = fields.isEmpty() ? "" : "{" + fields.replace('\'', '"') + "}";
    return send(
        TestServer.request(
                method,
                API + path,
                "Authorization: Bearer " + secret,
                "Content-Type: application/json",
                "Content-Length: " + body.length())
            + body);
  }

  private static Response get(String path, String... headers) throws IOException {
    return send(TestServer.request("GET", path, headers));
  }

  private static Response send(String request) throws IOException {
    try (RawClient client = new RawClient(address)) {
      client.send(request);
      return client.read();
    }
  }
}

package gotourl.http.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.FrameClient;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.JsonTree;
import gotourl.support.KnownSecrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the dashboard's page and files are served, without a browser. */
class DashboardTest {

  private static final String PAGE = "/-/";
  private static final Pattern FILE = Pattern.compile("(?:src|href)=\"([^\"]+)\"");

  private final TestServer server = new TestServer(Setup.USUAL, new KnownSecrets());

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void everyFileThatThePageReferencesIsServedLocally() throws IOException {
    List<String> files = files();
    assertThat(files)
        .contains("/-/manifest.webmanifest", "/-/goto.css", "/-/icon.svg")
        .anyMatch(file -> file.endsWith("/main.js"))
        .allMatch(file -> file.startsWith("/"));
    for (String file : files) {
      assertThat(server.get(file).status())
          .as(file)
          .isEqualTo(file.endsWith("/session") ? 401 : 200);
    }
  }

  @Test
  void noExternalOrInlineScriptCanRun() throws IOException {
    Response page = server.get(PAGE);
    assertThat(page.one("Content-Security-Policy"))
        .contains(
            "default-src 'none'",
            "script-src 'self';",
            "style-src 'self';",
            "frame-ancestors 'none'",
            "require-trusted-types-for 'script'")
        .doesNotContain("unsafe", "http", "*", "data:");
    assertThat(page.one("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(page.body())
        .doesNotContain("{{", "<!-- modules -->", "<style", " style=", "javascript:", "http:")
        .doesNotContainPattern("\\son[a-z]+=")
        .doesNotContainPattern("<script(?![^>]* src=)");
  }

  @Test
  void assetsAreCachedForeverAndThePageIsRevalidated() throws IOException {
    String script = script();
    assertThat(server.get(script).one("Cache-Control")).endsWith("immutable");
    assertThat(server.get(PAGE).one("Cache-Control")).isEqualTo("no-cache");
    for (String path : List.of(PAGE, script)) {
      String tag = server.get(path).one("ETag");
      for (String known : List.of(tag, "\"x\", " + tag, tag.substring("W/".length()), "*")) {
        Response again = server.get(path, "If-None-Match: " + known);
        assertThat(again.status()).as(known).isEqualTo(304);
        assertThat(again.one("ETag")).isEqualTo(tag);
        assertThat(again.body()).isEmpty();
      }
      assertThat(server.get(path, "If-None-Match: \"x\"").status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'gzip, deflate, br, zstd', true",
    "GZIP,                      true",
    "gzip;q=0.5,                true",
    "'br, gzip; q=0.001, *',    true",
    "gzip;q=0,                  false",
    "'gzip; q=0.00, br',        false",
    "br,                        false",
    "identity,                  false"
  })
  void filesAreCompressedIfTheClientAcceptsIt(String accepted, boolean isCompressed)
      throws IOException {
    String script = script();
    String plain = server.get(script).body();
    try (RawClient client = server.connect()) {
      client.send(
          TestServer.request("GET", script, "Accept-Encoding: " + accepted, "Connection: close"));
      String[] answer = client.readToEnd().split("\r\n\r\n", 2);
      assertThat(answer[0]).contains("Vary: Accept-Encoding");
      assertThat(answer[0].contains("Content-Encoding: gzip")).isEqualTo(isCompressed);
      byte[] body = answer[1].getBytes(ISO_8859_1);
      if (isCompressed) {
        body = new GZIPInputStream(new ByteArrayInputStream(body)).readAllBytes();
      }
      assertThat(new String(body, UTF_8)).isEqualTo(plain);
    }
  }

  @Test
  void headIsGetWithoutTheBody() throws IOException {
    for (String path : List.of(PAGE, script())) {
      Response whole = server.get(path);
      Response head = server.exchange(TestServer.request("HEAD", path));
      assertThat(head.status()).isEqualTo(200);
      assertThat(head.one("ETag")).isEqualTo(whole.one("ETag"));
      assertThat(head.one("Content-Length"))
          .isEqualTo(Integer.toString(whole.body().getBytes(UTF_8).length));
    }
  }

  @Test
  void filesOfOtherVersionsAreNotFoundAndOtherMethodsAreRefused() throws IOException {
    String script = script();
    String other = script.replaceFirst("/web/[0-9a-f]+/", "/web/0123456789abcdef/");
    for (String path : List.of(other, "/-/web/", "/-/web/x", script + "/..", script + "x")) {
      Response missing = server.get(path);
      assertThat(missing.status()).as(path).isEqualTo(404);
      assertThat(missing.one("Cache-Control")).isEqualTo("no-store");
    }
    for (String path : List.of(PAGE, script, "/-/manifest.webmanifest")) {
      Response refused = server.exchange(TestServer.request("POST", path));
      assertThat(refused.status()).as(path).isEqualTo(405);
      assertThat(refused.one("Allow")).isEqualTo("GET, HEAD");
    }
  }

  @Test
  void theSiteNameIsEscaped() throws IOException {
    String name = "<b>\"Ours\" & {{web}} \\";
    try (TestServer other = new TestServer(Setup.USUAL.siteName(name), new KnownSecrets())) {
      assertThat(other.get(PAGE).body())
          .contains("<title>&lt;b&gt;&quot;Ours&quot; &amp; {{web}} \\</title>")
          .doesNotContain("<b>");
      assertThat(JsonTree.object(other.get("/-/manifest.webmanifest").body()))
          .containsEntry("name", name)
          .containsEntry("start_url", PAGE);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "url=https%3A%2F%2Fe.example%2F%3Fa%26b&title=A+B, url=https%3A%2F%2Fe.example%2F%3Fa%26b&title=A+B",
    "title=&text=Look%3A+https://e.example/x+!&url=,   url=https%3A%2F%2Fe.example%2Fx",
    "text=See+http://a.example%0Aand+http://b.example, url=http%3A%2F%2Fa.example%0Ahttp%3A%2F%2Fb.example",
    "text=e.example/%C3%A4,                            url=e.example%2F%C3%A4",
    "url=%0D%0AX:%20y&title=%23,                       url=X%3A+y&title=%23"
  })
  void contentSharedByAnotherAppIsRedirectedIntoTheUrlFragment(String query, String state)
      throws IOException {
    Response response = server.get(PAGE + "?" + query);
    assertThat(response.status()).isEqualTo(302);
    assertThat(response.one("Location")).isEqualTo("/-/#/links?" + state);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Read https://e.test/a.                      | https://e.test/a
          Have you seen HTTPS://e.test/a?b=1&c=!?     | HTTPS://e.test/a?b=1&c=
          It is new (see https://e.test/a/), he said  | https://e.test/a/
          (https://e.test/Go_(game)).                 | https://e.test/Go_(game)
          https://e.test/?a[]=1&b=((2))               | https://e.test/?a[]=1&b=((2))
          https://e.test/a(the new one)               | https://e.test/a
          Watch 'https://e.test/it's-a_', please      | https://e.test/it's-a_
          <https://e.test/a>, "https://e.test/b"      | https://e.test/a https://e.test/b
          „https://e.test/a“ or «https://e.test/b»    | https://e.test/a https://e.test/b
          [https://e.test/a](https://e.test/a)        | https://e.test/a
          请看https://e.test/a/，谢谢。               | https://e.test/a/
          「https://e.test/a」を見て                  | https://e.test/a
          https://e.test/aとhttps://e.test/b（公式）  | https://e.test/a https://e.test/b
          https://e.test/a👍                          | https://e.test/a
          https://e.test/wiki/第2次（歴史）。次       | https://e.test/wiki/第2次（歴史）
          https://e.test/L’été_1914–18…               | https://e.test/L’été_1914–18
          """)
  void aSharedUrlEndsBeforeTheRestOfItsSentence(String text, String urls) throws IOException {
    assertThat(server.get(PAGE + "?text=" + URLEncoder.encode(text, UTF_8)).one("Location"))
        .isEqualTo("/-/#/links?url=" + URLEncoder.encode(urls.replace(' ', '\n'), UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"?", "?utm_source=x", "?title=a", "?url=%FF", "?url=%20"})
  void anyOtherQueryGetsTheDashboard(String query) throws IOException {
    assertThat(server.get(PAGE + query).status()).isEqualTo(200);
  }

  @Test
  void theDashboardIsFoundWithoutATrailingSlashButRequiresTheApi() throws IOException {
    assertThat(server.get("/-").one("Location")).isEqualTo(PAGE);
    try (TestServer without = new TestServer()) {
      assertThat(without.get(PAGE).status()).isEqualTo(404);
    }
  }

  @Test
  void worksTheSameOverHttp2() throws IOException {
    String script = script();
    try (FrameClient client = FrameClient.connect(server.address())) {
      for (String path : List.of(PAGE, script)) {
        FrameClient.Answer answer = client.answer(client.request("GET", path));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo(server.get(path).body());
        String tag = answer.field("etag");
        assertThat(client.answer(client.request("GET", path, "if-none-match", tag)).status())
            .isEqualTo(304);
        FrameClient.Answer head = client.answer(client.request("HEAD", path));
        assertThat(head.status()).isEqualTo(200);
        assertThat(head.body()).isEmpty();
      }
      FrameClient.Answer zipped =
          client.answer(client.request("GET", script, "accept-encoding", "gzip"));
      assertThat(zipped.field("content-encoding")).isEqualTo("gzip");
      assertThat(client.answer(client.request("GET", "/-/web/x")).status()).isEqualTo(404);
    }
  }

  private List<String> files() throws IOException {
    List<String> files = new ArrayList<>();
    for (Matcher file = FILE.matcher(server.get(PAGE).body()); file.find(); ) {
      files.add(file.group(1));
    }
    return files;
  }

  private String script() throws IOException {
    return files().stream().filter(file -> file.endsWith("/main.js")).findFirst().orElseThrow();
  }
}

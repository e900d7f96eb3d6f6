package gotourl.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.AddMode;
import gotourl.link.Domains;
import gotourl.support.KnownSecrets;
import gotourl.support.RecordedClicks;
import gotourl.support.RecordedClicks.Recorded;
import gotourl.support.SampleDomains;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the branding of visitor pages, the home page, the mandatory preview page, and the default
 * value of {@code extraPath} for new links.
 */
public class BrandingTest {

  private static final String DOMAINS = "/-/api/v1/domains";
  private static final String SHARES = "/-/api/v1/shares";
  private static final String JSON = "Content-Type: application/json";
  private static final String HTML = "Accept: text/html";
  private static final String OWN = "goto.example";
  private static final String CITY = "city.example";
  private static final String SVG =
      "<svg xmlns=\"http://www.w3.org/2000/svg\"><script>1</script></svg>";

  private final RecordedClicks clicks = new RecordedClicks();
  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL.clicks(clicks.rings()), secrets);
  private final ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));
  private final String admin = "Authorization: Bearer " + api.secret();

  protected BrandingTest() throws IOException {
    addDomain(CITY);
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void everyVisitorPageShowsTheBrandAsText() throws IOException {
    assertThat(get(CITY, "/none", HTML).body()).contains("Goto");
    set(
        CITY,
        "'brandName': '<City> {{text}}', 'brandText': 'Call <b>115</b>', 'brandColor': '#FC0', 'expiredStatus': 410");
    add(CITY, "open", "");
    add(CITY, "old", ", 'validUntil': '2020-01-01T00:00:00Z'");
    add(CITY, "locked", ", 'password': 'sesame'");
    add(CITY, "plans", ", 'private': true");

    for (String path : List.of("/none", "/old", "/locked", "/open+", "/plans", "/add", "/-/")) {
      Response page = get(CITY, path, HTML);
      assertThat(page.body())
          .as(path)
          .contains(
              "&lt;City&gt; {{text}}</title>",
              "Call &lt;b&gt;115",
              "/-/brand.css?brand=city.example")
          .doesNotContain("Goto");
      assertThat(page.one("Content-Security-Policy")).doesNotContain("unsafe");
    }
    assertThat(get(CITY, "/-/brand.css").body()).contains("--accent:#ffcc00");
    assertThat(get(CITY, "/favicon.ico").body()).contains("#ffcc00", "&lt;</text>");
    assertThat(get(CITY, "/none").body()).isEqualTo("Link not found.");
    assertThat(get(OWN, "/none", HTML).body()).contains("Goto").doesNotContain("City");
    assertThat(get(CITY, "/-/visit/start").one("Location"))
        .contains("/-/?brand=city.example#/visit");
    assertThat(get(OWN, "/-/?brand=city.example").body()).contains("&lt;City&gt;");
  }

  @Test
  void aBrandIsInheritedWholeOrNotAtAll() throws IOException {
    set("DEFAULT", "'brandName': 'Region', 'brandText': 'Welcome'");
    assertThat(get(CITY, "/none", HTML).body()).contains("Region", "Welcome");

    set(CITY, "'brandColor': '#003366'");
    assertThat(get(CITY, "/none", HTML).body())
        .contains("<span>city.example</span>")
        .doesNotContain("Region", "Welcome", "Goto");
  }

  @Test
  void theUrlOfASharedLinkSelectsTheBrandOfItsDomain() throws IOException {
    add(CITY, "menu", "");
    String share = "{\"shortCode\": \"menu\", \"domain\": \"city.example\"}";
    assertThat(api.send("POST", SHARES, share, JSON).response().body()).contains("/-/#/shared?");

    set(CITY, "'brandName': 'City'");
    assertThat(get(OWN, SHARES, admin).body())
        .contains("http://goto.example/-/?brand=city.example#/shared?token=");
  }

  @Test
  void aLogoGetsTheTypeOfItsContentAndCannotRunScripts() throws IOException {
    String data = Base64.getEncoder().encodeToString(SVG.getBytes(StandardCharsets.UTF_8));
    assertThat(set(CITY, "'brandLogo': 'data:text/html;base64," + data + "'").json())
        .containsEntry("brandLogo", "data:image/svg+xml;base64," + data);

    for (String path : List.of("/-/logo", "/favicon.ico", "/-/icon.svg")) {
      Response logo = get(CITY, path);
      assertThat(logo.body()).isEqualTo(SVG);
      assertThat(logo.one("Content-Type")).isEqualTo("image/svg+xml");
      assertThat(logo.one("X-Content-Type-Options")).isEqualTo("nosniff");
      assertThat(logo.one("Content-Security-Policy")).contains("default-src 'none'", "sandbox");
      assertThat(logo.one("Cache-Control")).contains("max-age");
    }
    assertThat(get(CITY, "/-/brand.css").body()).contains("img{background:#fff");
    assertThat(get(OWN, "/-/logo").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'brandName': ' '",
        "'brandText': 'a\\nb'",
        "'brandColor': '#123;}'",
        "'brandLogo': 'https://a.example/logo.png'",
        "'brandLogo': 'data:image/png;base64,PGh0bWw+'",
        "'brandLogo': 'data:image/png;base64,%'",
        "'previewOutside': ['*.a.example']",
        "'previewOutside': ['a.example,b.example']",
        "'previewOutside': 'a.example'",
        "'defaultExtraPath': 'template'"
      })
  void anInvalidValueIsRejected(String member) throws IOException {
    assertThat(patch(CITY, member).errors())
        .singleElement()
        .asString()
        .contains(member.substring(1, member.indexOf("':")));
  }

  @Test
  void browsersSeeThePreviewBeforeATargetOutsideTheList() throws IOException {
    set(CITY, "'previewOutside': ['Gov.example']");
    List<String> inside = List.of("https://gov.example/", "http://tax.gov.example.:8080/x");
    List<String> outside =
        List.of(
            "https://notgov.example/",
            "https://gov.example.net/",
            "https://a.example/@gov.example");
    int code = 0;
    for (String target : inside) {
      add(CITY, "c" + ++code, target, "");
      assertThat(get(CITY, "/c" + code, HTML).one("Location")).isEqualTo(target);
    }
    for (String target : outside) {
      add(CITY, "c" + ++code, target, "");
      assertPreview(get(CITY, "/c" + code + "?preview=0", HTML), target);
      Response forProgram = get(CITY, "/c" + code);
      assertThat(forProgram.one("Location")).isEqualTo(target);
      assertThat(forProgram.one("Cache-Control")).isEqualTo("no-store");
    }
    assertThat(get(CITY, "/c" + code, "User-Agent: Microsoft Office Word 2014").status())
        .isEqualTo(200);
  }

  @Test
  void thePreviewAppliesToTheFinalTargetByEveryRoute() throws IOException {
    assertThat(set("DEFAULT", "'previewOutside': []").json())
        .containsEntry("previewOutside", List.of());
    set(CITY, "'useDefaultLinks': true");
    add("DEFAULT", "docs", ", 'extraPath': 'append', 'aliases': ['manual']");
    add("DEFAULT", "locked", ", 'password': 'sesame'");
    add("DEFAULT", "moved", "");
    assertThat(api.patch(ApiClient.LINKS + "/moved", "{\"newDomain\": \"city.example\"}").status())
        .isEqualTo(200);

    assertPreview(get(OWN, "/docs/a", HTML), "https://a.example/docs/a");
    assertPreview(get(OWN, "/manual", HTML), "https://a.example/docs");
    assertPreview(get(CITY, "/docs", HTML), "https://a.example/docs");
    assertPreview(get(OWN, "/moved", HTML), "https://a.example/moved");
    try (RawClient client = server.connect()) {
      client.send(
          TestServer.post("/locked", "application/x-www-form-urlencoded", "password=sesame", HTML));
      assertPreview(client.read(), "https://a.example/locked");
    }
  }

  @Test
  void logosShareOneLimit() throws IOException {
    String logo = "'brandLogo': '" + SampleDomains.LARGEST_LOGO + "'";
    for (int i = 0; i < Domains.MAX_FILE_CHARS / SampleDomains.LARGEST_LOGO.length(); i++) {
      addDomain("d" + i + ".example");
      set("d" + i + ".example", logo);
    }

    assertThat(patch(CITY, logo).response().body()).contains("logos of all domains");
  }

  @Test
  void thePreviewShowsTheTargetThatARuleOrATemplateChooses() throws IOException {
    set(CITY, "'previewOutside': ['a.example']");
    String rule =
        "{'longUrl': 'https://b.example/en', 'conditions': [{'type': 'language', 'value': 'en'}]}";
    add(CITY, "ruled", ", 'rules': [" + rule + "]");
    add(CITY, "ticket", ", 'template': 'https://b.example/browse/{1}'");

    assertPreview(get(CITY, "/ruled", HTML, "Accept-Language: en"), "https://b.example/en");
    assertThat(clicks.take()).singleElement().extracting(Recorded::target).isEqualTo(1);
    assertPreview(get(CITY, "/ticket/AB-1", HTML), "https://b.example/browse/AB-1");
    assertThat(clicks.take()).hasSize(1);
    assertThat(get(CITY, "/ruled", HTML).one("Location")).isEqualTo("https://a.example/ruled");
  }

  @Test
  void newLinksGetTheDefaultExtraPathIfTheyCanTakeAPath() throws IOException {
    set("DEFAULT", "'defaultExtraPath': 'append'");

    assertThat(add("DEFAULT", "handbook", "").json()).containsEntry("extraPath", "append");
    assertThat(get(OWN, "/handbook/leave").one("Location"))
        .isEqualTo("https://a.example/handbook/leave");
    assertThat(add("DEFAULT", "exact", ", 'extraPath': 'none'").json())
        .containsEntry("extraPath", "none");
    assertThat(add("DEFAULT", "a/b/c/d/e/f/g/h/i", "").json()).containsEntry("extraPath", "none");
    assertThat(add(CITY, "other", "").json()).containsEntry("extraPath", "none");
    get(OWN, "/add?url=https://a.example/form&code=form");
    assertThat(get(OWN, "/form/x").one("Location")).isEqualTo("https://a.example/form/x");
  }

  @Test
  void theRootDependsOnWhoAsks() throws IOException {
    try (TestServer closed = new TestServer(Setup.USUAL.add(AddMode.SECRET), secrets)) {
      Response page = closed.get("/", HTML);
      assertThat(page.status()).isEqualTo(200);
      assertThat(page.body()).contains("href=\"/-/#/home\"").doesNotContain("API key");
      assertThat(page.one("Cache-Control")).isEqualTo("no-store");
      assertThat(closed.get("/").one("Location")).isEqualTo("/add");
    }
    assertThat(get(OWN, "/", HTML).one("Location")).isEqualTo("/add");
    assertThat(get(OWN, "/", admin).one("Location")).isEqualTo("/add");
    Response signedIn = get(OWN, "/", HTML, admin);
    assertThat(signedIn.one("Location")).isEqualTo("/-/#/home");
    assertThat(signedIn.one("Cache-Control")).isEqualTo("no-store");

    set("DEFAULT", "'baseUrlRedirect': 'https://a.example/'");
    assertThat(get(OWN, "/", HTML, admin).one("Location")).isEqualTo("https://a.example/");
  }

  @Test
  void aSingleLabelHostAsksTheMainHostWhoIsSignedIn() throws IOException {
    addDomain("go");

    assertThat(get("go", "/", HTML).one("Location"))
        .isEqualTo("http://goto.example/-/home?domain=go");
    assertThat(get(OWN, "/-/home?domain=go", HTML, admin).one("Location"))
        .isEqualTo("/-/#/home?domain=go");
    assertThat(get(OWN, "/-/home", admin).status()).isEqualTo(204);
    assertThat(get(OWN, "/-/home").status()).isEqualTo(404);
  }

  private static void assertPreview(Response response, String target) {
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.head()).doesNotContainIgnoringCase("Refresh");
    assertThat(response.body()).contains("Link preview", "href=\"" + target + "\"");
  }

  private void addDomain(String name) throws IOException {
    assertThat(api.send("POST", DOMAINS, "{\"name\": \"" + name + "\"}", JSON).status())
        .isEqualTo(201);
  }

  private Reply patch(String domain, String members) throws IOException {
    return api.patch(DOMAINS + "/" + domain, "{" + members.replace('\'', '"') + "}");
  }

  private Reply set(String domain, String members) throws IOException {
    Reply reply = patch(domain, members);
    assertThat(reply.status()).as(reply.response().body()).isEqualTo(200);
    return reply;
  }

  private Reply add(String domain, String code, String members) throws IOException {
    return add(domain, code, "https://a.example/" + code, members);
  }

  private Reply add(String domain, String code, String target, String members) throws IOException {
    String body =
        "{'domain': '%s', 'shortCode': '%s', 'longUrl': '%s'%s}"
            .formatted(domain, code, target, members);
    Reply reply = api.post(body.replace('\'', '"'));
    assertThat(reply.status()).as(reply.response().body()).isEqualTo(201);
    return reply;
  }

  private Response get(String host, String path, String... fields) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(
          TestServer.request("GET", path, fields).replaceFirst("Host: .*", "Host: " + host));
      return client.read();
    }
  }
}

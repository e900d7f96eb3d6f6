package gotourl.http.redirect;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.access.TestScopes;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.link.LinkStore;
import gotourl.support.JsonTree;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

/**
 * Tests the 404 page that signed-in users see, and the OpenSearch keyword with which a browser's
 * address bar opens short links.
 */
public class GoLinksTest {

  private static final String HTML = "Accept: text/html";
  private static final String CREATE = "Create this link";
  private static final String DOMAINS = "/-/api/v1/domains";
  private static final String JSON = "Content-Type: application/json";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server =
      new TestServer(
          Setup.USUAL.proxies("127.0.0.1,::1,unix").signingIn("Remote-User", "Remote-Groups"),
          secrets);
  private final ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));
  private final String admin = bearer(api.secret());

  protected GoLinksTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aSignedInUserIsOfferedTheCodeAndSimilarLinks() throws IOException {
    add("jira", "\"title\": \"<Issues>\", \"extraPath\": \"append\"");
    String cookie = session();

    Response page = server.get("/jria/ABC-1", HTML, cookie);

    assertThat(page.status()).isEqualTo(404);
    assertThat(page.one("Cache-Control")).isEqualTo("no-store");
    assertThat(page.body())
        .contains(
            "href=\"/-/#/links?new&amp;code=jria%2FABC-1\">" + CREATE,
            "href=\"/-/#/links?new&amp;code=jria&amp;extraPath=append\"",
            "href=\"http://goto.example/jira/ABC-1\"",
            "&lt;Issues&gt;")
        .containsSubsequence("Similar links", CREATE)
        .doesNotContain("{{");
    assertThat(server.get("/jria", HTML, cookie, "Accept-Language: de").body())
        .contains("Diesen Link erstellen", "Ähnliche Links");
    assertThat(server.get("/jria", cookie).body()).isEqualTo("Link not found.");
    assertThat(server.get("/%3Cb%3E", HTML, cookie).body())
        .contains("&lt;b&gt;")
        .doesNotContain(CREATE);
  }

  @Test
  void aCodeThatIsTakenIsNotOffered() throws IOException {
    add("old", "\"enabled\": false");
    add("docs", "\"title\": \"Docs\"");

    assertThat(server.get("/old", HTML, admin).body())
        .contains("is not active", "href=\"/-/#/link?code=old\"")
        .doesNotContain(CREATE, "Similar links");
    assertThat(server.get("/docs/api", HTML, admin).body())
        .contains("code=docs%2Fapi", "href=\"http://goto.example/docs\"")
        .doesNotContain("extraPath");
  }

  @ParameterizedTest
  @CsvSource({"/secrit", "/secret", "/-/missing/secrit", "/-/missing/secret", "/-/suggest?q=secr"})
  void anonymousVisitorsLearnNothing(String path) throws IOException {
    String cookie = session();
    String stale = cookie.substring(0, cookie.indexOf('=')) + "=stale";
    Response before = server.get(path, HTML);
    add("secret", "\"enabled\": false");
    add("secrets", "\"title\": \"Plans\"");

    for (Response after :
        List.of(
            server.get(path, HTML),
            server.get(path, HTML, stale),
            server.get(path, HTML, bearer("wrong")),
            server.get(path, HTML, cookie, "Sec-Fetch-Site: cross-site"))) {
      assertThat(after.status()).isEqualTo(before.status());
      assertThat(after.body()).isEqualTo(before.body()).doesNotContain(CREATE);
    }
    assertThat(server.get(path, HTML, cookie).body()).contains("Plans");
  }

  @Test
  void usersSeeOnlyWhatTheirKeyAllows() throws IOException {
    addDomain("go");
    add("plan-a", "\"tags\": [\"a\"]");
    add("plan-b", "\"tags\": [\"b\"], \"enabled\": false");
    add("plan-c", "\"tags\": [\"b\"]");
    add("plan-go", "\"domain\": \"go\"");
    String tagged = bearer(secrets.ofTags(Set.of("a"), Scope.READ));
    String creator = bearer(secrets.of(Scope.CREATE));
    String elsewhere = bearer(secrets.ofDomains(List.of("go"), Scope.READ, Scope.CREATE));

    assertThat(suggested("plan", admin)).isEqualTo(List.of("plan-a", "plan-c"));
    assertThat(suggested("plan-c", tagged)).isEqualTo(List.of("plan-a"));
    assertThat(suggested("plan", creator)).isEmpty();
    assertThat(suggested("plan", elsewhere)).isEmpty();
    assertThat(suggested("plan&domain=go", elsewhere)).isEqualTo(List.of("plan-go"));
    assertThat(server.get("/plan-b", HTML, tagged).body()).doesNotContain(CREATE, "not active");
    assertThat(server.get("/plan-b", HTML, creator).body())
        .contains(CREATE)
        .doesNotContain("not active", "plan-a");
    assertThat(server.get("/plan", HTML, elsewhere).body()).doesNotContain(CREATE);
  }

  @Test
  void aProxyUserIsRecognizedWithoutBeingRegistered() throws IOException {
    server.remoteUsers().permit(TestScopes.of("ada = create, read"));
    add("jira", "\"title\": \"Issues\"");

    Response page = server.get("/-/missing/jria", "Remote-User: ada");

    assertThat(page.status()).isEqualTo(200);
    assertThat(page.body()).contains(CREATE, "Issues");
    assertThat(server.credentials().all()).isEmpty();
    assertThat(server.get("/-/missing/jria", "Remote-User: eve").status()).isEqualTo(404);
  }

  @Test
  void aFallbackRedirectAppliesToSignedInUsersToo() throws IOException {
    api.patch(DOMAINS + "/DEFAULT", "{\"unknownRedirect\": \"https://old.example/\"}");

    assertThat(server.get("/none", HTML, admin).one("Location")).isEqualTo("https://old.example/");
  }

  @Test
  void aSingleLabelHostLinksToTheMainHost() throws IOException {
    addDomain("go");

    assertThat(getOn("go", "/a%20b/c").body())
        .contains("href=\"http://goto.example/-/missing/a%20b/c?domain=go\"");
    Response typo = getOn("go", "/payrol");
    assertThat(typo.status()).isEqualTo(404);
    assertThat(typo.one("Refresh"))
        .isEqualTo("0; url=http://goto.example/-/missing/payrol?domain=go");
    assertThat(getOn("goto:80", "/new").body())
        .contains("href=\"http://goto.example/-/missing/new\"");
    assertThat(getOn("goto.example", "/new").body()).doesNotContain("Sign in");
    for (Response page :
        List.of(
            server.get("/-/missing/new?domain=go", HTML),
            server.get("/-/missing/new?domain=go", HTML, admin))) {
      assertThat(page.body()).contains("href=\"/-/#/links?new&amp;code=new&amp;domain=go\"");
    }
  }

  @Test
  void suggestionsAreRankedAndLimited() throws IOException {
    for (String code : List.of("team-wiki", "wika", "wiki-old", "wiki", "other")) {
      add(code, "\"extraPath\": \"append\"");
    }
    assertThat(suggested("wiki", admin))
        .isEqualTo(List.of("wiki", "wiki-old", "wika", "team-wiki"));
    assertThat(suggested("", admin)).isEmpty();

    Response response = server.get("/-/suggest?q=othr+a%3Fb", admin);
    assertThat(response.one("Content-Type")).isEqualTo("application/x-suggestions+json");
    assertThat(JsonTree.parse(response.body()))
        .isEqualTo(
            List.of(
                "othr a?b",
                List.of("other/a?b"),
                List.of("https://example.org/"),
                List.of("http://goto.example/other/a%3Fb")));

    for (int i = 0; i < 4; i++) {
      add("wiki" + i, "\"title\": \"More\"");
    }
    assertThat(suggested("wiki", admin)).hasSize(6);
  }

  @Test
  void anOldLinkIsSuggestedOnlyIfItStartsLikeThePath() throws IOException {
    add("payroll", "\"title\": \"Old\"");
    assertThat(suggested("bayroll", admin)).isEqualTo(List.of("payroll"));

    server.store().claim(LinkStore.NUMBERS, 0, 30_000).toCompletableFuture().join();

    assertThat(suggested("payrol", admin)).isEqualTo(List.of("payroll"));
    assertThat(suggested("bayroll", admin)).isEmpty();
  }

  @Test
  void anAliasIsSuggestedOnlyWhileItsLinkIsActive() throws IOException {
    add("handbook", "\"title\": \"Rules\"");
    api.patch(LINKS + "/handbook", "{\"shortCode\": \"manual\", \"redirectOldCode\": true}");
    assertThat(suggested("handbok", admin)).isEqualTo(List.of("handbook"));

    api.patch(LINKS + "/manual", "{\"enabled\": false}");
    assertThat(suggested("handbok", admin)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "jira+ABC-1,             jira/ABC-1",
    "jira%2FABC-1,           jira/ABC-1",
    "%20jira%20%20ABC-1%20,  jira/ABC-1",
    "gr%C3%BC%C3%9Fe+100%25, gr%C3%BC%C3%9Fe/100%25",
    "%2F%2Fother.example,    other.example",
    "%5Cother.example,       %5Cother.example",
    "add%3Furl=x%23y,        add%3Furl=x%23y",
    "'',                     ''"
  })
  void aSearchRedirectsToItsPath(String query, String path) throws IOException {
    Response response = server.get("/-/search?q=" + query);

    assertThat(response.status()).isEqualTo(302);
    assertThat(response.one("Location")).isEqualTo("http://goto.example/" + path);
  }

  @ParameterizedTest
  @CsvSource({"docs+..", "a%00b", "%FF"})
  void aSearchThatCannotBeAPathIsRejected(String query) throws IOException {
    assertThat(server.get("/-/search?q=" + query).status()).isEqualTo(400);
  }

  @Test
  void pagesAdvertiseADescriptionForTheirDomain() throws Exception {
    addDomain("go");

    for (String path : List.of("/add", "/-/")) {
      assertThat(server.get(path, HTML).body())
          .containsPattern("<link rel=\"search\"[^>]* href=\"[^\"]*opensearch.xml\"");
    }
    assertThat(description("goto.example"))
        .containsExactly(
            "goto",
            "http://goto.example/-/search?q={searchTerms}",
            "http://goto.example/-/suggest?q={searchTerms}");
    assertThat(description("go"))
        .containsExactly(
            "go",
            "http://go/-/search?q={searchTerms}",
            "http://goto.example/-/suggest?domain=go&q={searchTerms}");
    assertThat(getOn("go", "/-/search?q=a").one("Location")).isEqualTo("http://go/a");
  }

  /**
   * Fetches the host's OpenSearch description, and returns its keyword and its URL templates for
   * searches and suggestions.
   */
  private List<String> description(String host) throws Exception {
    Response response = getOn(host, "/-/opensearch.xml");
    assertThat(response.one("Content-Type")).isEqualTo("application/opensearchdescription+xml");
    Document xml =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(response.body())));
    return List.of(
        xml.getElementsByTagName("Alias").item(0).getTextContent(),
        ((Element) xml.getElementsByTagName("Url").item(0)).getAttribute("template"),
        ((Element) xml.getElementsByTagName("Url").item(1)).getAttribute("template"));
  }

  private List<?> suggested(String query, String credential) throws IOException {
    Object body = JsonTree.parse(server.get("/-/suggest?q=" + query, credential).body());
    return (List<?>) ((List<?>) Objects.requireNonNull(body)).get(1);
  }

  private Response getOn(String host, String path) throws IOException {
    return server.exchange("GET %s HTTP/1.1\r\nHost: %s\r\n%s\r\n\r\n".formatted(path, host, HTML));
  }

  /** Signs in, and returns the Cookie header. */
  private String session() throws IOException {
    String body = "{\"secret\": \"" + api.secret() + "\"}";
    String cookie =
        server
            .exchange(
                TestServer.post("/-/api/v1/session", "application/json", body, "Origin: http://h"))
            .one("Set-Cookie");
    return "Cookie: " + cookie.substring(0, cookie.indexOf(';'));
  }

  private static String bearer(String secret) {
    return "Authorization: Bearer " + secret;
  }

  private void addDomain(String name) throws IOException {
    assertThat(api.send("POST", DOMAINS, "{\"name\": \"" + name + "\"}", JSON).status())
        .isEqualTo(201);
  }

  private void add(String code, String fields) throws IOException {
    String link =
        "{\"shortCode\": \"%s\", \"longUrl\": \"https://example.org/\", %s}"
            .formatted(code, fields);
    assertThat(api.post(link).status()).isEqualTo(201);
  }
}

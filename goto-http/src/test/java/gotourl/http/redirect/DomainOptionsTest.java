package gotourl.http.redirect;

import static gotourl.http.fixture.ApiClient.LINKS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.json.JsonTree;
import gotourl.link.domain.AppLinkFile;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the settings of a domain: fallback URL templates, ignored separators in short codes, app
 * link files and the domain's name.
 */
public class DomainOptionsTest {

  private static final String DOMAINS = "/-/api/v1/domains";
  private static final String JSON = "Content-Type: application/json";
  private static final String OWN = "goto.example";
  private static final String CLUB = "club.example";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));

  protected DomainOptionsTest() throws IOException {
    assertThat(api.send("POST", DOMAINS, "{\"name\": \"club.example\"}", JSON).status())
        .isEqualTo(201);
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void anUnknownPathRedirectsToThePreviousService() throws IOException {
    assertThat(set(CLUB, "unknownRedirect", "https://Old.example/{path}?v=1").json())
        .containsEntry("unknownRedirect", "https://old.example/{path}?v=1");
    add(CLUB, "here", "");
    add(CLUB, "off", ", \"enabled\": false");

    assertThat(visit(CLUB, "/here")).isEqualTo("https://a.example/here");
    for (String path :
        List.of(
            "/abc", "/abc+", "/here/more/", "/a%20b/c++", "/@me", "/abc.", "/" + "x".repeat(300))) {
      assertThat(visit(CLUB, path)).isEqualTo("https://old.example" + path + "?v=1");
    }
    assertThat(visit(CLUB, "/off")).isEqualTo("404");
    assertThat(visit(CLUB, "/abc?v=2&utm_source=x"))
        .isEqualTo("https://old.example/abc?utm_source=x&v=1");
    for (String path :
        List.of(
            "/a/%2e%2e/b", "//evil.example", "/a%0D%0Ab", "/%FF", "/.well-known/x", "/-/none")) {
      assertThat(visit(CLUB, path)).as(path).isEqualTo("404");
    }
    assertThat(visit(CLUB, "/")).isEqualTo("/add");
    assertThat(visit(OWN, "/abc")).isEqualTo("404");

    set(CLUB, "unknownRedirect", "https://old.example/404");
    assertThat(visit(CLUB, "/abc")).isEqualTo("https://old.example/404");
    set(CLUB, "unknownRedirect", null);
    assertThat(visit(CLUB, "/abc")).isEqualTo("404");
  }

  @ParameterizedTest
  @CsvSource({
    "/forward?q=café, https://a.example/forward?q=caf%C3%A9",
    "/unknown?q=café, https://old.example/unknown?q=caf%C3%A9",
    "/unknown?é=2&q=%C3%A9é, https://old.example/unknown?%C3%A9=2&q=%C3%A9%C3%A9",
    "/rule?q=café, https://b.example/"
  })
  void unescapedUtf8InAQueryMeansTheSameAsEscaped(String path, String target) throws IOException {
    set(CLUB, "unknownRedirect", "https://old.example/{path}");
    add(CLUB, "forward", ", \"forwardQuery\": true");
    add(
        CLUB,
        "rule",
        """
        , "rules": [{"longUrl": "https://b.example/",
                     "conditions": [{"type": "query", "name": "q", "value": "caf\\u00e9"}]}]\
        """);
    assertThat(visit(CLUB, new String(path.getBytes(UTF_8), ISO_8859_1))).isEqualTo(target);
  }

  @Test
  void theRootKeepsItsQueryIfOtherPathsDo() throws IOException {
    set(CLUB, "baseUrlRedirect", "https://new.example/?v=1#top");
    assertThat(visit(CLUB, "/?p=7")).isEqualTo("https://new.example/?v=1#top");

    set(CLUB, "unknownRedirect", "https://new.example/{path}");
    assertThat(visit(CLUB, "/?p=7&v=2")).isEqualTo("https://new.example/?p=7&v=1#top");
    assertThat(visit(CLUB, "/")).isEqualTo("https://new.example/?v=1#top");
  }

  @Test
  void aFallbackToAnAliasOfThisServerEndsAfterOneRedirect() throws IOException {
    set("DEFAULT", "unknownRedirect", "https://alias.example/old/{path}");

    assertThat(visit(OWN, "/abc")).isEqualTo("https://alias.example/old/abc");
    assertThat(visit("alias.example", "/old/abc")).isEqualTo("404");
  }

  @Test
  void theServerSettingCanBeATemplate() throws IOException {
    var setting =
        new UnknownCodeOptions(Optional.empty(), Optional.of("https://old.example/{path}"));
    try (TestServer other = new TestServer(Setup.USUAL.unknown(setting))) {
      assertThat(other.get("/a%20b").one("Location")).isEqualTo("https://old.example/a%20b");
    }
  }

  @Test
  void anUnsafeOrMisplacedPlaceholderIsRejected() throws IOException {
    for (String url :
        List.of(
            "https://{path}.example/", "https://old.example{path}", "http://club.example/{path}")) {
      assertThat(set(CLUB, "unknownRedirect", url).status()).as(url).isEqualTo(422);
    }
    assertThat(set(CLUB, "expiredRedirect", "https://old.example/{path}").errors())
        .singleElement()
        .asString()
        .contains("only unknownRedirect");
  }

  @Test
  void appLinkFilesAreServedUnchanged() throws IOException {
    String apple = "{\n  \"applinks\": {\"details\": []}\n}";
    set("DEFAULT", "appleAppSiteAssociation", apple);
    set(CLUB, "assetLinks", "[{}]");
    set(CLUB, "unknownRedirect", "https://old.example/{path}");

    for (String path :
        List.of("/.well-known/apple-app-site-association", "/apple-app-site-association")) {
      RawClient.Response response = get(OWN, path);
      assertThat(response.status()).isEqualTo(200);
      assertThat(response.one("Content-Type")).isEqualTo("application/json");
      assertThat(response.body()).isEqualTo(apple);
    }
    assertThat(get(CLUB, "/.well-known/assetlinks.json").body()).isEqualTo("[{}]");
    assertThat(visit(OWN, "/.well-known/assetlinks.json")).isEqualTo("404");
    set(CLUB, "assetLinks", null);
    assertThat(visit(CLUB, "/.well-known/assetlinks.json")).isEqualTo("404");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void robotsTxtAllowsTheAppLinkFilesOfItsDomain(boolean hasCrawlableLink) throws IOException {
    add(CLUB, "a", ", \"crawlable\": " + hasCrawlableLink);
    String android = "Allow: /.well-known/assetlinks.json\n";
    String apple =
        "Allow: /.well-known/apple-app-site-association\nAllow: /apple-app-site-association$\n";
    String rest =
        (hasCrawlableLink ? "Allow: /a$\n" : "") + "Disallow: /add\nDisallow: /-/\nDisallow: /\n";
    set(CLUB, "assetLinks", "[{}]");
    set(CLUB, "appleAppSiteAssociation", "{}");
    assertThat(get(CLUB, "/robots.txt").body()).endsWith("*\n" + apple + android + rest);
    assertThat(get(OWN, "/robots.txt").body()).doesNotContain("well-known");
    set("DEFAULT", "assetLinks", "[{}]");
    assertThat(get(OWN, "/robots.txt").body()).contains(android).doesNotContain("apple");
  }

  @Test
  void anInvalidAppLinkFileIsRejected() throws IOException {
    for (String content :
        List.of("", "[", "[] []", "[{},]", "{}", "[1]", "[]" + " ".repeat(AppLinkFile.MAX_BYTES))) {
      assertThat(set(CLUB, "assetLinks", content).status()).isEqualTo(422);
    }
    assertThat(set(CLUB, "appleAppSiteAssociation", "[]").errors())
        .containsExactly("appleAppSiteAssociation: must be a JSON object");
    assertThat(set(CLUB, "appleAppSiteAssociation", "{\n\"a\" 1}").errors())
        .singleElement()
        .asString()
        .contains("is not valid JSON", "(line 2)");
  }

  @Test
  void everySpellingFindsTheLinkAndNoOtherLinkCanTakeOne() throws IOException {
    add(OWN, "meeting-notes", ", \"extraPath\": \"append\"");
    add(OWN, "other", "");
    add(CLUB, "meeting-notes", "");
    assertThat(visit(OWN, "/meetingnotes")).isEqualTo("404");
    set("DEFAULT", "ignoreSeparators", true);

    assertThat(visit(OWN, "/Meeting_Notes")).isEqualTo("https://a.example/meeting-notes");
    assertThat(visit(OWN, "/meetingnotes/a_b/2/3/4/5/6"))
        .isEqualTo("https://a.example/meeting-notes/a_b/2/3/4/5/6");
    assertThat(visit(CLUB, "/meetingnotes")).isEqualTo("404");
    assertThat(add(OWN, "meetingnotes", "").status()).isEqualTo(409);
    assertThat(rename("other", "meeting_notes").status()).isEqualTo(409);
    assertThat(add(CLUB, "meetingnotes", "").status()).isEqualTo(201);

    assertThat(rename("meeting-notes", "meeting_notes").status()).isEqualTo(200);
    assertThat(visit(OWN, "/meetingnotes")).isEqualTo("https://a.example/meeting-notes");
  }

  @Test
  void aDomainCanRedirectToItsOwnWww() throws IOException {
    String link = "{\"longUrl\": \"https://www.club.example/x\", \"domain\": \"club.example\"}";
    assertThat(api.post(link).status()).isEqualTo(201);
    assertThat(set(CLUB, "baseUrlRedirect", "https://www.club.example/").status()).isEqualTo(200);

    assertThat(visit(CLUB, "/")).isEqualTo("https://www.club.example/");
    assertThat(visit("www.club.example", "/")).isEqualTo("/add");
  }

  @Test
  void aNewDomainCannotRedirectToItself() throws IOException {
    String body = "{\"name\": \"new.example\", \"baseUrlRedirect\": \"https://new.example/home\"}";

    assertThat(api.send("POST", DOMAINS, body, JSON).errors())
        .singleElement()
        .asString()
        .contains("baseUrlRedirect", "redirect loop");
  }

  @Test
  void theHostOfTheServerNamesTheDefaultDomain() throws IOException {
    assertThat(add("Goto.Example.", "docs", "").json()).containsEntry("domain", null);

    assertThat(api.get(LINKS + "/docs?domain=goto.example").status()).isEqualTo(200);
    assertThat(api.get(LINKS + "?domain=goto.example").list("links")).hasSize(1);
    assertThat(api.get(DOMAINS + "/goto.example").json()).containsEntry("name", "DEFAULT");
    assertThat(api.delete(DOMAINS + "/goto.example").status()).isEqualTo(409);
    String key = "{\"name\": \"k\", \"scopes\": [\"read\"], \"domains\": [\"goto.example\"]}";
    assertThat(api.send("POST", "/-/api/v1/secrets", key, JSON).json())
        .containsEntry("domains", List.of("DEFAULT"));
  }

  @Test
  void borrowedLinksKeepTheirOwnRestrictionsAndThoseOfTheDomain() throws IOException {
    add(OWN, "map", "");
    add(OWN, "locked", ", \"password\": \"correct horse\"");
    add(OWN, "staff", ", \"private\": true, \"extraPath\": \"append\"");
    add(OWN, "wiki", ", \"extraPath\": \"append\"");
    assertThat(visit(CLUB, "/map")).isEqualTo("404");
    set(CLUB, "useDefaultLinks", true);

    assertThat(visit(CLUB, "/map")).isEqualTo("https://a.example/map");
    assertThat(visit(CLUB, "/wiki/a")).isEqualTo("https://a.example/wiki/a");
    assertThat(visit(CLUB, "/locked")).isEqualTo("401");
    for (String path : List.of("/staff", "/staff+", "/staff/a")) {
      assertThat(visit(CLUB, path)).as(path).isEqualTo("404");
    }
    set(CLUB, "private", true);
    assertThat(visit(CLUB, "/map")).isEqualTo("401");
    assertThat(visit(CLUB, "/wiki/a")).isEqualTo("401");
    assertThat(set("DEFAULT", "useDefaultLinks", true).status()).isEqualTo(422);
  }

  @Test
  void everyUnreservedPathWithoutALinkUsesTheFallback() throws IOException {
    set(CLUB, "unknownRedirect", "https://example.org/lost/");

    for (String path : List.of("/gone", "/gone/", "/news/2020/story/", "/a%20b", "/@name")) {
      assertThat(visit(CLUB, path)).as(path).isEqualTo("https://example.org/lost/");
    }
    for (String path : List.of("/.well-known/x", "/-/none", "/%FF", "/gone+", "/lost/")) {
      assertThat(visit(CLUB, path)).as(path).isEqualTo("404");
    }
  }

  @Test
  void aSearchTermKeepsItsSpaces() throws IOException {
    add(CLUB, "team/kb", ", \"template\": \"https://kb.example/?q={path}\"");
    add(CLUB, "gh", ", \"template\": \"https://git.example/{1}/{2}\"");
    add(CLUB, "wiki", ", \"extraPath\": \"append\"");

    assertThat(search("team+kb+travel++costs")).isEqualTo("https://kb.example/?q=travel%20costs");
    assertThat(search("team/kb+tcp/ip+basics"))
        .isEqualTo("https://kb.example/?q=tcp%2Fip%20basics");
    assertThat(search("gh+a+b")).isEqualTo("https://git.example/a/b");
    set(CLUB, "unknownRedirect", "https://example.org/find?q={path}");
    assertThat(search("no+link")).isEqualTo("https://example.org/find?q=no%20link");
    assertThat(search("wiki+a+b")).isEqualTo("https://a.example/wiki/a/b");

    set(CLUB, "private", true);
    assertThat(visit(CLUB, "/-/search?q=team+kb+a+b")).isEqualTo("401");
    assertThat(visit(CLUB, "/-/search?q=no+such+link")).isEqualTo("401");
  }

  @Test
  void aChangeThatBreaksUrlsHasAWarning() throws IOException {
    add(OWN, "staff", ", \"private\": true");
    add(OWN, "off", ", \"enabled\": false");
    assertThat(warning(addDomain("a.test", false))).isEmpty();
    assertThat(warning(api.delete(DOMAINS + "/a.test"))).isEmpty();

    add(OWN, "map", "");
    add(CLUB, "menu", "");
    assertThat(warning(addDomain("b.test", false))).isEqualTo("hides-default-links");
    assertThat(warning(addDomain("www.club.example", true))).isEqualTo("hides-parent-links");
    assertThat(warning(addDomain("c.test", true))).isEmpty();
    assertThat(warning(set("c.test", "unknownRedirect", "https://old.example/{path}"))).isEmpty();
    assertThat(warning(set("c.test", "useDefaultLinks", false))).isEqualTo("hides-default-links");
    assertThat(warning(api.delete(DOMAINS + "/c.test"))).isEqualTo("drops-domain-redirects");
    assertThat(warning(set("DEFAULT", "private", true))).isEqualTo("stops-default-links");
  }

  @Test
  void aBorrowedLinkCanBeExplainedButNotChangedThroughTheDomain() throws IOException {
    add(OWN, "map", "");
    String explain = LINKS + "/map/explain?domain=" + CLUB;
    assertThat(api.get(explain).status()).isEqualTo(404);
    set(CLUB, "useDefaultLinks", true);

    assertThat(api.get(explain).json()).containsEntry("leadsTo", "https://a.example/map");
    assertThat(api.delete(LINKS + "/map?domain=" + CLUB).status()).isEqualTo(404);
  }

  private String search(String query) throws IOException {
    return visit(CLUB, visit(CLUB, "/-/search?q=" + query).replace("http://" + CLUB, ""));
  }

  private Reply addDomain(String name, boolean usesDefaultLinks) throws IOException {
    String body = "{\"name\": \"%s\", \"useDefaultLinks\": %s}".formatted(name, usesDefaultLinks);
    return api.send("POST", DOMAINS, body, JSON);
  }

  private static String warning(Reply reply) {
    assertThat(reply.status()).isLessThan(300);
    return String.join("", reply.response().all("Goto-Warning")).replaceFirst("=.*", "");
  }

  private Reply set(String domain, String field, @Nullable Object value) throws IOException {
    return api.patch(
        DOMAINS + "/" + domain, JsonTree.write(Collections.singletonMap(field, value)));
  }

  private Reply add(String domain, String code, String more) throws IOException {
    return api.post(
        "{\"domain\": \"%s\", \"shortCode\": \"%s\", \"longUrl\": \"https://a.example/%s\"%s}"
            .formatted(domain, code, code, more));
  }

  private Reply rename(String from, String to) throws IOException {
    return api.patch(LINKS + "/" + from, "{\"shortCode\": \"" + to + "\"}");
  }

  private RawClient.Response get(String host, String path) throws IOException {
    return server.exchange("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
  }

  /** Returns the target of a redirect, or else the status. */
  private String visit(String host, String path) throws IOException {
    RawClient.Response response = get(host, path);
    return response.status() == 302 ? response.one("Location") : String.valueOf(response.status());
  }
}

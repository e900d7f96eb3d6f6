package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.click.Click;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.http.handler.AddMode;
import gotourl.http.handler.ApiOptions;
import gotourl.http.redirect.UnknownCodeOptions;
import gotourl.json.JsonTree;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.url.UrlTemplate;
import gotourl.support.Keys;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that every way of creating or changing a link warns if the link takes over URLs that
 * another link used to serve. A change is refused if the caller cannot see that link, or if it
 * would create a redirect loop.
 */
class UrlGuardTest {

  private static final String JSON = "Content-Type: application/json";
  private static final String CHANGES = "/-/api/v1/changes";
  private static final String OWN = "http://goto.example/";
  private static final String SIMILAR = "hides-similar-code";

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server =
      new TestServer(Setup.USUAL.apis(new ApiOptions(true, true, Set.of())), secrets);
  private final ApiClient api = new ApiClient(server, secrets.of(Scope.ADMIN));

  UrlGuardTest() throws IOException {
    String shop = "{'name': 'shop.example', 'useDefaultLinks': true, 'ignoreSeparators': true}";
    assertThat(api.send("POST", "/-/api/v1/domains", json(shop), JSON).status()).isEqualTo(201);
    for (String link :
        List.of(
            "'shortCode': 'SummerFest'",
            "'shortCode': 'docs', 'extraPath': 'append'",
            "'shortCode': 'repo', 'template': 'https://a.example/{1}/{2}'",
            "'shortCode': 'repo/old'",
            "'shortCode': 'Off', 'enabled': false",
            "'shortCode': 'on-sale', 'domain': 'shop.example'",
            "'shortCode': 'mine'")) {
      assertThat(warnings(create("", link))).isEmpty();
    }
  }

  @AfterEach
  void close() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'shortCode': 'summerfest'                           | hides-similar-code
          'aliases': ['lunch', 'SUMMERFEST']                  | hides-similar-code
          'shortCode': 'SummerFest.'                          | hides-similar-code
          'shortCode': 'onsale'                               | hides-similar-code
          'shortCode': 'SummerFest', 'domain': 'shop.example' | hides-default-link
          'shortCode': 'docs/api', 'domain': 'shop.example'   | hides-default-link
          'shortCode': 'docs/api'                             | hides-forwarded-path
          'shortCode': 'repo/new', 'extraPath': 'ignore'      | hides-forwarded-path
          'shortCode': 'repo/new'                             |
          'shortCode': 'mine/api'                             |
          'shortCode': 'off'                                  |
          'shortCode': 'Fresh', 'aliases': ['fresh']          |
          """)
  void aNewLinkAndItsDryRunWarnOfTheSameUrls(String fields, String code) throws IOException {
    Reply asked = create("?dryRun=true", fields);
    Reply created = create("", fields);

    assertThat(List.of(asked.status(), created.status())).containsExactly(200, 201);
    assertThat(codes(created)).isEqualTo(code == null ? List.of() : List.of(code));
    assertThat(warnings(asked)).isEqualTo(warnings(created));
    assertThat(create("?dryRun=true", fields).status()).isEqualTo(409);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          mine       | 'shortCode': 'summerfest'                         | hides-similar-code
          mine       | 'aliases': ['docs/api']                           | hides-forwarded-path
          mine       | 'shortCode': 'docs', 'newDomain': 'shop.example'  | hides-default-link
          repo%2Fold | 'extraPath': 'append'                             | hides-forwarded-path
          SummerFest | 'shortCode': 'summerfest'                         |
          SummerFest | 'newDomain': 'shop.example'                       |
          docs       | 'aliases': ['docs/api']                           |
          """)
  void anEditAndItsDryRunWarnOfTheSameUrls(String link, String fields, String code)
      throws IOException {
    Reply asked = edit(link + "?dryRun=true", fields);
    assertThat(api.get(LINKS + "/" + link).header("ETag")).isEqualTo("\"1\"");
    Reply edited = edit(link, fields);

    assertThat(List.of(asked.status(), edited.status())).containsExactly(204, 200);
    assertThat(codes(edited)).isEqualTo(code == null ? List.of() : List.of(code));
    assertThat(warnings(asked)).isEqualTo(warnings(edited));
  }

  @Test
  void aLinkInTheTrashKeepsItsCodeButBlocksNoFurtherSpelling() throws IOException {
    create("", "'shortCode': 'summerfest', 'longUrl': 'https://b.example/'");
    for (String restore : List.of("/restore", "/history/1/restore")) {
      api.delete(LINKS + "/summerfest");
      assertThat(server.get("/summerfest").status()).isEqualTo(404);
      assertThat(visit("/Summerfest")).isEqualTo("https://a.example/");

      assertThat(api.send("POST", LINKS + "/summerfest" + restore, "").status()).isEqualTo(200);
      assertThat(visit("/summerfest")).isEqualTo("https://b.example/");
    }
  }

  @Test
  void aWarningNamesBothLinks() throws IOException {
    assertThat(warnings(create("", "'shortCode': 'summerfest'")))
        .containsExactly(
            "%s=\"This takes over %ssummerfest, which has so far redirected to the destination of %2$sSummerFest.\""
                .formatted(SIMILAR, OWN));
  }

  @Test
  void aRestoreWarnsIfItMakesASpellingAmbiguous() throws IOException {
    create("", "'shortCode': 'plan', 'aliases': ['wiki']");
    edit("plan", "'newDomain': 'shop.example'");
    api.delete(LINKS + "/plan?domain=shop.example");
    create("", "'shortCode': 'Wiki'");

    assertThat(warnings(api.send("POST", LINKS + "/plan/restore?domain=shop.example", "")))
        .singleElement()
        .asString()
        .contains(OWN + "WIKI,", OWN + "Wiki.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"summerfest", "SummerFest.", "docs/login", "repo/a/b", "onsale", "off"})
  void noEntranceLetsACallerTakeOverAUrlOfAHiddenLink(String code) throws IOException {
    String key = secrets.ofTags(Set.of("t"), Scope.READ, Scope.CREATE, Scope.WRITE);
    String creator = secrets.of(Scope.CREATE);
    ApiClient tagged = new ApiClient(server, key);
    String named = link("'tags': ['t'], 'shortCode': '%s'".formatted(code));
    String aliased = "'tags': ['t'], 'aliases': ['%s']".formatted(code);
    String renamed = json("{'shortCode': 'own', 'newShortCode': '%s'}".formatted(code));
    String slug =
        json(
            "{'longUrl': 'https://b.example/', 'tags': ['t'], 'customSlug': '%s'}".formatted(code));
    assertThat(tagged.post(link("'tags': ['t'], 'shortCode': 'own'")).status()).isEqualTo(201);

    List<Reply> replies =
        List.of(
            tagged.post(named),
            tagged.send("POST", LINKS + "?dryRun=true", named, JSON),
            tagged.post(link(aliased)),
            tagged.patch(LINKS + "/own", json("{" + aliased + "}")),
            tagged.patch(LINKS + "/own", json("{'shortCode': '%s'}".formatted(code))),
            new ApiClient(server, creator).post(link("'shortCode': '%s'".formatted(code))));

    assertThat(replies).extracting(Reply::status).containsOnly(409);
    assertThat(replies)
        .allSatisfy(reply -> assertThat(reply.response().body()).contains("code-taken", code));
    assertThat(results(tagged.postRows(named))).containsExactly("409 []");
    assertThat(results(tagged.send("POST", CHANGES, renamed, "Content-Type: " + ApiClient.ROWS)))
        .containsExactly("409 []");
    assertThat(server.get("/add?url=https://b.example/&code=" + code).status()).isEqualTo(409);
    assertThat(shlink(key, slug).body()).contains("non-unique-slug");
    assertThat(yourls(creator, code).body()).contains("error:keyword");
    assertThat(api.get(LINKS + "/" + code.replace("/", "%2F")).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          DEFAULT      | 'shortCode': 'summerfest'                  | 201
          DEFAULT      | 'shortCode': 'on-sale'                     | 201
          DEFAULT      | 'shortCode': 'onsale'                      | 409
          shop.example | 'shortCode': 'onsale.'                     | 201
          shop.example | 'shortCode': 'mine'                        | 409
          shop.example | 'shortCode': 'team'                        | 201
          shop.example | 'shortCode': 'team', 'extraPath': 'append' | 409
          shop.example | 'shortCode': 'do-cs'                       | 409
          shop.example | 'codePrefix': 'docs/'                      | 409
          shop.example | 'codePrefix': 'mine/'                      | 201
          """)
  void aCallerWithDomainsTakesOverOnlyUrlsOfTheirLinks(String domain, String fields, int status)
      throws IOException {
    create("", "'shortCode': 'team/wiki', 'extraPath': 'append'");
    ApiClient limited =
        new ApiClient(server, secrets.ofDomains(Set.of(domain), Scope.READ, Scope.CREATE));

    String body = link("'domain': '%s', %s".formatted(domain, fields));

    assertThat(limited.send("POST", LINKS + "?dryRun=true", body, JSON).status())
        .isEqualTo(status == 201 ? 200 : status);
    assertThat(limited.post(body).status()).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGeneratedCodeIsProtectedOnTheDomainsThatServeIt(boolean isCaseSensitive)
      throws IOException {
    String domain =
        "{'name': 'b.example', 'useDefaultLinks': true, 'caseSensitive': %s}"
            .formatted(isCaseSensitive);
    api.send("POST", "/-/api/v1/domains", json(domain), JSON);
    String code =
        create("", "'codeLength': 10")
            .header("Location")
            .replaceFirst(".*/", "")
            .toUpperCase(Locale.ROOT);
    ApiClient limited =
        new ApiClient(server, secrets.ofDomains(Set.of("b.example"), Scope.READ, Scope.CREATE));

    assertThat(
            limited.post(link("'domain': 'b.example', 'shortCode': '%s'".formatted(code))).status())
        .isEqualTo(409);
  }

  @Test
  void aDisabledAliasCannotReturnFromTheTrashOverAHiddenLink() throws IOException {
    ApiClient tagged =
        new ApiClient(server, secrets.ofTags(Set.of("t"), Scope.READ, Scope.CREATE, Scope.WRITE));
    tagged.post(link("'tags': ['t'], 'aliases': ['menu']"));
    tagged.patch(LINKS + "/menu", json("{'enabled': false}"));
    tagged.delete(LINKS + "/menu");
    create("", "'shortCode': 'Menu'");

    assertThat(tagged.send("POST", LINKS + "/menu/restore", "").status()).isEqualTo(409);
  }

  @Test
  void everyDomainThatServesTheDefaultLinksIsProtected() throws IOException {
    for (int i = 0; i < 20; i++) {
      api.send(
          "POST",
          "/-/api/v1/domains",
          json("{'name': 'c%d.example', 'useDefaultLinks': true}".formatted(i)),
          JSON);
    }
    create("", "'shortCode': 'Menu', 'domain': 'c19.example'");

    assertThat(server.get("/add?url=https://b.example/&code=menu").status()).isEqualTo(409);
  }

  @ParameterizedTest
  @CsvSource({
    "DEFAULT, https://old.example/{path}, pricing, 409",
    "DEFAULT, https://old.example/?id={1}, pricing, 409",
    "shop.example, https://old.example/{path}, pricing, 409",
    "other.example, https://old.example/{path}, pricing, 200",
    "DEFAULT, https://old.example/{path}, '', 200",
    "DEFAULT, https://old.example/, pricing, 200",
    "DEFAULT, https://old.example/, apple-app-site-association, 409",
    "DEFAULT, https://old.example/, Apple_App_Site_Association, 409",
    "DEFAULT, https://old.example/, APPLE-touch-icon-120x120.png, 409",
    "DEFAULT, https://old.example/, ads, 200"
  })
  void onlyAStrangerCannotTakeAUrlThatADomainAnswersWithoutALink(
      String domain, String fallback, String code, int status) throws IOException {
    api.send("POST", "/-/api/v1/domains", json("{'name': 'other.example'}"), JSON);
    String change = json("{'unknownRedirect': '%s'}".formatted(fallback));
    assertThat(api.send("PATCH", "/-/api/v1/domains/" + domain, change, JSON).status())
        .isEqualTo(200);
    String add = "/add?url=https://b.example/&code=" + code;

    assertThat(server.get(add).status()).isEqualTo(status);
    if (status == 409) {
      assertThat(server.get(add, "Authorization: Bearer " + secrets.of(Scope.CREATE)).status())
          .isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource({"OPEN, 409", "LOCAL, 200"})
  void theServersOwnFallbackIsKeptFromStrangersToo(AddMode mode, int status) throws IOException {
    var forwarding =
        new UnknownCodeOptions(Optional.empty(), Optional.of("https://old.example/{path}"));
    try (TestServer other = new TestServer(Setup.USUAL.add(mode).unknown(forwarding))) {
      String add =
          "GET /add?url=https://b.example/&code=pricing HTTP/1.1\r\nHost: localhost\r\n\r\n";
      assertThat(other.exchange(add).status()).isEqualTo(status);
    }
  }

  @Test
  void aGeneratedCodeNeverTakesOverAUrlOfAHiddenLink() throws IOException {
    "abcdefghijklmnopqrstuvwxyz"
        .chars()
        .forEach(letter -> store("Men" + (char) letter, LinkContent.to("https://a.example/")));
    ApiClient creator = new ApiClient(server, secrets.of(Scope.CREATE));

    for (int i = 0; i < 5; i++) {
      assertThat(creator.post(link("'codePrefix': 'men', 'codeLength': 1")).header("Location"))
          .matches(".*men\\d");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'shortCode': 'repo/new'                  | 'extraPath': 'append'
          'shortCode': 'ON-SALE', 'private': true  | 'private': false
          """)
  void anEditCannotWidenALinkOverTheUrlsOfAHiddenOne(String fields, String change)
      throws IOException {
    ApiClient tagged =
        new ApiClient(server, secrets.ofTags(Set.of("t"), Scope.READ, Scope.CREATE, Scope.WRITE));
    Reply created = tagged.post(link("'tags': ['t'], " + fields));

    assertThat(created.status()).isEqualTo(201);
    assertThat(tagged.patch(created.header("Location"), json("{" + change + "}")).status())
        .isEqualTo(409);
  }

  @Test
  void aCallerWhoCannotReadStillGetsTheirOwnLinkAgain() throws IOException {
    ApiClient creator = new ApiClient(server, secrets.of(Scope.CREATE));
    String body = link("'aliases': ['again']");

    assertThat(creator.send("POST", LINKS + "?reuse=true", body, JSON).status()).isEqualTo(201);
    assertThat(creator.send("POST", LINKS + "?reuse=true", body, JSON).status()).isEqualTo(200);
  }

  @Test
  void eachRowOfABulkRequestHasItsOwnWarnings() throws IOException {
    Reply created =
        api.postRows(link("'shortCode': 'x'") + "\n" + link("'shortCode': 'summerfest'"));
    String rows =
        json(
            "{'shortCode': 'x', 'newShortCode': 'docs/x'}\n{'shortCode': 'mine', 'remove': 'bin'}");
    String type = "Content-Type: " + ApiClient.ROWS;
    Reply asked = api.send("POST", CHANGES + "?dryRun=true", rows, type);
    Reply changed = api.send("POST", CHANGES, rows, type);

    assertThat(results(created)).containsExactly("201 []", "201 [hides-similar-code]");
    assertThat(results(asked)).containsExactly("204 [hides-forwarded-path]", "400 []");
    assertThat(results(changed)).containsExactly("200 [hides-forwarded-path]", "204 []");
  }

  @Test
  void theFormAndTheCompatibilityApisWarnToo() throws IOException {
    String key = secrets.of(Scope.ADMIN);
    String slug = json("{'longUrl': 'https://b.example/', 'customSlug': 'docs/b'}");
    List<RawClient.Response> responses =
        List.of(
            server.get(
                "/add?code=docs/a&url=https://b.example/",
                "Accept: text/html",
                "Authorization: Bearer " + key),
            shlink(key, slug),
            yourls(key, "summerfest"));

    assertThat(responses).extracting(RawClient.Response::status).containsOnly(200);
    assertThat(responses)
        .extracting(response -> response.one("Goto-Warning").replaceFirst("=.*", ""))
        .containsExactly("hides-forwarded-path", "hides-forwarded-path", SIMILAR);
    assertThat(responses.getFirst().body())
        .contains("redirected to the destination of " + OWN + "docs.");
  }

  private RawClient.Response shlink(String key, String body) throws IOException {
    return server.exchange(
        "POST /rest/v3/short-urls HTTP/1.1\r\nHost: goto.example\r\nX-Api-Key: %s\r\n%s\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(key, JSON, body.length(), body));
  }

  private RawClient.Response yourls(String key, String code) throws IOException {
    return server.get(
        "/yourls-api.php?action=shorturl&format=json&url=https%3A%2F%2Fb.example%2Fc&keyword="
            + code
            + "&signature="
            + key);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          goto.example/new     | 'shortCode': 'new'                              | 422
          goto.example/new     | 'aliases': ['new']                              | 422
          goto.example/NEW.    | 'shortCode': 'new'                              | 422
          goto.example/new/a   | 'shortCode': 'new', 'extraPath': 'append'       | 422
          goto.example/hop     | 'shortCode': 'new'                              | 422
          goto.example/to/a    | 'shortCode': 'new', 'extraPath': 'ignore'       | 422
          shop.example/new     | 'shortCode': 'new'                              | 200
          shop.example/hop     | 'shortCode': 'new'                              | 422
          shop.example/new     | 'shortCode': 'new', 'newDomain': 'shop.example' | 422
          goto.example/new/a   | 'shortCode': 'new'                              | 200
          www.goto.example/new | 'shortCode': 'new'                              | 200
          goto.example/old     | 'shortCode': 'new'                              | 200
          """)
  void aChangeThatClosesALoopIsRefused(String target, String fields, int status)
      throws IOException {
    store("old", LinkContent.to("http://" + target));
    store("hop", LinkContent.to(OWN + "new"));
    store(
        "to",
        LinkContent.to("https://a.example/")
            .withSettings(
                LinkSettings.NONE.withTemplate(Optional.of(UrlTemplate.of(OWN + "new/{1}")))));

    assertThat(edit("old", fields).status()).isEqualTo(status);
  }

  @Test
  void anExpiredUrlCannotCloseALoop() throws IOException {
    LinkSettings toB = LinkSettings.NONE.withExpiredUrl(Optional.of(OWN + "b"));
    store("a", LinkContent.to("https://a.example/").withSettings(toB));
    assertThat(edit("a", "'aliases': ['b']").status()).isEqualTo(422);

    edit("a", "'expiredUrl': null");
    store("b", LinkContent.to(OWN + "a"));
    assertThat(api.send("POST", LINKS + "/a/history/1/restore", "").status()).isEqualTo(422);
  }

  @Test
  void aRestoreThatClosesALoopIsRefused() throws IOException {
    store("a", LinkContent.to(OWN + "b"));
    edit("a", "'longUrl': 'https://a.example/'");
    store("b", LinkContent.to(OWN + "a"));
    assertThat(api.send("POST", LINKS + "/a/history/1/restore", "").status()).isEqualTo(422);

    api.delete(LINKS + "/b");
    assertThat(api.send("POST", LINKS + "/a/history/1/restore", "").status()).isEqualTo(200);
    assertThat(api.send("POST", LINKS + "/b/restore", "").status()).isEqualTo(422);
  }

  @Test
  void aDryRunWithAGeneratedCodeSavesNothing() throws IOException {
    long before = server.store().size();

    assertThat(create("?dryRun=true", "'title': 'Draft'").json())
        .containsEntry("shortCode", "")
        .containsEntry("title", "Draft");
    assertThat(server.store().size()).isEqualTo(before);
  }

  @Test
  void aDryRunReturnsTheLinkAsItWouldBe() throws IOException {
    String fields = "'shortCode': 'draft', 'tags': ['a'], 'aliases': ['b'], 'maxVisits': 1";
    server.clicks().add(Click.withoutDetails(0, Instant.now())); // A draft has this number too.

    Reply asked = create("?dryRun=true", fields);

    assertThat(asked.header("Location") + asked.header("ETag")).isEmpty();
    assertThat(asked.field("createdAt")).asString().doesNotStartWith("1970");
    assertThat(asked.json())
        .usingRecursiveComparison()
        .ignoringFields("createdAt", "changedAt")
        .isEqualTo(create("", fields).json());
  }

  @Test
  void aDryRunFindsACodeThatDiffersOnlyInSeparators() throws IOException {
    assertThat(create("?dryRun=true", "'shortCode': 'onsale', 'domain': 'shop.example'").status())
        .isEqualTo(409);
    assertThat(edit("on-sale?domain=shop.example&dryRun=true", "'shortCode': 'onsale'").status())
        .isEqualTo(204);
  }

  @Test
  void enablingAnAliasCannotCloseALoop() throws IOException {
    store("a", LinkContent.to(OWN + "hop"));
    edit("a", "'aliases': ['b']");
    assertThat(edit("b", "'enabled': false").status()).isEqualTo(200);
    store("hop", LinkContent.to(OWN + "b"));

    Reply enabled = edit("b", "'enabled': true");

    assertThat(enabled.status()).isEqualTo(422);
    assertThat(enabled.response().body()).contains("would redirect to itself");
    assertThat(edit("a", "'shortCode': 'b'").status()).isEqualTo(422);
  }

  /**
   * Saves a link directly in the store, which bypasses the URL policy. An import can likewise save
   * links that redirect to one another.
   */
  private void store(String code, LinkContent content) {
    server.store().add(Keys.key(code), content).toCompletableFuture().join();
  }

  private Reply create(String query, String fields) throws IOException {
    return api.send("POST", LINKS + query, link(fields), JSON);
  }

  private Reply edit(String link, String fields) throws IOException {
    return api.patch(LINKS + "/" + link, json("{" + fields + "}"));
  }

  private String visit(String path) throws IOException {
    return server
        .exchange("GET " + path + " HTTP/1.1\r\nHost: goto.example\r\n\r\n")
        .one("Location");
  }

  private static String link(String fields) {
    return json(
        "{"
            + (fields.contains("longUrl") ? "" : "'longUrl': 'https://a.example/', ")
            + fields
            + "}");
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static List<String> warnings(Reply reply) {
    assertThat(reply.status()).isLessThan(300);
    return reply.response().all("Goto-Warning");
  }

  private static List<String> codes(Reply reply) {
    return warnings(reply).stream().map(warning -> warning.replaceFirst("=.*", "")).toList();
  }

  private static List<String> results(Reply reply) {
    return reply.rows().stream()
        .map(row ->
            JsonTree.text(row, "status")
                + " "
                + JsonTree.objects(row.get("warnings")).stream()
                    .map(each -> each.get("code"))
                    .toList())
        .toList();
  }
}

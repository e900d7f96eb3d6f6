package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a search finds whatever redirects, and that accents do not matter. */
public class SearchSpellingsTest {

  /** A search text, the link that it finds, and the URL that the search keyword opens, if any. */
  private static final String SPELLINGS =
      """
      jira/ABC-1                                | jira      | goto.example/jira/ABC-1
      JIRA ABC-1                                | jira      | goto.example/JIRA/ABC-1
      tickets/ABC-1                             | jira      | goto.example/tickets/ABC-1
      http://goto.example/jira/A-1?focus=2      | jira      | goto.example/jira/A-1?focus=2
      goto/jira/A-1                             | jira      | goto.example/jira/A-1
      arch https://a.example/b//c/              | arch      | goto.example/arch/https://a.example/b//c/
      OrgChart                                  | org-chart | goto.example/OrgChart
      (org_chart).                              | org-chart | goto.example/(org_chart).
      orgchart?utm_source=mail                  | org-chart | goto.example/orgchart?utm_source=mail
      zürich.example/MENÜ                       | menü      | xn--zrich-kva.example/MEN%C3%9C
      https://xn--zrich-kva.example/men%C3%BC   | menü      | xn--zrich-kva.example/men%C3%BC
      men%C3%BC                                 | menü      |
      zürich.example                            | menü      |
      zurich.example/menu                       | menü      |
      goto.example/org-c                        | org-chart |
      resume                                    | cv        |
      SAO paulo strasse lodz                    | cv        |
      tíckets                                   | jira      |
      creme                                     | org-chart |
      bucher                                    | arch      |
      """;

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient admin = new ApiClient(server, secrets.of(Scope.ADMIN));

  protected SearchSpellingsTest() throws IOException {
    admin.patch("/-/api/v1/domains/DEFAULT", "{\"ignoreSeparators\": true}");
    admin.send(
        "POST",
        "/-/api/v1/domains",
        "{\"name\": \"z\\u00fcrich.example\"}",
        "Content-Type: application/json");
    add("jira", "'template': 'https://j.example/{1}', 'aliases': ['tickets']");
    add("arch", "'template': 'https://w.example/?url={path}', 'tags': ['B\\u00fccher']");
    add("org-chart", "'template': 'https://o.example/cr\\u00e8me/{1}'");
    add("men\\u00fc", "'domain': 'z\\u00fcrich.example'");
    add(
        "cv",
        "'title': 'R\\u00e9sum\\u00e9 f\\u00fcr S\\u00e3o Paulo', 'note': 'Stra\\u00dfe \\u0141\\u00f3d\\u017a'");
    // The embedded store searches raw bytes only if there are enough links.
    for (int i = 0; i < 10; i++) {
      add("n" + i, "'title': 'Other'");
    }
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void everySpellingFindsItsLink() throws IOException {
    for (String line : SPELLINGS.lines().toList()) {
      String[] row = line.split(" *\\| *", -1);
      // Only the keyword and the home page read a space as a slash.
      boolean isKeyword = row[0].contains(" ") && !row[2].isEmpty();
      assertThat(found(admin, row[0]))
          .as(row[0])
          .isEqualTo(isKeyword ? List.of() : List.of(row[1]));
      if (!row[2].isEmpty()) {
        assertThat(server.get("/-/search?q=" + encode(row[0])).one("Location"))
            .isEqualTo("http://" + row[2]);
        assertThat(lookUp(admin, row[0]).list("matches")).as(row[0]).hasSize(1);
      }
    }
  }

  @Test
  void theBeginningOfAShortUrlMatchesOnlyOnRequest() throws IOException {
    for (String text : List.of("http://goto.example/org-c", "goto.example/org-c", "goto.example")) {
      assertThat(found(admin, text)).contains("org-chart");
      for (String order : List.of("newest", "visits")) {
        assertThat(admin.get(LINKS + "?order=" + order + "&search=" + encode(text)).list("links"))
            .as("%s by %s", text, order)
            .isEmpty();
      }
    }
  }

  @Test
  void theWebsitesHostDoesNotMatchOtherLinks() throws IOException {
    assertThat(found(admin, "www.goto.example")).isEmpty();
  }

  @Test
  void anEditThatAddsAnAccentIsFound() throws IOException {
    admin.patch(LINKS + "/cv", "{\"title\": \"Plain\", \"note\": null}");
    assertThat(found(admin, "cafe")).isEmpty();
    admin.patch(LINKS + "/cv", "{\"title\": \"Caf\\u00e9\"}");
    for (int i = 0; i < 10; i++) {
      admin.patch(LINKS + "/n" + i, "{\"title\": \"Caf\\u00e9\"}");
    }
    assertThat(found(admin, "cafe")).hasSize(11);
  }

  @Test
  void aLookupSuggestsLinksAndOffersOnlyAFreeCode() throws IOException {
    assertThat(lookUp(admin, "jria/A-1").list("suggestions").getFirst())
        .containsEntry("url", "http://goto.example/jira/A-1");
    assertThat(lookUp(admin, "team wiki").field("freeCode"))
        .isEqualTo(Map.of("shortCode", "team-wiki", "domain", "DEFAULT"));
    assertThat(lookUp(admin, "orgchart").json()).doesNotContainKey("freeCode");
  }

  @Test
  void aSearchStaysWithinTheCallersAccess() throws IOException {
    for (String key :
        List.of(
            secrets.ofTags(Set.of("x"), Scope.READ),
            secrets.ofDomains(List.of("xn--zrich-kva.example"), Scope.READ))) {
      ApiClient limited = new ApiClient(server, key);
      for (String text : List.of("jira/A-1", "goto.example/tickets", "goto.example", "jria")) {
        assertThat(found(limited, text)).isEmpty();
        assertThat(lookUp(limited, text).list("matches")).isEmpty();
        assertThat(lookUp(limited, text).list("suggestions")).isEmpty();
      }
    }
  }

  private static Reply lookUp(ApiClient client, String text) throws IOException {
    return client.get("/-/api/v1/lookup?text=" + encode(text));
  }

  private static List<String> found(ApiClient client, String text) throws IOException {
    return client.get(LINKS + "?partialUrl=true&search=" + encode(text)).list("links").stream()
        .map(link -> String.valueOf(link.get("shortCode")))
        .toList();
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private void add(String code, String fields) throws IOException {
    String link =
        "{'shortCode': '%s', 'longUrl': 'https://example.org/', %s}".formatted(code, fields);
    assertThat(admin.post(link.replace('\'', '"')).status()).isEqualTo(201);
  }
}

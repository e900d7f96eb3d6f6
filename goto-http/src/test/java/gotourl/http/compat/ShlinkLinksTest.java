package gotourl.http.compat;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestShlink;
import gotourl.http.fixture.TestShlink.Client;
import gotourl.link.Link;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests creating, editing and deleting short URLs and their rules through Shlink's API. */
class ShlinkLinksTest {
  private final TestShlink shlink = new TestShlink();
  private final Client admin = shlink.admin;

  ShlinkLinksTest() throws IOException {}

  @AfterEach
  void close() {
    shlink.close();
  }

  @Test
  void eachSpaceInASlugOrPrefixBecomesAHyphen() throws IOException {
    var created =
        admin.post(
            "{'longUrl': 'https://example.org/', 'customSlug': 'c  d', 'pathPrefix': 'a  b'}");

    assertThat(created.at("shortCode")).isEqualTo("a--bc--d");
  }

  @Test
  void aResponseRepeatsTheRequestIdOrHasANewOne() throws IOException {
    var server = shlink.accounts.server();

    assertThat(
            server
                .exchange(TestServer.request("GET", "/rest/health", "X-Request-Id: a-1"))
                .one("X-Request-Id"))
        .isEqualTo("a-1");
    assertThat(admin.get("nothing").response().one("X-Request-Id"))
        .hasSize(36)
        .isNotEqualTo(admin.get("nothing").response().one("X-Request-Id"));
  }

  @Test
  void anEditMayRepeatATargetThatIsAnotherShortLink() throws IOException {
    String target = "'longUrl': 'https://own.example/map'";
    admin.post("{'customSlug': 'plan', %s}".formatted(target)).assertStatus(200);
    admin.send("PATCH", "domains/redirects", "{'domain': 'own.example'}").assertStatus(200);

    var edited = admin.send("PATCH", "short-urls/plan", "{'title': 'Plan', %s}".formatted(target));

    assertThat(edited.at("title")).isEqualTo("Plan");
  }

  @Test
  void aLinkLooksTheSameWhenItIsCreatedReadAndListed() throws IOException {
    var created =
        admin.post(
            """
            {'longUrl': 'https://example.org/', 'customSlug': 'my docs/a', 'pathPrefix': 'p-',
             'tags': [' Big Sale '], 'title': 'Docs', 'maxVisits': '7', 'unknown': 1,
             'validSince': '2020-01-01T02:00:00+02:00', 'validUntil': null}
            """);

    assertThat(created.at("shortCode")).isEqualTo("p-my-docs/a");
    assertThat(created.at("tags")).isEqualTo(List.of("big-sale"));
    assertThat(created.at("meta.validSince")).isEqualTo("2020-01-01T00:00:00+00:00");
    assertThat(created.at("meta.maxVisits")).isEqualTo(7);
    assertThat(created.at("forwardQuery")).isEqualTo(true);
    assertThat(admin.get("short-urls/p-my-docs/a").response().body())
        .isEqualTo(created.response().body());
    assertThat(admin.get("short-urls").response().body()).contains(created.response().body());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "customSlug | 'a?b'",
        "shortCodeLength | 3",
        "shortCodeLength | 1000000000",
        "maxVisits | 0",
        "maxVisits | 'many'",
        "validUntil | '2026-02-30'",
        "tags | 'one'",
        "tags | ['a,b']",
        "crawlable | 'maybe'",
        "title | {}",
        "domain | 'not a domain'"
      })
  void anInvalidFieldIsReportedUnderShlinksName(String field, String value) throws IOException {
    admin
        .post(
            "{'longUrl': 'https://example.org/', 'findIfExists': true, '%s': %s}"
                .formatted(field, value))
        .assertInvalid(field);
    assertThat(admin.codes("")).isEmpty();
  }

  @Test
  void findIfExistsIgnoresTheTitleButNotTheTagsOrLimits() throws IOException {
    admin.create("first", "'title': 'First'", "'tags': ['a']");
    String request = "{'longUrl': 'https://example.org/first', 'findIfExists': true, %s}";

    for (String same : List.of("'title': 'Other'", "'tags': ['A']", "'customSlug': 'first'")) {
      assertThat(admin.post(request.formatted(same)).at("shortCode")).isEqualTo("first");
    }
    for (String other : List.of("'tags': ['b']", "'maxVisits': 1", "'customSlug': 'second'")) {
      assertThat(admin.post(request.formatted(other)).at("shortCode"))
          .isNotNull()
          .isNotEqualTo("first");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'private': true}", "{'enabled': false}", "{'password': 'open sesame'}"})
  void findIfExistsSkipsLinksThatTurnVisitorsAway(String change) throws IOException {
    admin.create("first");
    shlink.edit("first", change);

    assertThat(
            admin
                .post("{'longUrl': 'https://example.org/first', 'findIfExists': true}")
                .at("shortCode"))
        .isNotNull()
        .isNotEqualTo("first");
  }

  @Test
  void anEditKeepsWhatShlinkDoesNotKnow() throws IOException {
    admin.create("a", "'title': 'Old'", "'maxVisits': 5");
    shlink.edit("a", "{'note': 'Keep', 'private': true, 'tags': ['Big Sale']}");

    var edited =
        admin.send("PATCH", "short-urls/a", "{'title': null, 'tags': ['Big Sale', 'New Tag']}");

    assertThat(edited.at("title")).isNull();
    assertThat(edited.at("meta.maxVisits")).isEqualTo(5);
    assertThat(edited.at("tags")).isEqualTo(List.of("Big Sale", "new-tag"));
    assertThat(shlink.stored("a").metadata().note()).isEqualTo("Keep");
    assertThat(shlink.stored("a").settings().isPrivate()).isTrue();
  }

  @Test
  void aDeletedLinkStaysInTheTrashUntilItsSlugIsUsedAgain() throws IOException {
    admin.create("a");
    shlink.visit("a", 2);

    admin.delete("short-urls/a").assertStatus(204);

    assertThat(shlink.stored("a").settings().trashed()).isTrue();
    admin.get("short-urls/a").assertProblem(404, "short-url-not-found");
    admin.delete("short-urls/a").assertProblem(404, "short-url-not-found");
    admin.post("{'customSlug': 'a', 'longUrl': 'no url'}").assertInvalid("longUrl");
    assertThat(shlink.stored("a").settings().trashed()).isTrue();
    admin.create("a");
    assertThat(admin.get("short-urls/a").at("visitsSummary.total")).isEqualTo(0);
  }

  @Test
  void aHeadRequestDoesNotShorten() throws IOException {
    String path =
        "short-urls/shorten?longUrl=https://example.org/&format=txt&apiKey=" + admin.key();

    admin.send("HEAD", path, "").assertStatus(405);
    admin.send("HEAD", "short-urls", "").assertStatus(200);

    assertThat(admin.codes("")).isEmpty();
    assertThat(admin.get(path).response().body())
        .isEqualTo("http://goto.example/" + admin.codes("").getFirst());
  }

  @Test
  void aNewLanguageRuleIgnoresFallbackLanguages() throws IOException {
    admin.create("a");
    String rules =
        """
        {'redirectRules': [{'longUrl': 'https://example.org/de', 'conditions': [
          {'type': 'language', 'matchValue': 'de'}]}]}
        """;

    admin.send("POST", "short-urls/a/redirect-rules", rules).assertStatus(200);

    assertThat(shlink.stored("a").settings().rules().texts().toString()).contains("mainLanguage");
  }

  @Test
  void savingTheRulesThatWereReadChangesNothing() throws IOException {
    admin.create("a");
    shlink.edit(
        "a",
        """
        {'rules': [{'longUrl': 'https://example.org/1', 'conditions': [
          {'type': 'language', 'value': 'de'}, {'type': 'preferredLanguage', 'value': 'fr'},
          {'type': 'query', 'name': 'a', 'value': '1,2'}, {'type': 'query', 'name': 'b'},
          {'type': 'query', 'name': 'c', 'value': ''}, {'type': 'country', 'value': 'DE'},
          {'type': 'date', 'value': '../2030-01-01T00:00:00Z'}]},
          {'longUrl': 'https://example.org/2', 'conditions': [
          {'type': 'mainLanguage', 'value': 'en'}, {'type': 'city', 'value': 'Washington, D.C.'}]}]}
        """);
    Link before = shlink.stored("a");

    String rules = admin.get("short-urls/a/redirect-rules").response().body();
    admin.send("POST", "short-urls/a/redirect-rules", rules).assertStatus(200);

    assertThat(shlink.stored("a").version()).isEqualTo(before.version());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"share | 50", "country | DE,FR", "browser | samsung"})
  void rulesThatShlinkCannotExpressAreNeverReplaced(String type, String value) throws IOException {
    admin.create("a");
    shlink.edit(
        "a",
        """
        {'rules': [{'longUrl': 'https://example.org/1', 'conditions': [{'type': '%s', 'value': '%s'}]},
          {'longUrl': 'https://example.org/2', 'conditions': [{'type': 'device', 'value': 'ios'}]}]}
        """
            .formatted(type, value));

    assertThat(admin.get("short-urls/a/redirect-rules").column("redirectRules", "longUrl"))
        .containsExactly("https://example.org/2");
    admin
        .send("POST", "short-urls/a/redirect-rules", "{'redirectRules': []}")
        .assertInvalid("redirectRules");
    assertThat(shlink.stored("a").settings().rules().rules()).hasSize(2);
  }

  @Test
  void onlyTrailingWildcardsAreValidInAnIpAddress() throws IOException {
    admin.create("a");
    String rules =
        """
        {'redirectRules': [{'longUrl': 'https://example.org/1',
          'conditions': [{'type': 'ip-address', 'matchValue': '%s'}]}]}
        """;

    assertThat(
            admin
                .send("POST", "short-urls/a/redirect-rules", rules.formatted("10.1.*.*"))
                .response()
                .body())
        .contains("10.1.0.0/16");
    admin
        .send("POST", "short-urls/a/redirect-rules", rules.formatted("10.*.0.1"))
        .assertInvalid("redirectRules");
  }

  @Test
  void theTwoRedirectsForUnknownPathsAreOneSetting() throws IOException {
    String body =
        "{'domain': 'b.example', 'invalidShortUrlRedirect': '%s', 'regular404Redirect': %s}";
    String target = "https://example.org/{ORIGINAL_PATH}";

    admin
        .send("PATCH", "domains/redirects", body.formatted(target, "'https://example.com/'"))
        .assertInvalid("regular404Redirect");
    assertThat(
            admin
                .send("PATCH", "domains/redirects", body.formatted(target, "null"))
                .at("regular404Redirect"))
        .isEqualTo(target);
    assertThat(shlink.accounts.admin().get("domains/b.example").field("unknownRedirect"))
        .isEqualTo("https://example.org/{path}");
  }

  @Test
  void theListOfDomainsHasTheHeaderThatStopsAnImportFromGoto() throws IOException {
    assertThat(admin.get("domains").response().all("Goto-Adapter")).containsExactly("shlink");
  }
}

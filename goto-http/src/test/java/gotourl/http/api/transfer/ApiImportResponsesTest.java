package gotourl.http.api.transfer;

import static gotourl.http.fixture.ApiClient.LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.json.JsonTree;
import gotourl.link.rule.Condition;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Imports the API's responses into another server. */
class ApiImportResponsesTest {

  private static final String LINK =
      """
      {"shortCode": "app", "longUrl": "https://example.org/", "title": "'=App", "note": "NULL",
       "tags": ["a b", "c"], "enabled": false, "validSince": "2020-01-01T00:00:00Z",
       "validUntil": "2099-01-01T00:00:00Z", "forwardQuery": true, "redirectStatus": 307,
       "cacheSeconds": 60, "crawlable": true, "maxVisits": 5, "confirmVisit": true,
       "ogTitle": "-", "ogDescription": "none", "ogImage": "https://example.org/a.png",
       "extraPath": "append", "template": "https://example.org/{1}", "aliases": ["get", "load"],
       "archived": true, "expiredUrl": "https://example.org/over", "rules": [
        {"longUrl": "https://example.org/1", "conditions": [
          {"type": "device", "value": "android,ios"}, {"type": "browser", "value": "firefox"},
          {"type": "language", "value": "de"}, {"type": "country", "value": "DE"}]},
        {"longUrl": "https://example.org/2", "conditions": [
          {"type": "preferredLanguage", "value": "fr"}, {"type": "address", "value": "10.0.0.0/8"},
          {"type": "query", "name": "a"}, {"type": "date", "value": "2026-01-31T12:00:00Z/.."}]},
        {"longUrl": "https://example.org/3", "conditions": [
          {"type": "time", "name": "Europe/Berlin", "value": "mon-fri 11:00-14:30,sat"},
          {"type": "city", "value": "Munich"}, {"type": "region", "value": "Bavaria"}]},
        {"longUrl": "https://example.org/4", "conditions": [
          {"type": "mainLanguage", "value": "es"}, {"type": "firstLanguage", "value": "ca"},
          {"type": "share", "value": "50"}]}]}
      """;

  enum Form {
    ONE_LINK,
    PAGE,
    LINK_PER_LINE,
    PAGE_PER_LINE
  }

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer first = new TestServer(Setup.USUAL, secrets);
  private final TestServer second = new TestServer(Setup.USUAL, secrets);

  @AfterEach
  void close() {
    first.close();
    second.close();
  }

  @ParameterizedTest
  @EnumSource
  void aLinkKeepsEveryField(Form form) throws IOException {
    ApiClient from = new ApiClient(first, secrets.of(Scope.ADMIN));
    ApiClient to = new ApiClient(second, secrets.of(Scope.ADMIN));
    assertThat(LINK).contains(Condition.types());
    assertThat(from.post(LINK).status()).isEqualTo(201);
    List<Map<String, @Nullable Object>> links = from.get(LINKS).list("links");
    String file =
        switch (form) {
          case ONE_LINK -> JsonTree.write(from.get(LINKS + "/app").json());
          case PAGE -> JsonTree.write(from.get(LINKS).json());
          case LINK_PER_LINE -> lines(links);
          case PAGE_PER_LINE ->
              lines(links.stream().map(link -> Map.of("links", List.of(link))).toList());
        };

    var report =
        to.send("POST", "/-/api/v1/import", file, "Content-Type: application/octet-stream");

    assertThat(to.get(LINKS + "/app").json())
        .as("%s", report.json())
        .usingRecursiveComparison()
        .ignoringFields("author", "authorName")
        .isEqualTo(from.get(LINKS + "/app").json());
    assertThat(to.get(LINKS + "/load").field("movedTo")).isEqualTo("app");
  }

  @Test
  void theLinksOfAPrivateDomainStayPrivateElsewhereAndUnchangedHere() throws IOException {
    ApiClient from = new ApiClient(first, secrets.of(Scope.ADMIN));
    ApiClient to = new ApiClient(second, secrets.of(Scope.ADMIN));
    from.post("{\"shortCode\": \"salaries\", \"longUrl\": \"https://example.org/\"}");
    from.patch("/-/api/v1/domains/DEFAULT", "{\"private\": true}");
    String page = JsonTree.write(from.get(LINKS).json());

    for (ApiClient each : List.of(from, to)) {
      each.send(
          "POST",
          "/-/api/v1/import?onConflict=replace",
          page,
          "Content-Type: application/octet-stream");
    }

    assertThat(to.get(LINKS + "/salaries").json()).containsEntry("private", true);
    assertThat(from.get(LINKS + "/salaries").json()).containsEntry("private", false);
  }

  private static String lines(List<?> values) {
    return values.stream().map(JsonTree::write).collect(Collectors.joining("\n"));
  }
}

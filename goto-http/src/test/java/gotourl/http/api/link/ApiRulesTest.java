package gotourl.http.api.link;

import static gotourl.http.fixture.ApiClient.LINKS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiClient.Reply;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the API for a link's redirect rules. */
class ApiRulesTest {

  private static final String DOCS = LINKS + "/docs";
  private static final String RULES =
      """
      [{"longUrl": "HTTPS://Example.org/a%20b", "conditions": [{"type": "device", "value": " android , ios"}, {"type": "query", "name": "a", "value": null}]},
       {"longUrl": "https://example.org/x", "conditions": [{"type": "share", "name": null, "value": "12.50"}]}]
      """;

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final ApiClient client = new ApiClient(server, secrets.of(Scope.ADMIN));

  ApiRulesTest() throws IOException {}

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void rulesAreReturnedInNormalizedForm() throws IOException {
    Reply made = make(RULES);
    assertThat(made.status()).isEqualTo(201);
    assertThat(made.response().body())
        .contains(
            "\"rules\":[{\"longUrl\":\"https://example.org/a%20b\",\"conditions\":["
                + "{\"type\":\"device\",\"value\":\"android,ios\"},"
                + "{\"type\":\"query\",\"name\":\"a\",\"value\":null}]},"
                + "{\"longUrl\":\"https://example.org/x\",\"conditions\":["
                + "{\"type\":\"share\",\"value\":\"12.5\"}]}]");
    String agent = "User-Agent: Mozilla/5.0 (Linux; Android 14) Chrome/125.0 Mobile";
    assertThat(server.get("/docs?a", agent).one("Location")).isEqualTo("https://example.org/a%20b");
  }

  @Test
  void returnedRulesCanBeSentBack() throws IOException {
    Object rules = make(RULES).field("rules");
    String body = client.get(DOCS).response().body();
    String answered = body.substring(body.indexOf("\"rules\":"), body.indexOf(",\"ruleIds"));
    Reply edited = client.patch(DOCS, "{" + answered + "}");
    assertThat(edited.status()).isEqualTo(200);
    assertThat(edited.field("rules")).isEqualTo(rules);
    assertThat(edited.field("version")).isEqualTo(1L);
  }

  @Test
  void ambiguousHoursAreRefusedUnlessTheLinkHasThem() throws IOException {
    String ambiguous = hours("sat,sun 10:00-14:00");
    assertThat(make("[" + ambiguous + "]").errors())
        .singleElement()
        .asString()
        .contains("rules[0].conditions[0].value", "sat 10:00-14:00,sun 10:00-14:00");
    make("[" + hours("sat 00:00-24:00,sun 10:00-14:00") + "]");

    String moved = "{\"rules\": [" + hours("mon") + "," + ambiguous + "]}";
    assertThat(client.patch(DOCS, moved).status()).isEqualTo(200);
    assertThat(client.patch(DOCS, moved.replace("14:00", "15:00")).problem()).isEqualTo("refused");
  }

  @Test
  void hoursAreReturnedInAFormThatAnotherLinkAccepts() throws IOException {
    String value = "sat 00:00-24:00,sun 10:00-14:00";

    assertThat(make("[" + hours(value) + "]").response().body()).contains(value);
  }

  private static String hours(String value) {
    return """
    {"longUrl": "https://example.org/x", "conditions": [{"type": "time", "name": "UTC", "value": "%s"}]}
    """
        .formatted(value);
  }

  @Test
  void aRuleKeepsItsIdWhenItMovesAndALinkWithoutRulesHasNoIds() throws IOException {
    List<?> ids = (List<?>) requireNonNull(make(RULES).field("ruleIds"));
    assertThat(ids).hasSameSizeAs(client.get(DOCS).list("rules")).doesNotHaveDuplicates();
    Reply edited =
        client.patch(
            DOCS,
            """
            {"rules": [{"longUrl": "https://example.org/x", "conditions": [{"type": "share", "value": "12.5"}]}]}
            """);
    assertThat(edited.field("ruleIds")).isEqualTo(List.of(ids.getLast()));
    assertThat(edited.list("rules").getFirst()).containsOnlyKeys("longUrl", "conditions");
    assertThat(client.patch(DOCS, "{\"rules\": []}").json())
        .containsEntry("rules", List.of())
        .doesNotContainKey("ruleIds");
  }

  @Test
  void rulesAreChangedAsAWholeAndCleared() throws IOException {
    make(RULES);
    Reply one =
        client.patch(
            DOCS,
            """
            {"rules": [{"longUrl": "https://example.org/y", "conditions": [{"type": "language", "value": "de"}]}]}
            """);
    assertThat((List<?>) one.field("rules")).hasSize(1);
    assertThat(client.patch(DOCS, "{\"title\": \"A\"}").field("rules"))
        .isEqualTo(one.field("rules"));
    assertThat(client.patch(DOCS, "{\"rules\": null}").field("rules")).isEqualTo(List.of());
    assertThat(client.patch(DOCS, "{\"rules\": []}").field("version")).isEqualTo(4L);
  }

  @Test
  void rulesAreKeptInTheHistoryAndCanBeRestored() throws IOException {
    Object first = make(RULES).field("rules");
    client.patch(DOCS, "{\"rules\": null}");
    List<Map<String, Object>> versions = versions();
    assertThat(versions.getFirst()).containsEntry("rules", List.of());
    assertThat(versions.getLast()).containsEntry("rules", first);
    Reply restored = client.send("POST", DOCS + "/history/1/restore", "");
    assertThat(restored.field("rules")).isEqualTo(first);
  }

  @SuppressWarnings("unchecked")
  private List<Map<String, Object>> versions() throws IOException {
    return (List<Map<String, Object>>) (List<?>) client.get(DOCS + "/history").list("versions");
  }

  @Test
  void everyErrorIsReportedWithItsPath() throws IOException {
    Reply told =
        make(
            """
            [{"longUrl": "javascript:alert(1)", "conditions": [{"type": "device", "value": "ios"}, {"type": "share", "value": "101"}]},
             {"longUrl": "http://goto.example/docs", "conditions": []},
             {"longUrl": "https://example.org/", "conditions": [{"type": "weather", "value": "x"}, {"type": "query", "value": "x"}]}]
            """);
    assertThat(told.problem()).isEqualTo("refused");
    assertThat(told.errors())
        .extracting(error -> error.substring(0, error.indexOf(':')))
        .containsExactlyInAnyOrder(
            "rules[0].longUrl",
            "rules[0].conditions[1].value",
            "rules[1].longUrl",
            "rules[1].conditions",
            "rules[2].conditions[0].type",
            "rules[2].conditions[1].name");
  }

  @Test
  void everyTypeErrorIsReportedWithItsPath() throws IOException {
    Reply told =
        make(
            """
            [7, {"longUrl": 1, "conditions": {}}, {"conditions": [1, {"value": 2, "unit": "%"}]}, {"longUrl": "x", "target": "y"}]
            """);
    assertThat(told.problem()).isEqualTo("invalid");
    assertThat(told.errors())
        .containsExactlyInAnyOrder(
            "rules[0]: must be an object with longUrl and conditions",
            "rules[1].longUrl: must be a string",
            "rules[1].conditions: must be an array",
            "rules[2].longUrl: is required",
            "rules[2].conditions[0]: must be an object with a type and a name or value",
            "rules[2].conditions[1].type: is required",
            "rules[2].conditions[1].value: must be a string or null",
            "rules[2].conditions[1].unit: is unknown",
            "rules[3].target: is unknown",
            "rules[3].conditions: is required");
    assertThat(make("{}").errors()).containsExactly("rules: must be an array of rules");
    assertThat(server.get("/docs").status()).isEqualTo(404);
  }

  @Test
  void theNumberOfRulesIsLimited() throws IOException {
    String rule =
        "{\"longUrl\": \"https://example.org/\", \"conditions\": [{\"type\": \"share\", \"value\": \"1\"}]}";
    assertThat(make("[" + (rule + ",").repeat(32) + rule + "]").errors())
        .containsExactly("rules: is not allowed: a link may have at most 32 rules");
    assertThat(make("[" + (rule + ",").repeat(31) + rule + "]").status()).isEqualTo(201);
  }

  @Test
  void aBodyNestedTooDeeplyIsRefusedImmediately() throws IOException {
    assertThat(make("[".repeat(40) + "]".repeat(40)).problem()).isEqualTo("malformed");
  }

  private Reply make(String rules) throws IOException {
    return client.post(
        "{\"longUrl\": \"https://example.org/own\", \"shortCode\": \"docs\", \"rules\": "
            + rules
            + "}");
  }

  @Test
  void rulesThatOutgrowAFrameWhenEncodedAreRefused() throws IOException {
    String rule =
        "{\"longUrl\": \"https://example.org/"
            + "é".repeat(1_200)
            + "\", \"conditions\": [{\"type\": \"device\", \"value\": \"ios\"}]}";
    String rules = String.join(",", Collections.nCopies(24, rule));
    assertThat(
            client
                .post("{\"longUrl\": \"https://example.org/\", \"rules\": [" + rules + "]}")
                .errors())
        .containsExactly(
            "rules: is not allowed: the rules are too long in total once their destinations are percent-encoded");
  }
}

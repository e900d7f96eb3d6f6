package gotourl.http.api;

import static gotourl.support.JsonSchema.object;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.Scope;
import gotourl.api.ApiRouteList;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiDescription;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.http.fixture.TestServer.Setup;
import gotourl.json.JsonTree;
import gotourl.link.LinkState;
import gotourl.support.JsonSchema;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that the OpenAPI document matches the routes, and that it is suitable for tools that
 * generate API clients.
 */
class OpenApiDocumentTest {

  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH", "DELETE");

  private final KnownSecrets secrets = new KnownSecrets();
  private final TestServer server = new TestServer(Setup.USUAL, secrets);
  private final JsonSchema document = new JsonSchema(new ApiDescription(server).root());

  /** The operations by method and path. */
  private final Map<String, Map<String, @Nullable Object>> operations = new TreeMap<>();

  OpenApiDocumentTest() throws IOException {
    document
        .at("paths")
        .forEach((path, item) ->
            object(item)
                .forEach((method, operation) ->
                    operations.put(
                        method.toUpperCase(Locale.ROOT) + " " + path, object(operation))));
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void everyRoutedOperationIsDocumentedAndTheReverse() throws IOException {
    assertThat(operations.keySet()).containsExactlyInAnyOrderElementsOf(ApiRouteList.all());
    String admin = "Authorization: Bearer " + secrets.of(Scope.ADMIN);
    // The export creates job 1, so that the job routes below find a job with that ID.
    server.exchange(TestServer.request("GET", "/-/api/v1/export", admin));
    List<String> served = new ArrayList<>();
    for (String path : document.at("paths").keySet()) {
      String target = "/-/api/v1" + path.replaceAll("\\{\\w+}", "1") + "?unknown=1";
      for (String method : METHODS) {
        // Requests carry an unknown query parameter, so that the server rejects them before they
        // change anything. These two routes validate the query before the method, so the parameter
        // would hide a 405 response and must be left out.
        boolean isPlain = path.equals("/session") || path.equals("/jobs/{id}");
        String sent = isPlain ? target.replace("?unknown=1", "") : target;
        Response response = server.exchange(TestServer.request(method, sent, admin));
        assertThat(response.status()).as(method + " " + sent).isLessThan(500);
        if (response.status() != 405 && !response.body().contains("nothing for this API key")) {
          served.add(method + " " + path);
        }
      }
    }
    assertThat(served).containsExactlyInAnyOrderElementsOf(operations.keySet());
  }

  /** Generated clients take the parameters of an operation as positional arguments. */
  @Test
  void parametersAreOnlyAppendedToReleasedOperations() throws IOException {
    Map<String, List<String>> parameters = new TreeMap<>();
    for (Map<String, @Nullable Object> operation : operations.values()) {
      parameters.put(
          JsonTree.text(operation, "operationId"),
          JsonTree.objects(operation.get("parameters")).stream()
              .map(each -> JsonTree.text(each, "name"))
              .toList());
    }
    Path released = Path.of("goto-http/src/test/resources/released/parameters.txt");
    assertThat(Files.readAllLines(released))
        .filteredOn(line -> !line.startsWith("#"))
        .isNotEmpty()
        .allSatisfy(line -> {
          String[] words = line.split(" ", -1);
          assertThat(parameters.get(words[1]))
              .startsWith(Arrays.copyOfRange(words, 2, words.length));
        });
  }

  @Test
  void everyOperationHasAnExampleThatMatchesItsSchema() {
    operations.forEach((name, operation) -> {
      Map<String, @Nullable Object> responses = new TreeMap<>(object(operation.get("responses")));
      responses.keySet().removeIf(status -> status.compareTo("400") >= 0);
      assertThat(operation.get("parameters") + " " + operation.get("requestBody") + responses)
          .as(name)
          .containsPattern("examples?=");
    });
    for (Map<String, @Nullable Object> node : objects(document.at("paths"))) {
      if (node.containsKey("example")) {
        assertThat(document.faults(object(node.get("schema")), node.get("example"))).isEmpty();
      } else if (node.containsKey("examples")) {
        String reference =
            String.valueOf(object(object(node.get("examples")).get("default")).get("$ref"));
        assertThat(document.faults(object(node.get("schema")), document.at(reference).get("value")))
            .as(reference)
            .isEmpty();
      }
    }
  }

  @Test
  void operationIdsAreUniqueAndUseOneVerbForEachMeaning() {
    assertThat(operations.values())
        .extracting(operation -> JsonTree.text(operation, "operationId"))
        .doesNotHaveDuplicates()
        .noneMatch(id -> id.matches("(make|add|show|edit|change|rename|remove|revoke)[A-Z].*"));
  }

  /** Generated clients send a default, or an empty array, for a field that was not set. */
  @Test
  void optionalFieldsOfRequestsHaveNoImplicitValue() {
    for (Map<String, @Nullable Object> node : objects(document.at("components/schemas"))) {
      if (node.containsKey("additionalProperties")) {
        List<?> required = node.get("required") instanceof List<?> names ? names : List.of();
        object(node.get("properties"))
            .forEach((name, field) -> {
              if (!required.contains(name)) {
                assertThat(object(field))
                    .as(name)
                    .doesNotContainKey("default")
                    .doesNotContainEntry("type", "array");
              }
            });
      }
    }
  }

  @Test
  void integersHaveAFormatAndTargetsDoNot() {
    for (Map<String, @Nullable Object> node : objects(document.root())) {
      if (String.valueOf(node.get("type")).matches("integer|\\[integer, null]")) {
        assertThat(node).containsKey("format");
      }
      if (node.get("properties") instanceof Map<?, ?> properties) {
        properties.forEach((name, property) -> {
          if ("uri".equals(object(property).get("format"))) {
            assertThat(name).isIn("shortUrl", "baseUrl", "url", "invitationUrl");
          }
        });
      }
    }
    assertThat(
            document.at("components/schemas/ClickPage/properties/clicks/items/properties/visitor"))
        .containsEntry("format", "int64");
  }

  @Test
  void theStatePatternAcceptsEveryState() {
    String pattern =
        objects(document.at("paths/~1links/get")).stream()
            .filter(node -> "state".equals(node.get("name")))
            .map(node -> String.valueOf(object(node.get("schema")).get("pattern")))
            .findFirst()
            .orElseThrow();
    for (LinkState state : LinkState.values()) {
      assertThat("active," + state.label()).matches(pattern);
    }
  }

  @Test
  void changesAcceptsAnArrayAndRespondsWithOne() throws IOException {
    ApiClient client = new ApiClient(server, secrets.of(Scope.ADMIN));
    client.post("{\"longUrl\": \"https://example.org/\", \"shortCode\": \"a\"}");
    String path = "/-/api/v1/changes";
    String json = "Content-Type: application/json";
    String row = "{\"shortCode\": \"a\",\n \"title\": \"x,]\"}";

    assertThat(statuses(client.send("POST", path, "[" + row + ", 1, " + row + "]", json)))
        .containsExactly(200L, 400L, 200L);
    assertThat(client.get(ApiClient.LINKS + "/a").field("title")).isEqualTo("x,]");
    assertThat(statuses(client.send("POST", path, "[]", json))).isEmpty();
    assertThat(statuses(client.send("POST", path, "[" + row + ", {", json)))
        .containsExactly(200L, 400L);
    assertThat(client.send("POST", path, row, json).problem()).isEqualTo("malformed");
  }

  private static List<@Nullable Object> statuses(ApiClient.Reply response) {
    return response.list(ApiClient.ITEMS).stream().map(result -> result.get("status")).toList();
  }

  /** Returns all objects in a JSON tree. */
  private static List<Map<String, @Nullable Object>> objects(@Nullable Object tree) {
    List<Map<String, @Nullable Object>> found = new ArrayList<>();
    if (tree instanceof Map<?, ?> members) {
      found.add(object(members));
      members.values().forEach(member -> found.addAll(objects(member)));
    } else if (tree instanceof List<?> items) {
      items.forEach(item -> found.addAll(objects(item)));
    }
    return found;
  }
}

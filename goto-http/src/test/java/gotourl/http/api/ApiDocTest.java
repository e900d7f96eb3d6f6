package gotourl.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gotourl.access.Scope;
import gotourl.api.message.Problem;
import gotourl.click.Click;
import gotourl.http.fixture.ApiClient;
import gotourl.http.fixture.ApiDescription;
import gotourl.http.fixture.RawClient.Response;
import gotourl.http.fixture.TestServer;
import gotourl.support.KnownSecrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the HTTP examples in the manual and in the resource files {@code api-examples/*.http}. The
 * resource files cover every operation of the API.
 *
 * <p>An example is a request followed by its response. A response shows only the headers that
 * matter, and its body is optional. In a response, "…" matches any text, and {@code {name}}
 * captures a value that later requests can use. A line that starts with two spaces continues the
 * previous line. The test adds the {@code Host}, {@code Authorization} and {@code Content-Type}
 * headers to a request that does not have them.
 */
class ApiDocTest {

  /**
   * The pages of the manual to run examples from. The order matters, because later pages use the
   * links that the examples on earlier pages create.
   */
  private static final List<String> PAGES =
      List.of("use/api.md", "use/webhooks.md", "reference/http.md");

  /**
   * The names of the example files. The order matters, because later files use the links that
   * earlier files create.
   */
  private static final List<String> RESOURCES =
      List.of(
          "public",
          "links",
          "statistics",
          "administration",
          "ownership",
          "webhooks",
          "broken-links",
          "replacements",
          "apply");

  private static final Pattern BLOCK = Pattern.compile("```http\n(.*?)```", Pattern.DOTALL);
  private static final Pattern COMMANDS = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
  private static final Pattern COMMENT = Pattern.compile("(?m)^# .*\n");
  private static final Pattern BETWEEN =
      Pattern.compile("\n\n(?=HTTP/1\\.1 |(?:GET|POST|PUT|PATCH|DELETE) /)");
  private static final Pattern NAME = Pattern.compile("\\{([a-z]+)}|…");
  private static final String API = "/-/api/v1/";

  private final KnownSecrets secrets = new KnownSecrets();
  private final String adminKey = secrets.of(Scope.ADMIN);
  private final Map<String, String> known = new HashMap<>(Map.of("secret", adminKey));

  @Test
  void theExamplesInTheManualWork() throws IOException {
    try (TestServer server = new TestServer(TestServer.Setup.USUAL, secrets)) {
      ApiDescription file = new ApiDescription(server);
      for (String examples : blocks(BLOCK)) {
        run(server, file, examples);
      }
    }
  }

  @Test
  void everyOperationHasAWorkingExample() throws IOException {
    try (TestServer server = new TestServer(TestServer.Setup.USUAL, secrets)) {
      ApiDescription file = new ApiDescription(server);
      List<String> described = file.unseen();
      for (String name : RESOURCES) {
        try (InputStream in =
            requireNonNull(
                ApiDocTest.class.getResourceAsStream("/api-examples/" + name + ".http"))) {
          run(server, file, COMMENT.matcher(new String(in.readAllBytes(), UTF_8)).replaceAll(""));
        }
      }
      List<String> shown = new ArrayList<>(described);
      shown.removeAll(file.unseen());
      assertThat(shown.stream().map(ApiDocTest::operation))
          .as("operations with an example")
          .containsAll(
              described.stream()
                  .filter(answer -> answer.endsWith(" default"))
                  .map(ApiDocTest::operation)
                  .toList());
    }
  }

  private void run(TestServer server, ApiDescription file, String examples) throws IOException {
    List<String> messages = List.of(BETWEEN.split(examples.stripTrailing(), -1));
    assertThat(messages.size()).as(examples).isEven();
    for (int i = 0; i < messages.size(); i += 2) {
      String request = fillIn(messages.get(i));
      if (request.contains("/docs/broken/")) {
        server
            .store()
            .find(server.key("docs"))
            .toCompletableFuture()
            .join()
            .ifPresent(server.outbound()::markAsBroken);
      }
      Response response = server.exchange(wire(request));
      holds(request, messages.get(i + 1), response);
      if (response.status() == 302 && !request.contains("\nHost: ") && !request.contains(" /-/")) {
        click(server, request);
      }
      if (request.contains(" " + API)) {
        describes(file, request, response);
      }
    }
  }

  /** Returns the content of the matching code blocks on all pages. */
  private static List<String> blocks(Pattern fence) throws IOException {
    List<String> blocks = new ArrayList<>();
    for (String page : PAGES) {
      fence
          .matcher(Files.readString(Path.of("docs", page)))
          .results()
          .forEach(block -> blocks.add(block.group(1)));
    }
    assertThat(blocks).isNotEmpty();
    return blocks;
  }

  /**
   * Records a click on the link that an example has just visited, so that later examples can show
   * statistics. The test server does not record clicks itself.
   */
  private static void click(TestServer server, String request) {
    String code = request.split("[ \n?]", 3)[1].substring(1);
    server
        .store()
        .find(server.key(code))
        .toCompletableFuture()
        .join()
        .ifPresent(link -> server.clicks().add(Click.withoutDetails(link.number(), Instant.now())));
  }

  /**
   * Returns the OpenAPI operation ID from a string with an ID and a status, such as "listLinks
   * 200".
   */
  private static String operation(String answer) {
    return answer.substring(0, answer.indexOf(' '));
  }

  @Test
  void everyProblemTypeIsListedWithItsStatus() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("docs/reference/scripts.md"));
    assertThat(Problem.values())
        .filteredOn(problem -> {
          String type = problem.type().replace("urn:goto:problem:", "");
          String row = "\\| %d \\|[^|]*`%s`.*".formatted(problem.status(), type);
          return lines.stream().noneMatch(Pattern.compile(row).asMatchPredicate());
        })
        .isEmpty();
  }

  /** Runs all fenced {@code sh} blocks in one shell. */
  @Test
  @Tag("slow")
  @Tag("main")
  void everyCommandCanBeCopiedIntoAShell(@TempDir Path directory) throws Exception {
    assumeThat(Path.of("/usr/bin/curl")).isExecutable();
    String script = "set -eux\n" + String.join("", blocks(COMMANDS));
    Files.createDirectory(directory.resolve("goto-data"));
    Files.writeString(directory.resolve("goto-data/admin-secret"), adminKey);
    try (TestServer server = new TestServer(TestServer.Setup.USUAL, secrets)) {
      // Send every request to the test server, whatever host the command names.
      Files.writeString(
          directory.resolve(".curlrc"),
          """
          connect-to = "::127.0.0.1:%d"
          noproxy = "*"
          fail-with-body
          silent
          show-error
          max-time = 60
          """
              .formatted(server.address().getPort()));
      ProcessBuilder shell = new ProcessBuilder("bash", "-c", script);
      shell.directory(directory.toFile()).redirectErrorStream(true);
      shell.environment().put("CURL_HOME", directory.toString());
      Process process = shell.start();
      String said = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.waitFor()).as(said).isZero();
    }
  }

  private String fillIn(String request) {
    return NAME.matcher(request).replaceAll(name -> known.get(name.group(1)));
  }

  private static String head(String message) {
    int blank = message.indexOf("\n\n");
    return blank < 0 ? message : message.substring(0, blank);
  }

  private static String body(String message) {
    int blank = message.indexOf("\n\n");
    return blank < 0 ? "" : message.substring(blank + 2).replace("\n  ", "");
  }

  /** Converts an example into a real request, with CRLF line endings and the omitted headers. */
  private String wire(String request) {
    String head = head(request).replaceFirst("(?<=\\S)(?=\n|$)", " HTTP/1.1");
    String body = body(request);
    if (!head.contains("\nHost: ")) {
      head += "\nHost: goto.example";
    }
    boolean isAuthenticated = head.contains("\nAuthorization: ") || head.contains("\nCookie: ");
    if (head.contains(" " + API) && !isAuthenticated) {
      head += "\nAuthorization: Bearer " + known.get("secret");
    }
    if (!body.isEmpty()) {
      head += head.contains("\nContent-Type: ") ? "" : "\nContent-Type: application/json";
      head += "\nContent-Length: " + body.length();
    }
    return head.replace("\n", "\r\n") + "\r\n\r\n" + body;
  }

  /** Checks the whole response against the OpenAPI document, including what the example omits. */
  private static void describes(ApiDescription file, String request, Response response) {
    String[] line = request.split("[ \n]", 3);
    file.verify(line[0], line[1], body(request), ApiClient.parse(response));
  }

  private void holds(String request, String example, Response response) {
    String[] head = head(example).split("\n", -1);
    assertThat(response.head()).as(request).startsWith(head[0] + "\n");
    for (int i = 1; i < head.length; i++) {
      String name = head[i].substring(0, head[i].indexOf(':'));
      matches(request, head[i], name + ": " + response.one(name));
    }
    if (example.contains("\n\n")) {
      // Ignore the newline after the last NDJSON row, because an example cannot show it.
      matches(request, body(example), response.body().stripTrailing());
    }
  }

  private void matches(String request, String example, String actual) {
    StringBuilder regex = new StringBuilder();
    List<String> names = new ArrayList<>();
    int at = 0;
    for (Matcher name = NAME.matcher(example); name.find(); at = name.end()) {
      regex.append(Pattern.quote(example.substring(at, name.start())));
      if (name.group(1) == null) {
        regex.append(".*?");
      } else {
        regex.append("([^\\s/]+)");
        names.add(name.group(1));
      }
    }
    regex.append(Pattern.quote(example.substring(at)));
    Matcher matcher = Pattern.compile(regex.toString()).matcher(actual);
    assertThat(matcher.matches())
        .as("%s%n%nshould answer: %s%nbut answered:  %s", request, example, actual)
        .isTrue();
    for (int i = 0; i < names.size(); i++) {
      known.put(names.get(i), matcher.group(i + 1));
    }
  }
}

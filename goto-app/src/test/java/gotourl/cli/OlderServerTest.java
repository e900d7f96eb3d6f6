package gotourl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gotourl.access.ApiKey;
import gotourl.cli.CliTestServer.Output;
import gotourl.support.FakeKutt;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of a migration against a mock of a server of an earlier release. */
class OlderServerTest {
  private static final String SECRET = ApiKey.random(new Random(3)).reveal();
  private static final String KUTT_KEY = "kutt-key";
  private static final String TARGET = "https://example.org/";
  private static final String JSON = "application/json";

  private final HttpServer server;

  /** The server's version, or an empty string for the first release, which reports none. */
  private volatile String version = "";

  private volatile String uploaded = "";

  OlderServerTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0.3.0", "0.4.0-SNAPSHOT+20261201.120000.9946012"})
  void anImportPrintsTheRejectedLinksInsteadOfUploadingThem(String release) {
    version = release;
    try (FakeKutt kutt = FakeKutt.start(FakeKutt.Kind.ADMINISTRATOR, KUTT_KEY)) {
      kutt.add(FakeKutt.Link.of("docs", TARGET));
      kutt.add(FakeKutt.Link.of("locked", TARGET).with("password", "true"));

      Output output = run("import", "-from", "kutt", kutt.base().toString());

      assertThat(output.code()).as("%s", output).isZero();
      assertThat(output.err()).anyMatch(line -> line.matches(".*\"locked\".*has a password.*"));
      assertThat(uploaded).contains("\"docs\"").doesNotContain("refused", "locked");
    }
  }

  @Test
  void aComparisonOffersAFixWhoseTargetTheServerCannotCheck(@TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("links.csv"), "code,url\nnew," + TARGET + "\n");

    Output output =
        run(
            "compare",
            file.toString(),
            "-old",
            "http://old.example",
            "-connect-to",
            address(),
            "-rate",
            "9999",
            "-json");

    assertThat(CompareCommandTest.findings(output)).containsExactly("missingHere new");
    assertThat(output.out().getLast()).contains("\"fixable\":1", "\"complete\":true");
  }

  @Test
  void jobsAreListedWithTheParametersThatTheServerKnows() {
    assertThat(run("jobs", "-json").out()).containsExactly("{\"query\":\"null\"}");
    version = "0.4.0";
    assertThat(run("jobs", "-json").out()).containsExactly("{\"query\":\"replacements=true\"}");
  }

  private String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private Output run(String... words) {
    return CliTestServer.run(
        "",
        Map.of(
            "GOTO_SERVER",
            "http://" + address(),
            "GOTO_SECRET",
            SECRET,
            "GOTO_IMPORT_KEY",
            KUTT_KEY),
        words);
  }

  /** Answers as Goto's API, and at /new as the service that Goto replaces. */
  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      switch (exchange.getRequestURI().getPath().replace("/-/api/v1/", "")) {
        case "server" ->
            send(exchange, version.isEmpty() ? 404 : 200, JSON, "{'version':'" + version + "'}");
        case "import" -> {
          uploaded = body;
          send(exchange, 200, JSON, "{'id':'1','rows':{'new':1}}");
        }
        case "jobs/1/report" -> exchange.sendResponseHeaders(200, -1);
        case "jobs" -> {
          String query = String.valueOf(exchange.getRequestURI().getQuery());
          boolean isKnown = !query.contains(version.isEmpty() ? "replacements" : "reports");
          send(exchange, isKnown ? 200 : 400, JSON, "{'query':'" + query + "'}");
        }
        case "simulations" -> simulate(exchange, body);
        case "/new" -> {
          exchange.getResponseHeaders().add("Location", TARGET);
          exchange.sendResponseHeaders(302, -1);
        }
        default -> exchange.sendResponseHeaders(404, -1);
      }
    }
  }

  private static void simulate(HttpExchange exchange, String request) throws IOException {
    if (request.contains("\"targets\"")) {
      String problem = "{'type':'urn:goto:problem:invalid','detail':'targets is unknown'}";
      send(exchange, 400, "application/problem+json", problem);
    } else {
      String result = "{'status':404,'domain':'DEFAULT','shortCode':'new','available':true}";
      send(exchange, 200, JSON, "{'results':[" + result + "]}");
    }
  }

  private static void send(HttpExchange exchange, int status, String type, String json)
      throws IOException {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}

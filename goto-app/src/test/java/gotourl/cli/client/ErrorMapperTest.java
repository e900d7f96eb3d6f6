package gotourl.cli.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.cli.Main;
import gotourl.console.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Scanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the error messages for a server that is unreachable, or that responds unexpectedly. */
class ErrorMapperTest {

  private static final String SECRET = ApiKey.random(new Random(3)).reveal();

  /**
   * A server that answers each connection with the next predefined response, and then closes the
   * connection. If that response is empty, it closes the connection without sending anything.
   */
  private static final class Stub implements AutoCloseable {

    private final ServerSocket socket;
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());

    Stub(String... answers) throws IOException {
      socket = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
      Thread.ofPlatform().daemon().start(() -> Arrays.stream(answers).forEach(this::answer));
    }

    private void answer(String text) {
      try (Socket client = socket.accept()) {
        // A single read gets the whole request, because these tests send their small bodies
        // together with the headers.
        byte[] some = new byte[8_192];
        int length = client.getInputStream().read(some);
        asked.add(new String(some, 0, Math.max(0, length), ISO_8859_1));
        client.getOutputStream().write(text.replace("\n", "\r\n").getBytes(ISO_8859_1));
        client.shutdownOutput();
      } catch (IOException e) {
        if (!socket.isClosed()) {
          throw new UncheckedIOException(e);
        }
      }
    }

    String url() {
      return "http://localhost:" + socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  @Test
  void anUnreachableServerIsReportedInOneLineWithAdvice() throws IOException {
    String url;
    try (Stub gone = new Stub()) {
      url = gone.url();
    }
    for (String[] words : new String[][] {{"list"}, {"add", "http://e.org/"}, {"get", "x"}}) {
      Output said = run(url, words);
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(said.err())
          .containsExactly(
              "goto: cannot connect to "
                  + url
                  + "; set -server or GOTO_SERVER to the server's URL");
    }
  }

  @Test
  void anUnresolvableHostIsReported() {
    Output said = run("http://nobody.invalid", "list");
    assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
    assertThat(said.err().getLast())
        .startsWith("goto: cannot resolve the host name of http://nobody.inv");
  }

  @Test
  void aServerThatIsNotGotoIsReported() throws IOException {
    for (String answer :
        List.of(
            "HTTP/1.1 200 OK\nContent-Type: text/html\n\n<p>Welcome to nginx!",
            "HTTP/1.1 200 OK\nContent-Length: 0\n\n",
            "HTTP/1.1 404 Not Found\nContent-Type: text/html\n\n<p>404",
            "HTTP/1.1 403 Forbidden\n\n",
            "HTTP/1.1 500 Oops\nContent-Type: application/problem+json\n\n[")) {
      try (Stub other = new Stub(answer)) {
        Output said = run(other.url(), "list");
        assertThat(said.code()).isIn(ExitCode.FAILED, ExitCode.TEMPORARY_FAILURE);
        assertThat(said.out()).isEmpty();
        assertThat(said.err())
            .singleElement()
            .asString()
            .startsWith("goto: " + other.url() + " returned an unexpected response (status ")
            .contains("check that -server points to a Goto server");
      }
    }
  }

  @Test
  void aServerThatDoesNotSpeakTlsOrHttpIsReported() throws IOException {
    // The stub needs several responses, because the client repeats a GET if the connection is
    // reset.
    String refusal = "HTTP/1.1 400 Bad Request\n\n";
    try (Stub plain = new Stub(refusal, refusal, refusal)) {
      Output said = run(plain.url().replace("http:", "https:"), "list");
      assertThat(said.err())
          .singleElement()
          .asString()
          .startsWith("goto: cannot establish a trusted TLS connection");
      assertThat(said.code()).isEqualTo(ExitCode.FAILED);
    }
    try (Stub strange = new Stub("220 mail.example ESMTP\n")) {
      Output said = run(strange.url(), "list");
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(said.err()).singleElement().asString().startsWith("goto: no valid response from ");
    }
  }

  /** Following a redirect would send the API key to a server that the user has not configured. */
  @Test
  void aRedirectFromTheServerIsNotFollowed() throws IOException {
    try (Stub target = new Stub("HTTP/1.1 200 OK\n\n");
        Stub leads = new Stub("HTTP/1.1 301 Moved\nLocation: " + target.url() + "/x\n\n")) {
      Output said = run(leads.url(), "list");
      assertThat(said.code()).isEqualTo(ExitCode.FAILED);
      assertThat(said.err()).singleElement().asString().contains("redirects to", target.url());
      assertThat(target.asked).isEmpty();
    }
  }

  @Test
  void aBusyServerPrintsTheRetryDelayAndExitsWith3() throws IOException {
    String busy =
        """
        HTTP/1.1 503 Service Unavailable
        Content-Type: application/problem+json
        Retry-After: 7

        {"type":"urn:goto:problem:busy","title":"The server is busy","status":503,"detail":"Others search."}
        """;
    try (Stub server = new Stub(busy)) {
      Output said = run(server.url(), "list");
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(said.err()).containsExactly("goto: Others search. (retry in 7 s)");
    }
  }

  @Test
  void anErrorMessageFromTheServerCannotForgeALine() throws IOException {
    String evil =
        """
        HTTP/1.1 422 Unprocessable
        Content-Type: application/problem+json

        {"title":"a\\ngoto: b","detail":"\\u001b[2J","errors":[{"field":"\\nx","reason":"\\r"},{"field":"y"}]}
        """;
    try (Stub server = new Stub(evil)) {
      assertThat(run(server.url(), "list").err())
          .containsExactly("goto: 2 errors:", "  \\u000ax \\u000d", "  y ");
    }
    String detail = evil.replaceFirst(",\"errors.*]", "");
    try (Stub server = new Stub(detail)) {
      assertThat(run(server.url(), "list").err()).containsExactly("goto: \\u001b[2J");
    }
  }

  @Test
  @Tag("slow")
  void anAddWithAnUnknownOutcomeIsRepeatedUnderTheSameKey() throws IOException {
    String problem =
        """
        HTTP/1.1 503 Service Unavailable
        Content-Type: application/problem+json

        {"type":"urn:goto:problem:%s","title":"T","status":503,"detail":"%<s"}
        """;
    String unknown = problem.formatted("outcome-unknown");
    String notSaved = problem.formatted("not-saved");
    String made =
        "HTTP/1.1 201 Created\nContent-Type: application/json\n\n{\"shortUrl\":\"http://g/x\"}";
    try (Stub server = new Stub(unknown, made)) {
      assertThat(run(server.url(), "add", "https://example.org/").line()).isEqualTo("http://g/x");
      assertThat(key(server.asked.getLast())).isEqualTo(key(server.asked.getFirst()));
    }
    try (Stub server = new Stub(unknown, notSaved, notSaved)) {
      Output said = run(server.url(), "add", "https://example.org/");
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(said.err()).containsExactly("goto: outcome-unknown");
    }
  }

  @Test
  void anAddWhoseConnectionBreaksIsSentOnceMoreUnderTheSameKey() throws IOException {
    String made =
        "HTTP/1.1 201 Created\nContent-Type: application/json\n\n{\"shortUrl\":\"http://g/x\"}";
    try (Stub server = new Stub("", made)) {
      assertThat(run(server.url(), "add", "https://example.org/").line()).isEqualTo("http://g/x");
      assertThat(server.asked).hasSize(2);
      assertThat(key(server.asked.getFirst())).matches("[0-9a-f]{32}");
      assertThat(key(server.asked.getLast())).isEqualTo(key(server.asked.getFirst()));
    }
    String inHand =
        """
        HTTP/1.1 409 Conflict
        Content-Type: application/problem+json
        Retry-After: 1

        {"type":"urn:goto:problem:retry-in-hand","title":"T","status":409,"detail":"D"}
        """;
    try (Stub server = new Stub("", inHand, made)) {
      assertThat(run(server.url(), "add", "https://example.org/").line()).isEqualTo("http://g/x");
      assertThat(server.asked)
          .extracting(ErrorMapperTest::key)
          .hasSize(3)
          .containsOnly(key(server.asked.getFirst()));
    }
    try (Stub server = new Stub("", "", made)) {
      assertThat(run(server.url(), "add", "https://example.org/").code())
          .isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(server.asked).hasSize(2);
    }
    try (Stub server = new Stub("", made)) {
      Output said = run(server.url(), "edit", "x", "-title=A");
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(server.asked).hasSize(1);
    }
  }

  @Test
  void aPartialResponseReportsWhichLinesHaveAnUnknownResult() throws IOException {
    String short1 = "{\"row\":1,\"status\":201,\"shortUrl\":\"http://g/x\"}\n";
    String head = "HTTP/1.1 200 OK\nContent-Type: application/x-ndjson\n\n";
    String lines = "https://a.example/\n\nhttps://b.example/\n";
    try (Stub server = new Stub(head + short1)) {
      Output said = CliTestServer.runAgainst(server.url(), SECRET, lines, "add", "-");
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(said.out()).containsExactly("http://g/x");
      assertThat(said.err())
          .containsExactly(
              "goto: the server returned no result from line 3 onward; 1 link added before that");
    }
    try (Stub server = new Stub("")) {
      Output said = CliTestServer.runAgainst(server.url(), SECRET, lines, "add", "-");
      assertThat(said.code()).isEqualTo(ExitCode.TEMPORARY_FAILURE);
      assertThat(said.err().getFirst())
          .isEqualTo("the result is unknown from line 1 onward; 0 links added before that");
      assertThat(server.asked).hasSize(1);
    }
  }

  private static String key(String request) {
    try (Scanner lines = new Scanner(request)) {
      return lines
          .useDelimiter("\r\n")
          .tokens()
          .filter(line -> line.startsWith("Idempotency-Key: "))
          .map(line -> line.substring("Idempotency-Key: ".length()))
          .findFirst()
          .orElse("");
    }
  }

  private static Output run(String url, String... words) {
    return CliTestServer.runAgainst(url, SECRET, "", words);
  }

  @Test
  void everyFieldReportedAsAFlagHasThatFlag() {
    List<String> flags =
        Main.COMMANDS.stream()
            .flatMap(command -> command.options().stream())
            .map(option -> option.name().replace("-", ""))
            .toList();
    assertThat(ErrorMapper.FIELDS_WITH_FLAGS)
        .allMatch(field -> flags.contains(field.toLowerCase(Locale.ROOT)));
  }
}

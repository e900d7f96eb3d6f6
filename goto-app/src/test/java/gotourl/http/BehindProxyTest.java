package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.fixture.RawClient;
import gotourl.http.fixture.TestServer;
import gotourl.http.message.ConnectionLimits;
import gotourl.support.GotoProcess;
import gotourl.support.ProxyProcess;
import gotourl.support.ProxyProcess.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each proxy configuration in the manual with the real proxy. */
@Tag("process")
@Tag("proxies")
class BehindProxyTest {

  private static final Path GUIDE = Path.of("docs", "run", "proxies.md");
  private static final Path REFERENCE = Path.of("docs", "reference", "proxies.md");
  private static final String HEADING = "\n## Configure the proxy\n";
  private static final Path SCRIPT = Path.of("goto-app/src/test/python/behind_proxy.py");
  private static final Pattern BLOCK = Pattern.compile("```([a-z]+)\n(.*?)```", Pattern.DOTALL);

  /**
   * Matches a table row with a proxy's name and the line that connects it to the server's Unix
   * socket.
   */
  private static final Pattern SOCKET_ROW =
      Pattern.compile("(?m)^\\| (\\w+) \\| `(.*/goto\\.sock.*)` \\|$");

  private static final Pattern IDLE_SECONDS =
      Pattern.compile(
          "(?:keepalive (?=\\d+s)|keepalive_timeout |ttl=|idle_timeout=|idleConnTimeout: )(\\d+)");
  private static final Pattern ACCEPTED =
      Pattern.compile("(?m)^goto_connections_accepted_total (\\d+)");

  @TempDir private static Path serverDirectory;
  private static GotoProcess server;

  @TempDir private Path directory;

  /** A proxy configuration, and the language of its code block. */
  record Example(String language, String text) {
    @Override
    public String toString() {
      return language;
    }
  }

  static List<Example> examples() throws IOException {
    String section = recipes();
    List<Example> examples = new ArrayList<>();
    Matcher block = BLOCK.matcher(section);
    while (block.find()) {
      examples.add(new Example(block.group(1), block.group(2)));
    }
    Matcher row = SOCKET_ROW.matcher(section);
    while (row.find()) {
      Kind kind = Kind.named(row.group(1));
      // Apache is not tested over the Unix socket, because its workers run as another user, who has
      // no access to the test's socket.
      if (kind != Kind.APACHE) {
        examples.add(overSocket(first(examples, kind), row.group(2)));
      }
    }
    return examples;
  }

  private static String recipes() throws IOException {
    return section(GUIDE) + section(REFERENCE);
  }

  private static String section(Path file) throws IOException {
    String page = Files.readString(file);
    int begin = page.indexOf(HEADING);
    assertThat(begin).isPositive();
    int end = page.indexOf("\n## ", begin + HEADING.length());
    return page.substring(begin, end < 0 ? page.length() : end);
  }

  private static Example first(List<Example> examples, Kind kind) {
    return examples.stream()
        .filter(example -> Kind.of(example.language()) == kind)
        .findFirst()
        .orElseThrow();
  }

  private static Example overSocket(Example example, String line) {
    return new Example(
        example.language(), example.text().replaceFirst("(?m)\\S.*127\\.0\\.0\\.1:3000.*$", line));
  }

  @BeforeAll
  static void serve() throws Exception {
    server =
        GotoProcess.serve(
            serverDirectory,
            "-http",
            "unix:" + socket(),
            "-admin",
            "127.0.0.1:0",
            "-host",
            "https://go.example",
            "-trust-proxy",
            "127.0.0.1,unix");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Path socket() {
    return serverDirectory.resolve("goto.sock");
  }

  private static Path secret() {
    return serverDirectory.resolve("goto-data").resolve("admin-secret").toAbsolutePath();
  }

  private ProxyProcess start(String language, String example) throws Exception {
    return ProxyProcess.start(Kind.of(language), example, directory, server.address(), socket());
  }

  @Test
  void thereIsAnExampleForEachProxy() throws IOException {
    assertThat(examples())
        .extracting(example -> Kind.of(example.language()))
        .contains(Kind.values());
    assertThat(examples())
        .filteredOn(example -> example.text().contains("/run/goto/goto.sock"))
        .extracting(example -> Kind.of(example.language()))
        .containsExactly(Kind.NGINX, Kind.CADDYFILE, Kind.HAPROXY);
  }

  @ParameterizedTest
  @MethodSource("examples")
  @Tag("long")
  void everythingWorksAsItDoesWithoutAProxy(Example example) throws Exception {
    try (ProxyProcess proxy = start(example.language(), example.text())) {
      assertThat(check(proxy)).as("%s", proxy.log()).containsExactly("53 of 53");
    }
  }

  @ParameterizedTest
  @MethodSource("examples")
  void theProxyReusesConnectionsAndWorksAtTheLimits(Example example) throws Exception {
    try (ProxyProcess proxy = start(example.language(), example.text())) {
      SoftAssertions softly = new SoftAssertions();
      long before = acceptedConnections();
      softly.assertThat(check(proxy, "crowd")).containsExactly("1 of 1");
      // A TCP proxy needs one connection for each of the 40 visitors. The others may have a pool
      // for each of their processes.
      if (!example.text().contains("mode tcp")) {
        softly.assertThat(acceptedConnections() - before).isBetween(1L, 10L);
      }
      softly.assertThat(check(proxy, "limits")).as("%s", proxy.log()).containsExactly("6 of 6");
      softly.assertAll();
    }
  }

  /** A request that a proxy sends while Goto closes the connection could fail with status 502. */
  @Test
  void proxiesCloseIdleConnectionsBeforeGotoDoes() throws IOException {
    assertThat(IDLE_SECONDS.matcher(recipes()).results().map(idle -> Long.valueOf(idle.group(1))))
        .as("Caddy, nginx, Apache (twice), Varnish and Traefik")
        .hasSize(6)
        .allMatch(seconds -> seconds < ConnectionLimits.STANDARD.idle().toSeconds());
  }

  /** Runs the script, and returns its failed checks, its summary and any errors. */
  private static List<String> check(ProxyProcess proxy, String... group) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("python3", SCRIPT.toString(), proxy.url(), secret().toString()));
    command.addAll(List.of(group));
    try (GotoProcess script = GotoProcess.of(new ProcessBuilder(command))) {
      int code = script.exitCode();
      List<String> lines = new ArrayList<>(script.out().all());
      if (code != 0) {
        lines.add("exit code " + code + ": " + script.err().all());
      }
      return lines;
    }
  }

  private static long acceptedConnections() throws Exception {
    String admin = server.err().await(line -> line.contains("metrics and health are served on "));
    int port = Integer.parseInt(admin.substring(admin.lastIndexOf(':') + 1));
    try (RawClient client =
        new RawClient(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port))) {
      client.send(TestServer.request("GET", "/-/metrics"));
      Matcher metric = ACCEPTED.matcher(client.read().body());
      assertThat(metric.find()).isTrue();
      return Long.parseLong(metric.group(1));
    }
  }

  /**
   * Caddy discards the rest of a request body once the response has started. This test checks that
   * {@code goto add -} still creates a link for every line of a large input.
   */
  @Test
  void eachLineOfGotoAddHasItsOwnLink() throws Exception {
    String example = first(examples(), Kind.CADDYFILE).text();
    List<String> urls =
        IntStream.rangeClosed(1, 2_500)
            .mapToObj(i -> "https://example.org/" + i + "?" + "y".repeat(400))
            .toList();
    Path input = Files.write(serverDirectory.resolve("urls.txt"), urls);
    try (ProxyProcess proxy = start("caddyfile", "http://" + example)) {
      List<String> links = add(input, proxy.url());
      assertThat(links).hasSameSizeAs(urls);
      String[] address = server.address().split(":", -1);
      try (RawClient client =
          new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])))) {
        for (int i = 0; i < urls.size(); i++) {
          String code = links.get(i).replace("https://go.example/", "");
          client.send(TestServer.request("GET", "/" + code));
          assertThat(client.read().one("Location")).isEqualTo(urls.get(i));
        }
      }
    }
  }

  /** Runs {@code goto add -} with a file as its input, and returns the lines that it printed. */
  private static List<String> add(Path input, String url) throws Exception {
    List<String> shell =
        List.of(
            "sh",
            "-c",
            "export GOTO_SECRET_FILE=\"$1\"; exec <\"$2\"; shift 2; exec \"$@\"",
            "sh",
            secret().toString(),
            input.toString());
    try (GotoProcess add = GotoProcess.start(shell, serverDirectory, "add", "-", "-server", url)) {
      assertThat(add.exitCode()).as("%s", add.err().all()).isZero();
      return add.out().all();
    }
  }
}

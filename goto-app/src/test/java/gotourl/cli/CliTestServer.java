package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.server.AdminApiKey;
import gotourl.server.PrivateFile;
import gotourl.server.ServerAssembly;
import gotourl.server.ServerEndpoint;
import gotourl.server.ServerFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A complete server in the test's own process, with methods that run commands against it. */
public final class CliTestServer implements AutoCloseable {

  private static final ApiKey ADMIN = ApiKey.random(new Random(7));

  private final Path data;
  private final Configuration configuration;
  private final ServerAssembly wiring;
  private @Nullable ServerFile file;

  /**
   * The result of a command.
   *
   * @param out the lines on standard output
   * @param err the lines on standard error
   */
  public record Output(int code, List<String> out, List<String> err) {

    /** Asserts that the command succeeded and printed exactly one line, and returns that line. */
    public String line() {
      assertThat(err).isEmpty();
      assertThat(code).isZero();
      assertThat(out).hasSize(1);
      return out.getFirst();
    }
  }

  public CliTestServer(Path directory) throws CommandException {
    this(directory, Map.of(Setting.HTTP, "127.0.0.1:0"));
  }

  /** Starts a server with these settings, which must include a listener. */
  public CliTestServer(Path directory, Map<Setting, String> listening) throws CommandException {
    data = directory.resolve("data");
    Map<Setting, String> flags = new EnumMap<>(listening);
    flags.put(Setting.HOST, "go.example");
    flags.put(Setting.ADD, "open");
    flags.put(Setting.FILE, data.toString());
    Configuration.Loaded loaded =
        Configuration.load(flags, Map.of("GOTO_ADMIN_SECRET", ADMIN.reveal()));
    configuration = ((Configuration.Valid) loaded).configuration();
    wiring =
        ServerAssembly.start(
            configuration, terminal(new ByteArrayOutputStream(), new ByteArrayOutputStream(), ""));
  }

  public String url() {
    InetSocketAddress address = (InetSocketAddress) wiring.listeners().getFirst().address();
    return "http://127.0.0.1:" + address.getPort();
  }

  /**
   * Writes the files through which local commands find the server, as {@link ServeCommand} does.
   */
  public void announce() throws IOException {
    ServerEndpoint endpoint =
        ServerEndpoint.ofThisMachine(wiring.listeners(), configuration.base()).orElseThrow();
    file = ServerFile.write(data, endpoint, configuration.base());
    PrivateFile.write(data, AdminApiKey.FILE, ADMIN.reveal() + "\n");
  }

  /**
   * Runs a command that is given only the data directory, as on the server's own machine. The
   * command must find the server's address and the admin secret in that directory.
   */
  public Output runBeside(Map<String, String> environment, String... words) {
    Map<String, String> all = new HashMap<>(environment);
    all.put("GOTO_FILE", data.toString());
    return run("", all, words);
  }

  /** Works like {@link #runBeside}, with text on standard input. */
  Output runBesideWithInput(String input, String... words) {
    return run(input, Map.of("GOTO_FILE", data.toString()), words);
  }

  /** Creates a domain through the API. */
  public void createDomain(String name) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url() + "/-/api/v1/domains"))
            .header("Authorization", "Bearer " + ADMIN.reveal())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"" + name + "\"}"))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThat(client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(201);
    }
  }

  /** Runs a command with the admin secret. */
  public Output run(String... words) {
    return runWithInput("", words);
  }

  /** Runs a command with the admin secret and with text on standard input. */
  public Output runWithInput(String input, String... words) {
    return runAgainst(input, ADMIN.reveal(), words);
  }

  public Output runWithoutSecret(String... words) {
    return runAgainst("", "", words);
  }

  /** Runs a command with this API key. */
  public Output runAs(String secret, String... words) {
    return runAgainst("", secret, words);
  }

  private Output runAgainst(String input, String secret, String... words) {
    return runAgainst(url(), secret, input, words);
  }

  /** Runs a command against the server at this URL. An empty secret means no API key. */
  public static Output runAgainst(String server, String secret, String input, String... words) {
    Map<String, String> environment = new HashMap<>(Map.of("GOTO_SERVER", server));
    if (!secret.isEmpty()) {
      environment.put("GOTO_SECRET", secret);
    }
    return runAgainst(environment, 0, input, words);
  }

  /** Runs a command with the admin secret on a terminal of this width. */
  public Output runAt(int columns, String... words) {
    return runAgainst(
        Map.of("GOTO_SERVER", url(), "GOTO_SECRET", ADMIN.reveal()), columns, "", words);
  }

  private static Output runAgainst(
      Map<String, String> environment, int columns, String input, String... words) {
    String secret = environment.getOrDefault("GOTO_SECRET", "");
    Output said = run(columns, input, environment, words);
    if (!secret.isEmpty()) {
      assertThat(said.toString()).doesNotContain(secret);
    }
    return said;
  }

  /**
   * Runs a command in this JVM, on the {@code goto-data} directory in the working directory of a
   * {@code GotoProcess}. This is much faster than starting another process, but all paths in the
   * arguments must be absolute.
   */
  public static Output runIn(Path workingDirectory, String... words) {
    return run("", Map.of("GOTO_FILE", workingDirectory.resolve("goto-data").toString()), words);
  }

  /** Runs a command in this JVM, with this standard input and environment. */
  public static Output run(String input, Map<String, String> environment, String... words) {
    return run(0, input, environment, words);
  }

  static Output run(int columns, String input, Map<String, String> environment, String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal any = terminal(out, err, input);
    Terminal terminal =
        new Terminal(any.out(), any.err(), () -> columns > 0, any.in(), () -> columns);
    int code = Main.run(terminal, environment, words);
    return new Output(code, lines(out), lines(err));
  }

  private static Terminal terminal(
      ByteArrayOutputStream out, ByteArrayOutputStream err, String input) {
    return new Terminal(
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(err, true, StandardCharsets.UTF_8),
        () -> false,
        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
  }

  private static List<String> lines(ByteArrayOutputStream said) {
    return said.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
    wiring.close();
  }

  /** Visits a short link without following its redirect, and returns the status. */
  public int visitStatus(String code) throws IOException, InterruptedException {
    try (HttpClient visitor = HttpClient.newHttpClient()) {
      return visitor
          .send(
              HttpRequest.newBuilder(URI.create(url() + "/" + code)).build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }
}

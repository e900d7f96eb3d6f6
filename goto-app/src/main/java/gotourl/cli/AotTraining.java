package gotourl.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.Api;
import gotourl.cli.command.CommandLineParser;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.server.AdminApiKey;
import gotourl.server.ServerAssembly;
import gotourl.server.ServerFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A training run for the JVM's ahead-of-time cache. It starts a server, adds links, restarts the
 * server, follows the links, and sends unusual requests and API calls. The launch script runs it as
 * the hidden command {@code goto rehearse DIR}, where DIR is an empty temporary directory. {@code
 * goto rehearse DIR commands} also runs common commands, for the cache that commands use. With
 * {@code https} instead, it also starts a server with TLS.
 *
 * <p>Every start loads all classes in its cache, which costs time and memory. The server's training
 * should therefore cover only what every server uses, and what would delay an event loop if it had
 * to be loaded from the jar.
 *
 * <p>{@code PackageTest} fails if a start loads any of Goto's classes from outside the cache. In
 * that case, extend this run to cover them. The real server writes no cache, because that would
 * delay its shutdown, and a killed server would never write it.
 */
final class AotTraining {

  private static final String WORD = "rehearse";

  private static final String WITH_COMMANDS = "commands";
  private static final String WITH_HTTPS = "https";

  private static final int LINKS = 20;

  /** Number of requests for each link, over one connection. */
  private static final int ROUNDS = 3;

  /**
   * The time limit for training. A failed training is not repeated, so the limit must also suit a
   * low priority on a slow or busy machine.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final Duration RETRY_DELAY = Duration.ofMillis(5);

  private static final String TARGET = "https://example.com/some/path/";

  private static final String BROWSER =
      "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36";

  // The types and flags of HTTP/2 frames.
  private static final int HEADERS = 1;
  private static final int SETTINGS = 4;
  private static final int END_STREAM_AND_HEADERS = 5;

  private static final String OK = "HTTP/1.1 200 ";
  private static final String REDIRECT = "HTTP/1.1 302 ";

  private static final List<String> UNUSUAL_REQUESTS =
      List.of(
          "GET /add HTTP/1.1\r\nHost: localhost\r\nAccept: text/html\r\n\r\n",
          "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n",
          "GET /robots.txt HTTP/1.1\r\nHost: localhost\r\n\r\n",
          "GET /goto.css HTTP/1.1\r\nHost: localhost\r\n\r\n",
          "GET /nobody-made-this HTTP/1.1\r\nHost: localhost\r\n\r\n",
          "GET /a?b=c HTTP/1.1\r\nHost: localhost\r\nAccept: text/html\r\nCookie: a=b\r\n\r\n",
          "HEAD /add HTTP/1.0\r\n\r\n",
          "POST /add HTTP/1.1\r\nHost: localhost\r\nContent-Length: 7\r\n\r\nurl=x:y",
          "BREW /pot HTTP/1.1\r\nHost: localhost\r\n\r\n",
          "GET /bad HTTP/1.1\r\n\r\n");

  /** Common commands. The first one creates the link that the others use. */
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("add", "https://example.com/docs", "-code", "docs", "-title", "The documents"),
          List.of("get", "docs"),
          List.of("list"),
          List.of("edit", "docs", "-title", "All documents"),
          List.of("history", "docs"),
          List.of("qr", "docs"),
          List.of("tags"),
          List.of("stats"),
          List.of("stats", "docs"),
          List.of("rm", "docs"));

  private final InetSocketAddress address;
  private final Path directory;
  private final String[] words;

  private AotTraining(int port, Path directory) {
    this.address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    this.directory = directory;
    this.words = new String[] {"-http", "127.0.0.1:" + port, "-file", directory.toString()};
  }

  static boolean isRequested(String... args) {
    return (args.length == 2 || has(WITH_COMMANDS, args) || has(WITH_HTTPS, args))
        && args[0].equals(WORD);
  }

  private static boolean has(String part, String... args) {
    return args.length == 3 && args[2].equals(part);
  }

  /**
   * Runs the training and returns the exit code. The server keeps running until the process exits.
   */
  static int run(Terminal terminal, String... args) {
    try {
      AotTraining training = new AotTraining(freePort(), Path.of(args[1]));
      Thread.ofPlatform().daemon().start(() -> haltAfterTimeout(terminal));
      training.run(terminal, has(WITH_HTTPS, args));
      if (has(WITH_COMMANDS, args)) {
        training.runCommands();
      }
      return ExitCode.DONE;
    } catch (IOException | GeneralSecurityException | CommandException e) {
      terminal.printError(WORD + ": " + e.getMessage());
      return ExitCode.FAILED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.FAILED;
    }
  }

  /**
   * Finds a free port. If another process takes the port first, training fails and Goto starts
   * without an ahead-of-time cache.
   */
  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  private void run(Terminal terminal, boolean withTls)
      throws GeneralSecurityException, CommandException, IOException, InterruptedException {
    List<String> keys = new ArrayList<>();
    try (ServerAssembly _ = ServerAssembly.start(configuration(words), terminal)) {
      for (int i = 0; i < LINKS; i++) {
        keys.add(add(TARGET + i));
      }
    }
    if (withTls) {
      beginTlsHandshake(terminal);
    }
    Thread server = Thread.ofPlatform().daemon().start(() -> Main.run(terminal, Map.of(), words));
    awaitServerFile(server);
    follow(keys);
    visitOverHttp2(keys.getFirst());
    for (String request : UNUSUAL_REQUESTS) {
      exchange(request);
    }
    callApi(keys.getFirst());
  }

  private void beginTlsHandshake(Terminal terminal)
      throws CommandException, GeneralSecurityException, IOException {
    Path pem = Files.writeString(directory.resolve("training.pem"), TrainingTls.certificate());
    Configuration secure =
        configuration(
            "-https=127.0.0.1:" + address.getPort(),
            "-tls-cert=" + pem,
            "-tls-key=" + pem,
            "-file=" + directory);
    try (ServerAssembly _ = ServerAssembly.start(secure, terminal)) {
      if (!exchange(TrainingTls.CLIENT_HELLO).contains(TrainingTls.HOST)) {
        throw new CommandException("expected the certificate in a TLS handshake");
      }
    }
  }

  /** Calls the API, because an event loop builds the route table for the first call. */
  private void callApi(String code) throws IOException, CommandException {
    String secret = Files.readString(directory.resolve(AdminApiKey.FILE)).strip();
    try (Socket socket = connect()) {
      String request =
          "GET /%s/links/%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n"
              .formatted(Api.ROOT, code, secret);
      expect(OK, socket, request);
    }
  }

  /**
   * Runs the commands in this process, so that the cache contains their classes. They find the
   * server both by its URL and through its data directory. Reading {@link ServerFile} releases its
   * lock, which is harmless here because no other process looks for this server.
   */
  private void runCommands() throws CommandException, IOException {
    Map<String, String> remote =
        Map.of(
            Setting.SERVER.environmentName(),
            "http://127.0.0.1:" + address.getPort(),
            Setting.SECRET.fileEnvironmentName(),
            directory.resolve(AdminApiKey.FILE).toString());
    runCommand(remote, "list");
    runCommand(Map.of(), "list", "-file", directory.toString());
    Map<String, String> local = Map.of(Setting.FILE.environmentName(), directory.toString());
    for (List<String> command : COMMANDS) {
      runCommand(local, command.toArray(String[]::new));
    }
    Path file = Files.writeString(directory.resolve("links.csv"), "code,url\ndocs," + TARGET);
    Path imported = directory.resolve("imported");
    runCommand(Map.of(), "import", file.toString(), "-file", imported.toString());
  }

  private static void runCommand(Map<String, String> environment, String... words)
      throws CommandException {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    int code = Main.run(new Terminal(nowhere, nowhere), environment, words);
    if (code != ExitCode.DONE) {
      throw new CommandException("goto " + String.join(" ", words) + " exited with code " + code);
    }
  }

  /** Waits for the file that the server writes once it is listening. */
  private void awaitServerFile(Thread server) throws CommandException, InterruptedException {
    while (server.isAlive()) {
      if (Files.exists(directory.resolve(ServerFile.NAME))) {
        return;
      }
      Thread.sleep(RETRY_DELAY);
    }
    throw new CommandException("the server failed to restart");
  }

  private String add(String target) throws IOException {
    String form = "url=" + URLEncoder.encode(target, UTF_8);
    String answer =
        exchange(
            "POST /add HTTP/1.1\r\nHost: localhost\r\nAccept: text/plain\r\n"
                + "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: "
                + form.length()
                + "\r\n\r\n"
                + form);
    return answer.substring(answer.lastIndexOf('/') + 1).strip();
  }

  private void follow(List<String> keys) throws IOException, CommandException {
    try (Socket socket = connect()) {
      for (int round = 0; round < ROUNDS; round++) {
        for (String key : keys) {
          expect(REDIRECT, socket, "GET /" + key + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }
      }
    }
  }

  /**
   * Follows a link as a browser does. Loading these classes from the jar would hold up the first
   * hundreds of visitors in a crowd.
   */
  private void visitOverHttp2(String code) throws IOException, CommandException {
    // HPACK: GET and http by their index, and then :path, :authority and user-agent as literals.
    String fields =
        "\u0082\u0086" + field(4, "/" + code) + field(1, "localhost") + field(58, BROWSER);
    String response =
        exchange(
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
                + frame(SETTINGS, 0, 0, "")
                + frame(HEADERS, END_STREAM_AND_HEADERS, 1, fields));
    if (!response.contains(TARGET)) {
      throw new CommandException("expected a redirect over HTTP/2");
    }
  }

  private static String field(int nameIndex, String value) {
    return "" + (char) (0x40 | nameIndex) + (char) value.length() + value;
  }

  /** Returns an HTTP/2 frame with one char for each byte. Its payload must be below 256 bytes. */
  private static String frame(int type, int flags, int stream, String payload) {
    return "\0\0%c%c%c\0\0\0%c%s".formatted(payload.length(), type, flags, stream, payload);
  }

  /** Sends a request, reads the header of the response, and checks how it starts. */
  private static void expect(String status, Socket socket, String request)
      throws IOException, CommandException {
    socket.getOutputStream().write(request.getBytes(US_ASCII));
    String header = header(socket.getInputStream());
    if (!header.startsWith(status)) {
      throw new CommandException(
          "expected " + status + "but got " + header.lines().findFirst().orElse("no response"));
    }
  }

  /** Sends one request on a new connection and reads until the server closes it. */
  private String exchange(String request) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  private static String header(InputStream in) throws IOException {
    StringBuilder header = new StringBuilder();
    while (header.indexOf("\r\n\r\n") < 0) {
      int read = in.read();
      if (read < 0) {
        throw new EOFException("the server closed the connection");
      }
      header.append((char) read);
    }
    return header.toString();
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(address.getAddress(), address.getPort());
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  private static Configuration configuration(String... words) throws CommandException {
    Map<Setting, String> flags =
        ((CommandLineParser.Run) CommandLineParser.parse(Main.COMMANDS, words)).flags();
    return switch (Configuration.load(flags, Map.of())) {
      case Configuration.Valid valid -> valid.configuration();
      case Configuration.Invalid invalid ->
          throw new CommandException(String.join("; ", invalid.errors()));
    };
  }

  private static void haltAfterTimeout(Terminal terminal) {
    try {
      Thread.sleep(TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    terminal.printError(WORD + ": not finished after " + TIMEOUT.toSeconds() + " seconds");
    Runtime.getRuntime().halt(ExitCode.FAILED);
  }
}

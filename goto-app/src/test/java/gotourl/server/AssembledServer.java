package gotourl.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.http.Listener;
import gotourl.json.JsonReader;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.session.CassandraSession;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A complete server that runs in the test's own process. */
final class AssembledServer implements AutoCloseable {

  private static final String ADMIN_SECRET = ApiKey.random(new Random(1)).reveal();
  static final String AS_ADMIN = "Authorization: Bearer " + ADMIN_SECRET;
  private static final String BROWSER =
      "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** A response, including its status line and headers. */
  record Reply(String text) {

    int status() {
      return Integer.parseInt(text.split(" ", 3)[1]);
    }

    /** Returns the body, or the last of its lines, as a JSON object. */
    Map<String, @Nullable Object> json() {
      String[] parts = text.split("\r\n\r\n", 2);
      String body = parts[1].replaceAll("(^|\r\n)[0-9a-fA-F]+\r\n", ""); // The sizes of chunks
      return JsonReader.object(body.strip().lines().toList().getLast()).orElseThrow();
    }

    /** Returns the first group of a pattern. */
    Optional<String> find(String pattern) {
      return Pattern.compile(pattern).matcher(text).results().findFirst().map(m -> m.group(1));
    }

    String require(String pattern) {
      return find(pattern).orElseThrow(() -> new AssertionError(text));
    }

    String location() {
      return text.lines()
          .filter(line -> line.startsWith("Location: "))
          .map(line -> line.split(" ", 2)[1])
          .findFirst()
          .orElse("no redirect: " + text);
    }
  }

  private final ServerAssembly assembly;

  AssembledServer(Path directory, String store) throws CommandException {
    this(directory, store, Map.of());
  }

  AssembledServer(Path directory, String store, Map<Setting, String> more) throws CommandException {
    Map<Setting, String> flags = new HashMap<>(more);
    flags.put(Setting.FILE, directory.toString());
    flags.put(Setting.STORE, store);
    flags.putIfAbsent(Setting.HOST, "localhost");
    flags.put(Setting.HTTP, "127.0.0.1:0");
    flags.put(Setting.ADMIN, "127.0.0.1:0");
    flags.put(Setting.CACHE_TTL, "1s");
    var loaded =
        Configuration.load(flags, Map.of(Setting.ADMIN_SECRET.environmentName(), ADMIN_SECRET));
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    assembly =
        ServerAssembly.start(
            ((Configuration.Valid) loaded).configuration(), new Terminal(nowhere, nowhere));
  }

  Reply get(String path) throws IOException {
    return get("localhost", path);
  }

  Reply get(String host, String path) throws IOException {
    return send(assembly.listeners().getFirst(), "GET " + path, "Host: " + host, "");
  }

  Reply get(String host, String path, String headers) throws IOException {
    return send(
        assembly.listeners().getFirst(), "GET " + path, "Host: " + host + "\r\n" + headers, "");
  }

  /** Requests HTML, as a browser does. */
  Reply getPage(String path) throws IOException {
    return send(
        assembly.listeners().getFirst(), "GET " + path, "Host: localhost\r\nAccept: text/html", "");
  }

  /** Calls the API as the administrator. Single quotes in the body stand for double quotes. */
  Reply api(String method, String path, String body) throws IOException {
    return api(method, path, "Content-Type: application/json\r\n" + AS_ADMIN, body);
  }

  Reply api(String method, String path, String headers, String body) throws IOException {
    return send(
        assembly.listeners().getFirst(),
        method + " /-/api/v1/" + path,
        "Host: localhost\r\n" + headers,
        body.replace('\'', '"'));
  }

  /** Sends a POST request to any path. Single quotes in the body stand for double quotes. */
  Reply post(String path, String headers, String body) throws IOException {
    return send(
        assembly.listeners().getFirst(),
        "POST " + path,
        "Host: localhost\r\n" + headers,
        body.replace('\'', '"'));
  }

  /** Creates a link to {@code https://example.com/CODE}. */
  void create(String code, String moreFields) throws IOException {
    String body =
        "{'shortCode':'%s','longUrl':'https://example.com/%s'%s}".formatted(code, code, moreFields);
    Reply created = api("POST", "links", body);
    assertThat(created.status()).as(created.text).isEqualTo(201);
  }

  /** Reloads all files, as SIGHUP does. */
  void reload() {
    assembly.reloadable().forEach(part -> part.reload().run());
  }

  /** Ends the cleanup thread, which otherwise races a request for the links of a private domain. */
  void stopCleanup() throws ReflectiveOperationException {
    Field field = ServerAssembly.class.getDeclaredField("cleanupScheduler");
    field.setAccessible(true);
    ((CleanupScheduler) field.get(assembly)).close();
  }

  CassandraSession session() {
    return ((CassandraStore) assembly.engine().links()).session();
  }

  String health() throws IOException {
    return send(Objects.requireNonNull(assembly.admin()), "GET /-/health", "Host: localhost", "")
        .text;
  }

  private static Reply send(Listener listener, String request, String headers, String body)
      throws IOException {
    InetSocketAddress address = (InetSocketAddress) listener.address();
    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      String text =
          "%s HTTP/1.1\r\n%s\r\nUser-Agent: %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
              .formatted(request, headers, BROWSER, body.length(), body);
      socket.getOutputStream().write(text.getBytes(UTF_8));
      return read(socket.getInputStream());
    }
  }

  /** Reads a whole response, or an event stream up to its first event. */
  private static Reply read(InputStream in) throws IOException {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    byte[] buffer = new byte[1 << 16];
    int count;
    while (!received.toString(UTF_8).contains("\ndata: ") && (count = in.read(buffer)) >= 0) {
      received.write(buffer, 0, count);
    }
    return new Reply(received.toString(UTF_8));
  }

  @Override
  public void close() {
    assembly.close();
  }
}

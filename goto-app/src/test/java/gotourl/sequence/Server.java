package gotourl.sequence;

import static gotourl.sequence.Mismatch.expect;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.access.ApiKey;
import gotourl.cli.Main;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.console.Terminal;
import gotourl.http.fixture.RawClient;
import gotourl.server.ServerAssembly;
import gotourl.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A complete server in the test's own process. The test accesses it only as a user could, through
 * HTTP requests and commands.
 */
final class Server implements AutoCloseable {
  private static final String SECRET = ApiKey.random(new Random(1)).reveal();
  private static final String AUTHORIZATION = "Authorization: Bearer " + SECRET;
  private static final String LIMITED_USER = "agency";
  private static final Duration JOB_TIMEOUT = Duration.ofMinutes(1);

  record Reply(int status, String body) {
    boolean isAccepted() {
      return status < 300;
    }

    Json json() {
      return Json.parse(body);
    }

    @Override
    public String toString() {
      return status + " " + body;
    }
  }

  /**
   * A request for a short URL. Each {@code visitor} number uses a different user agent, and so
   * counts as a different visitor. Sent with HEAD, the request is not recorded as a click.
   */
  record Probe(Url url, int visitor, boolean isSignedIn) {
    @Override
    public String toString() {
      return "a visit to " + url + (isSignedIn ? " after signing in" : "");
    }
  }

  final Engine engine;

  // The exports, job IDs and share tokens that the server has returned, for later operations.
  final Map<ExportFile, String> exports = new EnumMap<>(ExportFile.class);
  final List<Integer> jobs = new ArrayList<>();
  final List<String> shareTokens = new ArrayList<>();

  private final Path directory;
  private final Map<Setting, String> store;

  /**
   * The number of the current data directory. Backups go to the directory with the next number, so
   * incrementing this number switches to the backup.
   */
  private int generation;

  private ServerAssembly assembly;
  private Connection connection;
  private String lastReply = "";

  /** Starts an empty server. Call {@code addDomains} to create the additional domains. */
  Server(Engine engine, Path directory) {
    this.engine = engine;
    this.directory = directory;
    this.store = engine.emptyStore();
    assembly = start();
    connection = new Connection(address());
  }

  void addDomains() {
    for (Domain domain : EnumSet.complementOf(EnumSet.of(Domain.DEFAULT))) {
      Json body = Json.of("name", domain.host).with("caseSensitive", domain.isCaseSensitive);
      expect("adding " + domain.host, send("POST", "domains", body).status(), 201);
    }
  }

  /** Adds a user who is limited to {@link Domain#SHOP}. A proxy user needs no password hash. */
  void addLimitedUser() {
    Json body = Json.of("subject", LIMITED_USER).with("domains", List.of(Domain.SHOP.host));
    expect("adding a limited user", send("POST", "proxy-users", body).status(), 201);
  }

  private ServerAssembly start() {
    Map<Setting, String> flags = new HashMap<>(store);
    flags.put(Setting.FILE, dataDirectory(generation).toString());
    flags.put(Setting.HOST, Domain.DEFAULT.host);
    flags.put(Setting.HTTP, "127.0.0.1:0");
    flags.put(Setting.TRUST_PROXY, "127.0.0.1");
    flags.put(Setting.TRUST_USER_HEADER, "Remote-User");
    flags.put(Setting.LOOPS, "1");
    flags.put(Setting.UNKNOWN_LIMIT, "off");
    flags.put(Setting.HISTORY_VERSIONS, "1000");
    if (!engine.isCluster()) {
      flags.put(Setting.BACKUP_DIR, dataDirectory(generation + 1).toString());
    }
    var loaded = Configuration.load(flags, Map.of(Setting.ADMIN_SECRET.environmentName(), SECRET));
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    try {
      return ServerAssembly.start(
          ((Configuration.Valid) loaded).configuration(), new Terminal(nowhere, nowhere));
    } catch (CommandException e) {
      throw new IllegalStateException("the server does not start", e);
    }
  }

  private Path dataDirectory(int number) {
    return directory.resolve("data-" + number);
  }

  private InetSocketAddress address() {
    return (InetSocketAddress) assembly.listeners().getFirst().address();
  }

  void restart() {
    close();
    assembly = start();
    connection = new Connection(address());
  }

  void backUp() {
    awaitJob(send("POST", "backup").json().number("id"));
  }

  void restartOnBackup() {
    generation++;
    jobs.clear();
    restart();
  }

  /**
   * Runs {@code goto restore}, and returns whether it has restored the codes that were not taken.
   */
  boolean restoreFromBackup(Url url) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream printed = new PrintStream(output, true, UTF_8);
    int previousJob = latestJob();
    int exitCode =
        Main.run(
            new Terminal(printed, printed),
            Map.of(Setting.SECRET.environmentName(), SECRET),
            "restore",
            url.code(),
            "-domain=" + url.domain().apiName(),
            "-from=" + dataDirectory(generation + 1),
            "-server=http://127.0.0.1:" + address().getPort());
    if (latestJob() != previousJob) {
      jobs.add(latestJob());
    }
    lastReply = output.toString(UTF_8).strip();
    return exitCode == 0 || (lastReply.contains(" taken") && !lastReply.contains(" rejected"));
  }

  /**
   * Waits for the job that a request has started. Returns false if the server refused the request.
   */
  boolean runJob(Reply started) {
    if (started.isAccepted()) {
      jobs.add(started.json().number("id"));
      awaitJob(jobs.getLast());
    }
    return started.isAccepted();
  }

  private void awaitJob(int id) {
    Eventually.untilAsserted(
        JOB_TIMEOUT, () -> expect("whether the job runs", jobState(id).equals("running"), false));
    expect("the state of the job", jobState(id), "done");
  }

  private String jobState(int id) {
    return get("jobs/" + id).text("state");
  }

  /** Returns the ID of the latest job, or 0 if there is none. */
  int latestJob() {
    return get("jobs").objects("jobs").stream().mapToInt(job -> job.number("id")).max().orElse(0);
  }

  String export(ExportFile format) {
    Reply reply = send("GET", "export?form=" + format.form);
    expect("the status of the export", reply.status, 200);
    return reply.body;
  }

  /** Reads a resource that must exist. */
  Json get(String path) {
    return get(path, List.of(AUTHORIZATION)).json();
  }

  private Reply get(String path, List<String> headers) {
    Reply reply = call("GET", path, headers, "");
    if (!reply.isAccepted()) {
      throw new Mismatch("GET " + path + " failed: " + reply);
    }
    return reply;
  }

  Reply getAsLimitedUser(String path) {
    return get(path, List.of("Remote-User: " + LIMITED_USER, "Sec-Fetch-Site: same-origin"));
  }

  Reply postAsLimitedUser(String path, Json body) {
    List<String> headers =
        List.of(
            "Remote-User: " + LIMITED_USER,
            "Sec-Fetch-Site: same-origin",
            "Content-Type: application/json");
    return remember(call("POST", path, headers, body.toString()));
  }

  Reply getShared(String token) {
    return call("GET", "shared-stats", List.of("Share-Token: " + token), "");
  }

  boolean patch(Url url, Json body) {
    return send("PATCH", url.apiPath(""), body).isAccepted();
  }

  Reply send(String method, String path) {
    return remember(call(method, path, List.of(AUTHORIZATION), ""));
  }

  Reply send(String method, String path, Json body) {
    List<String> headers = List.of(AUTHORIZATION, "Content-Type: application/json");
    return remember(call(method, path, headers, body.toString()));
  }

  Reply upload(String path, String mediaType, String file) {
    return remember(call("POST", path, List.of(AUTHORIZATION, "Content-Type: " + mediaType), file));
  }

  private Reply remember(Reply reply) {
    lastReply = reply.toString();
    return reply;
  }

  /** Returns the response to the latest operation, for a failure report. */
  String lastReply() {
    return lastReply;
  }

  private Reply call(String method, String path, List<String> headers, String body) {
    RawClient.Response response =
        connection.send(
            new Connection.Request(
                method, Domain.DEFAULT.host, "/-/api/v1/" + path, headers, body));
    Reply reply = new Reply(response.status(), response.body());
    if (reply.status >= 500) {
      throw new Mismatch(method + " " + path + " failed: " + reply);
    }
    return reply;
  }

  Reply click(Url url) {
    RawClient.Response response = connection.send(visit("GET", new Probe(url, 0, true)));
    return remember(new Reply(response.status(), response.one("Location")));
  }

  /** Returns the target of each redirect, or the status of any other response. */
  List<String> probe(List<Probe> probes) {
    return connection.sendAll(probes.stream().map(probe -> visit("HEAD", probe)).toList()).stream()
        .map(reply -> reply.status() == 302 ? reply.one("Location") : "" + reply.status())
        .toList();
  }

  private static Connection.Request visit(String method, Probe probe) {
    String browser =
        "User-Agent: Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/"
            + (140 + probe.visitor);
    List<String> headers = probe.isSignedIn ? List.of(browser, AUTHORIZATION) : List.of(browser);
    return new Connection.Request(
        method, probe.url.domain().host, "/" + probe.url.code(), headers, "");
  }

  @Override
  public void close() {
    connection.close();
    assembly.close();
  }
}

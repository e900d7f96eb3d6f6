package gotourl.crash;

import static gotourl.crash.Builds.CURRENT;
import static gotourl.support.Eventually.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crash.ClusterLoad.Kind;
import gotourl.crash.FailoverClient.Answer;
import gotourl.crash.FailoverClient.Server;
import gotourl.store.cassandra.Schema;
import gotourl.support.CassandraNodes;
import gotourl.support.GotoProcess;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills a keyspace through two servers that run the latest release, and then upgrades both servers
 * under load as {@code docs/cluster/operate.md} describes.
 */
@Tag("process")
@Tag("cluster")
@Tag("long")
class RollingUpgradeTest {

  private static final String LATEST_RELEASE = "81bad713";

  /** Whether this build has a later schema than that release, whose version is 9. */
  private static final boolean HAS_NEW_SCHEMA = Schema.versions().size() > 9;

  /** The number of links to import. It is large enough that a search has to use the index. */
  private static final int IMPORTED = 1_200;

  /** The server with {@code -redirect-only}, which is never upgraded. */
  private static final int EDGE = 2;

  private static final int TEMPORARY_FAILURE = 3;
  private static final int MAX_ATTEMPTS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String API = "/-/api/v1/";
  private static final String REPORT =
      "{\"longUrl\":\"https://files.example/r3\",\"title\":\"Quarterly report\",\"tags\":[\"finance\"]}";

  @TempDir private Path dir;

  private final String store =
      CassandraNodes.shared().stream()
          .map(node -> node.getHostString() + ":" + node.getPort())
          .collect(
              joining(",", "cassandra://", "/" + CassandraNodes.newKeyspace() + "?timeout=60s"));
  private final List<Server> servers = List.of(new Server(), new Server());
  private final GotoProcess[] processes = new GotoProcess[EDGE + 1];
  private String secret = "";

  @AfterEach
  void stop() {
    for (GotoProcess process : processes) {
      if (process != null) {
        process.close();
        printLog(process);
      }
    }
  }

  /** Adds a server's log to the test's output, which CI shows if the test fails. */
  private static void printLog(GotoProcess server) {
    server.err().all().forEach(System.out::println);
  }

  /**
   * Checks that links, versions, API keys and clicks survive. They are all checked in one run,
   * because creating the tables is slow.
   */
  @Test
  void everythingSurvivesAnUpgrade() throws Exception {
    String release = Builds.release(LATEST_RELEASE);
    run(release, "cluster", "init", "-sync", "never"); // The test nodes sync only periodically.
    serve(0, release);
    serve(1, release);
    secret = Files.readString(dir.resolve("0/goto-data/admin-secret")).strip();
    String report = createReport();
    String key =
        String.valueOf(
            call(0, "POST", "secrets", "{\"name\":\"reader\",\"scopes\":[\"read\"]}")
                .get("secret"));
    List<String> versions = versions(report);
    importLinks(release);
    processes[EDGE] =
        start(
            release,
            Files.createDirectories(dir.resolve("edge")),
            "-http",
            "127.0.0.1:0",
            "-redirect-only");
    processes[EDGE].out().await(line -> line.startsWith("Server listening at "));
    ClusterLoad load = new ClusterLoad(servers, secret);
    load.prepare(5, 20);

    // The clients send requests five times less often than usual. The upgrade takes a minute, and
    // at the full rate they would create too many links to check afterwards.
    load.start(5);
    try {
      upgrade(load);
      load.awaitMore(Kind.ADD, 10);
    } finally {
      load.stop();
    }

    assertThat(run(CURRENT, "cluster", "init")).contains("already up to date");
    assertThat(load.done).filteredOn(request -> request.error().startsWith("500 ")).isEmpty();
    assertNothingIsLost(load);
    assertThat(versions(report)).hasSize(3).isEqualTo(versions);
    try (FailoverClient reader = new FailoverClient(servers, 1, key)) {
      assertThat(reader.send("GET", API + "links/" + report, "").status()).isEqualTo(200);
    }
    assertThat(codes(1, "links?search=quarterly")).containsExactly(report);
    assertThat(codes(1, "links?search=files.example")).containsExactly(report);
    assertThat(call(1, "POST", "links?reuse=true", REPORT)).containsEntry("shortCode", report);
    assertAnOldRedirectOnlyServerStillCountsClicks(report);
    if (HAS_NEW_SCHEMA) {
      try (GotoProcess late = start(release, dir, "-http", "127.0.0.1:0")) {
        assertThat(late.exitCode(TIMEOUT)).isOne();
        assertThat(String.join("\n", late.err().all())).contains("newer version of Goto");
      }
    }
  }

  /** Both versions add to the same day of one tag. */
  private void assertAnOldRedirectOnlyServerStillCountsClicks(String code) throws Exception {
    Server edge = new Server();
    edge.setAddress(processes[EDGE].address());
    long clicks = 0;
    for (Server server : List.of(servers.getFirst(), edge)) {
      try (FailoverClient visitor = new FailoverClient(List.of(server), 0, secret)) {
        String browser =
            "User-Agent: Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";
        assertThat(visitor.send("GET", "/" + code, "", browser).status()).isEqualTo(302);
      }
      Long expected = ++clicks;
      await(
          TIMEOUT,
          () -> call(1, "GET", "stats?bots=include&tag=finance", "").get("clicks"),
          expected::equals);
    }
  }

  private void upgrade(ClusterLoad load) throws Exception {
    assertThat(run(CURRENT, "cluster", "init"))
        .contains(HAS_NEW_SCHEMA ? "upgraded the tables from version 9" : "already up to date")
        .doesNotContain("incomplete");
    serve(0, CURRENT);
    load.awaitMore(Kind.EDIT, 4);
    assertBothVersionsListEachOthersLinks();
    assertBothVersionsServeNewerLinks();
    assertBothVersionsEditEachOthersPrivateLink();
    serve(1, CURRENT);
  }

  private GotoProcess start(String jar, Path home, String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of(words));
    command.addAll(List.of("-store", store));
    return Builds.start(jar, home, command);
  }

  /** Runs a command, and repeats it if it fails temporarily because a busy node has timed out. */
  private String run(String jar, String... words) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try (GotoProcess process = start(jar, dir, words)) {
        int exitCode = process.exitCode(TIMEOUT);
        if (exitCode != TEMPORARY_FAILURE || attempt == MAX_ATTEMPTS) {
          assertThat(exitCode).as("%s", process.err().all()).isZero();
          return String.join("\n", process.out().all());
        }
        System.out.println("RollingUpgradeTest: repeating after " + process.err().all().getLast());
      }
    }
  }

  /** Stops a server if it is running, and starts the given jar on the same data directory. */
  private void serve(int server, String jar) throws Exception {
    if (processes[server] != null) {
      servers.get(server).markStopped();
      assertThat(processes[server].terminate().exitCode()).isZero();
      printLog(processes[server]);
    }
    Path home = Files.createDirectories(dir.resolve(Integer.toString(server)));
    processes[server] = start(jar, home, "-http", "127.0.0.1:0", "-admin", "127.0.0.1:0");
    processes[server].out().await(line -> line.startsWith("Server listening at "));
    servers.get(server).setAddress(processes[server].address());
    servers.get(server).awaitJoined();
  }

  private Map<String, @Nullable Object> call(int server, String method, String path, String body)
      throws IOException {
    try (FailoverClient client = new FailoverClient(List.of(servers.get(server)), 0, secret)) {
      Answer answer = client.send(method, API + path, body);
      assertThat(answer.status())
          .as("%s on server %d: %s", path, server, answer.body())
          .isBetween(200, 201);
      return JsonTree.object(answer.body());
    }
  }

  /** Creates a link with three versions, the last of which is {@link #REPORT}. */
  private String createReport() throws IOException {
    Object code =
        call(0, "POST", "links", "{\"longUrl\":\"https://old.example/r1\"}").get("shortCode");
    call(0, "PATCH", "links/" + code, "{\"longUrl\":\"https://old.example/r2\"}");
    call(0, "PATCH", "links/" + code, REPORT);
    return String.valueOf(code);
  }

  private void importLinks(String jar) throws Exception {
    Path file = dir.resolve("links.csv");
    Files.writeString(
        file,
        IntStream.range(0, IMPORTED)
            .mapToObj(i -> "imported-" + i + ",https://example.net/" + i)
            .collect(joining("\n", "shortCode,longUrl\n", "\n")));
    run(jar, "import", file.toString());
  }

  private List<String> versions(String code) throws IOException {
    return items(call(0, "GET", "links/" + code + "/history", ""), "versions").stream()
        .map(each -> each.get("version") + " " + each.get("longUrl") + " " + each.get("updatedAt"))
        .toList();
  }

  private static List<? extends Map<?, ?>> items(Map<String, @Nullable Object> page, String name) {
    return ((List<?>) Objects.requireNonNull(page.get(name), page.toString()))
        .stream().map(each -> (Map<?, ?>) each).toList();
  }

  /** Returns the short codes on all pages of a list. */
  private List<String> codes(int server, String path) throws IOException {
    List<String> codes = new ArrayList<>();
    String cursor = "";
    do {
      Map<String, @Nullable Object> page = call(server, "GET", path + cursor, "");
      items(page, "links").forEach(link -> codes.add(String.valueOf(link.get("shortCode"))));
      cursor = page.get("next") == null ? "" : "&cursor=" + page.get("next");
    } while (!cursor.isEmpty());
    return codes;
  }

  private void assertBothVersionsListEachOthersLinks() throws Exception {
    for (int server = 0; server < servers.size(); server++) {
      String code = "mixed-" + server;
      call(
          server,
          "POST",
          "links",
          "{\"longUrl\":\"https://example.org/\",\"shortCode\":\"" + code + "\"}");
      assertThat(codes(1 - server, "links?codePrefix=mixed")).contains(code);
    }
  }

  private void assertBothVersionsServeNewerLinks() throws Exception {
    try (FailoverClient current = new FailoverClient(List.of(servers.get(0)), 0, secret);
        FailoverClient release = new FailoverClient(List.of(servers.get(1)), 0, secret)) {
      NewerLinks.create(current);
      NewerLinks.assertServed(current);
      // The other server takes about a second to see a change to a domain. The last such change
      // made team.example private.
      await(
          TIMEOUT,
          () -> release.send("HEAD", "/added", "", "Host: team.example").status(),
          status -> status == 401);
      NewerLinks.assertServed(release);
    }
    // Removes the fallback redirect, because ClusterLoad expects 404 for codes that it has not
    // created.
    call(0, "PATCH", "domains/DEFAULT", "{\"unknownRedirect\": null}");
  }

  private void assertBothVersionsEditEachOthersPrivateLink() throws IOException {
    String link =
        """
        {"shortCode": "both", "longUrl": "https://a.example/", "private": true, "rules": [
          {"longUrl": "https://b.example/", "conditions": [{"type": "mainLanguage", "value": "fr"}]}]}\
        """;
    call(1, "POST", "links", link);
    call(0, "PATCH", "links/both", "{\"title\": \"Second\"}");
    call(1, "PATCH", "links/both", "{\"title\": \"Third\"}");

    for (int server = 0; server < servers.size(); server++) {
      assertThat(items(call(server, "GET", "links/both/history", ""), "versions"))
          .hasSize(3)
          .allSatisfy(version -> {
            assertThat(version.get("enabled")).isEqualTo(true);
            assertThat(version.get("private")).isEqualTo(true);
            assertThat(String.valueOf(version.get("rules"))).contains("mainLanguage");
          });
    }
  }

  private void assertNothingIsLost(ClusterLoad load) throws Exception {
    // Waits for the default -cache-ttl of five seconds, so that no server still has an outdated
    // target in its cache.
    Thread.sleep(Duration.ofSeconds(5));
    load.checkLinks();
    assertThat(load.wrong).isEmpty();
    List<String> all = codes(0, "links?limit=1000");
    assertThat(all).doesNotHaveDuplicates().containsAll(load.links.keySet());
    assertThat(all).filteredOn(code -> code.startsWith("imported-")).hasSize(IMPORTED);
    await(
        TIMEOUT,
        () -> call(1, "GET", "links?total=true&limit=1", "").get("total"),
        total -> Objects.equals(total, (long) all.size()));

    long followed = load.links.values().stream().mapToLong(link -> link.clicks.get()).sum();
    long unclear = load.links.values().stream().mapToLong(link -> link.unclear.get()).sum();
    Predicate<Long> isRight = clicks -> clicks >= followed && clicks <= followed + unclear;
    await(
        TIMEOUT, () -> load.counted().values().stream().mapToLong(Long::longValue).sum(), isRight);
    await(TIMEOUT, () -> (Long) call(1, "GET", "stats?bots=include", "").get("clicks"), isRight);
  }
}

package gotourl.store.cassandra;

import static gotourl.store.cassandra.click.ReleasedKeyspace.SCHEMA_1;
import static gotourl.store.cassandra.click.ReleasedKeyspace.SCHEMA_8_RESETS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.cli.Main;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.store.cassandra.click.CassandraClicks;
import gotourl.store.cassandra.click.DaySum;
import gotourl.store.cassandra.click.ReleasedKeyspace;
import gotourl.store.cassandra.click.ReleasedKeyspace.Entry;
import gotourl.store.cassandra.click.SumStore;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.Rows;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.CassandraNodes;
import gotourl.support.GotoProcess;
import gotourl.support.JsonTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Upgrades a {@link ReleasedKeyspace}, as {@code docs/cluster/operate.md} describes. */
@Tag("process")
@Tag("cluster")
@Tag("long")
class SchemaUpgradeTest {

  /**
   * A retention period so long that the test clicks keep their details, no matter when the test
   * runs.
   */
  private static final int CLICK_DAYS = 36_500;

  /**
   * Two clicks to add after the upgrade. The first is from a visitor whom the earlier release has
   * already counted on that day, and the second is from a new visitor.
   */
  private static final String NEW_CLICKS =
      """
      {"time":"2025-03-31T15:00:00Z","shortCode":"docs","referrer":"x.com","visitor":11}
      {"time":"2025-03-31T15:00:01Z","shortCode":"docs","referrer":"t.co","visitor":99}
      """;

  @TempDir private Path dir;

  private final String store =
      "cassandra://%s/%s?timeout=60s"
          .formatted(
              CassandraNodes.shared().stream()
                  .map(node -> node.getHostString() + ":" + node.getPort())
                  .collect(Collectors.joining(",")),
              CassandraNodes.newKeyspace());
  private final ClusterAddress address = ClusterAddress.parse(store);

  /** All of these checks are in a single test, because creating the tables is slow. */
  @Test
  void aKeyspaceOfSchema1KeepsItsDataAndAcceptsNewClicks() throws Exception {
    load(SCHEMA_1);
    assertRefused("older version of Goto: stop all servers");
    assertARunningServerKeepsTheTablesUnchanged(SCHEMA_1);

    Schema.init(address, false); // This is what an interrupted upgrade leaves behind.
    assertRefused("unfinished upgrade");
    assertThat(run(ExitCode.DONE, "cluster", "init")).contains("completed the upgrade and indexed");
    assertThat(run(ExitCode.DONE, "cluster", "init")).contains("already up to date");
    assertExports(SCHEMA_1);
    try (GotoProcess server = serve()) {
      assertResponses(SCHEMA_1, server);
      assertTotalsMatchLists(server);
      rewriteAggregates();
      assertResponses(SCHEMA_1, server);
      assertNewClicksAreAdded(server);
    }
  }

  /** Asserts that neither commands nor servers use the keyspace. */
  private void assertRefused(String reason) throws Exception {
    assertThat(run(ExitCode.FAILED, "export", dir.resolve("early").toString()))
        .contains(reason, "goto cluster init");
    try (GotoProcess early = GotoProcess.start(dir, "-http", "127.0.0.1:0", "-store", store)) {
      assertThat(early.exitCode()).isEqualTo(ExitCode.FAILED);
      assertThat(String.join("\n", early.err().all())).contains(reason, "goto cluster init");
    }
  }

  private void assertARunningServerKeepsTheTablesUnchanged(ReleasedKeyspace released)
      throws Exception {
    setLease(Instant.now().plusSeconds(600));
    for (String command : List.of("init", "restored")) {
      assertThat(run(ExitCode.FAILED, "cluster", command))
          .contains("was not changed", "1 server ran", "stop all servers");
    }
    assertThat(select("SELECT version FROM schema_version").getFirst().getInt(0))
        .isEqualTo(released.schema());
    setLease(CounterTables.RELEASED);
  }

  private void setLease(Instant until) {
    CassandraKeyspaces.run(
        address,
        "UPDATE tallies SET holder = %s, held_until = %d, revision = 1 WHERE slot = 9"
            .formatted(UUID.randomUUID(), until.toEpochMilli()));
  }

  private List<Row> select(String query) throws ClusterException {
    try (CassandraSession session = CassandraSession.open(address)) {
      return session.run(SimpleStatement.newInstance(query)).all();
    }
  }

  @Test
  void aKeyspaceOfRelease080KeepsItsDataAndLosesTheRecordsOfResets() throws Exception {
    load(SCHEMA_8_RESETS);
    assertARunningServerKeepsTheTablesUnchanged(SCHEMA_8_RESETS);
    assertThat(countResets()).doesNotContain(0L);

    assertThat(run(ExitCode.DONE, "cluster", "init")).containsPattern(upgradeOf(SCHEMA_8_RESETS));

    assertThat(countResets()).containsOnly(0L);
    try (GotoProcess server = serve()) {
      Files.write(dir.resolve("goto-data/admin-secret"), SCHEMA_8_RESETS.lines("admin-secret"));
      assertExports(SCHEMA_8_RESETS);
      assertResponses(SCHEMA_8_RESETS, server);
      assertTotalsMatchLists(server);
      assertNewClicksAreAdded(server);
    }
  }

  /** Counts the records of resets, and the aggregates that have the number of a reset link. */
  private List<Long> countResets() throws ClusterException {
    return List.of(
        select("SELECT period FROM click_deletions").stream()
            .filter(row -> Objects.requireNonNull(row.getInstant(0)).isBefore(Instant.EPOCH))
            .count(),
        select("SELECT sums FROM click_sums").stream()
            .map(row -> Rows.bytes(row, "sums"))
            .filter(values -> DaySum.read(values, new byte[0]).values().length < values.length)
            .count());
  }

  @ParameterizedTest
  @EnumSource(names = {"SCHEMA_4", "SCHEMA_5", "SCHEMA_6", "SCHEMA_7", "SCHEMA_8", "SCHEMA_9"})
  void aLaterKeyspaceKeepsItsDataAndAcceptsNewClicks(ReleasedKeyspace released) throws Exception {
    load(released);

    assertThat(run(ExitCode.DONE, "cluster", "init")).containsPattern(upgradeOf(released));

    assertExports(released);
    try (GotoProcess server = serve()) {
      // The requests use the admin key that the release has stored in the keyspace.
      Files.write(dir.resolve("goto-data/admin-secret"), released.lines("admin-secret"));
      assertResponses(released, server);
      assertTotalsMatchLists(server);
      assertNewClicksAreAdded(server);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SCHEMA_1", "SCHEMA_7", "SCHEMA_8_RESETS"})
  void aSnapshotWithoutItsIndexIsRestored(ReleasedKeyspace released) throws Exception {
    load(released);
    CassandraKeyspaces.run(address, "TRUNCATE numbers");

    assertThat(run(ExitCode.DONE, "cluster", "restored", "-json"))
        .contains("\"rebuildComplete\":true");

    assertThat(run(ExitCode.DONE, "cluster", "init")).contains("already up to date");
    Path file = dir.resolve("links.ndjson");
    run(ExitCode.DONE, "export", file.toString(), "-to", "goto");
    assertContains(
        "export",
        withoutNextNumber(Files.readAllLines(file)),
        withoutNextNumber(released.lines("links.ndjson")));
    assertExport(released, "clicks.ndjson", "clicks");
  }

  /** Parses an export without the next link number, which a restore raises. */
  private static List<?> withoutNextNumber(List<String> lines) {
    return lines.stream()
        .map(line -> JsonTree.object(line.replaceFirst("(\"nextNumber\":)\\d+", "$1null")))
        .toList();
  }

  private static String upgradeOf(ReleasedKeyspace released) {
    if (released.schema() == Schema.versions().size()) {
      return "already up to date";
    }
    String tables = "from version " + released.schema() + " to " + Schema.versions().size();
    // The versions after 9 only add to the tables.
    return released.schema() < 9 ? tables + ".* completed the upgrade" : tables;
  }

  private GotoProcess serve() throws Exception {
    return GotoProcess.serve(
        dir,
        "-store",
        store,
        "-host=http://go.example",
        "-click-days=" + CLICK_DAYS,
        "-history-days=36500",
        "-audit-days=0");
  }

  private void assertTotalsMatchLists(GotoProcess server) throws Exception {
    for (String list : List.of("order=created", "state=binned", "archived=true", "tag=shop")) {
      for (boolean groups : List.of(false, true)) {
        String path = "links?total=true&limit=100&groupCodes=" + groups + "&" + list;
        Map<?, ?> page = (Map<?, ?>) Objects.requireNonNull(get(server, path));
        int listed = ((List<?>) Objects.requireNonNull(page.get("links"))).size();
        assertContains(path, page, JsonTree.parse("{\"total\":" + listed + "}"));
      }
    }
  }

  private void assertNewClicksAreAdded(GotoProcess server) throws Exception {
    Path file = Files.writeString(dir.resolve("new.ndjson"), NEW_CLICKS);
    run(ExitCode.DONE, "import", file.toString(), "-click-days=" + CLICK_DAYS);
    assertDay(server, "code=docs", 6, 3, 3);
    assertDay(server, "tag=shop", 8, 4, 4);
    assertDay(server, "zone=UTC", 8, 4, 4);
  }

  private void load(ReleasedKeyspace released) throws Exception {
    try (CassandraSession cluster = CassandraSession.openForSchemaChanges(address, null)) {
      cluster.define(
          List.of(
              "CREATE KEYSPACE %s WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': %d}"
                  .formatted(address.keyspace(), CassandraNodes.shared().size())));
    }
    try (CassandraSession session =
        CassandraSession.openForSchemaChanges(address, address.keyspace())) {
      for (List<String> statements : Schema.versions().subList(0, released.schema())) {
        session.define(statements);
      }
      for (Entry row : released.rows()) {
        session.run(insertion(row));
      }
    }
  }

  private static SimpleStatement insertion(Entry row) {
    if (row.name().equals("webhook_states")) {
      // This row is inserted with a plain INSERT, because it has only a static column, which INSERT
      // JSON cannot express.
      return SimpleStatement.newInstance(
          "INSERT INTO webhook_states (scope, installation) VALUES (0, ?)",
          row.uuid("installation"));
    }
    // The rows are inserted with a low write timestamp. For some tables, Goto uses a counter
    // instead of the time as the write timestamp. If these rows carried the current time, Cassandra
    // would ignore Goto's later writes to them as outdated.
    long time = row.name().equals("click_sums") ? row.number("end") : 0;
    return SimpleStatement.newInstance(
        "INSERT INTO " + row.name() + " JSON ? USING TIMESTAMP " + time, row.json());
  }

  /**
   * Writes each aggregate again with the same timestamp, as a server does if it was stopped after
   * an upload but before it could delete the journal file.
   */
  private void rewriteAggregates() throws Exception {
    try (CassandraSession session = CassandraSession.open(address)) {
      SumStore sums =
          CassandraClicks.of(session, CLICK_DAYS, InstantSource.system(), InstantSource.system())
              .sums();
      sums.write(SCHEMA_1.sums().stream().map(SchemaUpgradeTest::upgraded).toList());
    }
  }

  private static Sum upgraded(Sum old) {
    DaySum sum = DaySum.read(old.values(), old.details());
    return new Sum(old.key(), old.end(), sum.values(), sum.details());
  }

  /** Runs a command on the keyspace, and returns its output. */
  private String run(int exitCode, String... words) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    int code =
        Main.run(
            new Terminal(out, out, () -> false, InputStream.nullInputStream()),
            Map.of(),
            Stream.concat(Stream.of(words), Stream.of("-store", store)).toArray(String[]::new));
    assertThat(code).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
    return bytes.toString(UTF_8);
  }

  private void assertExports(ReleasedKeyspace released) throws IOException {
    assertExport(released, "links.ndjson", "goto");
    assertExport(released, "clicks.ndjson", "clicks");
  }

  private void assertExport(ReleasedKeyspace released, String name, String format)
      throws IOException {
    Path file = dir.resolve(name);
    run(ExitCode.DONE, "export", file.toString(), "-to", format);
    assertContains(
        name,
        Files.readAllLines(file).stream().map(JsonTree::object).toList(),
        released.lines(name).stream().map(JsonTree::object).toList());
  }

  private void assertResponses(ReleasedKeyspace released, GotoProcess server) throws Exception {
    assertThat(released.responses()).isNotEmpty();
    for (Entry answer : released.responses()) {
      // Releases up to 0.8.0 listed and counted every code.
      String path =
          released.schema() >= 9
              ? answer.name()
              : answer
                  .name()
                  .replaceFirst("^(links|tags)(\\?|$)", "$1?groupCodes=false&")
                  .replaceFirst("&$", "");
      assertContains(path, get(server, path), JsonTree.parse(answer.json()));
    }
  }

  private void assertDay(GotoProcess server, String selection, int clicks, int visitors, int fromX)
      throws Exception {
    String expected =
        """
        {"clicks":%s,"visitors":%s,"by":{"source":{"values":[{"value":"X","clicks":%s}]}}}
        """
            .formatted(clicks, visitors, fromX);
    String path = "stats?from=2025-03-31&to=2025-03-31&by=source&top=1&" + selection;
    assertContains(path, get(server, path), JsonTree.parse(expected));
  }

  private @Nullable Object get(GotoProcess server, String path) throws Exception {
    String key = Files.readString(dir.resolve("goto-data/admin-secret")).strip();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + server.address() + "/-/api/v1/" + path))
            .header("Authorization", "Bearer " + key)
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      return JsonTree.parse(response.body());
    }
  }

  /** The releases also had a trend, and listed the codes of all domains in a second field. */
  private static Map<Object, Object> withTodaysFields(Map<?, ?> released) {
    Map<Object, Object> fields = new HashMap<>(released);
    fields.remove("trend");
    if (fields.containsKey("allFormerCodes")) {
      fields.put("formerCodes", fields.remove("allFormerCodes"));
    }
    return fields;
  }

  /**
   * Asserts that two JSON values are equal, except that the actual objects may have more fields.
   */
  private static void assertContains(
      String path, @Nullable Object actual, @Nullable Object expected) {
    if (actual instanceof Map<?, ?> fields && expected instanceof Map<?, ?> wanted) {
      // The releases showed an alias or previous code without these settings of its link.
      List<String> ofLink =
          wanted.get("movedTo") == null ? List.of() : List.of("maxVisits", "extraPath");
      withTodaysFields(wanted)
          .forEach((name, value) -> {
            if (!ofLink.contains(String.valueOf(name))) {
              assertContains(path + "/" + name, fields.get(name), value);
            }
          });
    } else if (actual instanceof List<?> items && expected instanceof List<?> wanted) {
      assertThat(items).as(path).hasSameSizeAs(wanted);
      for (int i = 0; i < wanted.size(); i++) {
        assertContains(path + "/" + i, items.get(i), wanted.get(i));
      }
    } else {
      assertThat(actual).as(path).isEqualTo(expected);
    }
  }
}

package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.cli.compare.CompareCommandTest;
import gotourl.support.FakeKutt;
import gotourl.support.JsonTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/start/migrate.md from start to end, against a mock of Kutt. */
@Tag("slow")
class MigrationRehearsalTest {
  private static final String SITE = "https://example.org/";
  private static final String KEY = "kutt-key";

  private final Path directory;
  private final CliTestServer server;
  private final FakeKutt kutt = FakeKutt.start(FakeKutt.Kind.ADMINISTRATOR, KEY);
  private final HttpServer redirects;

  /** The redirects that differ from the targets in Kutt's API, by code. */
  private final Map<String, String> locations = new ConcurrentHashMap<>();

  MigrationRehearsalTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
    this.server = new CliTestServer(directory);
    server.announce();
    redirects = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);
    redirects.createContext("/", this::redirect);
    redirects.start();
  }

  @AfterEach
  void close() throws IOException {
    redirects.stop(0);
    kutt.close();
    server.close();
  }

  @Test
  void aWholeMigrationEndsWithoutDifferences() {
    Stream.of("sale", "docs", "fixed", "spam", "later", "secret")
        .forEach(code -> kutt.add(FakeKutt.Link.of(code, SITE + code)));
    change("sale", "visit_count", "2");
    change("sale", "expire_in", "\"2090-01-01T00:00:00Z\"");
    change("secret", "password", "true");
    locations.put("fixed", SITE + "really");

    assertThat(fromKutt("import").out().getLast()).contains("5 links added", "1 rejected");
    assertThat(server.run("jobs", "1", "-undo").code()).isZero();
    assertThat(findings(compare())).hasSize(6).allMatch(each -> each.startsWith("missingHere"));
    assertThat(fromKutt("import", "-json").out().getLast()).contains("\"new\":5", "\"refused\":1");

    String fixes = directory.resolve("fixes.ndjson").toString();
    assertThat(findings(compare("-fixes", fixes)))
        .containsExactly("otherTarget fixed", "missingHere secret");
    assertThat(server.run("import", fixes, "-on-conflict", "replace").code()).isZero();
    withPassword("add", SITE + "secret", "-code", "secret");
    assertThat(server.run("edit", "sale", "-title", "Sale", "-note", "ours").code()).isZero();
    assertThat(server.run("edit", "docs", "-code", "manual").code()).isZero();
    assertThat(server.run("edit", "manual", "-title", "Manual").code()).isZero();

    change("sale", "visit_count", "53");
    change("sale", "expire_in", "\"2095-01-01T00:00:00Z\"");
    change("sale", "description", "\"theirs\"");
    change("docs", "target", "\"" + SITE + "v2\"");
    change("fixed", "visit_count", "7");
    change("spam", "banned", "true");
    change("later", "password", "true");
    kutt.add(FakeKutt.Link.of("new", SITE + "new"));
    assertThat(findings(compare()))
        .containsExactly(
            "otherStatus sale",
            "otherTarget docs",
            "missingThere spam",
            "otherStatus later",
            "skipped secret",
            "missingHere new");

    Output predicted = fromKutt("import", "-on-conflict", "update", "-dry-run");
    Output updated = fromKutt("import", "-on-conflict", "update", "-json");

    assertThat(updated.out().getLast())
        .contains("\"new\":1,\"same\":0,\"replaced\":4,\"renamed\":0,\"taken\":0,\"refused\":2");
    assertThat(updated.err())
        .isSubsetOf(predicted.err())
        .anyMatch(line -> line.matches(".*\"sale\" conflicts with a change.* note"))
        .anyMatch(line -> line.matches(".*\"later\" stays more public.*password"))
        .noneMatch(line -> line.contains("\"secret\" stays") || line.contains("\"fixed\""));
    assertThat(link("sale"))
        .containsEntry("importedVisits", 53L)
        .containsEntry("validUntil", "2095-01-01T00:00:00.000Z")
        .containsEntry("title", "Sale")
        .containsEntry("note", "ours");
    assertThat(link("manual"))
        .containsEntry("longUrl", SITE + "v2")
        .containsEntry("title", "Manual");
    assertThat(link("fixed"))
        .containsEntry("longUrl", SITE + "really")
        .containsEntry("importedVisits", 7L);
    assertThat(fromKutt("import", "-on-conflict", "update", "-json").out().getLast())
        .contains("\"new\":0,\"same\":5,\"replaced\":0");

    withPassword("edit", "later");
    kutt.remove(withCode("new").findAny().orElseThrow());
    assertThat(findings(compare())).contains("missingThere new");
    assertThat(server.run("rm", "new").code()).isZero();
    Output last = compare();
    assertThat(findings(last)).containsExactly("skipped spam", "skipped later", "skipped secret");
    assertThat(last.code()).isZero();
  }

  @Test
  void theFirstPageOfAListNeverPasses() throws IOException {
    kutt.add(FakeKutt.Link.of("docs", SITE + "docs"));
    String page =
        """
        {"limit":1,"skip":0,"total":291,"data":[{"address":"docs","target":"%sdocs"}]}
        """
            .formatted(SITE);
    String file = Files.writeString(directory.resolve("1.json"), page).toString();
    assertThat(server.run("import", file, "-json").out().getLast()).contains("\"new\":1");
    String old = "http://127.0.0.1:" + redirects.getAddress().getPort();
    List<String> words = List.of("compare", file, "-old", old, "-rate", "9999");

    for (Output output :
        List.of(server.run(concat(words)), server.run(concat(words, "-top", "1")))) {
      assertThat(output.out().getLast()).contains("1 same", "1 could not tell");
      assertThat(output.code()).isOne();
    }
  }

  /** Answers like Kutt, which redirects unknown, banned and protected links to its own pages. */
  private void redirect(HttpExchange exchange) throws IOException {
    try (exchange) {
      String code = exchange.getRequestURI().getPath().substring(1);
      String location =
          withCode(code).map(link -> location(code, link.members())).findAny().orElse("/404");
      exchange.getResponseHeaders().add("Location", location);
      exchange.sendResponseHeaders(302, -1);
    }
  }

  private String location(String code, Map<String, String> link) {
    if ("true".equals(link.get("banned"))) {
      return "/banned";
    }
    return "true".equals(link.get("password"))
        ? "/protected/" + code
        : locations.getOrDefault(code, link.getOrDefault("target", "").replace("\"", ""));
  }

  private Stream<FakeKutt.Link> withCode(String code) {
    return kutt.links().stream()
        .filter(link -> FakeKutt.quoted(code).equals(link.members().get("address")));
  }

  /** Changes a field of a link in Kutt, and keeps the order of the links. */
  private void change(String code, String field, String json) {
    FakeKutt.Link changed = withCode(code).findAny().orElseThrow();
    for (FakeKutt.Link link : kutt.links()) {
      kutt.remove(link);
      kutt.add(link.equals(changed) ? link.with(field, json) : link);
    }
  }

  private Output fromKutt(String command, String... options) {
    return server.runBeside(
        Map.of("GOTO_IMPORT_KEY", KEY),
        concat(List.of(command, "-from", "kutt", kutt.base().toString()), options));
  }

  private Output compare(String... options) {
    String address = "127.0.0.1:" + redirects.getAddress().getPort();
    return fromKutt(
        "compare", concat(List.of("-connect-to", address, "-rate", "9999", "-json"), options));
  }

  private void withPassword(String... words) {
    Output output = server.runWithInput("secret\n", concat(List.of(words), "-password"));
    assertThat(output.code()).as("%s", output).isZero();
  }

  private static String[] concat(List<String> first, String... more) {
    return Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new);
  }

  private static List<String> findings(Output output) {
    return CompareCommandTest.findings(output).stream()
        .map(finding -> finding.replaceFirst("http://[^/]+/", ""))
        .toList();
  }

  private Map<String, @Nullable Object> link(String code) {
    return JsonTree.object(server.run("get", code, "-json").line());
  }
}

package gotourl.crash;

import static gotourl.crash.Builds.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.crash.FailoverClient.Server;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens each release's data directory with this build, and the reverse. */
@Tag("process")
@Tag("long")
class UpgradeTest {

  private static final String LATEST_RELEASE = "81bad713";

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bfec9e6b",
        "9946012c",
        "f712182a",
        "5f2159fc",
        "16257d31",
        "1c9512a5",
        LATEST_RELEASE
      })
  void thisBuildServesEveryLinkOfARelease(String commit) throws Exception {
    serve(Builds.release(commit), NewerLinks::create);
    serve(CURRENT, NewerLinks::assertServed);
  }

  /** Release 0.8.0 would publish a private domain that has an option which it does not know. */
  @ParameterizedTest
  @ValueSource(strings = {"1c9512a5", LATEST_RELEASE})
  void aReleaseRefusesUpgradedDataButServesTheEarlierCopies(String commit) throws Exception {
    String release = Builds.release(commit);
    String replica = dir.resolve("replica").toString();
    serve(release, NewerLinks::create, "-replica", replica);
    // Stores this state as the next daily one, as the first change after midnight would.
    String day = LocalDate.now(ZoneOffset.UTC).plusDays(2).toString();
    Path states = Files.createDirectories(dir.resolve("replica/states"));
    Files.copy(dir.resolve("replica/goto-replica"), states.resolve(day));
    run(release, "backup", "updated");
    run(CURRENT, "backup", "before");
    run(CURRENT, "backup", "downloaded", "-file", replica);

    serve(CURRENT, _ -> {}, "-replica", replica);
    run(CURRENT, "backup", "updated");
    run(CURRENT, "backup", "after");

    for (String data : List.of("goto-data", "updated", "after")) {
      Map<String, String> segments = segments(data);
      assertRefused(release, "-http", "127.0.0.1:0", "-file", data);
      assertRefused(release, "-http", "127.0.0.1:0", "-file", data, "-accept-loss");
      assertThat(segments(data)).isEqualTo(segments);
    }
    byte[] state = Files.readAllBytes(dir.resolve("replica/goto-replica"));
    assertRefused(release, "export", "links.ndjson");
    assertRefused(release, "backup", "refused");
    assertRefused(release, "backup", "refused-download", "-file", replica);
    assertRefused(release, "-http", "127.0.0.1:0", "-file", "empty", "-replica", replica);
    assertThat(dir.resolve("replica/goto-replica")).hasBinaryContent(state);

    run(CURRENT, "backup", "earlier", "-file", replica, "-at", day);
    for (String data : List.of("before", "downloaded", "earlier")) {
      Files.move(dir.resolve("goto-data"), dir.resolve("replaced-by-" + data));
      Files.move(dir.resolve(data), dir.resolve("goto-data"));
      run(release, "secrets", "reset");
      serve(release, NewerLinks::assertServed);
    }
  }

  @Test
  void onlyACommandThatWritesRaisesTheFormat() throws Exception {
    String release = Builds.release(LATEST_RELEASE);
    serve(release, NewerLinks::create);
    Files.writeString(dir.resolve("new.csv"), "longUrl\nhttps://a.example/new\n");
    Files.writeString(
        dir.resolve("clicks.ndjson"),
        "{\"time\":\"2025-03-31T08:02:03Z\",\"shortCode\":\"docs\"}\n");
    Map<String, String> segments = segments("goto-data");

    run(CURRENT, "verify");
    run(CURRENT, "dump");
    run(CURRENT, "backup", "backup");
    run(CURRENT, "export", "links.ndjson", "-sensitive");
    run(CURRENT, "export", "exported-clicks.ndjson", "-to", "clicks");
    run(CURRENT, "import", "new.csv", "-dry-run");
    run(CURRENT, "import", "clicks.ndjson", "-dry-run");
    run(CURRENT, "restore", "docs", "-from", "backup", "-dry-run");

    assertThat(segments("goto-data")).isEqualTo(segments);
    serve(release, NewerLinks::assertServed);

    run(CURRENT, "import", "clicks.ndjson");

    assertRefused(release, "-http", "127.0.0.1:0");
  }

  @Test
  void anExportBringsLinksBackToTheLatestRelease() throws Exception {
    String release = Builds.release(LATEST_RELEASE);
    serve(CURRENT, NewerLinks::create);
    run(CURRENT, "export", "links.ndjson", "-sensitive");
    Files.move(dir.resolve("goto-data"), dir.resolve("newer"));

    run(release, "import", "links.ndjson", "-on-conflict", "replace");

    serve(release, NewerLinks::assertServed);
  }

  private Map<String, String> segments(String data) throws IOException {
    Map<String, String> segments = new TreeMap<>();
    try (Stream<Path> files = Files.list(dir.resolve(data))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".seg")).toList()) {
        segments.put(file.toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
      }
    }
    return segments;
  }

  private void run(String jar, String... words) throws Exception {
    try (GotoProcess process = Builds.start(jar, dir, List.of(words))) {
      assertThat(process.exitCode()).as(() -> process.err().all().toString()).isZero();
    }
  }

  private void assertRefused(String jar, String... words) throws Exception {
    try (GotoProcess process = Builds.start(jar, dir, List.of(words))) {
      process.err().await(line -> line.contains("this version of Goto supports formats up to"));
      assertThat(process.exitCode()).isOne();
    }
  }

  private void serve(String jar, ThrowingConsumer<FailoverClient> requests, String... flags)
      throws Exception {
    List<String> words = new ArrayList<>(List.of("-http", "127.0.0.1:0"));
    words.addAll(List.of(flags));
    try (GotoProcess process = Builds.start(jar, dir, words)) {
      process.out().await(line -> line.startsWith("Server listening at "));
      Server server = new Server();
      server.setAddress(process.address());
      String secret = Files.readString(dir.resolve("goto-data/admin-secret")).strip();
      try (FailoverClient client = new FailoverClient(List.of(server), 0, secret)) {
        requests.accept(client);
      }
      assertThat(process.terminate().exitCode()).isZero();
    }
  }
}

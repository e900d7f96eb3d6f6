package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.cli.CliTestServer.Output;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.support.Eventually;
import gotourl.support.JsonTree;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a server with a directory as its replica, and the commands that take a replica. */
class ReplicaCommandsTest {
  private static final String SITE = "https://example.org/";

  private final Path directory;
  private final String replica;

  ReplicaCommandsTest(@TempDir Path directory) {
    this.directory = directory;
    this.replica = directory.resolve("replica").toString();
  }

  @Test
  void aCleanStopUploadsLinksClicksAndTheAuditLog() throws Exception {
    try (CliTestServer first = start("first")) {
      succeed(first.run("add", SITE, "-code", "docs"));
      succeed(first.run("secrets", "new", "tool", "-scopes", "read"));
      assertThat(first.visitStatus("docs")).isEqualTo(302);
    }

    assertThat(JsonTree.object(run("verify", replica, "-json").line()))
        .containsEntry("sound", true)
        .containsEntry("links", 1L)
        .containsEntry("clicks", 1L)
        .containsEntry("directory", replica);
    try (CliTestServer second = start("second")) {
      assertThat(second.visitStatus("docs")).isEqualTo(302);
      assertThat(second.run("audit").out()).anyMatch(line -> line.contains("tool"));
    }
  }

  @Test
  void aSupersededServerRedirectsButAcceptsNoChangesAndCanBeRescued() throws Exception {
    try (CliTestServer old = start("old")) {
      succeed(old.run("add", SITE, "-code", "limited", "-max-visits", "1000"));
      succeed(old.run("add", SITE, "-code", "plain"));
      Eventually.until(
          "the link is uploaded",
          () -> run("verify", replica).out().getLast().contains("; 2 links"));
      try (CliTestServer next = start("next")) {
        // The old server notices the takeover when it uploads its next change.
        AtomicInteger links = new AtomicInteger();
        Output refused =
            Eventually.await(
                () -> old.run("add", SITE, "-code", "late" + links.getAndIncrement()),
                output -> output.code() != 0);

        assertThat(refused.err()).anyMatch(line -> line.contains("another server has taken over"));
        assertThat(old.visitStatus("plain")).isEqualTo(302);
        Eventually.await(() -> old.visitStatus("limited"), status -> status == 503);
        String file = directory.resolve("rescued.ndjson").toString();
        succeed(old.run("export", file, "-sensitive"));
        succeed(next.run("import", file));
        assertThat(next.visitStatus("limited")).isEqualTo(302);
      }
    }
    try (CliTestServer old = start("old")) {
      assertThat(old.run("add", SITE).code()).isNotZero();
      assertThat(old.visitStatus("limited")).isEqualTo(503);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BLOCKLIST", "ADMIN"})
  void aStartThatFailsDoesNotTakeOver(Setting broken) throws Exception {
    try (CliTestServer old = start("old")) {
      String value = broken == Setting.ADMIN ? old.url().substring("http://".length()) : "missing";
      Map<Setting, String> settings =
          Map.of(Setting.HTTP, "127.0.0.1:0", Setting.REPLICA, replica, broken, value);
      assertThatThrownBy(() -> new CliTestServer(directory.resolve("next"), settings))
          .hasMessageContaining(value);
      succeed(old.run("add", SITE, "-code", "later"));
    }

    try (CliTestServer next = start("next")) {
      assertThat(next.visitStatus("later")).isEqualTo(302);
    }
  }

  @Test
  void aDamagedReplicaIsRescuedButDoesNotReplaceAGoodBackup() throws Exception {
    for (String code : List.of("lost", "kept")) {
      try (CliTestServer server = start("first")) {
        succeed(server.run("add", SITE + code, "-code", code));
      }
    }
    String good = directory.resolve("good").toString();
    succeed(run("backup", good, "-file", replica));
    try (Stream<Path> objects = Files.list(Path.of(replica, "data"))) {
      for (Path object : objects.toList()) {
        if (!Files.readString(object, StandardCharsets.ISO_8859_1).contains(SITE + "kept")) {
          Files.delete(object);
        }
      }
    }

    assertThatThrownBy(() -> start("second")).hasMessageContaining("goto backup DIR -file");
    assertThat(run("backup", good, "-file", replica).code()).isOne();
    succeed(run("verify", good));
    Output rescue = run("backup", directory.resolve("rescued/data").toString(), "-file", replica);
    assertThat(rescue.code()).isOne();
    assertThat(rescue.err()).anyMatch(line -> line.contains("a part of 0000000000000001.seg"));
    try (CliTestServer rescued = new CliTestServer(directory.resolve("rescued"))) {
      assertThat(rescued.visitStatus("kept")).isEqualTo(302);
    }
  }

  @Test
  void aLinkCanBeRestoredFromAReplicaAndAReplicaDownloaded() throws Exception {
    try (CliTestServer server = start("first")) {
      succeed(server.run("add", SITE, "-code", "docs"));
    }
    String backup = directory.resolve("backup").toString();
    String data = directory.resolve("other").toString();

    succeed(run("backup", backup, "-file", replica));
    succeed(run("backup", backup, "-file", replica));
    succeed(run("restore", "docs", "-from", replica, "-file", data));

    assertThat(run("verify", "-file", backup, "-against", replica).out().getLast())
        .contains("sound", "0 links lost", "; 1 link", "backup as of");
    assertThat(run("verify", data).out().getLast()).contains("; 1 link");
  }

  @Test
  void aBackupCommandUpdatesAReplicaUnlessAServerDoes() throws Exception {
    String data = directory.resolve("first/data").toString();
    try (CliTestServer _ = start("first")) {
      assertThat(run("backup", replica, "-file", data).err())
          .anyMatch(line -> line.contains("is already copying"));
    }
    succeed(
        run(
            "import",
            Files.writeString(directory.resolve("a.csv"), "code,url\na," + SITE).toString(),
            "-file",
            data));

    succeed(run("backup", replica, "-file", data));

    assertThat(run("verify", replica).out().getLast()).contains("; 1 link");
  }

  @Test
  void aCommandSaysWhyItCannotUseItsArgument() throws Exception {
    start("first").close();

    assertThat(run("verify", replica, "-at", "2020-01-01").err())
        .anyMatch(line -> line.contains("no state from the start of 2020-01-01"));
    assertThat(run("verify", directory.toString(), "-at", "2020-01-01").code()).isEqualTo(2);
    assertThat(run("export", "-", "-file", replica).err())
        .anyMatch(line -> line.contains("names a replica"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -replica s3://links -store cassandra://127.0.0.1/goto | snapshots
          -replica s3://links -accept-loss                      | restore it
          -replica s3://links -accept-loss                      | once without -replica
          -replica https://s3.example/links                     | -replica-endpoint
          -replica s3://key:secret@links                        | s3://bucket/prefix
          -replica-endpoint s3.example                          | https://s3.example.com
          """)
  void invalidSettingsAreRefused(String flags, String message) {
    Map<Setting, String> settings = new HashMap<>();
    for (String flag : flags.substring(1).split(" -", -1)) {
      String[] parts = (flag + " on").split(" ", -1);
      settings.put(Setting.ofKey(parts[0]).orElseThrow(), parts[1]);
    }

    assertThat(Configuration.load(settings, Map.of()))
        .isInstanceOfSatisfying(
            Configuration.Invalid.class,
            invalid -> assertThat(invalid.errors()).anyMatch(line -> line.contains(message)));
  }

  @Test
  void aReplicaInsideTheDataDirectoryIsRefused() {
    Map<Setting, String> settings =
        Map.of(
            Setting.HTTP,
            "127.0.0.1:0",
            Setting.REPLICA,
            directory.resolve("data/copy").toString());

    assertThatThrownBy(() -> new CliTestServer(directory, settings))
        .hasMessageContaining("inside the data directory");
  }

  @Test
  void aBackupKeepsAsManyEarlierStatesAsTheServerDoes() throws Exception {
    Map<Setting, String> settings =
        Map.of(Setting.HTTP, "127.0.0.1:0", Setting.REPLICA, replica, Setting.REPLICA_DAYS, "60");
    new CliTestServer(directory.resolve("first"), settings).close();
    Path states = Files.createDirectories(Path.of(replica, "states"));
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    for (int days = 1; days <= 40; days++) {
      Files.copy(Path.of(replica, "goto-replica"), states.resolve("" + today.minusDays(days)));
    }
    Path oldest = states.resolve("" + today.minusDays(40));
    String data = directory.resolve("first/data").toString();

    succeed(run("backup", replica, "-file", data));
    assertThat(oldest).exists();

    succeed(run("backup", replica, "-file", data, "-replica-days", "14"));
    assertThat(oldest).doesNotExist();
  }

  private CliTestServer start(String name) throws CommandException {
    return new CliTestServer(
        directory.resolve(name), Map.of(Setting.HTTP, "127.0.0.1:0", Setting.REPLICA, replica));
  }

  private static Output run(String... words) {
    return CliTestServer.run("", Map.of(), words);
  }

  private static void succeed(Output output) {
    assertThat(output.code()).as("%s", output).isZero();
  }
}

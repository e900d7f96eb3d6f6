package gotourl.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.Main;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.store.audit.AuditFiles;
import gotourl.support.AuditStoreContract;
import gotourl.support.GotoProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the audit log with real servers, and with commands that work on a data directory. */
@Tag("process")
@Tag("slow")
class AuditCommandTest {

  @TempDir Path dir;

  private String errors = "";

  private List<String> run(String... words) {
    return run(ExitCode.DONE, words);
  }

  private List<String> run(int exitCode, String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            () -> false,
            InputStream.nullInputStream());
    int code = Main.run(terminal, Map.of(), words);
    errors = err.toString(StandardCharsets.UTF_8);
    assertThat(code).as(errors).isEqualTo(exitCode);
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }

  private String path(String name) {
    return dir.resolve(name).toString();
  }

  /** Returns the actions in the audit log of a data directory, oldest first. */
  private List<String> actions(String name) throws IOException {
    return AuditStoreContract.events(AuditFiles.in(dir.resolve(name))).reversed().stream()
        .map(event -> (event.isImported() ? "imported " : "") + event.action())
        .toList();
  }

  @Test
  void eventsSurviveKillBackupRepairExportAndImport() throws Exception {
    String data = path("data");
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data)) {
      run("users", "invite", "ada@example.org", "-name", "Ada", "-role", "editor", "-file", data);
      run("secrets", "new", "deploy", "-scopes", "read", "-file", data);
      run("backup", path("backup"), "-file", data);
      assertThat(server.signal("KILL").exitCode()).isNotZero();
    }
    try (GotoProcess server = GotoProcess.serve(dir, "-file", data, "-bin-days", "7")) {
      assertThat(run("audit", "-limit", "1", "-file", data))
          .singleElement()
          .asString()
          .contains("settings.changed", "-bin-days: 30 -> 7");
      String cursor = errors.strip().replaceAll(".* ", "");
      assertThat(run("audit", "-cursor", cursor, "-file", data)).hasSize(3);
      assertThat(run("audit", "-target", "ada", "-since", "1h", "-json", "-file", data))
          .singleElement()
          .asString()
          .contains("user.invited")
          .doesNotContain("key.created");
      assertThat(server.terminate().exitCode()).isZero();
    }
    assertThat(actions("backup"))
        .containsExactly("user.invited", "key.created", "data.backup-started");

    run("secrets", "reset", "-file", data);
    run("export", path("export"), "-sensitive", "-file", data);
    run("verify", "-repair", path("repaired"), "-file", data);
    assertThat(actions("repaired"))
        .isEqualTo(actions("data"))
        .endsWith("key.reset", "data.exported");

    run("import", path("export"), "-file", path("new"), "-dry-run");
    assertThat(actions("new")).isEmpty();
    run("import", path("export"), "-file", path("new"));
    run("import", path("export"), "-file", path("new"));
    assertThat(actions("new"))
        .containsExactly(
            "imported user.invited",
            "imported key.created",
            "imported data.backup-started",
            "imported settings.changed",
            "imported key.reset",
            "user.created",
            "key.created",
            "audit.imported");
  }

  @Test
  void commandsLeaveTheExpiryOfOldEventsToTheServer() throws IOException {
    Files.writeString(
        dir.resolve("rows"),
        """
        {"type":"export","format":1,"caseSensitive":true}
        {"type":"audit","event":{"id":"016000000000000000000000","action":"a","actor":{"type":"cli","name":""},"changes":[],"details":{}}}
        {"type":"end","links":0}
        """);
    run("import", path("rows"), "-file", path("data"));
    assertThat(actions("data")).containsExactly("imported a", "audit.imported");

    run("export", path("export"), "-sensitive", "-file", path("data"));
    assertThat(dir.resolve("export")).content().contains("016000000000000000000000");
  }

  @Test
  void anImportRecordsNewDomainsAndReportsInvalidEvents() throws IOException {
    Files.writeString(
        dir.resolve("rows"),
        """
        {"type":"export","format":1,"caseSensitive":true}
        {"type":"domain","name":"go.example"}
        {"type":"audit","event":{"id":"1"}}
        {"type":"audit","event":{"id":"ffff00000000000000000000","action":"a","actor":{"type":"cli","name":""},"changes":[],"details":{}}}
        {"type":"end","links":0}
        """);
    run(ExitCode.FAILED, "import", path("rows"), "-file", path("data"));
    assertThat(errors).contains("the audit event is invalid", "its time is in the future");
    assertThat(actions("data")).containsExactly("domain.created");
  }
}

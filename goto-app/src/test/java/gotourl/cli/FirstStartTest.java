package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gotourl.access.ApiKey;
import gotourl.console.ExitCode;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the packaged server's admin secret, and how local commands find the server. */
@Tag("process")
@Tag("slow")
class FirstStartTest {

  private static final String SIGN_IN = "#signin=";

  @TempDir Path dir;

  @Test
  void onlyTheFirstStartCreatesAnAdminSecretAndNeverPrintsIt() throws Exception {
    String value;
    try (GotoProcess server = GotoProcess.serve(dir)) {
      server.err().await(line -> line.contains("cli: a new admin secret is in " + file()));
      String signIn = "/-/; run \"goto signin -file " + file().getParent() + "\"";
      server.err().await(line -> line.contains(signIn));
      value = Files.readString(file()).strip();
      assertThat(ApiKey.parse(value)).isPresent();
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
          .isEqualTo("rw-------");
      assertThat(server.signal("KILL").exitCode()).isNotZero();
      assertSilent(server, value);
    }
    try (GotoProcess server = GotoProcess.serve(dir)) {
      assertThat(server.terminate().exitCode()).isZero();
      assertThat(server.err().all()).noneMatch(line -> line.contains("admin secret"));
    }
    assertThat(Files.readString(file()).strip()).isEqualTo(value);
    assertThat(contentOfSegments()).contains("admin").doesNotContain(value.substring(5, 37));
    try (GotoProcess dump = GotoProcess.start(dir, "dump")) {
      assertThat(dump.exitCode()).isZero();
      assertThat(dump.out().all())
          .filteredOn(line -> line.contains(" secret number="))
          .singleElement()
          .asString()
          .endsWith(" name=admin");
    }
  }

  @Test
  void aResetIsRefusedWhileAServerUsesTheDirectory() throws Exception {
    String first;
    try (GotoProcess server = GotoProcess.serve(dir)) {
      first = Files.readString(file());
      try (GotoProcess reset = GotoProcess.start(dir, "secrets", "reset")) {
        assertThat(reset.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(reset.err().all())
            .singleElement()
            .asString()
            .contains("in use by process " + server.pid())
            .endsWith(", the server at http://" + server.address());
      }
      assertThat(Files.readString(file())).isEqualTo(first);
      assertThat(server.terminate().exitCode()).isZero();
    }
    try (GotoProcess reset = GotoProcess.start(dir, "secrets", "reset")) {
      assertThat(reset.exitCode()).isZero();
      String value = Files.readString(file()).strip();
      assertThat(value).isNotEqualTo(first.strip());
      assertSilent(reset, value);
    }
    try (GotoProcess verify = GotoProcess.start(dir, "verify")) {
      assertThat(verify.exitCode()).isZero();
    }
  }

  /**
   * Commands in other processes find a running server, but ignore one that was stopped or killed.
   */
  @Test
  void localCommandsFindTheServerWhileItRuns() throws Exception {
    Path address = dir.resolve("goto-data/server.json");
    for (String signal : List.of("KILL", "TERM")) {
      try (GotoProcess server = GotoProcess.serve(dir)) {
        try (GotoProcess list = GotoProcess.start(dir, "list")) {
          assertThat(list.exitCode()).as(list.err().all().toString()).isZero();
        }
        server.signal(signal).exitCode();
      }
      assertThat(Files.exists(address)).isEqualTo(signal.equals("KILL"));
      try (GotoProcess export = GotoProcess.start(dir, "export", signal)) {
        assertThat(export.exitCode()).isZero();
        assertThat(export.err().all()).containsExactly(signal + ": 0 links (in goto-data)");
      }
    }
  }

  /**
   * Another user could create a {@code goto-data} directory in the caller's working directory, to
   * make commands send the caller's API key to that user's server. A command must therefore refuse
   * such a server unless {@code -file} names the directory.
   */
  @Test
  void aServerOfAnotherUserMustBeSelectedExplicitly() throws Exception {
    assumeThat(System.getProperty("user.name")).as("may give files away").isEqualTo("root");
    try (GotoProcess server = GotoProcess.serve(dir)) {
      Path address = dir.resolve("goto-data/server.json");
      Files.setOwner(
          address,
          dir.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
      try (GotoProcess list = GotoProcess.start(dir, "list");
          GotoProcess named = GotoProcess.start(dir, "list", "-file", "goto-data")) {
        assertThat(list.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(list.err().all())
            .containsExactly(
                "goto: the server on goto-data belongs to another user; to trust it with your API key, add -file goto-data");
        assertThat(named.exitCode()).isZero();
      }
      assertThat(server.hasEnded()).isFalse();
    }
  }

  @Test
  void aSecretOnTheCommandLineIsRefusedAndNotEchoed() throws Exception {
    String value = ApiKey.random(new Random(1)).reveal();
    try (GotoProcess server = GotoProcess.start(dir, "-admin-secret=" + value)) {
      assertThat(server.exitCode()).isEqualTo(ExitCode.USAGE_ERROR);
      assertThat(server.err().all().getFirst()).startsWith("goto: -admin-secret: ");
      assertSilent(server, value);
    }
  }

  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      disabledReason = "needs /proc and the script command of util-linux")
  void theAdminSecretIsPrintedOnATerminal() throws Exception {
    try (GotoProcess server = onATerminal(" 2>err.log")) {
      server.out().await(line -> line.startsWith("Server listening at "));
      String value = Files.readString(file()).strip();
      assertThat(server.out().all()).contains("admin secret: " + value);
      // Waits for the server to exit, so that err.log is complete when it is read.
      var _ = server.terminate().exitCode();
      assertThat(Files.readString(dir.resolve("err.log")))
          .contains("a new admin secret is in")
          .doesNotContain(value, SIGN_IN);
    }
  }

  @Test
  @EnabledOnOs(
      value = OS.LINUX,
      disabledReason = "needs /proc and the script command of util-linux")
  void aDashboardSignInLinkIsPrintedOnATerminal() throws Exception {
    try (GotoProcess server = onATerminal("")) {
      server
          .out()
          .await(
              line -> line.matches("Open http://localhost\\S*/-/" + SIGN_IN + "[0-9a-f]{32} .*"));
    }
    try (GotoProcess server = GotoProcess.serve(dir)) {
      assertThat(server.terminate().exitCode()).isZero();
      assertThat(server.err().all()).as("a log").noneMatch(line -> line.contains(SIGN_IN));
    }
  }

  private GotoProcess onATerminal(String redirected) throws IOException {
    return GotoProcess.start(GotoProcess.inTerminal(redirected), dir, "-http", "127.0.0.1:0");
  }

  private static void assertSilent(GotoProcess process, String value) {
    List<String> all = new ArrayList<>(process.out().all());
    all.addAll(process.err().all());
    assertThat(all).isNotEmpty().noneMatch(line -> line.contains(value.substring(5, 37)));
  }

  private Path file() {
    return dir.resolve("goto-data/admin-secret");
  }

  private String contentOfSegments() throws IOException {
    StringBuilder content = new StringBuilder();
    try (Stream<Path> files = Files.list(dir.resolve("goto-data"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".seg")).toList()) {
        content.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return content.toString();
  }
}

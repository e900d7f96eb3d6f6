package gotourl.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.access.ApiKey;
import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code goto login} and {@code goto logout}. */
class LoginCommandTest {

  @TempDir Path dir;

  private CliTestServer server;

  @BeforeEach
  void start() throws CommandException {
    server = new CliTestServer(dir);
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void anApiKeyIsEnteredOnceAndThenSentToThatServer() throws Exception {
    String secret = newSecret("read,create");
    assertThat(run("", "list", "-server", server.url()).err())
        .singleElement()
        .asString()
        .contains("\"goto login " + server.url() + "\", or set GOTO_SECRET_FILE");
    assertThat(run(secret + "\n", "login", server.url()).line())
        .isEqualTo("logged in to " + server.url() + "; the API key is saved in " + file());
    assertThat(run("", "add", "https://example.org/", "-code=docs", "-server", server.url()).code())
        .isZero();
    assertThat(run("", "list").out()).as("no server is named").hasSize(1);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file().getParent())))
        .isEqualTo("rwx------");

    assertThat(run("", "logout").line()).isEqualTo("logged out of " + server.url());
    assertThat(Files.readString(file())).doesNotContain("goto_");
    assertThat(run("", "list", "-server", server.url()).code()).isEqualTo(ExitCode.FAILED);
    assertThat(run("", "logout").err()).containsExactly("goto: not logged in");
    assertThat(run("", "logout", server.url()).code()).isEqualTo(ExitCode.FAILED);
  }

  /**
   * {@code goto login} checks only that the API key is valid, so it must accept a key with few
   * permissions.
   */
  @Test
  void anApiKeyWithOnlyTheCreateScopeIsAccepted() {
    assertThat(run(newSecret("create"), "login", server.url()).code()).isZero();
  }

  @Test
  void anApiKeyThatTheServerRejectsIsNotSaved() {
    String unknown = ApiKey.random(new Random(5)).reveal();
    Output refused = run(unknown, "login", server.url());
    assertThat(refused.code()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err())
        .singleElement()
        .asString()
        .contains(server.url() + " rejected the API key")
        .endsWith("The key was not saved.");
    Output mistyped = run(unknown.substring(1), "login", server.url());
    assertThat(mistyped.code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(mistyped.toString()).doesNotContain(unknown.substring(6));
    assertThat(run("", "login", server.url()).code()).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(run(unknown, "login", "https://go.example/-/").code())
        .isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(file()).doesNotExist();
  }

  @Test
  void aDamagedFileIsReportedAndNotOverwritten() throws Exception {
    Files.createDirectories(file().getParent());
    Files.writeString(file(), "{\"https://go.example\":");
    for (String[] words : new String[][] {{"list"}, {"logout"}, {"login", server.url()}}) {
      Output said = run(newSecret("read"), words);
      assertThat(said.code()).isEqualTo(ExitCode.FAILED);
      assertThat(said.err())
          .singleElement()
          .asString()
          .startsWith("goto: " + file() + " cannot be");
    }
    assertThat(file()).hasContent("{\"https://go.example\":");
  }

  @Test
  @Tag("process")
  @Tag("slow")
  void anExportUsesTheLoginAndAnImportAsksWhereToGo() throws Exception {
    run(newSecret("admin"), "login", server.url());
    String advice = "-server " + server.url();

    assertThat(inOwnDirectory(0, "export", "-")).contains("(at " + server.url() + ")");
    assertThat(inOwnDirectory(2, "import", links())).contains(advice, "-file goto-data");
    assertThat(dir.resolve("goto-data")).doesNotExist();

    inOwnDirectory(0, "import", links(), "-file", "goto-data");
    assertThat(server.run("list").out()).isEmpty();
    assertThat(inOwnDirectory(0, "export", "-")).contains("(in goto-data)");
    assertThat(inOwnDirectory(1, "list")).contains(advice);
  }

  private String links() throws IOException {
    return Files.writeString(dir.resolve("links.csv"), "code,url\na,https://example.org/")
        .toString();
  }

  /** Returns the standard error of a command in the test's directory. */
  private String inOwnDirectory(int code, String... words) throws Exception {
    String fallback = "GOTO_HTTP=" + server.url().substring("http://".length());
    try (GotoProcess command =
        GotoProcess.start(
            List.of("env", fallback, "XDG_CONFIG_HOME=" + dir.resolve("config")), dir, words)) {
      assertThat(command.exitCode()).as("%s", command.err().all()).isEqualTo(code);
      return command.err().all().toString();
    }
  }

  private String newSecret(String scopes) {
    return server.run("secrets", "new", "x", "-scopes", scopes).out().getFirst();
  }

  private Path file() {
    return dir.resolve("config/goto/logins.json");
  }

  private Output run(String input, String... words) {
    return CliTestServer.run(
        input, Map.of("XDG_CONFIG_HOME", dir.resolve("config").toString()), words);
  }
}

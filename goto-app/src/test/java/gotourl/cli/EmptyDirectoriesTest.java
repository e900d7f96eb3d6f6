package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import gotourl.console.CommandException;
import gotourl.io.EmptyDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which entries a directory may have wherever Goto needs an empty one. */
class EmptyDirectoriesTest {

  private static final List<String> FILES =
      List.of(".DS_Store", ".gitkeep", "Thumbs.db", "desktop.ini");
  private static final List<String> DIRECTORIES =
      List.of("lost+found", ".git", "@eaDir", "#recycle", "$RECYCLE.BIN");

  enum Use {
    START,
    BACKUP,
    REPAIR,
    REPLICA,
    RESTORE
  }

  @TempDir Path dir;

  private Path target;

  @BeforeEach
  void addHousekeepingEntries() throws IOException {
    target = Files.createDirectories(dir.resolve("new/data"));
    for (String name : FILES) {
      Files.writeString(target.resolve(name), "x");
    }
    for (String name : DIRECTORIES) {
      Files.createDirectory(target.resolve(name));
    }
  }

  @ParameterizedTest
  @EnumSource
  void housekeepingEntriesDoNotCountAndAreLeftAlone(Use use) throws Exception {
    Files.delete(target.resolve("lost+found"));

    assertThat(errorOf(use)).isEmpty();
    assertThat(target.toFile().list()).containsAll(FILES).contains(".git", "@eaDir");
  }

  @ParameterizedTest
  @EnumSource
  void aDocumentIsNamedInTheRefusal(Use use) throws Exception {
    Files.delete(target.resolve("lost+found"));
    Files.writeString(target.resolve("letter.txt"), "Dear Ada");

    assertThat(errorOf(use)).contains("\"letter.txt\"", "new or empty directory");
  }

  @Test
  void aServerStartsInTheRootOfAFileSystemThatHasOtherFiles() throws Exception {
    Files.writeString(target.resolve("blocklist.txt"), "evil.example");

    assertThat(errorOf(Use.START)).isEmpty();
  }

  @Test
  void theAdviceForOtherLinksWorksOnAMountPoint() throws Exception {
    try (CliTestServer server = new CliTestServer(dir.resolve("new"))) {
      assertThat(server.run("add", "https://example.org/other").code()).isZero();
    }

    restoreAsAdvised();
  }

  @Test
  void theAdviceForOtherFilesWorksOnAMountPoint() throws Exception {
    Files.writeString(target.resolve("letter.txt"), "Dear Ada");

    restoreAsAdvised();
  }

  /** Follows a refusal's advice without renaming the target directory or writing outside it. */
  private void restoreAsAdvised() throws Exception {
    String refusal = errorOf(Use.RESTORE);
    Matcher named =
        Pattern.compile(Pattern.quote(target.toRealPath() + "/") + "[^ ,;]+").matcher(refusal);
    assertThat(named.find()).as("a subdirectory is named in: %s", refusal).isTrue();
    List<String> names = EmptyDirectory.names(target);
    Path old = Files.createDirectory(Path.of(named.group()));
    for (String name : names) {
      Files.move(target.resolve(name), old.resolve(name));
    }

    try (CliTestServer restored = start("new", dir.resolve("replica"))) {
      assertThat(restored.run("list").out().toString())
          .contains("https://example.org/")
          .doesNotContain("/other");
    }
    assertThat(EmptyDirectory.names(old)).hasSameElementsAs(names);
  }

  /** Uses the target directory, and returns the error message or an empty string. */
  private String errorOf(Use use) throws Exception {
    Path replica = dir.resolve("replica");
    try (CliTestServer source = start("source", replica)) {
      assertThat(source.run("add", "https://example.org/").code()).isZero();
    }
    String data = dir.resolve("source/data").toString();
    try {
      switch (use) {
        case START -> new CliTestServer(dir.resolve("new")).close();
        case REPLICA -> start("other", target).close();
        case RESTORE -> start("new", replica).close();
        case BACKUP -> run("backup", target.toString(), "-file", data);
        case REPAIR -> run("verify", data, "-repair", target.toString());
      }
      return "";
    } catch (CommandException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private CliTestServer start(String name, Path replica) throws CommandException {
    return new CliTestServer(
        dir.resolve(name),
        Map.of(Setting.HTTP, "127.0.0.1:0", Setting.REPLICA, replica.toString()));
  }

  private static void run(String... words) throws CommandException {
    Output output = CliTestServer.run("", Map.of(), words);
    if (output.code() != 0) {
      throw new CommandException(output.err().toString());
    }
  }
}

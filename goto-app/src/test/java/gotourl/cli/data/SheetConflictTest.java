package gotourl.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a sheet with a conflict applies its other cells, and that the command exits with 1.
 */
class SheetConflictTest {

  private interface Command {
    Output run(String... words);
  }

  @TempDir Path dir;

  @Test
  void onAServer() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      assertConflict(server::run);
    }
  }

  @Test
  void inADataDirectory() throws IOException {
    String data = dir.resolve("data").toString();
    assertConflict(words ->
        CliTestServer.run(
            "",
            Map.of(),
            Stream.concat(Stream.of(words), Stream.of("-file", data)).toArray(String[]::new)));
  }

  private void assertConflict(Command command) throws IOException {
    command.run("import", write("code,url,title\ndocs,https://old.example/,Old title\n"));
    String sheet =
        export(command).replace("old.example", "new.example").replace("Old title", "My title");
    command.run(
        "import",
        write("code,url,title\ndocs,https://old.example/,Their title\n"),
        "-on-conflict=replace");
    String before = export(command);

    Output dryRun = command.run("import", write(sheet), "-on-conflict=replace", "-dry-run");
    assertThat(export(command)).isEqualTo(before);
    Output real = command.run("import", write(sheet), "-on-conflict=replace");
    assertThat(export(command)).contains(",https://new.example/,", ",Their title,");

    assertThat(new Output[] {dryRun, real})
        .allSatisfy(output -> {
          assertThat(output.code()).isEqualTo(ExitCode.FAILED);
          assertThat(output.out().getLast()).contains("1 replaced", "1 conflict");
          assertThat(output.err())
              .anyMatch(
                  line -> line.contains("keeps title \"Their title\" instead of \"My title\""));
        });
  }

  private String export(Command command) {
    Output export = command.run("export", "-", "-to=csv");
    assertThat(export.code()).isZero();
    return String.join("\n", export.out());
  }

  private String write(String file) throws IOException {
    return Files.writeString(dir.resolve("links.csv"), file).toString();
  }
}

package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.console.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the JSON results that docs/reference/scripts.md lists for data directory commands. */
class JsonResultsTest {

  private static final String ROWS =
      """
      {"shortCode":"a","longUrl":"http://a/"}
      {"shortCode":"b","longUrl":"http://b/"}
      {"shortCode":"add","longUrl":"http://c/"}
      """;

  private static final String COUNTS =
      "\"rows\":{\"new\":2,\"same\":0,\"replaced\":0,\"renamed\":0,\"taken\":0,\"refused\":1},"
          + "\"redirects\":{\"disabled\":0,\"expired\":0,\"scheduled\":0,\"usedUp\":0,\"binned\":0,\"changed\":0}}";

  @TempDir Path dir;

  private String rows = "";

  @BeforeEach
  void write() throws IOException {
    rows = Files.writeString(dir.resolve("rows.ndjson"), ROWS).toString();
  }

  @Test
  void eachResultIsOneObject() throws Exception {
    String data = path("data");
    assertThat(run("import", rows, "-rows", "-file", data))
        .isEqualTo("{\"source\":\"" + rows + "\",\"dryRun\":false," + COUNTS);
    assertThat(run("export", path("x"), "-file", data))
        .isEqualTo("{\"file\":\"" + path("x") + "\",\"form\":\"goto\",\"links\":2}");
    assertThat(run("purge", "b", "-file", data)).isEqualTo("{\"purged\":\"b\"}");
    assertThat(run("backup", path("copy"), "-file", data))
        .startsWith("{\"directory\":\"%s\",\"copy\":\"%s\",".formatted(data, path("copy")))
        .matches(".*\"segments\":\\d+,\"bytes\":\\d+,\"time\":\"[^\"]+\"}");
    assertThat(run("verify", "-file", path("copy")))
        .startsWith(
            "{\"directory\":\"" + path("copy") + "\",\"sound\":true,\"links\":1,\"frames\":")
        .endsWith(",\"damages\":0,\"clicks\":0,\"findings\":[]}");
    assertThat(run("verify", "-repair", path("clean"), "-file", data))
        .startsWith("{\"directory\":\"%s\",\"copy\":\"%s\",".formatted(data, path("clean")))
        .contains("\"links\":1,\"damages\":0,\"leftOut\":0,");
    assertThat(run("dump", data).lines())
        .allMatch(line ->
            line.matches(
                "\\{\"file\":\"[^\"]+\",\"offset\":\\d+,\"kind\":\"[a-z-]+\",\"text\":.*}"));
  }

  @Test
  void anImportPrintsTheSameForAServerAndForADataDirectory() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      String at = " (at " + server.url() + ")";
      String[] words = {"import", rows, "-server", server.url()};
      assertThat(server.run(words).out())
          .containsExactly(rows + ": 2 links added, 0 already there, 1 rejected" + at);
      assertThat(server.run("import", rows, "-dry-run", "-server", server.url()).out())
          .containsExactly(
              rows + ": 0 links added, 2 already there, 1 rejected; nothing was changed" + at);
    }
    try (CliTestServer server = new CliTestServer(Files.createDirectory(dir.resolve("other")))) {
      assertThat(server.run("import", rows, "-json", "-server", server.url()).out())
          .containsExactly("{\"source\":\"" + rows + "\",\"dryRun\":false," + COUNTS);
      assertThat(server.run("export", path("x"), "-json", "-server", server.url()).line())
          .isEqualTo("{\"file\":\"" + path("x") + "\",\"form\":\"goto\",\"links\":2}");
    }
  }

  private String path(String name) {
    return dir.resolve(name).toString();
  }

  /**
   * Runs a command with {@code -json}, and returns its output without the final line break. The
   * command must succeed.
   */
  private static String run(String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    String[] all = new String[words.length + 1];
    System.arraycopy(words, 0, all, 0, words.length);
    all[words.length] = "-json";
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    int code = words[0].equals("import") ? 1 : 0; // One of the rows is rejected.
    assertThat(Main.run(terminal, Map.of(), all))
        .as(err.toString(StandardCharsets.UTF_8))
        .isEqualTo(code);
    return out.toString(StandardCharsets.UTF_8).stripTrailing();
  }
}

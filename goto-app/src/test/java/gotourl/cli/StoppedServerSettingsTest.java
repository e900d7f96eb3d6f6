package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.config.Configuration;
import gotourl.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a command on a data directory uses the settings that its server had last. */
class StoppedServerSettingsTest {

  @TempDir Path dir;

  private Path blocklist;

  @BeforeEach
  void runServer() throws Exception {
    blocklist = Files.writeString(dir.resolve("blocklist"), "");
    Map<Setting, String> settings =
        Map.of(
            Setting.HTTP, "127.0.0.1:0",
            Setting.REDIRECT, "301",
            Setting.SCHEMES, "mailto",
            Setting.BLOCKLIST, blocklist.toString());
    try (CliTestServer server = new CliTestServer(dir, settings)) {
      assertThat(server.run("add", "https://good.example/", "-code", "good").code()).isZero();
      assertThat(server.run("add", "https://bad.example/", "-code", "bad").code()).isZero();
    }
    Files.writeString(blocklist, "bad.example\n");
  }

  private Output run(String input, String... words) {
    Stream<String> file = Stream.of("-file", dir.resolve("data").toString());
    return CliTestServer.run(
        input, Map.of(), Stream.concat(Stream.of(words), file).toArray(String[]::new));
  }

  private String export(String format, String... flags) {
    Stream<String> words = Stream.of("export", "-", "-to", format);
    return String.join(
        "\n", run("", Stream.concat(words, Stream.of(flags)).toArray(String[]::new)).out());
  }

  @Test
  void anExportHasTheServersHostStatusAndBlocklist() {
    assertThat(export("nginx-map"))
        .contains("server_name \"go.example\"", "301https://good.example/")
        .doesNotContain("bad.example");
    assertThat(export("csv")).contains("http://go.example/good");
  }

  @Test
  void flagsStillWin() {
    assertThat(export("nginx-map", "-redirect", "302", "-blocklist", ""))
        .contains("302https://bad.example/");
  }

  @Test
  void anImportKnowsTheServersHostAndSchemes() {
    String rows = "shortUrl,longUrl\nhttp://go.example/mail,mailto:a@example.org\n";

    assertThat(run(rows, "import", "-", "-hosts", "add").code()).isZero();

    assertThat(export("goto"))
        .contains("mailto:a@example.org")
        .doesNotContain("\"name\":\"go.example\"");
  }

  @Test
  void aMissingListStopsOnlyTheCommandsThatNeedIt() throws IOException {
    Files.delete(blocklist);

    Output refused = run("", "export", "-", "-to", "nginx-map");

    assertThat(refused.code()).isNotZero();
    assertThat(String.join("\n", refused.err())).contains(blocklist.toString(), "-blocklist");
    assertThat(export("goto")).contains("good.example");
  }

  @Test
  void aRelativePathOfAListIsRefusedBecauseItsDirectoryIsUnknown() {
    Configuration given =
        ((Configuration.Valid) Configuration.load(Map.of(), Map.of())).configuration();

    assertThat(given.lastSettings().inherit(Map.of("blocklist", "block.txt")))
        .isInstanceOfSatisfying(
            Configuration.Invalid.class,
            invalid ->
                assertThat(invalid.errors()).singleElement().asString().contains("block.txt"));
  }
}

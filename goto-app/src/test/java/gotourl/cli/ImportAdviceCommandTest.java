package gotourl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer.Output;
import gotourl.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the advice that {@code goto import} prints, where it concerns a setting or another
 * command. {@code ImportAdviceTest} follows the advice about the options of the import itself.
 */
class ImportAdviceCommandTest {

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id,name,redirect\n1,Front desk,https://example.org/desk\n",
        "INSERT INTO badges (id,redirect) VALUES (1,'https://example.org/desk');"
      })
  void aStoppedDryRunHasOnePieceOfAdvice(String content) throws Exception {
    String file = file(content);
    Output local = on("d", "import", file, "-dry-run");
    try (CliTestServer server = new CliTestServer(dir)) {
      for (Output stop : List.of(local, server.run("import", file, "-dry-run"))) {
        assertThat(stop.code()).isEqualTo(1);
        assertThat(stop.err()).filteredOn(line -> line.contains("-columns")).hasSize(1);
      }
      server.run("import", file, "-columns", find(local, "-columns \"([^\"]+)\""));

      assertThat(server.visitStatus("1")).isEqualTo(302);
    }
  }

  @Test
  void theAdvisedDefaultStatusKeepsTheStatusOfTheSource() throws Exception {
    String dump =
        file(
            "INSERT INTO yourls_url (keyword,url,title,timestamp,ip,clicks)"
                + " VALUES ('a','https://example.org/','','2024-01-02 03:04:05','',0);");
    String status = find(on("d", "import", dump), "-redirect (\\d+)");

    try (CliTestServer server =
        new CliTestServer(dir, Map.of(Setting.HTTP, "127.0.0.1:0", Setting.REDIRECT, status))) {
      assertThat(server.run("import", dump).err()).noneMatch(line -> line.contains("-redirect"));
      assertThat(server.visitStatus("a")).isEqualTo(301);
    }
  }

  @Test
  void anExportWithOtherCaseRulesFitsTheAdvisedDirectory() throws IOException {
    on("old", "import", file("code,url\na,https://example.org/\n"), "-case-insensitive");
    String export = file(String.join("\n", on("old", "export", "-").out()));
    String flag = find(on("d", "import", export), "data directory with (\\S+)[;\n]");

    assertThat(on("e", "import", export, flag).out().getLast()).contains("1 links added");
  }

  @Test
  void aSensitiveExportHasThePasswordThatWasMissing() throws Exception {
    try (CliTestServer old = new CliTestServer(dir)) {
      old.runWithInput("open sesame\n", "add", "https://example.org/", "-code", "a", "-password");
      Output refusal = on("d", "import", file(String.join("\n", old.run("export", "-").out())));
      Output export = old.run("export", "-", find(refusal, "export again with (-\\w+)"));

      on("d", "import", file(String.join("\n", export.out())));

      assertThat(on("d", "export", "-").out()).anyMatch(line -> line.contains("hasPassword"));
    }
  }

  @Test
  void theAdvisedCommandServesTheDefaultLinksOnADomain() throws Exception {
    String export =
        file(
            """
            {"type":"export","format":1,"caseSensitive":true}
            {"type":"domain","name":"b.example","caseSensitive":true,"useDefaultLinks":true}
            {"type":"link","shortCode":"a","longUrl":"https://example.org/"}
            {"type":"end","links":1,"nextNumber":1}
            """);
    try (CliTestServer server = new CliTestServer(dir)) {
      server.createDomain("b.example");
      String command = find(server.run("import", export), "run \"goto ([^\"]+)\"");

      assertThat(server.run(command.split(" ", -1)).code()).isZero();
      assertThat(server.run("import", export).err()).isEmpty();
    }
  }

  private String file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(dir, "links", ""), content).toString();
  }

  /** Runs a command on the data directory with this name. */
  private Output on(String data, String... words) {
    return CliTestServer.run(
        "",
        Map.of(),
        Stream.concat(Stream.of(words), Stream.of("-file", dir.resolve(data).toString()))
            .toArray(String[]::new));
  }

  private static String find(Output output, String pattern) {
    Matcher advice = Pattern.compile(pattern).matcher(String.join("\n", output.err()) + "\n");
    assertThat(advice.find()).as("%s", output).isTrue();
    return advice.group(1);
  }
}

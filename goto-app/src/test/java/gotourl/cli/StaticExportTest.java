package gotourl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the formats of {@code goto export -to} that redirect without a Goto server. */
class StaticExportTest {

  private static final String ROWS =
      """
      {"shortCode":"a","longUrl":"https://example.com/a"}
      {"shortCode":"b","longUrl":"https://example.com/b","redirectStatus":308}
      {"shortCode":"off","longUrl":"https://example.com/c","enabled":false}
      """;

  private static final String NAMED = "code \"off\" is omitted: it is disabled";

  @TempDir Path dir;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private int run(String... words) {
    out.reset();
    err.reset();
    Terminal terminal =
        new Terminal(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    return Main.run(terminal, Map.of(), words);
  }

  private List<String> complained() {
    return err.toString(UTF_8).lines().toList();
  }

  private void runImport() throws IOException {
    Path rows = Files.writeString(dir.resolve("rows.ndjson"), ROWS);
    assertThat(run("import", rows.toString(), "-file", at("d"))).isEqualTo(ExitCode.DONE);
  }

  private String at(String name) {
    return dir.resolve(name).toString();
  }

  private int export(String form, String name, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of("export", "-to", form, name, "-file", at("d"), "-host", "https://go.example"));
    words.addAll(List.of(more));
    return run(words.toArray(String[]::new));
  }

  @Test
  void linksWithoutAStatusUseTheStatusFlag() throws IOException {
    runImport();
    assertThat(export("netlify", at("_redirects"), "-redirect", "301")).isEqualTo(ExitCode.DONE);

    assertThat(dir.resolve("_redirects"))
        .content()
        .endsWith("\n/a https://example.com/a 301\n/b https://example.com/b 301\n");
    assertThat(complained())
        .containsExactly(
            "code \"b\": it redirects with status 301 instead of 308",
            NAMED,
            at("_redirects") + ": 2 links (in " + at("d") + ")");
  }

  @Test
  void anNginxMapUsesTheHostFlag() throws IOException {
    runImport();
    assertThat(export("nginx-map", "-")).isEqualTo(ExitCode.DONE);

    assertThat(out.toString(UTF_8))
        .contains("  \"/a\" \"* 302https://example.com/a\";\n")
        .contains("  server_name \"go.example\";\n")
        .doesNotContain("/off");
    assertThat(complained()).containsExactly(NAMED, "-: 2 links (in " + at("d") + ")");
  }

  @Test
  void pagesAreFilesInANewDirectory() throws IOException {
    runImport();
    assertThat(export("html-dir", at("pages"))).isEqualTo(ExitCode.DONE);

    assertThat(dir.resolve("pages/a/index.html")).content().contains("https://example.com/a");
    assertThat(dir.resolve("pages/b/index.html")).exists();
    assertThat(dir.resolve("pages/off")).doesNotExist();
    assertThat(complained()).containsExactly(NAMED, at("pages") + ": 2 links (in " + at("d") + ")");

    assertThat(export("html-dir", at("pages"))).isEqualTo(ExitCode.FAILED);
    assertThat(complained())
        .containsExactly(
            "goto: the export failed: "
                + at("pages")
                + " is not empty; choose a new or empty directory");
  }

  @Test
  void aZipFileNameWritesThePagesAsAZip() throws IOException {
    runImport();
    assertThat(export("html-dir", at("pages.zip"))).isEqualTo(ExitCode.DONE);

    assertThat(entries(dir.resolve("pages.zip")))
        .containsExactly("a/index.html", "b/index.html", ".nojekyll");
  }

  @Test
  void aStaticExportRejectsTheSensitiveFlag() throws IOException {
    runImport();
    assertThat(export("html-dir", at("pages"), "-sensitive")).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(dir.resolve("pages")).doesNotExist();
  }

  @Test
  void aRunningServerExportsAndReportsOmittedLinks() throws Exception {
    try (CliTestServer server = new CliTestServer(dir)) {
      server.run("add", "https://example.com/a", "-code", "a");
      server.run("add", "https://example.com/p", "-code", "p", "-max-visits", "3");
      for (String form : List.of("nginx-map", "netlify")) {
        CliTestServer.Output said = server.run("export", "-to", form, at(form));
        assertThat(said.code()).isZero();
        assertThat(said.err())
            .anyMatch(line -> line.startsWith("code \"p\" is omitted: it has a visit limit"));
        assertThat(Files.readString(dir.resolve(form))).contains("/a").doesNotContain("/p");
      }
      assertThat(server.run("export", "-to", "html-dir", at("p.zip")).code()).isZero();
      assertThat(entries(dir.resolve("p.zip"))).containsExactly("a/index.html", ".nojekyll");
      assertThat(server.run("export", "-to", "html-dir", at("pages")).code())
          .isEqualTo(ExitCode.USAGE_ERROR);
      assertThat(dir.resolve("pages")).doesNotExist();
    }
  }

  private static List<String> entries(Path file) throws IOException {
    List<String> names = new ArrayList<>();
    try (InputStream in = Files.newInputStream(file);
        ZipInputStream zip = new ZipInputStream(in)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        names.add(entry.getName());
      }
    }
    return names;
  }
}

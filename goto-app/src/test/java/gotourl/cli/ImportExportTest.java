package gotourl.cli;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import gotourl.journal.SyncPolicy;
import gotourl.store.embedded.EmbeddedStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code goto import} and {@code goto export} on data directories. */
class ImportExportTest {

  private static final String ROWS =
      """
      {"shortCode":"a","longUrl":"http://a/"}
      {"shortCode":"add","longUrl":"http://b/"}
      {"shortCode":"a","longUrl":"http://c/"}
      """;

  @TempDir Path dir;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private InputStream in = InputStream.nullInputStream();

  private int run(String... words) {
    out.reset();
    err.reset();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            () -> false,
            in);
    return Main.run(terminal, Map.of(), words);
  }

  private List<String> said() {
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }

  private List<String> complained() {
    return err.toString(StandardCharsets.UTF_8).lines().toList();
  }

  private Path rows() throws IOException {
    return Files.writeString(dir.resolve("rows.ndjson"), ROWS);
  }

  private String data(String name) {
    return dir.resolve(name).toString();
  }

  @Test
  void onATerminalASingleLinkIsCountedInTheSingular() throws IOException {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(screen, true, StandardCharsets.UTF_8);
    Terminal terminal = new Terminal(out, out, () -> true);
    Main.run(terminal, Map.of(), "import", rows().toString(), "-file", data("d"));
    Main.run(terminal, Map.of(), "verify", "-file", data("d"));
    assertThat(screen.toString(StandardCharsets.UTF_8))
        .contains(": 1 link added, ", "sound; 1 link in ");
  }

  @Test
  void skippedRowsAreReportedAndTheRestCounted() throws IOException {
    assertThat(run("import", rows().toString(), "-file", data("d"))).isEqualTo(ExitCode.FAILED);
    assertThat(said())
        .containsExactly(
            rows()
                + ": 1 links added, 0 already there, 1 taken, 1 rejected (in "
                + data("d")
                + ")");
    assertThat(complained())
        .hasSize(2)
        .anyMatch(line -> line.startsWith("line 2: code \"add\": "))
        .anyMatch(
            line -> line.startsWith("line 3: code \"a\" appears earlier in the source (line 1)"));
  }

  @Test
  void aDryRunShowsItsColumnsOnStandardError() throws IOException {
    String file = Files.writeString(dir.resolve("a.csv"), "Ann's,url\na,http://a/\n").toString();
    assertThat(run("import", file, "-dry-run", "-file", data("d"))).isEqualTo(1);
    assertThat(complained()).contains("2       url    longUrl  http://a/");

    run("import", file, "-dry-run", "-columns", "code=Ann's", "-file", data("d"));
    assertThat(said()).hasSize(1);
    assertThat(complained().getLast())
        .endsWith("-columns 'shortCode=Ann'\\''s,1=shortCode,2=longUrl'");
  }

  @Test
  void aDryRunSaysSoAndShowsEachRow() throws Exception {
    assertThat(run("import", "-dry-run", "-rows", rows().toString(), "-file", data("d")))
        .isEqualTo(ExitCode.FAILED);
    assertThat(said())
        .containsExactly(
            "line 1: new: code \"a\" redirects to \"http://a/\"",
            rows()
                + ": 1 links added, 0 already there, 1 taken, 1 rejected;"
                + " nothing was changed (in "
                + data("d")
                + ")");
    assertThat(dir.resolve("d")).doesNotExist();

    Files.createDirectory(dir.resolve("d"));
    run("import", "-dry-run", rows().toString(), "-file", data("d"));
    assertThat(dir.resolve("d")).isEmptyDirectory();

    open("d").close();
    run("import", "-dry-run", rows().toString(), "-file", data("d"));
    try (EmbeddedStore store = open("d")) {
      assertThat(store.size()).isZero();
    }
  }

  @Test
  void aMigrationIntoAClusterHasNoDryRun() {
    assertThat(run("import", "-from-data", data("d"), "-dry-run")).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(complained()).contains("goto: -dry-run cannot be combined with -from-data");
  }

  @ParameterizedTest
  @CsvSource({
    "x.conf, nginx-map",
    "site_redirects/_redirects, netlify",
    "X.ZIP, html-dir",
    "x.zip.gz, html-dir"
  })
  void aNameOfAnotherFormatIsRefusedWithAdviceThatWorks(String name, String formats)
      throws Exception {
    Files.createDirectory(dir.resolve("site_redirects"));
    run("import", rows().toString(), "-file", data("d"));
    assertThat(run("export", data(name), "-file", data("d"))).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(dir.resolve(name)).doesNotExist();

    String advice = complained().getFirst();
    for (String format : (formats + " goto").split(" ", -1)) {
      assertThat(advice).contains("-to " + format);
      assertThat(run("export", data(name), "-to", format, "-file", data("d"))).isZero();
      assertThat(Files.readAllBytes(dir.resolve(name))[0] == 0x1f)
          .as("is compressed")
          .isEqualTo(name.matches("(?i).*gz"));
    }
  }

  @ParameterizedTest
  @CsvSource({"x.csv, csv", "X.CSV.GZ, csv", "x.parquet, parquet"})
  void theNameOfATableSelectsItsFormat(String name, String format) throws Exception {
    run("import", rows().toString(), "-file", data("d"));
    run("export", data("to-" + name), "-to", format, "-file", data("d"));

    assertThat(run("export", data(name), "-file", data("d"))).isZero();
    assertThat(dir.resolve(name)).hasSameBinaryContentAs(dir.resolve("to-" + name));
  }

  @Test
  void aSensitiveExportIsOfferedOnlyItsOwnFormat() {
    assertThat(run("export", data("x.csv"), "-sensitive")).isEqualTo(ExitCode.USAGE_ERROR);
    assertThat(complained().getFirst()).contains("-to goto").doesNotContain("-to csv");
  }

  @Test
  void anExportHasTheChosenFormatOrElseGotosOwn() throws Exception {
    run("import", rows().toString(), "-file", data("d"));
    for (String name : List.of("x.ndjson.gz", "x.json", "x.csv.ndjson", "csv", "no_redirects")) {
      assertThat(run("export", data(name), "-file", data("d"))).as(name).isZero();
    }
    String links = ": 1 link (in " + data("d") + ")";
    assertThat(run("export", data("x.csv"), "-to", "goto", "-file", data("d"))).isZero();
    assertThat(Files.readString(dir.resolve("x.csv"))).startsWith("{");

    assertThat(run("export", data("x.csv"), "-to", "csv", "-file", data("d"))).isZero();
    assertThat(complained())
        .containsExactly(data("x.csv") + links + "; replaced the existing file");
    assertThat(Files.readString(dir.resolve("x.csv"))).startsWith("\uFEFFshortCode,");
  }

  @Test
  void aFetchedTitleStaysOneUnlessARowChangesIt() throws IOException {
    String fetched = "\"title\":\"A\",\"titleAuthor\":null,\"c";
    String outdated = "\"title\":\"A\",\"titleAuthor\":null,\"titleUrl\":null,\"c";
    assertThat(exportAfter("'http://a/','title':'A','titleAuthor':null")).contains(fetched);
    assertThat(exportAfter("'http://b/','title':'A'")).contains(outdated);
    assertThat(exportAfter("'http://b/','title':'B'")).doesNotContain("titleAuthor");
    assertThat(exportAfter("'http://b/','title':'A','titleAuthor':null,'titleUrl':null"))
        .contains(outdated);
  }

  private String exportAfter(String targetAndFields) throws IOException {
    String row = "{'shortCode':'a','longUrl':%s}\n".formatted(targetAndFields).replace('\'', '"');
    Path file = Files.writeString(dir.resolve("row.ndjson"), row);
    assertThat(run("import", file.toString(), "-on-conflict", "replace", "-file", data("d")))
        .isZero();
    assertThat(run("export", data("x"), "-file", data("d"))).isZero();
    return Files.readString(dir.resolve("x"));
  }

  @Test
  void anExportRoundTripsThroughStandardInput() throws Exception {
    run("import", rows().toString(), "-file", data("d"));
    assertThat(run("export", data("x"), "-sensitive", "-file", data("d"))).isEqualTo(ExitCode.DONE);
    byte[] export = Files.readAllBytes(dir.resolve("x"));
    assertThat(Files.exists(dir.resolve("x.part"))).isFalse();

    in = new ByteArrayInputStream(export);
    assertThat(run("import", "-", "-file", data("e"))).isEqualTo(ExitCode.DONE);
    assertThat(said())
        .containsExactly("-: 1 links added, 0 already there, 0 rejected (in " + data("e") + ")");
    assertThat(run("export", "-", "-sensitive", "-file", data("e"))).isEqualTo(ExitCode.DONE);
    assertThat(out.toByteArray()).isEqualTo(export);
  }

  @Test
  void aGzFileNameIsCompressedAndCompressedInputIsDetected() throws Exception {
    run("import", rows().toString(), "-file", data("d"));
    assertThat(run("export", data("x.gz"), "-file", data("d"))).isEqualTo(ExitCode.DONE);
    try (InputStream packed = new GZIPInputStream(Files.newInputStream(dir.resolve("x.gz")))) {
      assertThat(new String(packed.readAllBytes(), StandardCharsets.UTF_8)).contains("\"a\"");
    }
    Files.move(dir.resolve("x.gz"), dir.resolve("anything"));
    assertThat(run("import", data("anything"), "-file", data("e"))).isEqualTo(ExitCode.DONE);
    try (EmbeddedStore store = open("e")) {
      assertThat(store.find(key("a")).toCompletableFuture().join()).isPresent();
    }
  }

  @Test
  void anExportThatCannotBeWrittenLeavesNothing() throws Exception {
    run("import", rows().toString(), "-file", data("d"));
    assertThat(run("export", data("no/such/directory"), "-file", data("d")))
        .isEqualTo(ExitCode.FAILED);
    assertThat(complained()).singleElement().asString().startsWith("goto: the export failed: ");
    assertThat(run("export", data("x"), "-file", data("none"))).isEqualTo(ExitCode.FAILED);
    assertThat(Files.exists(dir.resolve("x"))).isFalse();
  }

  @Test
  void anInvalidOptionValueIsQuotedInTheError() throws IOException {
    String rows = rows().toString();
    for (String[] bad :
        new String[][] {
          {"-from", "x"},
          {"-on-conflict", "x"},
          {"-domain", "a b"},
          {"-charset", "x"},
          {"-zone", "x"}
        }) {
      assertThat(run("import", rows, bad[0], bad[1], "-file", data("d")))
          .isEqualTo(ExitCode.USAGE_ERROR);
      assertThat(complained())
          .satisfiesExactly(
              line -> assertThat(line).startsWith("goto: " + bad[0] + ": \"" + bad[1] + "\" "),
              line -> assertThat(line).isEqualTo("Run \"goto help import\" for usage."));
    }
    assertThat(Files.exists(dir.resolve("d"))).isFalse();
  }

  private EmbeddedStore open(String name) throws Exception {
    return EmbeddedStore.open(
        new EmbeddedStore.Options(dir.resolve(name), SyncPolicy.NEVER, 1_000, false));
  }
}

package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.support.Eventually;
import gotourl.support.Seed;
import gotourl.support.Xlsx;
import gotourl.support.Xlsx.Styled;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkbookSourceTest {

  private static @Nullable Object[] row(@Nullable Object... cells) {
    return cells;
  }

  @Test
  void cellsAreReadAsTheyAreDisplayed() throws IOException {
    byte[] file =
        new Xlsx()
            .sheet(
                "Links",
                row("Code", "URL", "Title", "Clicks", "Created", "Enabled", "Expires"),
                row(
                    "a",
                    "https://example.org/?a=1&b=2",
                    "Größe 😀",
                    1234,
                    new Styled("45323.5", Xlsx.TIME),
                    false,
                    new Styled("47484", Xlsx.DATE)),
                row(),
                row(new Styled("12", Xlsx.FOUR_DIGITS), "https://example.org/b", null, 12.0),
                row(100000, "https://example.org/c", "_x0041_ <b>"))
            .bytes();

    assertThat(AnyFile.rows(file))
        .containsExactly(
            "line 2 a -> https://example.org/?a=1&b=2 [title=Größe 😀, visits=1234, enabled=false,"
                + " until=2030-01-02T00:00:00Z, created=2024-02-01T12:00:00Z]",
            "line 4 0012 -> https://example.org/b [visits=12]",
            "line 5 100000 -> https://example.org/c [title=A <b>]");
  }

  @Test
  void supportsThe1904DateSystem() throws IOException {
    byte[] file =
        new Xlsx()
            .from1904()
            .sheet(
                "Links",
                row("Code", "URL", "Created"),
                row("a", "https://example.org/a", new Styled("43861", Xlsx.DATE)))
            .bytes();

    assertThat(AnyFile.rows(file))
        .containsExactly("line 2 a -> https://example.org/a [created=2024-02-01T00:00:00Z]");
  }

  @Test
  void theFirstSheetWithLinksIsReadAndTheOthersAreReported() throws IOException {
    byte[] file =
        new Xlsx()
            .sheet("Read & me", row("Please do not edit"))
            .sheet("Links", row("Code", "URL"), row("a", "https://example.org/a"))
            .sheet("Old", row("Code", "URL"), row("b", "https://example.org/b"))
            .bytes();

    assertThat(AnyFile.rows(file))
        .containsExactly(
            "line 1 warning: only the sheet \"Links\" was read, not \"Read & me\", \"Old\"",
            "line 2 a -> https://example.org/a");
  }

  @Test
  void visibleSheetsComeBeforeHiddenOnes() throws IOException {
    for (String state : List.of("hidden", "veryHidden")) {
      Xlsx workbook =
          new Xlsx()
              .sheet("Old", row("Code", "URL"), row("a", "https://example.org/old"))
              .state(state)
              .sheet("Cover", row("Please do not edit"));
      assertThat(AnyFile.rows(workbook.bytes()))
          .contains(
              "line 1 warning: the hidden sheet \"Old\" was read because no visible sheet has links",
              "line 2 a -> https://example.org/old");

      workbook.sheet("New", row("Code", "URL"), row("a", "https://example.org/new"));
      assertThat(AnyFile.rows(workbook.bytes()))
          .containsExactly(
              "line 1 warning: only the sheet \"New\" was read, not \"Old\", \"Cover\"",
              "line 2 a -> https://example.org/new");
    }
  }

  @Test
  void hiddenRowsAreReadWithAWarning() throws IOException {
    Xlsx workbook =
        new Xlsx().sheet("Links", row("Code", "URL"), row("a", "https://a.test/")).hideRow(2);

    assertThat(AnyFile.rows(workbook.bytes()))
        .containsExactly(
            "line 2 warning: hidden or filtered rows were also read (1 in total, starting with this one)",
            "line 2 a -> https://a.test/");
  }

  @Test
  void cellsBesideTheTableDoNotMatter() throws IOException {
    Xlsx workbook =
        new Xlsx()
            .part(
                "xl/worksheets/sheet1.xml",
                out ->
                    out.write(
                        """
                        <worksheet><sheetData>
                        <row><c t="str"><v>Code</v></c><c t="str"><v>URL</v></c><c r="XFD1" s="1"/></row>
                        <row><c><v>1</v></c><c t="str"><v>https://a.test/</v></c><c><v>9</v></c></row>
                        </sheetData></worksheet>
                        """))
            .sheet("Links");

    assertThat(AnyFile.rows(workbook.bytes())).containsExactly("line 2 1 -> https://a.test/");
  }

  @Test
  void partsMayComeInAnyOrder() throws IOException {
    Random random = new Random(1);
    Object[][] rows = new Object[2_000][];
    Arrays.setAll(rows, i -> row("c" + i, "https://example.org/" + random.nextLong()));
    byte[] file = new Xlsx().contentTypesLast().sheet("Links", rows).bytes();
    byte[] picture = new byte[1 << 18];
    random.nextBytes(picture);

    assertThat(AnyFile.rows(file)).hasSize(2_000);
    assertThat(AnyFile.rows(withFirstEntry("media/a.png", picture, file))).hasSize(2_000);
  }

  @Test
  void otherArchivesAreNotTakenForWorkbooks() throws IOException {
    byte[] workbook = new Xlsx().sheet("Links", row("a", "https://a.test/")).bytes();
    byte[] none = {};

    assertThat(AnyFile.rows(withFirstEntry("links.xlsx", workbook, none)))
        .singleElement()
        .asString()
        .contains("not recognised: it is a zip archive; extract it");
    assertThat(AnyFile.rows(withFirstEntry("Index/Document.iwa", none, none)))
        .singleElement()
        .asString()
        .contains("not recognised: it is a Numbers document");
  }

  private static byte[] withFirstEntry(String name, byte[] content, byte[] archive)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes);
        ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(archive))) {
      out.setLevel(Deflater.NO_COMPRESSION);
      out.putNextEntry(new ZipEntry(name));
      out.write(content);
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        in.transferTo(out);
      }
    }
    return bytes.toByteArray();
  }

  @Test
  void aChangedByteIsNoticed() throws IOException {
    byte[] workbook = new Xlsx().sheet("Links", row("a", "https://a.test/")).bytes();
    String stored = new String(withFirstEntry("docProps/a", new byte[0], workbook), ISO_8859_1);

    assertThatThrownBy(() -> AnyFile.rows(stored.replace("a.test", "b.test").getBytes(ISO_8859_1)))
        .hasMessageContaining("its part \"xl/sharedStrings.xml\" is damaged");
  }

  /**
   * Every ampersand in a URL is written as an XML entity reference, and the JDK's XML parser limits
   * the number of such references by default. This workbook has 120,000 of them, to check that a
   * large file does not fail on that limit.
   */
  @Test
  @Tag("slow")
  void readsManyLinksWithManyParameters() throws IOException {
    Object[][] rows = new Object[30_001][];
    rows[0] = row("Code", "URL");
    for (int i = 1; i < rows.length; i++) {
      rows[i] = row("c" + i, "https://example.org/?a=1&b=2&c=3&d=4&e=" + i);
    }

    assertThat(AnyFile.rows(new Xlsx().sheet("Links", rows).bytes()))
        .hasSize(30_000)
        .last()
        .isEqualTo("line 30001 c30000 -> https://example.org/?a=1&b=2&c=3&d=4&e=30000");
  }

  @Test
  void noTemporaryFileRemainsEvenIfReadingStopsEarly() throws Exception {
    byte[] file = new Xlsx().sheet("A", row("Code", "URL"), row("a", "https://a.test")).bytes();
    String json = "[{\"slug\":\"a\",\"url\":\"https://a.test\"}]";
    List<Path> ofOtherProcesses = copies();
    for (byte[] each : List.of(file, json.getBytes(UTF_8))) {
      SourceFile source = SourceFile.of(new ByteArrayInputStream(each));
      Source rows =
          source.source(source.format(TextOptions.DEFAULT).orElseThrow(), TextOptions.DEFAULT);
      assertThat(rows.next()).isNotNull();
      // Tests in other JVMs create temporary files in the same directory. They soon delete those
      // files, so wait until every new file has disappeared.
      List<Path> remaining = new ArrayList<>(copies());
      remaining.removeAll(ofOtherProcesses);
      var _ =
          Eventually.await(
              WorkbookSourceTest::copies,
              now -> {
                remaining.retainAll(now);
                return remaining.isEmpty();
              });
      rows.close();
    }
  }

  private static List<Path> copies() throws IOException {
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return files.filter(path -> path.getFileName().toString().startsWith("goto-import")).toList();
    }
  }

  @Test
  @Tag("slow")
  void aDamagedWorkbookGivesAClearError() throws IOException {
    byte[] file =
        new Xlsx().sheet("Links", row("Code", "URL"), row("a", "https://example.org/a")).bytes();
    Random random = new Random(Seed.next("WorkbookSourceTest"));
    assertThatThrownBy(() -> AnyFile.rows(Arrays.copyOf(file, file.length - 100)))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("the workbook cannot be read: ");
    for (int i = 0; i < Seed.rounds(100, 5_000); i++) {
      byte[] damaged = file.clone();
      damaged[100 + random.nextInt(file.length - 100)] ^= (byte) (1 << random.nextInt(8));
      try {
        List<String> rows = AnyFile.rows(damaged);
        assertThat(rows).hasSizeLessThan(5);
      } catch (IOException e) {
        assertThat(e).hasMessageStartingWith("the workbook cannot be read: ");
      }
    }
  }
}

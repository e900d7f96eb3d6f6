package gotourl.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.support.Xlsx;
import gotourl.support.Xlsx.Linked;
import gotourl.support.Xlsx.Raw;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the heap needed to read a workbook does not depend on its size. */
@Tag("long")
class WorkbookMemoryTest {

  private static final Object[] HEADER = {"Code", "URL", "Title"};

  private static Xlsx oneLink() {
    return new Xlsx().sheet("Links", HEADER, new Object[] {"a", "https://example.org/a"});
  }

  private static void assertRefused(Xlsx workbook, String reason) {
    assertThatThrownBy(() -> AnyFile.rows(workbook.bytes()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void aHugeCellOrRowAffectsOnlyThatRow() throws IOException {
    String huge = "x".repeat(1 << 20);
    Object[] wide = new Object[5];
    Arrays.fill(wide, "x".repeat(60_000));
    Xlsx workbook =
        new Xlsx()
            .sheet(
                "Links",
                HEADER,
                new Object[] {"a", "https://example.org/a", huge},
                new Object[] {"b", new Raw("t=\"str\"", "<v><![CDATA[" + huge + "]]></v>")},
                wide,
                new Object[] {"d", "https://example.org/d"});

    assertThat(AnyFile.rows(workbook.bytes()))
        .containsExactly(
            "line 2 refused: a cell is longer than 65536 characters",
            "line 3 refused: a cell is longer than 65536 characters",
            "line 4 refused: the row is longer than 262144 characters",
            "line 5 d -> https://example.org/d");
  }

  @Test
  void aHugeXmlTokenIsRefused() {
    String huge = "0".repeat(1 << 20);
    for (String xml :
        List.of(
            "<a b=\"%s\"/>", "<a><!--%s--></a>", "<?a %s?><a/>", "<!DOCTYPE a [<!--%s-->]><a/>")) {
      assertRefused(
          oneLink().part("xl/styles.xml", out -> out.write(xml.formatted(huge))), "too long");
    }
  }

  @Test
  void endlessXmlNamesAreRefused() {
    for (String xml : List.of("<a%s/>", "<a b%s=\"\"/>", "<a xmlns=\"u%s\"/>", "<?a%s?>")) {
      Xlsx.Part styles =
          out -> {
            out.write("<styleSheet>");
            for (int i = 0; i < 3000; i++) {
              out.write(xml.formatted(i));
            }
            out.write("</styleSheet>");
          };
      assertRefused(oneLink().part("xl/styles.xml", styles), "different names");
    }
  }

  @Test
  void aHugeArchiveDirectoryIsRefused() {
    Xlsx workbook = oneLink();
    for (int i = 0; i < 40; i++) {
      workbook.part("x".repeat(60_000) + i, _ -> {});
    }
    assertRefused(workbook, "too many files");
  }

  @Test
  void largeWorkbooksAreReadWithASmallHeap(@TempDir Path directory) throws Exception {
    Xlsx linked =
        new Xlsx()
            .sheet(
                "Links",
                200_001,
                index ->
                    index == 0
                        ? HEADER
                        : new Object[] {
                          index, new Linked("Open", "https://example.org/" + "x".repeat(99) + index)
                        });
    // The date "1/2/2024" could be January 2 or February 1, and only the last row shows which
    // format is used. The reader must hold back all earlier rows until then, without using much
    // heap.
    Xlsx ambiguous =
        new Xlsx()
            .sheet(
                "Links",
                100_001,
                index ->
                    index == 0
                        ? new Object[] {"Code", "URL", "Created"}
                        : new Object[] {
                          index, "a.test", index < 100_000 ? "1/2/2024" : "1/31/2024"
                        });
    Path output = directory.resolve("output");
    Process reader =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                CountLinks.class.getName(),
                Xlsx.ofTextBytes(64 << 20, "a").write(directory.resolve("at")).toString(),
                Xlsx.ofTextBytes((64 << 20) + 1, "a").write(directory.resolve("above")).toString(),
                linked.write(directory.resolve("linked")).toString(),
                ambiguous.write(directory.resolve("ambiguous")).toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(reader.waitFor(5, TimeUnit.MINUTES)).isTrue();
    } finally {
      reader.destroyForcibly();
    }

    assertThat(Files.readAllLines(output))
        .endsWith(
            "524288 links",
            "the workbook cannot be read: it is too large (more than 64 MiB of text); save the"
                + " sheet as CSV UTF-8 and import that",
            "200000 links",
            "100000 links");
  }

  /** Prints the number of links in each file, or why it cannot be read. */
  static final class CountLinks {

    private CountLinks() {}

    public static void main(String[] files) {
      for (String file : files) {
        try (InputStream in = Files.newInputStream(Path.of(file));
            Source rows = SourceFile.of(in).source(ImportFormat.WORKBOOK, TextOptions.DEFAULT)) {
          int links = 0;
          for (Row row = rows.next(); row != null; row = rows.next()) {
            links += row instanceof Row.Read ? 1 : 0;
          }
          System.out.println(links + " links");
        } catch (IOException e) {
          System.out.println(e.getMessage());
        }
      }
    }
  }
}

package gotourl.qr;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.qr.QrArchive.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

class QrArchiveTest {

  /** Returns the content of an archive for links such as {@code host/code}, by file name. */
  private static Map<String, String> archive(String... links) throws Exception {
    return Scanner.readZip(zip(links));
  }

  private static byte[] zip(String... links) throws IOException {
    return zip(
        Stream.of(links)
            .map(link -> new Entry(link.split("/", 2)[0], link.split("/", 2)[1], link, "Title"))
            .toList(),
        false);
  }

  private static byte[] zip(List<Entry> entries, boolean hasTitles) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    QrArchive archive = new QrArchive(entries, ImageFormat.PNG, hasTitles, file);
    for (Entry entry : entries) {
      QrCode code = QrCode.of(entry.shortUrl(), QrCode.ErrorCorrection.MEDIUM).orElseThrow();
      archive.add(entry, ImageFormat.PNG.draw(code, ImageStyle.PLAIN).orElseThrow());
    }
    archive.finish();
    return file.toByteArray();
  }

  @Test
  void anEntryHasTheExtraFieldThatUnzipNeedsForUnicodeNames() throws IOException {
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(zip("go/мир")))) {
      assertThat(zip.getNextEntry().getExtra()).isNotEmpty();
    }
  }

  @Test
  void theIndexListsEachImageInTheRequestedOrder() throws Exception {
    assertThat(archive("go/z", "go/a,b"))
        .containsOnlyKeys("z.png", "a,b.png", "index.csv")
        .containsEntry(
            "index.csv", "file,shortUrl\r\n\"z.png\",\"go/z\"\r\n\"a,b.png\",\"go/a,b\"\r\n");
  }

  @Test
  void theIndexHasAByteOrderMarkIfAFileNameIsNotAscii() throws Exception {
    assertThat(archive("go/a", "go/menü").get("index.csv")).startsWith("\uFEFFfile,shortUrl\r\n");
  }

  @Test
  void titlesAreGuardedAgainstFormulasButFileNamesAreNot() throws Exception {
    List<Entry> entries =
        List.of(new Entry("go", "'a", "go/'a", "=\"A\",1"), new Entry("go", "b", "go/b", ""));
    assertThat(Scanner.readZip(zip(entries, true)).get("index.csv"))
        .isEqualTo(
            """
            \uFEFFfile,shortUrl,title\r
            "'a.png","go/'a","'=""A"",1"\r
            "b.png","go/b",""\r
            """);
  }

  @Test
  void aCodeWithASlashDoesNotTakeTheNameOfAnotherCode() throws Exception {
    assertThat(archive("go/a/b", "go/a*b", "go/a-b"))
        .containsEntry("a-b.png", "go/a-b")
        .containsEntry("a-b (2).png", "go/a*b")
        .containsEntry("a-b (3).png", "go/a/b");
  }

  @Test
  void namesDifferInMoreThanTheirCase() throws Exception {
    assertThat(archive("go/menü", "go/MENÜ"))
        .containsEntry("MENÜ.png", "go/MENÜ")
        .containsEntry("menü (2).png", "go/menü");
  }

  @Test
  void severalDomainsGetFolders() throws Exception {
    assertThat(archive("a.example/x", "[::1]/x"))
        .containsEntry("a.example/x.png", "a.example/x")
        .containsEntry("[--1]/x.png", "[::1]/x");
  }

  @Test
  void namesThatSystemsHideOrRefuseAreChanged() throws Exception {
    String stem = "x".repeat(60);
    assertThat(
            archive(
                "go/Con",
                "go/aux.1",
                "go/contact",
                "go/.a",
                "go/=1",
                "go/" + stem + "1",
                "go/" + stem + "2"))
        .containsOnlyKeys(
            "_Con.png",
            "_aux.1.png",
            "contact.png",
            "_.a.png",
            "_=1.png",
            stem + ".png",
            stem + " (2).png",
            "index.csv");
  }
}

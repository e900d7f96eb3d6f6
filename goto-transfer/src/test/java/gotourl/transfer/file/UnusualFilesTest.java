package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.support.Xlsx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Tests that damaged and unusual files are either read or rejected with a clear message. */
class UnusualFilesTest {
  @Test
  void aTruncatedGzipFileIsReported() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new GZIPOutputStream(bytes).close();
    for (int length = 2; length < bytes.size(); length++) {
      assertRejected(Arrays.copyOf(bytes.toByteArray(), length), "the gzip file is truncated");
    }
  }

  @Test
  void aDumpMayDeclareAnIllegalCharsetName() throws IOException {
    assertThat(
            AnyFile.rows("SET NAMES _x;\nINSERT INTO links (code,url) VALUES ('a','http://t/');"))
        .containsExactly("line 2 a -> http://t/");
  }

  @Test
  void aDuplicateFieldNameIsEscaped() throws IOException {
    assertThat(
            AnyFile.rows(
                    "{\"shortCode\":\"a\",\"longUrl\":\"http://t/\"}\n{\"\\n\":null,\"\\n\":null}")
                .getLast())
        .endsWith("u000a appears twice");
  }

  @Test
  void aShortDateWithHyphensCanBeAmbiguous() {
    assertRejected("code,url,expires\na,http://t/,1-12-2030", "is ambiguous");
  }

  @Test
  void anOversizedTabSeparatedRowIsNotCutOff() throws IOException {
    String half = "n".repeat(CellSplitter.MAX_ROW_CHARS / 2);
    assertThat(
            AnyFile.rows(
                "code\turl\tnote\tpassword\na\thttp://t/\t\"" + half + "\n" + half + "\"\tp\n"))
        .startsWith("line 2 refused: " + CellSplitter.ROW_TOO_LONG);
  }

  @Test
  void anInvalidYamlEscapeIsReported() {
    assertRejected("a: http://t/\nb: \"\\UFFFFFFFF\"", "invalid escape");
    assertRejected("a: http://t/\nb: \"\\x", "invalid escape");
  }

  @Test
  void theOutputsOfACaddyMapCannotMultiply() {
    assertRejected(
        "map {path}" + " {a}".repeat(20) + " {\n/a" + " {a}{a}".repeat(20) + "\n}\nredir {a}",
        "line 2 is too long");
  }

  @Test
  void caddySnippetsCannotExpandWithoutLimit() {
    assertRejected(
        "redir /a /b\n(a) {\n" + "import a\n".repeat(6_000) + "}\nimport a", "too large");
  }

  @Test
  void aContinuedCaddyLineMayHaveAComment() throws IOException {
    assertThat(AnyFile.rows("a.test, # old\nb.test {\nredir /a http://t/\n}")).hasSize(2);
  }

  @Test
  void anInvalidCharacterInADtdIsDamage() throws IOException {
    assertRejected(workbook("<!DOCTYPE a [\1]><a/>"), "damaged XML");
  }

  @Test
  void anInvalidFirstByteOfAPartIsDamage() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("xl/workbook.xml"));
      zip.write(0x80);
    }
    assertRejected(bytes.toByteArray(), "damaged XML");
  }

  @Test
  void aZipCommentBeyondTheEndIsDamage() throws IOException {
    byte[] file = workbook("<a/>");
    file[file.length - 2] = 5;
    assertRejected(file, "its ZIP archive is damaged");
  }

  @Test
  void aRangeCoversOnlyTheRowsThatExist() throws IOException {
    String sheet =
        """
        <s><sheetData><row r="%s"><c><v>a</v></c><c><v>http://t/</v></c></row></sheetData>
        <mergeCell ref="A:A"/><mergeCell ref="B:B"/><mergeCell ref="A:B"/></s>
        """;
    assertThat(AnyFile.rows(workbook(sheet.formatted(16_000_000))))
        .containsExactly("line 16000000 a -> http://t/");
    assertRejected(workbook(sheet.formatted(Integer.MAX_VALUE)), "a row has an invalid number");
  }

  private static byte[] workbook(String sheet) throws IOException {
    return new Xlsx().sheet("S").part("xl/worksheets/sheet1.xml", out -> out.write(sheet)).bytes();
  }

  private static void assertRejected(String file, String reason) {
    assertRejected(file.getBytes(UTF_8), reason);
  }

  private static void assertRejected(byte[] file, String reason) {
    assertThatThrownBy(() -> AnyFile.rows(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(reason);
  }
}

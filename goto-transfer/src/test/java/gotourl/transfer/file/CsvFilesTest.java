package gotourl.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.RowText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests importing CSV files from other products, including malformed rows. */
class CsvFilesTest {

  @Test
  void bitly() throws IOException {
    TableOptions american =
        new TableOptions(Map.of(), Optional.of(DateOrder.MDY), TableOptions.Inactive.DISABLE);

    assertThat(rows("bitly.csv", new TextOptions(Optional.empty(), ZoneOffset.UTC, american)))
        .containsExactly(
            "line 2 3abcDEF -> https://example.com/a?x=1&y=2 [domain=bit.ly, title=A page,"
                + " tags=news+spring, visits=42, created=2023-05-06T07:08:09Z]",
            "line 3 spring -> https://example.com/spring [domain=go.example,"
                + " title=Spring, \\\"the\\\" sale, tags=news+spring, created=2023-05-06T07:08:09Z]",
            "line 4 4 -> https://example.com/lines [domain=bit.ly, title=one\\u000atwo, visits=7,"
                + " created=2023-05-06T07:08:09Z]",
            "line 6 5 -> https://example.com/when [domain=bit.ly, title=When, visits=7,"
                + " created=2023-05-06T00:00:00Z]",
            "line 7 6 -> https://example.com/few [domain=bit.ly, title=Few]",
            "line 8 3abcDEF -> https://example.com/again [domain=bit.ly, title=Twice, visits=1,"
                + " created=2023-05-06T07:08:09Z]",
            "line 9 café -> https://example.com/caf%C3%A9 [domain=bit.ly, title=Café, visits=1,"
                + " created=2023-05-06T07:08:09.123Z]",
            "line 10 refused: a quoted cell is not closed before the end of the file; skipped through"
                + " line 11");
  }

  @Test
  void rebrandly() throws IOException {
    assertThat(rows("rebrandly.csv"))
        .containsExactly(
            "line 1 warning: ignored columns: \"id\", \"updatedAt\"",
            "line 2 burn10M -> https://example.com/burn [domain=rebrand.ly, title=The title,"
                + " visits=42, forwardsQuery=true, created=2016-07-13T10:54:12Z]",
            "line 3 own -> https://example.com/own [domain=links.example, title=Semi;colon,"
                + " created=2016-07-13T10:54:12Z]",
            "line 4 warning: code \"no\": importedVisits \"many\" is not a number; the value was ignored",
            "line 4 no -> https://example.com/no [domain=rebrand.ly, title=No,"
                + " created=2016-07-13T10:54:12Z]");
  }

  @Test
  void shortIo() throws IOException {
    assertThat(rows("shortio.tsv"))
        .containsExactly(
            "line 2 one -> https://example.com/one [domain=s.example, title=One,"
                + " tags=python+short io, until=2030-01-02T00:00:00Z, status=301,"
                + " created=2024-02-01T12:00:00Z]",
            "line 3 two -> https://example.com/two [domain=s.example, title=Tab\\u0009here,"
                + " created=2024-02-01T12:00:00Z]",
            "line 4 refused: code \"three\": password is set, but password-protected links cannot be imported from this file",
            "line 5 warning: code \"four\": redirectStatus \"200\" must be 301, 302, 303, 307 or 308; the value was ignored",
            "line 5 four -> https://example.com/four [domain=s.example]");
  }

  @Test
  void readsAShlinkWebClientExport() throws IOException {
    assertThat(rows("shlink-web.csv"))
        .containsExactly(
            "line 2 abc -> https://example.com/ [domain=s.test, title=Example, tags=one+two words,"
                + " visits=12, forwardsQuery=true, created=2024-02-01T11:00:00Z]",
            "line 3 a/b/c -> https://example.com/deep [domain=s.test, forwardsQuery=true, created=2024-02-01T11:00:00Z]",
            "line 4 add -> https://example.com/reserved [domain=s.test, visits=3,"
                + " forwardsQuery=true, created=2024-02-01T11:00:00Z]",
            "line 5 "
                + "x".repeat(255)
                + " -> https://example.com/long [domain=s.test, forwardsQuery=true, created=2024-02-01T11:00:00Z]");
  }

  @Test
  void readsAShlinkList() throws IOException {
    assertThat(rows("shlink-list.csv"))
        .containsExactly(
            "line 2 abc -> https://example.com/ [title=Example, tags=one+two, visits=12,"
                + " created=2024-02-01T12:00:00Z]",
            "line 3 other -> https://example.com/o [domain=o.test, created=2024-02-01T12:00:00Z]");
  }

  @Test
  void readsAYourlsPluginExport() throws IOException {
    assertThat(rows("yourls-plugin.csv"))
        .containsExactly(
            "line 2 abc -> https://example.com/ [visits=12]",
            "line 3 add -> https://example.com/a,b",
            "line 4 refused: source \"//\": the rule is for the home page or the whole site, so it"
                + " has no short code; set the domain's baseUrlRedirect or unknownRedirect instead");
  }

  @Test
  void readsAYourlsTableWithoutAHeader() throws IOException {
    assertThat(rows("yourls-table.csv"))
        .containsExactly(
            "line 1 abc -> https://example.com/ [title=It\\\"s a title, visits=12,"
                + " created=2024-02-01T12:00:00Z]",
            "line 2 ozh -> https://ozh.example/ [created=2024-02-01T12:00:00Z]",
            "line 3 refused: a quoted cell is not closed before the end of the file");
  }

  @Test
  void chhoto() throws IOException {
    assertThat(rows("chhoto.csv"))
        .containsExactly(
            "line 2 abc -> https://example.com/ [visits=12]",
            "line 3 soon -> https://example.com/soon [note=until 2030, visits=3,"
                + " until=2030-01-01T00:00:00Z]");
  }

  @Test
  void readsAHandwrittenSpreadsheet() throws IOException {
    assertThat(rows("spreadsheet.csv"))
        .containsExactly(
            "line 3 spring -> https://example.com/spring [note=for \\\"us\\\", and others,"
                + " since=2024-02-01T00:00:00Z, max=100]",
            "line 4 off -> https://example.com/off [enabled=false]",
            "line 5 refused: code \"late\": maxVisits \"0\" must be at least 1; to ignore this column, pass -columns \"ignore=Max Clicks\"",
            "line 6 '=x -> https://example.com/guarded [note= as it stands ]");
  }

  @Test
  void readsExcelUnicodeText() throws IOException {
    assertThat(rows("unicode.txt"))
        .containsExactly("line 2 abc -> https://example.com/ [title=Grüße 😀]");
  }

  @Test
  void readsWindows1252WithTheCharsetOption() throws IOException {
    assertThat(
            rows(
                "latin1.csv",
                new TextOptions(Optional.of(Charset.forName("windows-1252")), ZoneOffset.UTC)))
        .containsExactly(
            "line 2 abc -> https://example.com/ [title=Grüße]",
            "line 3 plain -> https://example.com/p [title=Plain]");
  }

  @Test
  void ipAddressesAreNeverReported() throws IOException {
    assertThat(rows("yourls-table.csv").toString()).doesNotContain("192.0.2.7", "2001:db8");
  }

  private static List<String> rows(String file) throws IOException {
    return rows(file, TextOptions.DEFAULT);
  }

  private static List<String> rows(String file, TextOptions options) throws IOException {
    try (InputStream in =
        Files.newInputStream(Path.of("goto-transfer/src/test/resources/import/csv", file))) {
      return RowText.of(SourceFile.of(in).source(ImportFormat.CSV, options));
    }
  }
}

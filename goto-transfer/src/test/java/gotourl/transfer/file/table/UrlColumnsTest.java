package gotourl.transfer.file.table;

import static gotourl.transfer.file.ColumnChoiceTest.rows;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Xlsx;
import gotourl.transfer.file.AnyFile;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the values of a table decide which cells are the short URL and the target. */
class UrlColumnsTest {

  private static String read(String file) throws IOException {
    return String.join("\n", rows(file, "")) + "\n";
  }

  @ParameterizedTest
  @ValueSource(strings = {",", ", ", ";", "|", "\t"})
  void linesThatSplitAlikeAreColumns(String separator) throws IOException {
    String url = "https://example.org/lunch?week=2";
    assertThat(read("https://go.test/menu" + separator + url)).contains("menu -> " + url);
    assertThat(read(url + separator + "https://bit.ly/menu"))
        .contains("menu -> " + url, "the column \"1\"");
    assertThat(read(url + separator + "Our menu"))
        .contains(TargetCode.of(url) + " -> ", "Our menu");
    assertThat(read("Our menu" + separator + url))
        .contains(TargetCode.of(url) + " -> ", "Our menu");
  }

  @Test
  void anUnknownLayoutIsNotAPlainList() throws IOException {
    assertThat(read("https://go.test/a,https://t.test/,Title,7\n")).contains("not recognised");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@52.5,13.4,15z",
        "Washington,_D.C.",
        "?a=1,2&b=3",
        "a b,c d",
        "?u=http://a/,http://b/"
      })
  void aCommaInsideAUrlSplitsNothing(String path) throws IOException {
    assertThat(read("http://t/" + path + "\n")).contains("-> http://t/" + path + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Anything", "Final URL", "Tracking link", "Custom URL"})
  void aTaggedUrlIsTheTargetUnlessTheUserChooses(String name) throws IOException {
    String file =
        name
            + """
            ,Code,Destination
            http://t/?utm_id=1#top,a,http://t#top
            http://t/?id=2&utm_id=1,b,http://t/?id=2
            ,c,http://t/c
            """;
    assertThat(read(file))
        .contains("a -> http://t/?utm_id=1#top", "b -> http://t/?id=2&utm_id=1", "c -> http://t/c")
        .containsOnlyOnce("column \"" + name);
    assertThat(rows(file, "url=Destination")).noneMatch(row -> row.contains("utm_id=1"));
    assertThat(rows(file, "ignore=1")).noneMatch(row -> row.contains("utm_id=1"));
  }

  @Test
  void aTargetForSomeVisitorsIsNotTheTaggedUrl() throws IOException {
    assertThat(read("code,url,ios\na,http://t/,http://t/?utm_medium=app\n"))
        .doesNotContain("utm_medium=app")
        .contains("a -> http://t/");
  }

  @Test
  void aTaggedUrlCanComeLateOrBeAHyperlink() throws IOException {
    assertThat(
            read("code,url,x\n" + "a,http://t/,\n".repeat(30) + "b,http://t/,http://t/?utm_id=1\n"))
        .contains("b -> http://t/?utm_id=1");
    Object[] names = {"code", "url", "x"};
    Object[] cells = {"a", "http://t/", new Xlsx.Linked("Open", "http://t/?utm_id=1")};
    assertThat(AnyFile.rows(new Xlsx().sheet("Links", names, cells).bytes()))
        .contains("line 2 a -> http://t/?utm_id=1")
        .noneMatch(row -> row.contains("ignored columns"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n/a", "TBD", "-", "#N/A", "pending", "tba", "t.b.d.", "N.A.", "TODO", "?", "not yet"
      })
  void aPlaceholderAmongShortUrlsIsAnEmptyCell(String cell) throws IOException {
    String file = "url,Short URL\nhttp://t/,http://s.test/x\nhttp://t/,go/y\nhttp://u/,";
    assertThat(rows(file + cell + "\n", "")).containsAll(rows(file + "\n", ""));
    assertThat(read(file + cell + "\n")).contains("y -> http://t/", '"' + cell + '"');
  }

  @Test
  void aBareCodeAmongShortUrlsIsImportedWithAWarning() throws IOException {
    assertThat(read("url,Short URL\nhttp://t/,http://s.test/x\nhttp://u/,wifi\n"))
        .contains("wifi -> http://u/", "\"wifi\" is not a URL, so it is read as a short code");
    assertThat(
            read("url,Bitlink,Custom link\nhttp://t/,bit.ly/1,bit.ly/x\nhttp://u/,bit.ly/2,wifi\n"))
        .contains("wifi -> http://u/");
  }

  @Test
  void aRemarkAmongShortUrlsDoesNotReplaceTheCodeOfItsRow() throws IOException {
    assertThat(read("code,url,Short URL\nx,http://t/,http://s.test/x\ny,http://u/,missing\n"))
        .contains("y -> http://u/");
    assertThat(
            read("url,Bitlink,Custom link\nhttp://t/,bit.ly/1,bit.ly/x\nhttp://u/,bit.ly/2,no\n"))
        .contains("2 -> http://u/");
  }

  @Test
  void aStartDateThatIsStillOpenIsRefused() throws IOException {
    assertThat(read("code,url,Start date\na,http://t/,TBD\n"))
        .contains("refused")
        .doesNotContain("->");
  }

  @Test
  void aColumnOfBareCodesHasNoPlaceholders() throws IOException {
    assertThat(read("url,Short URL\nhttp://t/,pending\n")).contains("pending -> http://t/");
  }
}

package gotourl.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests small files that could take minutes to read, or overflow the stack. */
class RepetitiveFilesTest {
  private static final String URL = "https://t.test/";

  static List<Named<String>> files() {
    return List.of(
        Named.of("labels of a host", "code,url\n" + "a.".repeat(20_000) + "/b," + URL),
        Named.of("digits", "code,url,hits\na," + URL + "," + "1".repeat(250_000) + "x"),
        Named.of("parentheses in a header", "code,url," + "(1".repeat(5_000) + "\na," + URL),
        Named.of("slashes in a code", "code,url\na" + "/".repeat(250_000) + " b," + URL),
        Named.of(
            "dots in a short URL", "shortUrl,url\n\"" + ".".repeat(250_000) + "/%s\nb\"," + URL),
        Named.of("spaces before a table", " ".repeat(32_000) + "a,b;c|d\te\n"),
        Named.of("tables of SQLite", "SQLite format 3\0" + "CREATE TABLE a(".repeat(70_000)),
        Named.of("braces in a template", "code,url\na," + URL + "{{.Path}}" + "{".repeat(250_000)),
        Named.of("continued lines", "redir /a /b\n" + "a,\n".repeat(20_000) + "b\n"),
        Named.of("lines in quotes", "redir /a /b\nrespond `" + "a\n".repeat(30_000) + "`\n"),
        Named.of("dots in a site", "redir /a /b\n" + ".".repeat(60_000) + "\u2028a\n"));
  }

  @ParameterizedTest
  @MethodSource("files")
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void isReadQuickly(String file) throws IOException {
    assertThat(AnyFile.rows(file)).isNotEmpty();
  }
}

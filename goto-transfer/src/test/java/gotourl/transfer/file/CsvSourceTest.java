package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.file.LookaheadBuffer.WindowStream;
import gotourl.transfer.file.table.HeaderFinder;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.RowText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CsvSourceTest {

  private static final String NO_LINKS =
      "line 1 warning: no row has both a readable code and a readable destination";

  @Test
  void eachRowBecomesALinkWithItsStartingLine() throws IOException {
    assertThat(rows("code,url\na,http://x/\n\nb,http://y/\r\nc,http://z/\rd,http://w/"))
        .containsExactly(
            "line 2 a -> http://x/",
            "line 4 b -> http://y/",
            "line 5 c -> http://z/",
            "line 6 d -> http://w/");
  }

  @Test
  void theSeparatorIsDetectedFromTheHeader() throws IOException {
    for (String separator : List.of(",", ";", "\t")) {
      assertThat(rows("code#url#title\na#http://x/#t\n".replace("#", separator)))
          .as(separator)
          .containsExactly("line 2 a -> http://x/ [title=t]");
    }
    assertThat(rows("code;url;\"a,b,c,d\"\na;http://x/;1\n"))
        .containsExactly("line 1 warning: ignored columns: \"a,b,c,d\"", "line 2 a -> http://x/");
  }

  @Test
  void strayQuotesInTabSeparatedFilesAreLiteral() throws IOException {
    assertThat(
            rows(
                """
                code\ttitle\turl
                a\t"Word" of mouth\thttp://a/
                b\t"open\thttp://b/
                c\tC\thttp://c/
                d\tend"\thttp://d/
                e\t"two
                lines, ""quoted""\"\thttp://e/
                f\tF\t"http://f/"
                """))
        .containsExactly(
            "line 2 a -> http://a/ [title=\\\"Word\\\" of mouth]",
            "line 3 b -> http://b/ [title=\\\"open]",
            "line 4 c -> http://c/ [title=C]",
            "line 5 d -> http://d/ [title=end\\\"]",
            "line 6 e -> http://e/ [title=two\\u000alines, \\\"quoted\\\"]",
            "line 8 f -> http://f/ [title=F]");
  }

  @Test
  void excelsSepLineMayPrecedeTheHeader() throws IOException {
    assertThat(rows("sep=;\ncode;url\na;http://x/\n")).containsExactly("line 3 a -> http://x/");
  }

  @Test
  void quotedCellsMayContainSeparatorsLineBreaksAndDoubledQuotes() throws IOException {
    assertThat(
            rows("code,url,note\na,http://x/,\"1,\"\"2\"\"\r\n3\"\nb,http://y/,a \"word\" in it"))
        .containsExactly(
            "line 2 a -> http://x/ [note=1,\\\"2\\\"\\u000d\\u000a3]",
            "line 4 b -> http://y/ [note=a \\\"word\\\" in it]");
  }

  @Test
  void columnNamesIgnoreCaseSpacesAndDashes() throws IOException {
    assertThat(rows("Short Code,LONG_URL,Valid-Until\na,http://x/,2030-01-01 00:00\n"))
        .containsExactly("line 2 a -> http://x/ [until=2030-01-01T00:00:00Z]");
  }

  @Test
  void unknownColumnsAreReportedOnce() throws IOException {
    assertThat(rows("id,code,colour,url\n7,a,red,http://x/\n8,b,blue,http://y/\n"))
        .containsExactly(
            "line 1 warning: ignored columns: \"id\", \"colour\"",
            "line 2 a -> http://x/",
            "line 3 b -> http://y/");
  }

  @Test
  void gotoSpecificColumnsAreIgnoredInOtherFiles() throws IOException {
    assertThat(rows("code,url,rules,version,visitsCounted\na,http://x/,some,2.1,?\n"))
        .containsExactly(
            "line 1 warning: ignored columns: \"rules\", \"version\", \"visitsCounted\"",
            "line 2 a -> http://x/");
  }

  @Test
  void theMoreSpecificOfTwoColumnsForAFieldWins() throws IOException {
    assertThat(rows("url,slug,longUrl,shortCode\nno,no,http://x/,a\n"))
        .containsExactly(
            "line 1 warning: ignored columns: \"url\", \"slug\"", "line 2 a -> http://x/");
  }

  @Test
  void apiFieldNamesAreAcceptedAsColumnNames() throws IOException {
    assertThat(
            rows(
                "shortCode,longUrl,domain,title,note,tags,enabled,validSince,validUntil,forwardQuery,"
                    + "redirectStatus,cacheSeconds,crawlable,maxVisits,createdAt,visits\n"
                    + "a,http://x/,d.example,T,N,\"p,q\",false,2024-01-01,2025-01-01 00:00,true,301,60,true,5,"
                    + "2023-01-01,9\n"))
        .containsExactly(
            "line 2 a -> http://x/ [domain=d.example, title=T, note=N, tags=p+q, visits=9,"
                + " enabled=false, since=2024-01-01T00:00:00Z, until=2025-01-01T00:00:00Z,"
                + " forwardsQuery=true, status=301, cache=60, crawlable=true, max=5,"
                + " created=2023-01-01T00:00:00Z, charged=5]");
  }

  @Test
  void codeAndDomainAreDerivedFromAShortUrl() throws IOException {
    assertThat(
            rows(
                """
                short url,url
                https://s.example/a,http://x/
                s.example/b/c/,http://x/
                http://s.example:8080/%C3%BC+%2B?x=1#y,http://x/
                d,http://x/
                https://s.example,http://x/
                s.example/100%,http://x/
                """))
        .containsExactly(
            "line 2 a -> http://x/ [domain=s.example]",
            "line 3 b/c -> http://x/ [domain=s.example]",
            "line 4 warning: code \"ü++\": ignored the query \"?x=1#y\" of the short URL",
            "line 4 ü++ -> http://x/ [domain=s.example]",
            "line 5 warning: code \"d\": \"d\" is not a URL, so it is read as a short code",
            "line 5 d -> http://x/",
            "line 6 / -> http://x/ [domain=s.example]",
            "line 7 100% -> http://x/ [domain=s.example]");
  }

  @Test
  void anExportWithoutItsDomainColumnHasTheDomainOfItsShortUrl() throws IOException {
    assertThat(rows("shortUrl,longUrl,enabled,state\nhttps://s.example/a,http://x/,true,active\n"))
        .containsExactly("line 2 a -> http://x/ [domain=s.example]");
  }

  @Test
  void theShortUrlWinsOverAConflictingCode() throws IOException {
    assertThat(
            rows(
                """
                short url,url,domain,code
                https://s.example/a,http://x/,d.example,a
                https://s.example/0012,http://x/,,12
                https://s.example/go/b,http://x/,,b
                ,http://x/,,c
                """))
        .containsExactly(
            "line 2 a -> http://x/ [domain=d.example]",
            "line 3 warning: code \"0012\": used the code from the short URL instead of \"12\"",
            "line 3 0012 -> http://x/ [domain=s.example]",
            "line 4 b -> http://x/ [domain=s.example]",
            "line 5 c -> http://x/");
  }

  @Test
  void tagsAreSeparatedByCommasPipesOrSemicolons() throws IOException {
    assertThat(rows("code,url,tags\na,u,\"p, q ,,r\"\nb,u,p|q r\nc,u,p;q\n"))
        .containsExactly(
            "line 2 a -> u [tags=p+q+r]", "line 3 b -> u [tags=p+q r]", "line 4 c -> u [tags=p+q]");
  }

  @Test
  void aTimeWithoutAZoneUsesTheGivenZone() throws IOException {
    TextOptions tokyo = new TextOptions(Optional.empty(), ZoneId.of("Asia/Tokyo"));

    assertThat(rows("code,url,created\na,u,2024-01-01 09:00:00\n".getBytes(UTF_8), tokyo))
        .containsExactly("line 2 a -> u [created=2024-01-01T00:00:00Z]");
  }

  @Test
  void anInvalidNonessentialCellIsIgnoredAndReported() throws IOException {
    assertThat(
            rows(
                """
                code,url,created,clicks,redirect type
                a,u,soon,,
                b,u,,many,
                c,u,,-1,
                d,u,,,cloak
                e,u,,99999999999999999999,305
                """))
        .containsExactly(
            "line 2 warning: code \"a\": createdAt \"soon\" is not a valid timestamp (expected a format such as 2026-01-31T12:00:00Z); the value was ignored",
            "line 2 a -> u",
            "line 3 warning: code \"b\": importedVisits \"many\" is not a number; the value was ignored",
            "line 3 b -> u",
            "line 4 warning: code \"c\": importedVisits \"-1\" is not a number; the value was ignored",
            "line 4 c -> u",
            "line 5 warning: code \"d\": redirectStatus \"cloak\" is not a number; the value was ignored",
            "line 5 d -> u",
            "line 6 warning: code \"e\": redirectStatus \"305\" must be 301, 302, 303, 307 or 308; the value was ignored",
            "line 6 warning: code \"e\": importedVisits \"99999999999999999999\" is not a number; the value was ignored",
            "line 6 e -> u");
  }

  @Test
  void anInvalidCellThatRestrictsAccessRejectsTheRow() throws IOException {
    assertThat(
            rows(
                """
                code,url,valid until,max clicks,active,valid from
                a,u,soon,,,
                b,u,,0,,
                c,u,,,perhaps,
                d,u,,,,soon
                """))
        .containsExactly(
            "line 2 refused: code \"a\": validUntil \"soon\" is not a valid timestamp (expected a format such as 2026-01-31T12:00:00Z); to ignore this column, pass -columns \"ignore=valid until\"",
            "line 3 refused: code \"b\": maxVisits \"0\" must be at least 1; to ignore this column, pass -columns \"ignore=max clicks\"",
            "line 4 refused: code \"c\": enabled \"perhaps\" must be true or false; to ignore this column, pass -columns \"ignore=active\"",
            "line 5 refused: code \"d\": validSince \"soon\" is not a valid timestamp (expected a format such as 2026-01-31T12:00:00Z); to ignore this column, pass -columns \"ignore=valid from\"");
  }

  @Test
  void commonNullPlaceholdersAreReadAsEmpty() throws IOException {
    for (String nothing :
        List.of("", " ", "-", "–", "N/A", "Never", "NULL", "\\N", "none", "NaN")) {
      assertThat(
              rows(
                  "code,url,expires,max clicks,password,clicks,created,enabled\na,u,#,#,#,#,#,#\n"
                      .replace("#", nothing)))
          .as(nothing)
          .containsExactly("line 2 a -> u");
    }
  }

  @Test
  void aLinkWithAPasswordIsRefusedAndThePasswordIsNotRepeated() throws IOException {
    assertThat(rows("code,url,password,has password\na,u,hunter2,\nb,u,,true\nc,u,,false\nd,u,,\n"))
        .containsExactly(
            "line 2 refused: code \"a\": password is set, but password-protected links cannot be imported from this file",
            "line 3 refused: code \"b\": hasPassword is true, but the file does not contain the link's password",
            "line 4 c -> u",
            "line 5 d -> u");
  }

  @Test
  void cellsThatAreMissingAtTheEndOfARowAreEmpty() throws IOException {
    assertThat(rows("code,url,title\na,u\nc,u,t,,\nd\n,,\n\" \",,\ne,u,t"))
        .containsExactly(
            "line 2 a -> u", "line 3 c -> u [title=t]", "line 4 d -> ", "line 7 e -> u [title=t]");
  }

  @Test
  void aPossiblyTruncatedFileGetsAWarning() throws IOException {
    assertThat(rows("code,url,title\na,http://a/,t\nb,http://exam"))
        .containsExactly(
            "line 2 a -> http://a/ [title=t]",
            "line 3 b -> http://exam",
            "line 3 warning: the file ends in the middle of this row; if it was truncated, links are missing");
    assertThat(rows("code,url\na,http://a/")).containsExactly("line 2 a -> http://a/");
  }

  @Test
  void aRowWithMoreCellsThanTheHeaderIsRefused() throws IOException {
    assertThat(rows("code,url,title\nb,u,t,x\n"))
        .containsExactly("line 2 refused: 4 cells in this row, but the header has 3", NO_LINKS);
  }

  @Test
  void textAfterAClosingQuoteRejectsOnlyThatRow() throws IOException {
    assertThat(rows("code,url,title\na,u,\"t\"x\nb,u,\"t\"\n"))
        .containsExactly(
            "line 2 refused: unexpected text after the closing quote of a cell",
            "line 3 b -> u [title=t]");
  }

  @Test
  void anUnclosedQuoteMakesTheRestOfTheFileOneRow() throws IOException {
    assertThat(rows("code,url,title\na,u,t\nb,u,\"torn\nc,u,t\nd,u,t\n"))
        .containsExactly(
            "line 2 a -> u [title=t]",
            "line 3 refused: a quoted cell is not closed before the end of the file; skipped through"
                + " line 5");
    assertThat(rows("code,url,title\nb,u,\"torn"))
        .containsExactly(
            "line 2 refused: a quoted cell is not closed before the end of the file", NO_LINKS);
  }

  @Test
  void anOversizedRowIsSkipped() throws IOException {
    String longCell = "n".repeat(CellSplitter.MAX_ROW_CHARS - "a,u,".length());

    assertThat(
            rows(
                ("code,url,note\na,u,%s\nb,u,%sn\nc,u,\""
                            + "n\n".repeat(CellSplitter.MAX_ROW_CHARS))
                        .formatted(longCell, longCell)
                    + "\"\nd,u,t\n"))
        .satisfiesExactly(
            row -> assertThat(row).startsWith("line 2 a -> u [note=nnn"),
            row ->
                assertThat(row)
                    .isEqualTo("line 3 refused: the row is longer than 262144 characters"),
            row ->
                assertThat(row)
                    .isEqualTo(
                        "line 4 refused: the row is longer than 262144 characters; skipped through line"
                            + " 262148"),
            row -> assertThat(row).isEqualTo("line 262149 d -> u [note=t]"));
  }

  @Test
  void aRowIsBufferedOnlyUpToTheLimit() throws IOException {
    String file = "\"" + "n\n".repeat(2 * CellSplitter.MAX_ROW_CHARS) + "\"";
    CsvTable rows =
        new CsvTable(new TextReader(new ByteArrayInputStream(file.getBytes(UTF_8))), ',');

    assertThat(String.join("", requireNonNull(rows.next()).cells()))
        .hasSizeLessThanOrEqualTo(CellSplitter.MAX_ROW_CHARS);
  }

  @Test
  void aFileWithoutAUsableHeaderIsReported() throws IOException {
    assertThat(rows("name,age\nx,1\ny,2\n"))
        .containsExactly(
            "line 1 refused: no column found for the code (or short URL) and the destination; line 1"
                + " has \"name\", \"age\"");
    assertThat(rows("code,url,\"torn\na,u,t\n"))
        .containsExactly(
            "line 1 refused: a quoted cell is not closed before the end of the file; skipped through"
                + " line 2");
    assertThat(rows("")).isEmpty();
  }

  @Test
  void aCsvIsRecognizedByItsHeader() throws IOException {
    assertThat(begins("Code;Destination\n")).isTrue();
    assertThat(begins("sep=,\nshort link,url")).isTrue();
    assertThat(begins("\"abc\",\"https://x/\",NULL,\"2024-02-01 12:00:00\",\"::1\",\"0\""))
        .isTrue();
    for (String other :
        List.of(
            "",
            "\n",
            "code\nabc\n",
            "url,title\nhttp://x/,t\n",
            "code,title\na,t\n",
            "{\"Key\":\"a\",\"URL\":\"u\"}\n",
            "-- MySQL dump\nINSERT INTO `yourls_url` VALUES ('code','url');\n",
            "a".repeat(100_000),
            "code," + "x,".repeat(HeaderFinder.MAX_CELLS) + "url\n",
            "\u0000\u0001\u0002")) {
      assertThat(begins(other)).as(other.length() > 60 ? other.substring(0, 60) : other).isFalse();
    }
  }

  @Test
  void aGotoExportIsRecognizedByItsHeader() throws IOException {
    String ours = "visitsCounted;hasPassword;longUrl;mine;shortCode\n";

    assertThat(isOurs(ours)).isTrue();
    assertThat(isOurs(ours.replace("longUrl", "url"))).isFalse();
    assertThat(isOurs("ShortUrl,LongUrl,Former Codes\n")).isTrue();
    assertThat(isOurs("shortUrl,longUrl,version,changedAt\n")).isFalse();
    assertThat(isOurs("code,url\n")).isFalse();
  }

  @Test
  void aLookaheadBufferIsReadToTheEndAsAStream() throws IOException {
    String file = "code,url,note\n" + "a,u,\"long\n\"\n".repeat(20_000);
    LookaheadBuffer window =
        new LookaheadBuffer(
            new ByteArrayInputStream(file.getBytes(UTF_8)), CsvSource.LOOKAHEAD_BYTES);

    assertThat(CsvSource.beginsAt(window, TextOptions.DEFAULT)).isTrue();
    assertThat(RowText.rows(new CsvSource(new WindowStream(window), TextOptions.DEFAULT)))
        .hasSize(20_000)
        .last()
        .isInstanceOfSatisfying(
            Row.Read.class,
            row -> {
              assertThat(row.position()).hasToString("line 40000");
              assertThat(row.link().note()).isEqualTo("long\n");
            });
  }

  private static boolean isOurs(String text) throws IOException {
    try (LookaheadBuffer window =
        new LookaheadBuffer(
            new ByteArrayInputStream(text.getBytes(UTF_8)), CsvSource.LOOKAHEAD_BYTES)) {
      return CsvSource.isOursAt(window, TextOptions.DEFAULT);
    }
  }

  private static boolean begins(String text) throws IOException {
    try (LookaheadBuffer window =
        new LookaheadBuffer(
            new ByteArrayInputStream(text.getBytes(UTF_8)), CsvSource.LOOKAHEAD_BYTES)) {
      boolean begins = CsvSource.beginsAt(window, TextOptions.DEFAULT);
      assertThat(window.offset()).isZero();
      return begins;
    }
  }

  private static List<String> rows(String text) throws IOException {
    return rows(text.getBytes(UTF_8), TextOptions.DEFAULT);
  }

  private static List<String> rows(byte[] file, TextOptions options) throws IOException {
    return RowText.of(new CsvSource(new ByteArrayInputStream(file), options));
  }
}

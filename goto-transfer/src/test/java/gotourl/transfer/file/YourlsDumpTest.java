package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.InvalidTextException;
import gotourl.transfer.model.RowText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class YourlsDumpTest {

  private static final String ROW = "'2024-02-01 12:00:00','192.0.2.7',0)";

  @Test
  void readsAMysqldumpDump() throws IOException {
    assertThat(file("mysqldump.sql"))
        .containsExactly(
            "line 36 abc -> https://example.com/?a=1&b=2 [title=It's \\\"a\\\" title, visits=12,"
                + " created=2024-02-01T10:00:00Z]",
            "line 36 lines -> https://example.com/lines [title=one\\u000atwo\\\\three,"
                + " created=2024-02-01T10:00:00Z]",
            "line 36 none -> https://example.com/none",
            "line 36 hex -> https://example.com/hex [visits=1, created=2024-02-01T10:00:00Z]");
  }

  @Test
  void readsAPhpMyAdminDump() throws IOException {
    assertThat(file("phpmyadmin.sql"))
        .containsExactly(
            "line 19 yourls -> https://yourls.org/ [title=YOURLS: Your Own URL Shortener, visits=5,"
                + " created=2024-02-01T12:00:00Z]",
            "line 20 add -> https://example.com/reserved [title=It's doubled,"
                + " created=2024-02-01T12:00:00Z]",
            "line 21 yourls -> https://example.com/again [created=2024-02-01T12:00:00Z]",
            "line 23 order -> https://example.com/order [visits=7]");
  }

  @Test
  void readsADamagedMariadbDump() throws IOException {
    assertThat(file("mariadb-damaged.sql"))
        .containsExactly(
            "line 12 refused: code \"a\": the row contains bytes that are not valid UTF-8; "
                + InvalidTextException.NAME_CHARSET,
            "line 13 refused: code \"b\": expected a comma or the end of the row",
            "line 14 c -> https://example.com/c [title=C, visits=3, created=2024-02-01T12:00:00Z]",
            "line 15 d -> https://example.com/d [title=D, visits=4, created=2024-02-01T00:00:00Z]",
            "line 16 refused: code \"e\": 4 values in this row, but the table has 5 columns",
            "line 17 warning: code \"f\": \"-6\" is not a number; the value was ignored",
            "line 17 f -> https://example.com/f [title=F, created=2024-02-01T12:00:00Z]",
            "line 18 g -> https://example.com/g [title=G, visits=7, created=2024-02-01T12:00:00Z]",
            "line 19 refused: unexpected text between two rows",
            "line 20 i -> https://example.com/i [title=I, visits=9, created=2024-02-01T12:00:00Z]",
            "line 22 j -> https://example.com/j [title=J, visits=10, created=2024-02-01T12:00:00Z]",
            "line 23 refused: code \"k\": the dump ends in the middle of a statement");
  }

  @Test
  void aStrayLineDoesNotHideTheStatementAfterIt() throws IOException {
    assertThat(
            rows(
                """
                SET NAMES utf8;
                Warning: Using a password on the command line interface can be insecure.
                CREATE TABLE x_url (url text, keyword varchar(9));
                \\connect links
                INSERT INTO x_url VALUES ('u','a');
                GRANT INSERT ON x_url TO app;
                """))
        .containsExactly("line 5 a -> u");
  }

  @Test
  void ipAddressesAreNeverReported() throws IOException {
    assertThat(file("mysqldump.sql").toString() + file("phpmyadmin.sql"))
        .doesNotContain("192.0.2.7", "2001:db8");
  }

  @Test
  void columnOrderComesFromTheStatementTheTableOrTheDefault() throws IOException {
    assertThat(
            rows(
                "CREATE TABLE x_url (url text, `clicks` int, \"keyword\" varchar(9), PRIMARY KEY (keyword));\n"
                    + "INSERT INTO x_url VALUES ('u',3,'a');\n"
                    + "INSERT INTO x_url (keyword,url) VALUES ('b','v');\n"
                    + "REPLACE INTO `db`.`yourls_url` VALUES ('c','w','t',"
                    + ROW
                    + ";"))
        .containsExactly(
            "line 2 a -> u [visits=3]",
            "line 3 b -> v",
            "line 4 c -> w [title=t, created=2024-02-01T12:00:00Z]");
  }

  @Test
  void otherTablesAreSkipped() throws IOException {
    assertThat(
            rows(
                """
                CREATE TABLE shop_url (id int, url text);
                INSERT INTO shop_url VALUES (1,'x');
                INSERT INTO yourls_log VALUES (1,'; INSERT INTO yourls_url VALUES');
                INSERT INTO yourls_url (keyword,url) VALUES ('a','u');
                """))
        .containsExactly("line 4 a -> u");
  }

  @Test
  void decodesMysqlEscapes() throws IOException {
    assertThat(
            rows(
                "INSERT INTO yourls_url (keyword,url,title) VALUES"
                    + " ('a','\\0\\'\\\"\\b\\n\\r\\t\\Z\\\\\\%\\_\\x','it''s'),"
                    + "(_binary 'b',X'75',_utf8mb4\"t\"\"u\");"))
        .containsExactly(
            "line 1 a -> \0'\"\b\n\r\t\u001A\\\\%\\_x [title=it's]",
            "line 1 b -> u [title=t\\\"u]");
  }

  @Test
  void timesUseTheZoneOfTheDumpOrElseTheGivenZone() throws IOException {
    TextOptions tokyo = new TextOptions(Optional.empty(), ZoneId.of("Asia/Tokyo"));
    String row = "INSERT INTO yourls_url VALUES ('a','u',''," + ROW + ";";

    assertThat(rows(row, tokyo)).containsExactly("line 1 a -> u [created=2024-02-01T03:00:00Z]");
    assertThat(rows("SET time_zone = 'SYSTEM'; " + row, tokyo))
        .containsExactly("line 1 a -> u [created=2024-02-01T03:00:00Z]");
    assertThat(rows("/*!40103 SET TIME_ZONE='+00:00' */; " + row, tokyo))
        .containsExactly("line 1 a -> u [created=2024-02-01T12:00:00Z]");
    assertThat(rows("SET @@session.time_zone = \"Europe/Berlin\"; " + row, tokyo))
        .containsExactly("line 1 a -> u [created=2024-02-01T11:00:00Z]");
  }

  @Test
  void commentsAreSkippedAnywhere() throws IOException {
    assertThat(
            rows(
                "# (\n-- '\n/* ; ' */ INSERT /* x */ INTO yourls_url (keyword, -- '\n url) VALUES"
                    + " (/* ( */'a','u'/*!, */);"))
        .containsExactly(
            // MySQL executes the content of a comment that starts with "/*!". The comma inside it
            // therefore counts, and the row is refused because no value follows the comma.
            "line 4 refused: code \"a\": expected a value");
    assertThat(
            rows(
                "# (\n-- '\n/* ; ' */ INSERT /* x */ INTO yourls_url (keyword, -- '\n url) VALUES"
                    + " (/* ( */'a','u'/*),*/);"))
        .containsExactly("line 4 a -> u");
  }

  @Test
  void aStatementInAnExecutableCommentIsRead() throws IOException {
    assertThat(rows("/*!50000 INSERT INTO yourls_url (keyword,url) VALUES ('a','u') */;"))
        .containsExactly("line 1 a -> u");
  }

  @Test
  void anOversizedValueInASkippedColumnIsHarmless() throws IOException {
    String agent = "x".repeat(SqlTokens.MAX_TEXT_CHARS + 1);

    assertThat(rows("INSERT INTO yourls_url (keyword,agent,url) VALUES ('a','" + agent + "','u');"))
        .containsExactly("line 1 a -> u");
  }

  @Test
  void aSyntaxErrorSkipsTheRestOfItsLine() throws IOException {
    assertThat(
            rows(
                """
                INSERT INTO yourls_url (keyword,url) VALUES ('a','u'),('b','v'x),('c','w');
                INSERT INTO yourls_url (keyword,url) VALUES ('d','x');
                """))
        .containsExactly(
            "line 1 a -> u",
            "line 1 refused: code \"b\": expected a comma or the end of the row",
            "line 2 d -> x");
  }

  @Test
  void multilineDamageReportsTheLastSkippedLine() throws IOException {
    assertThat(
            rows(
                """
                INSERT INTO yourls_url (keyword,url) VALUES
                ('a','u'),
                ('b',,
                ('c','not a row: the line before does not end as one'),
                ('d','w');
                INSERT INTO yourls_url (keyword,url) VALUES ('e','x');
                """))
        .containsExactly(
            "line 2 a -> u",
            "line 3 refused: code \"b\": expected a value; skipped through line 4",
            "line 5 d -> w",
            "line 6 e -> x");
  }

  @Test
  void anOversizedStringRejectsItsRow() throws IOException {
    String url = "u".repeat(SqlTokens.MAX_TEXT_CHARS + 1);

    assertThat(
            rows(
                "INSERT INTO yourls_url (keyword,title,url) VALUES ('a','t','"
                    + url
                    + "'),('b','t','v');"))
        .containsExactly(
            "line 1 refused: code \"a\": a value is longer than 65536 characters",
            "line 1 b -> v [title=t]");
  }

  @Test
  void aTruncatedDumpIsReportedOnce() throws IOException {
    assertThat(rows("INSERT INTO yourls_url (keyword,url) VALUES ('a','u'),"))
        .containsExactly(
            "line 1 a -> u", "line 1 refused: the dump ends in the middle of a statement");
    assertThat(rows("INSERT INTO yourls_url (keyword,url) VALUES ('a','u')\n"))
        .containsExactly(
            "line 1 a -> u", "line 1 refused: the dump ends in the middle of a statement");
    assertThat(rows("INSERT INTO yourls_url (keyword,url) VALUES ('a','u"))
        .containsExactly("line 1 refused: code \"a\": the dump ends in the middle of a statement");
    assertThat(
            rows(
                "CREATE TABLE yourls_url (keyword int, url text);\nINSERT INTO yourls_log VALUES (1,'x"))
        .containsExactly("line 2 refused: the dump ends in the middle of a statement");
  }

  @Test
  void aDumpWithoutLinksIsReported() throws IOException {
    assertThat(rows("CREATE TABLE t (id int);\nINSERT INTO t VALUES (1);\n"))
        .singleElement()
        .asString()
        .startsWith("line 1 refused: the dump has no table with known columns");
    assertThat(rows("CREATE TABLE yourls_url (keyword int, url text);\n")).isEmpty();
  }

  @Test
  void aDumpIsRecognizedByItsFirstStatement() throws IOException {
    for (String dump :
        List.of(
            "-- MySQL dump 10.13\n\n/*!40101 SET NAMES utf8 */;\n",
            "/*M!999999\\- enable the sandbox mode */ \n-- MariaDB dump\n/*!40101 SET x=1 */;",
            "-- phpMyAdmin SQL Dump\nSET SQL_MODE = \"x\";",
            "create table `t` (",
            "DROP TABLE IF EXISTS `yourls_url`;")) {
      assertThat(begins(dump)).as(dump).isTrue();
    }
    for (String other :
        List.of(
            "",
            "-- nothing",
            "{\"Key\":\"a\"}",
            "code,url\n",
            "set,url\na,b\n",
            "insert\0",
            "'x")) {
      assertThat(begins(other)).as(other).isFalse();
    }
  }

  private static boolean begins(String text) throws IOException {
    try (LookaheadBuffer window =
        new LookaheadBuffer(
            new ByteArrayInputStream(text.getBytes(UTF_8)), SqlRows.LOOKAHEAD_BYTES)) {
      boolean begins = SqlRows.beginsAt(window);
      assertThat(window.offset()).isZero();
      return begins;
    }
  }

  private static List<String> file(String name) throws IOException {
    try (InputStream in =
        Files.newInputStream(Path.of("goto-transfer/src/test/resources/import/yourls", name))) {
      return RowText.of(new SqlDump(in, TextOptions.DEFAULT));
    }
  }

  private static List<String> rows(String dump) throws IOException {
    return rows(dump, TextOptions.DEFAULT);
  }

  private static List<String> rows(String dump, TextOptions options) throws IOException {
    return RowText.of(new SqlDump(new ByteArrayInputStream(dump.getBytes(UTF_8)), options));
  }
}

package gotourl.transfer.file.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import gotourl.support.Xlsx;
import gotourl.transfer.file.AnyFile;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that no row is silently dropped when {@code -columns} selects columns by number. */
class NumberedColumnsTest {

  private static List<String> rows(byte[] file, String columns) throws IOException {
    TableOptions table =
        new TableOptions(
            TableOptions.ofMapping(columns).columns(),
            Optional.empty(),
            TableOptions.Inactive.DISABLE);
    return AnyFile.rows(file, new TextOptions(Optional.empty(), ZoneOffset.UTC, table));
  }

  private static List<String> rows(String text) throws IOException {
    return rows(text.getBytes(UTF_8), "code=1,url=2");
  }

  @Test
  void rowsAboveTheFirstGoodOneAreRead() throws IOException {
    assertThat(rows("a,/inside\nb,mailto:b@example.org\nc,https://example.org/c"))
        .containsExactly(
            "line 1 a -> /inside",
            "line 2 b -> mailto:b@example.org",
            "line 3 c -> https://example.org/c");
    assertThat(rows("a;/inside\n".repeat(100) + "c;https://example.org/c,d\n"))
        .hasSize(101)
        .endsWith("line 101 c -> https://example.org/c,d");
  }

  @Test
  void rowsWithoutTheColumnAreRefusedWithTheReason() throws IOException {
    String advice = "; separate cells with exactly one comma, semicolon, tab or |";

    assertThat(rows("RewriteEngine On\n/a\t\thttps://a.test/\n/bbbb\thttps://b.test/\n"))
        .containsExactly(
            "line 1 refused: the row has no URL in column 2" + advice,
            "line 2 refused: the row has no URL in column 2" + advice,
            "line 3 bbbb -> https://b.test/");
    assertThat(rows("/a    https://a.test/\n/bbbb https://b.test/\n"))
        .hasSize(2)
        .allMatch(row -> row.endsWith(advice));
  }

  @Test
  void aTinyFileIsNotMistakenForATruncatedGobFile() throws IOException {
    for (String text : List.of("2", "a", "é")) {
      assertThat(rows(text)).as(text).noneMatch(row -> row.contains("gob"));
    }
    assertThat(rows("2"))
        .singleElement()
        .asString()
        .startsWith("line 1 refused: the row has no URL");
  }

  @Test
  void aCellThatLooksLikeTheNumberDoesNotMoveTheColumn() throws IOException {
    assertThat(rows("2,https://a.test/\n1,https://b.test/\n"))
        .containsExactly("line 1 2 -> https://a.test/", "line 2 1 -> https://b.test/");
  }

  @Test
  void aKnownHeaderMapsTheOtherColumnsAndRowsAboveItAreReported() throws IOException {
    assertThat(rows("Links\nWord,URL,Title\na,/inside,A\nb,https://b.test/,B\n"))
        .containsExactly(
            "line 1 warning: the row \"Links\" was skipped because it is above the header at line"
                + " 2",
            "line 3 a -> /inside [title=A]",
            "line 4 b -> https://b.test/ [title=B]");
  }

  @Test
  void aHeaderMapsTheOtherColumnsRegardlessOfTheTargetColumnName() throws IOException {
    for (String name : List.of("Ziel/URL", "Ziel: URL", "Ziel (https://…)", "2. Ziel", "*", "")) {
      List<String> rows = rows("Kurz," + name + ",Expires\na,https://a.test/,2020-01-01 12:00\n");

      assertThat(rows).as(name).hasSize(2);
      assertThat(rows.getFirst()).contains("line 1 warning", "it looks like a header");
      assertThat(rows.getLast()).contains("line 2 a -> https://a.test/", "2020-01-01");
    }
  }

  @Test
  void aLinkWhoseTitleIsTheNameOfAColumnIsNotTheHeader() throws IOException {
    assertThat(rows("a,/inside,Notes\nb,tel:1,Title\nc,https://c.test/,C\n"))
        .containsExactly("line 1 a -> /inside", "line 2 b -> tel:1", "line 3 c -> https://c.test/");
  }

  @Test
  void aRowThatLooksLikeAHeaderIsReported() throws IOException {
    assertThat(rows("key,expired\nb,https://b.test/\n"))
        .containsExactly(
            "line 1 warning: the row \"key\" was skipped because it looks like a header",
            "line 2 b -> https://b.test/");
  }

  @Test
  void aRowWithAHyperlinkIsNeverTheHeader() throws IOException {
    Object[] row = {"a", new Xlsx.Linked("Website", "/inside")};

    assertThat(rows(new Xlsx().sheet("Links", row).bytes(), "code=1,url=2"))
        .singleElement()
        .asString()
        .contains("line 1 refused", "is not a full URL");
  }

  @Test
  void aLinkAboveAHeaderIsReportedEvenWithoutTheOption() throws IOException {
    assertThat(AnyFile.rows("Our links\na,https://a.test/\nCode,URL\nb,https://b.test/\n"))
        .containsExactly(
            "line 2 warning: the row \"a\" was skipped because it is above the header at line 3",
            "line 4 b -> https://b.test/");
  }

  @Test
  @Tag("slow")
  void everyNonBlankRowIsReadRefusedOrReported() throws IOException {
    Random random = new Random(Seed.next("NumberedColumnsTest"));
    for (int round = 0; round < Seed.rounds(75, 5_000); round++) {
      String separator = pick(random, ",", ";", "\t", "|", " ");
      int goodPercent = 10 * random.nextInt(6);
      List<Object[]> table = new ArrayList<>();
      StringBuilder text = new StringBuilder();
      for (int i = random.nextInt(40); i >= 0; i--) {
        List<String> cells = randomRow(random, goodPercent);
        table.add(cells.toArray());
        text.append(String.join(separator.repeat(random.nextInt(4) == 0 ? 3 : 1), cells));
        text.append(i > 0 || random.nextBoolean() ? pick(random, "\n", "\r\n") : "");
      }
      String columns =
          pick(random, "code=1,url=2", "code=2,url=1", "url=2", "code=1,url=3,title=5");
      byte[] file =
          round % 5 == 0
              ? new Xlsx().sheet("Links", table.toArray(Object[][]::new)).bytes()
              : text.toString().getBytes(UTF_8);

      List<String> rows = rows(file, columns);

      for (int line = 1; line <= table.size(); line++) {
        String place = "line " + line + " ";
        long outcomes =
            rows.stream()
                .filter(row -> row.startsWith(place))
                .filter(row -> !row.contains(" warning: ") || row.contains(" was skipped"))
                .count();
        assertThat(outcomes)
            .as("%swith %s of%n%s%n%s", place, columns, text, rows)
            .isEqualTo(table.get(line - 1).length == 0 ? 0 : 1);
      }
    }
  }

  private static List<String> randomRow(Random random, int goodPercent) {
    List<String> cells = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      cells.add(
          random.nextInt(100) < goodPercent
              ? pick(random, "https://example.org/a", "example.org")
              : pick(random, "a", "/inside", "2", "1", "301", "# a remark", "to do", "tel:1"));
    }
    return cells;
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}

package gotourl.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Xlsx;
import gotourl.support.Xlsx.Raw;
import gotourl.support.Xlsx.Styled;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that text columns use a cell's displayed text, while dates, counts and flags use its value.
 */
class WorkbookValueTest {

  private static final String URL = "https://a.test/";

  private static @Nullable Object[] row(@Nullable Object... cells) {
    return cells;
  }

  private static Raw error(String name) {
    return new Raw("t=\"e\"", "<v>" + name + "</v>");
  }

  /**
   * Builds a workbook with one link and returns the parsed rows. The link's code is a numeric cell
   * with the given number format. A format such as {@code id14} means the built-in format with ID
   * 14.
   */
  private static List<String> code(String format, String number) throws IOException {
    Xlsx workbook = new Xlsx();
    int style =
        workbook.style(format.startsWith("id") ? Integer.valueOf(format.substring(2)) : format);
    return AnyFile.rows(
        workbook.sheet("Links", row("Code", "URL"), row(new Styled(number, style), URL)).bytes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "P-"000                            | 7                   | P-007
          \\P\\-000                          | 1234                | P-1234
          P-000                              | -7                  | -P-007
          "days"0                            | 7                   | days7
          General"x"                         | 1.25                | 1.25x
          General                            | 0.30000000000000004 | 0.3
          General                            | 1.23456789012E+11   | 123456789012
          @                                  | 12                  | 12
          id2                                | 1.5                 | 1.50
          id2                                | 1.005               | 1.01
          id1                                | -0.2                | 0
          0.0#                               | 2                   | 2.0
          .00                                | 12.5                | 12.50
          id4                                | 1234567.891         | 1,234,567.89
          0,000                              | 12                  | 0,012
          0.0,,"M"                           | 1250000             | 1.3M
          id9                                | 0.2                 | 20%
          00\\-00                            | 12345               | 123-45
          [Red]0_);(0);"zero"                | -3                  | (3)
          [Red]0_);(0);"zero"                | 0                   | zero
          [$€-407]0                          | 5                   | €5
          [<=9999]00-00;0-00-00              | 1234                | 12-34
          [<=9999]00-00;0-00-00              | 12345               | 1-23-45
          mmmd                               | 46082               | Mar1
          id16                               | 46082               | 1-Mar
          [$-409]dddd\\-mmmm\\-yy;@          | 46082               | Sunday-March-26
          [$-407]YYYYMMDD\\_hhmmss           | 46082.5625          | 20260301_133000
          h.mmAM/PM                          | 0.5625              | 1.30PM
          """)
  void aCodeIsImportedAsItIsDisplayed(String format, String number, String shown)
      throws IOException {
    assertThat(code(format, number)).containsExactly("line 2 " + shown + " -> " + URL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id14              | 46082               | 2026-03-01
          [$-F800]dddd      | 46082               | 2026-03-01
          [$-407]mmmm       | 46082               | 2026-03-01
          id11              | 100000              | 100000
          0 ?/?             | 1.5                 | 1.5
          id44              | 5                   | 5
          [DBNum1]0         | 5                   | 5
          *00               | 5                   | 5
          ;;;               | 5                   | 5
          yyyy              | -1                  | -1
          General           | 1234567890123456789 | 1234567890123460000
          """)
  void aFormatThatCannotBeReproducedIsReported(String format, String number, String value)
      throws IOException {
    assertThat(code(format, number))
        .containsExactly(
            ("line 2 warning: code \"%s\": shortCode was imported as \"%1$s\", but the workbook may"
                    + " display it differently; to keep what you see, enter it as text")
                .formatted(value),
            "line 2 " + value + " -> " + URL);
  }

  @ParameterizedTest
  @CsvSource({
    "id14, n, 47484, 2030-01-02T00",
    "id14, n, 47484.5, 2030-01-01T12",
    "id14, d, 2030-01-01T00:00:00, 2030-01-02T00",
    "General, n, 47484, 2030-01-02T00",
    "id22, n, 47484, 2030-01-01T00",
    "dd.mm.yyyy hh:mm, n, 47484, 2030-01-01T00",
    "dd.mm.yyyy hh:mm, d, 2030-01-01T00:00:00, 2030-01-01T00"
  })
  void anExpiryDateIncludesItsDayUnlessItsCellShowsMidnight(
      String format, String type, String value, String hour) throws IOException {
    Xlsx workbook = new Xlsx();
    int style =
        workbook.style(format.startsWith("id") ? Integer.valueOf(format.substring(2)) : format);
    Raw cell = new Raw("t=\"%s\" s=\"%d\"".formatted(type, style), "<v>" + value + "</v>");
    byte[] file =
        workbook.sheet("Links", row("Code", "URL", "Expires"), row("a", URL, cell)).bytes();

    assertThat(AnyFile.rows(file))
        .containsExactly("line 2 a -> " + URL + " [until=" + hour + ":00:00Z]");
  }

  @Test
  void booleansTextsAndIsoDatesAreImportedAsTheyAreDisplayed() throws IOException {
    Xlsx workbook = new Xlsx();
    String prefixed = "t=\"inlineStr\" s=\"" + workbook.style("0;0;0;\"P-\"@") + "\"";
    Raw date = new Raw("t=\"d\" s=\"" + workbook.style("mmmd") + "\"", "<v>2026-03-01T09:00</v>");
    workbook.sheet(
        "Links",
        row("Code", "URL", "Created"),
        row(true, URL),
        row(new Raw(prefixed, "<is><t>x</t></is>"), URL),
        row(date, URL, date));

    assertThat(AnyFile.rows(workbook.bytes()))
        .containsExactly(
            "line 2 TRUE -> " + URL,
            "line 3 P-x -> " + URL,
            "line 4 Mar1 -> " + URL + " [created=2026-03-01T09:00:00Z]");
  }

  @Test
  void datesAndCountsKeepTheirValueInAnyFormat() throws IOException {
    Xlsx workbook = new Xlsx();
    workbook.sheet(
        "Links",
        row("Code", "URL", "Expires", "Created", "Clicks"),
        row(
            "a",
            URL,
            new Styled("46082.5", workbook.style("mmm")),
            new Styled("45323", workbook.style("m/d/yy")),
            new Styled("1234", workbook.style("0.0,\"k\""))));

    assertThat(AnyFile.rows(workbook.bytes()))
        .containsExactly(
            "line 2 a -> "
                + URL
                + " [visits=1234, until=2026-03-01T12:00:00Z, created=2024-02-01T00:00:00Z]");
  }

  @Test
  void anErrorCellIsIgnoredOrRejectsTheRow() throws IOException {
    Xlsx workbook =
        new Xlsx()
            .sheet(
                "Links",
                row("Code", "URL", "Title", "Expires"),
                row("a", URL, error("#REF!")),
                row("b", URL, new Raw("t=\"str\"", "<f>X()</f><v>#NAME?</v>")),
                row(error("#N/A"), URL),
                row("d", URL, null, error("#VALUE!")),
                row("e", URL, "#REF!", error("#N/A")),
                row("f", URL, new Raw("t=\"s\"", "<v>999</v>")));

    assertThat(AnyFile.rows(workbook.bytes()))
        .containsExactly(
            "line 2 warning: code \"a\": title contains the error \"#REF!\"; the value was ignored",
            "line 2 a -> " + URL,
            "line 3 warning: code \"b\": title contains the error \"#NAME?\"; the value was ignored",
            "line 3 b -> " + URL,
            "line 4 refused: shortCode contains the error \"#N/A\"",
            "line 5 refused: code \"d\": validUntil contains the error \"#VALUE!\"",
            "line 6 warning: code \"e\": validUntil contains the error \"#N/A\"; the value was ignored",
            "line 6 e -> " + URL + " [title=#REF!]",
            "line 7 warning: code \"f\": title refers to a shared string that is missing from the workbook; the value was ignored",
            "line 7 f -> " + URL);
  }

  @Test
  void aMergedCellAppliesToAllItsRows() throws IOException {
    Xlsx workbook =
        new Xlsx()
            .sheet(
                "Links",
                row("Code", "URL", "Domain", "Title"),
                row("a", URL, "go.test"),
                row(),
                row("b", URL),
                row("c", URL))
            .merge("C2:D4");

    assertThat(AnyFile.rows(workbook.bytes()))
        .containsExactly(
            "line 2 a -> " + URL + " [domain=go.test]",
            "line 4 b -> " + URL + " [domain=go.test]",
            "line 5 c -> " + URL);
  }

  @Test
  void aFormatOfAConditionalStyleDoesNotApply() throws IOException {
    Xlsx workbook =
        new Xlsx()
            .sheet("Links", row("Code", "URL"), row(7, URL))
            .part(
                "xl/styles.xml",
                out ->
                    out.write(
                        """
                        <styleSheet><numFmts><numFmt numFmtId="164" formatCode="000"/></numFmts>
                        <cellXfs><xf numFmtId="164"/></cellXfs>
                        <dxfs><dxf><numFmt numFmtId="164" formatCode="0%"/></dxf></dxfs></styleSheet>
                        """));

    assertThat(AnyFile.rows(workbook.bytes())).containsExactly("line 2 007 -> " + URL);
  }
}

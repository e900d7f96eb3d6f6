package gotourl.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ColumnsTest {

  private final Columns columns = new Columns();

  @Test
  void cellsAreAlignedInColumns() {
    columns.add("a", "long", "x");
    columns.add("abc", "l", "");
    assertThat(columns.lines()).containsExactly("a    long  x", "abc  l");
  }

  @Test
  void theWidestColumnsAreTruncatedIfALineIsTooLong() {
    columns.add("docs", "2027-06-30", "https://example.org/a/rather/long/path", "The documents");
    columns.add("x", "2027-06-30", "https://example.org/", "X");
    assertThat(columns.lines(50))
        .containsExactly(
            "docs  2027-06-30  https://example.…  The documents",
            "x     2027-06-30  https://example.…  X")
        .allMatch(line -> line.length() <= 50);
    assertThat(columns.lines(1_000)).isEqualTo(columns.lines());
  }

  @Test
  void aNarrowTerminalStillHasOneLinePerRow() {
    columns.add("a-code-of-some-length", "2027-06-30", "https://example.org/");
    assertThat(columns.lines(20)).singleElement().asString().hasSize(20).endsWith("…");
  }

  /** An ideograph takes two terminal cells, and a combining mark takes none. */
  @Test
  void widthIsMeasuredInTerminalCells() {
    columns.add("日本", "x");
    columns.add("e\u0301", "x");
    assertThat(columns.lines()).containsExactly("日本  x", "e\u0301     x");
    Columns wide = new Columns();
    wide.add("日本語日本語日本語");
    assertThat(wide.lines(10)).containsExactly("日本語日…");
  }
}

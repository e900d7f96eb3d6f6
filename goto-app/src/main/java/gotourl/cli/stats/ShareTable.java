package gotourl.cli.stats;

import gotourl.cli.output.Columns;
import gotourl.console.Terminal;
import java.util.ArrayList;
import java.util.List;

/**
 * A table of names with their counts and percentages.
 *
 * @param total the positive count that equals 100%
 */
record ShareTable(String title, List<Row> rows, long total) {

  /** The width of the percentage column: two spaces and up to {@code 100%}. */
  private static final int SHARE_WIDTH = 6;

  /** The minimum width at which bars are worth drawing. */
  private static final int MIN_BAR_WIDTH = 10;

  private static final String GAP = "  ";

  /**
   * One row of the table.
   *
   * @param change the change from the previous period. The column exists only if a row has one
   * @param note a text after the bar, where it does not move the columns that scripts read
   */
  record Row(String name, long count, String change, String note) {

    Row {
      name = Terminal.oneLine(name);
      note = Terminal.oneLine(note);
    }
  }

  /** Formats the table without bars. Every line is exactly {@code width} characters wide. */
  List<String> lines(int width) {
    int countWidth = countWidth();
    int nameWidth = Math.max(1, width - GAP.length() - countWidth - SHARE_WIDTH - changeWidth());
    return lines(width, nameWidth, countWidth, "");
  }

  /**
   * Formats the table with a bar and the note after each percentage, if there is enough space.
   *
   * @param bar the character to draw bars with
   */
  List<String> linesWithBars(int width, String bar) {
    int countWidth = countWidth();
    int longest =
        rows.stream().mapToInt(row -> Columns.width(row.name())).max().orElse(title.length());
    int nameWidth = Math.max(longest, title.length());
    int barWidth = width - nameWidth - 2 * GAP.length() - countWidth - SHARE_WIDTH - changeWidth();
    if (barWidth < MIN_BAR_WIDTH) {
      return lines(width);
    }
    boolean hasNotes = rows.stream().anyMatch(row -> !row.note().isEmpty());
    return lines(width, nameWidth, countWidth, bar.repeat(hasNotes ? MIN_BAR_WIDTH : barWidth));
  }

  private int countWidth() {
    return rows.stream().mapToInt(row -> count(row).length()).max().orElse(0);
  }

  private int changeWidth() {
    int widest = rows.stream().mapToInt(row -> row.change().length()).max().orElse(0);
    return widest == 0 ? 0 : GAP.length() + widest;
  }

  private static String count(Row row) {
    return Columns.grouped(row.count());
  }

  /** Formats the table. {@code fullBar} is the bar for the highest count, or empty for no bars. */
  private List<String> lines(int width, int nameWidth, int countWidth, String fullBar) {
    List<String> lines = new ArrayList<>();
    lines.add(Columns.padded(title, width));
    long highest = rows.stream().mapToLong(Row::count).max().orElse(1);
    int changeWidth = changeWidth();
    for (Row row : rows) {
      String count = count(row);
      String share = share(row.count());
      // Scale bars to the highest count, so that small shares remain comparable.
      String bar =
          fullBar.substring(0, (int) Math.round((double) fullBar.length() * row.count() / highest));
      String barAndNote =
          fullBar.isEmpty() ? "" : GAP + Columns.padded(bar, fullBar.length()) + GAP + row.note();
      lines.add(
          Columns.padded(
              Columns.padded(row.name(), nameWidth)
                  + GAP
                  + " ".repeat(countWidth - count.length())
                  + count
                  + " ".repeat(SHARE_WIDTH - share.length())
                  + share
                  + Columns.right(row.change(), changeWidth)
                  + barAndNote.stripTrailing(),
              width));
    }
    return lines;
  }

  private String share(long count) {
    long percent = Math.round(100.0 * count / total);
    return percent == 0 && count > 0 ? "<1%" : percent + "%";
  }
}

package gotourl.transfer.workbook;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A rectangle of cells with inclusive bounds. Rows start at 1 and columns at 0. */
record CellRange(int top, int left, int bottom, int right) {

  /** Excel's last column is XFD. */
  static final int MAX_COLUMNS = 1 << 14;

  private static final Pattern RANGE =
      Pattern.compile("([A-Z]{0,3})(\\d{0,9})(?::([A-Z]{0,3})(\\d{0,9}))?");

  /** Parses a range such as {@code B2}, {@code B2:C9} or {@code B:B}. */
  static CellRange parse(String text) throws IOException {
    Matcher range = RANGE.matcher(text.replace("$", ""));
    if (text.isEmpty() || !range.matches()) {
      throw new IOException(
          "it is damaged: a hyperlink, formula or merged cell has an invalid range");
    }
    int end = range.group(3) == null ? 1 : 3;
    return new CellRange(
        row(range.group(2), 1),
        column(range.group(1), 0),
        row(range.group(end + 1), Integer.MAX_VALUE),
        column(range.group(end), MAX_COLUMNS - 1));
  }

  private static int row(String digits, int otherwise) {
    return digits.isEmpty() ? otherwise : Integer.parseInt(digits);
  }

  /** Returns the column of an address such as {@code AB12}. */
  static int column(String address, int otherwise) {
    int column = 0;
    for (int i = 0; i < address.length() && column <= MAX_COLUMNS; i++) {
      char letter = address.charAt(i);
      if (letter < 'A' || letter > 'Z') {
        break;
      }
      column = 26 * column + letter - 'A' + 1;
    }
    return column == 0 ? otherwise : column - 1;
  }

  boolean isOneCell() {
    return top == bottom && left == right;
  }
}

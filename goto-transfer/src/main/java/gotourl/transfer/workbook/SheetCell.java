package gotourl.transfer.workbook;

import org.jspecify.annotations.Nullable;

/**
 * A cell of a sheet.
 *
 * @param text the displayed text, such as {@code P-007} or {@code Mar1}
 * @param value the unformatted value, such as {@code 7} or {@code 2026-03-01}
 * @param isApproximate whether the cell may display something other than {@code text}
 * @param fault why the value is unusable, such as "contains the error #REF!", or empty
 * @param hyperlink the URL, {@link #UNKNOWN_HYPERLINK}, or {@code null} if there is none
 */
public record SheetCell(
    String text, String value, boolean isApproximate, String fault, @Nullable String hyperlink) {

  /** Marks a hyperlink whose URL cannot be determined. */
  public static final String UNKNOWN_HYPERLINK = "";

  static final SheetCell BLANK = of("", "");

  static SheetCell of(String text, String value) {
    return new SheetCell(text, value, false, "", null);
  }

  /** Returns a cell whose format cannot be reproduced. */
  static SheetCell approximate(String value) {
    return new SheetCell(value, value, true, "", null);
  }

  static SheetCell faulty(String text, String fault) {
    return new SheetCell(text, text, false, fault, null);
  }

  SheetCell withHyperlink(@Nullable String url) {
    return new SheetCell(text, value, isApproximate, fault, url);
  }

  /** Returns the greatest length among the text, the value and the hyperlink. */
  public int length() {
    return Math.max(
        Math.max(text.length(), value.length()), hyperlink == null ? 0 : hyperlink.length());
  }
}

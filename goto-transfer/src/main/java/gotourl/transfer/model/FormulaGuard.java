package gotourl.transfer.model;

/**
 * Protects spreadsheets against formula injection by prefixing an apostrophe to text that looks
 * like a formula. Text that already begins with an apostrophe gets one too, so that the change can
 * always be reversed.
 *
 * <p>Source: OWASP, "CSV Injection". Full-width characters are also escaped, because Japanese
 * editions of spreadsheet programs accept them in formulas.
 */
public final class FormulaGuard {

  private FormulaGuard() {}

  public static String on(String text) {
    return begins(text, 0) ? "'" + text : text;
  }

  /** Removes the apostrophe that {@link #on} added. Other text is returned unchanged. */
  public static String off(String cell) {
    return !cell.isEmpty() && cell.charAt(0) == '\'' && begins(cell, 1) ? cell.substring(1) : cell;
  }

  private static boolean begins(String text, int from) {
    return text.length() > from
        && switch (text.charAt(from)) {
          case '=', '+', '-', '@', '\t', '\r', '\n', '\'', '＝', '＋', '－', '＠' -> true;
          default -> false;
        };
  }
}

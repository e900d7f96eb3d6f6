package gotourl.transfer.workbook;

import org.jspecify.annotations.Nullable;

/**
 * A cell as stored in the file (ECMA-376, part 1, 18.3.1.4).
 *
 * @param type the attribute {@code t}, such as {@code s} for a shared string
 * @param value the value or saved formula result, or {@code null} if there is none
 */
record StoredCell(
    int row,
    int column,
    String type,
    int style,
    @Nullable String value,
    @Nullable StoredFormula formula) {

  /**
   * The formula of a cell.
   *
   * @param text empty if the cell uses the shared formula of another one
   * @param sharedId the number of a shared formula; empty for other formulas
   * @param arrayRange the cells that an array formula fills; empty for other formulas
   */
  record StoredFormula(String text, String sharedId, String arrayRange) {}

  boolean isEmpty() {
    return formula == null && (value == null || value.isEmpty());
  }
}

package gotourl.transfer.file.table;

import gotourl.text.Whitespace;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.workbook.SheetCell;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rows of cells from any source, such as a CSV or a sheet of a workbook. {@link TableSource} reads
 * links from them.
 */
public interface Table extends Closeable {

  /** The start of the message for a row whose only fault is its encoding. */
  String INVALID_BYTES = "the row contains bytes that are not valid ";

  /** Returns the next row that has cells, or {@code null} at the end. */
  @Nullable TableRow next() throws IOException;

  /** Returns whether the last row had no line break, which suggests a truncated file. */
  default boolean endedWithinRow() {
    return false;
  }

  /** Returns whether tabs separate the cells, as they can in a {@code _redirects} file. */
  default boolean hasTabs() {
    return false;
  }

  /** Returns whether the rows are objects, each of which has its own field names. */
  default boolean hasObjects() {
    return false;
  }

  /** Returns whether the format guarantees that the first row has the column names. */
  default boolean startsWithNames() {
    return hasObjects();
  }

  /** Returns and forgets the warnings about the whole table, once its last row has been read. */
  default List<Row> takeWarnings() {
    return List.of();
  }

  /** Releases the table's own resources, but does not close the stream it was given. */
  @Override
  default void close() throws IOException {}

  /**
   * A row of a table.
   *
   * @param line the number of the row's first line, starting at 1
   * @param cells the cell texts; times without a zone are in {@link TextOptions#zone}
   * @param damage why the row cannot be read, or an empty string
   * @param sheetCells the same cells with formats and hyperlinks; empty except in workbooks
   * @param absent the columns for which an object has no field, not even an empty one
   */
  record TableRow(
      long line, List<String> cells, String damage, List<SheetCell> sheetCells, BitSet absent) {

    private static final BitSet NONE_ABSENT = new BitSet(0);

    public TableRow(long line, List<String> cells, String damage, List<SheetCell> sheetCells) {
      this(line, cells, damage, sheetCells, NONE_ABSENT);
    }

    public TableRow(long line, List<String> cells, String damage) {
      this(line, cells, damage, List.of());
    }

    /**
     * Returns whether the row has this cell. A workbook does not store a row's last empty cells.
     */
    boolean has(int index) {
      return !absent.get(index) && (index < cells.size() || !sheetCells.isEmpty());
    }

    boolean hasHyperlink(int index) {
      return index < sheetCells.size() && sheetCells.get(index).hyperlink() != null;
    }

    /** Returns the cell's hyperlink, or its text if it has none, or "" if the cell is missing. */
    String url(int index) {
      String hyperlink = index < sheetCells.size() ? sheetCells.get(index).hyperlink() : null;
      if (hyperlink != null && !hyperlink.equals(SheetCell.UNKNOWN_HYPERLINK)) {
        return hyperlink;
      }
      return index < cells.size() ? Whitespace.trim(cells.get(index)) : "";
    }

    /** Returns the row's length in characters, counting one for each separator. */
    int chars() {
      return sheetCells.isEmpty()
          ? cells.stream().mapToInt(cell -> cell.length() + 1).sum()
          : sheetCells.stream().mapToInt(cell -> cell.length() + 1).sum();
    }

    public RowPosition place() {
      return new RowPosition(RowPosition.Unit.LINE, line);
    }

    public boolean isDamaged() {
      return !damage.isEmpty();
    }

    /**
     * Returns whether the row is structurally damaged. Encoding errors are not considered damage
     * here, because at worst they make a column name unrecognizable.
     */
    boolean isMalformed() {
      return isDamaged() && !damage.startsWith(INVALID_BYTES);
    }

    public boolean isBlank() {
      for (String cell : cells) {
        if (!cell.isBlank()) {
          return false;
        }
      }
      return !isDamaged();
    }
  }
}

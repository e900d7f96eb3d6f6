package gotourl.transfer.workbook;

import gotourl.transfer.workbook.StoredCell.StoredFormula;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The sheet metadata that is needed before rows can be read. Hyperlinks and merged cells are listed
 * after the last row, in any order, so building the index takes a full pass.
 */
final class SheetIndex implements Closeable {

  /** The widest table that can be imported. Ranges are indexed only up to this column. */
  private static final int MAX_WIDTH = 256;

  /** The key prefixes of {@link #entries}. */
  private static final String URL = "u";

  private static final String CELL_LINK = "c";
  private static final String RANGE_LINK = "r";
  private static final String MERGED = "m";
  private static final String SHARED_FORMULA = "s";
  private static final String ARRAY_FORMULA = "a";

  /** A formula and the cell that its relative references start from. */
  record Definition(String text, int row, int column) {}

  private final DiskMap entries = DiskMap.large();

  /** The rows with cells. Ranges cover only these, because they can span millions of others. */
  private final BitSet filledRows = new BitSet();

  private int width;
  private int hiddenRows;
  private int firstHiddenRow;
  private int arrayCount;
  private boolean hasMergedCells;
  private boolean hasRangeLinks;

  void read(WorkbookArchive archive, String part) throws IOException {
    archive.readRelationships(part, (id, _, target) -> entries.put(URL + id, target));
    try (XmlReader xml = archive.read(part)) {
      readRows(new SheetParser(xml));
      for (int i = 0; i < arrayCount; i++) {
        putRangeLink(
            CellRange.parse(String.valueOf(entries.get(ARRAY_FORMULA + i))),
            SheetCell.UNKNOWN_HYPERLINK);
      }
      while (xml.next()) {
        if (xml.isStart("hyperlink")) {
          putHyperlink(CellRange.parse(xml.attribute("ref")), url(xml));
        } else if (xml.isStart("mergeCell")) {
          putMerged(CellRange.parse(xml.attribute("ref")));
        }
      }
    }
  }

  private void readRows(SheetParser rows) throws IOException {
    while (rows.nextRow()) {
      boolean isBlank = true;
      for (StoredCell cell = rows.nextCell(); cell != null; cell = rows.nextCell()) {
        isBlank = false;
        filledRows.set(cell.row());
        width = Math.clamp(cell.column() + 1, width, MAX_WIDTH);
        if (cell.formula() != null) {
          putFormula(cell, cell.formula());
        }
      }
      if (rows.isRowHidden() && !isBlank && hiddenRows++ == 0) {
        firstHiddenRow = rows.row();
      }
    }
  }

  private void putFormula(StoredCell cell, StoredFormula formula) throws IOException {
    if (!formula.sharedId().isEmpty() && !formula.text().isEmpty()) {
      entries.put(
          SHARED_FORMULA + formula.sharedId(),
          cell.row() + " " + cell.column() + " " + formula.text());
    } else if (formula.arrayRange().contains(":") && Formula.hasHyperlink(formula.text())) {
      // An array formula is stored only in the first cell of its range, but every cell in the range
      // gets a hyperlink.
      entries.put(ARRAY_FORMULA + arrayCount++, formula.arrayRange());
    }
  }

  /** Rebuilds a hyperlink's URL. Excel stores the fragment in a separate location attribute. */
  private String url(XmlReader hyperlink) throws IOException {
    String id = hyperlink.attribute("id");
    String url = id.isEmpty() ? "" : entries.get(URL + id);
    if (url == null) {
      return SheetCell.UNKNOWN_HYPERLINK;
    }
    String location = SharedStrings.unescaped(hyperlink.attribute("location"));
    return location.isEmpty() ? url : url.split("#", 2)[0] + "#" + location;
  }

  private void putHyperlink(CellRange range, String url) throws IOException {
    if (range.isOneCell()) {
      entries.put(key(CELL_LINK, range.top(), range.left()), url);
    } else {
      putRangeLink(range, url);
    }
  }

  private void putRangeLink(CellRange range, String url) throws IOException {
    hasRangeLinks = true;
    putAll(RANGE_LINK, range, url);
  }

  private void putMerged(CellRange range) throws IOException {
    hasMergedCells = true;
    CellRange below = new CellRange(range.top() + 1, range.left(), range.bottom(), range.left());
    putAll(MERGED, below, String.valueOf(range.top()));
  }

  private void putAll(String kind, CellRange range, String value) throws IOException {
    for (int row = filledRows.nextSetBit(range.top());
        row >= 0 && row <= range.bottom();
        row = filledRows.nextSetBit(row + 1)) {
      for (int column = range.left(); column <= Math.min(range.right(), width - 1); column++) {
        entries.put(key(kind, row, column), value);
      }
    }
  }

  private static String key(String kind, int row, int column) {
    return kind + row + "," + column;
  }

  /** Returns the cell's own hyperlink, or else the hyperlink of a range that contains it. */
  @Nullable String hyperlink(int row, int column) throws IOException {
    String own = entries.isEmpty() ? null : entries.get(key(CELL_LINK, row, column));
    return own == null && hasRangeLinks ? entries.get(key(RANGE_LINK, row, column)) : own;
  }

  /** Returns the top row of the merged cell that extends down to this position, or 0. */
  int mergedFrom(int row, int column) throws IOException {
    String top = hasMergedCells ? entries.get(key(MERGED, row, column)) : null;
    return top == null ? 0 : Integer.parseInt(top);
  }

  /** Returns a cell's formula, or {@code null} if it refers to a missing shared formula. */
  @Nullable Definition definition(StoredCell cell, StoredFormula formula) throws IOException {
    if (formula.sharedId().isEmpty() || !formula.text().isEmpty()) {
      return new Definition(formula.text(), cell.row(), cell.column());
    }
    String entry = entries.get(SHARED_FORMULA + formula.sharedId());
    if (entry == null) {
      return null;
    }
    String[] fields = entry.split(" ", 3);
    return new Definition(fields[2], Integer.parseInt(fields[0]), Integer.parseInt(fields[1]));
  }

  /** Returns the number of columns up to the last one that has a value. */
  int width() {
    return width;
  }

  int hiddenRows() {
    return hiddenRows;
  }

  int firstHiddenRow() {
    return firstHiddenRow;
  }

  @Override
  public void close() throws IOException {
    entries.close();
  }
}

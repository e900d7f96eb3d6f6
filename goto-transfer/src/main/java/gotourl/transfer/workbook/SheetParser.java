package gotourl.transfer.workbook;

import gotourl.transfer.workbook.StoredCell.StoredFormula;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Parses the rows and cells of a sheet, and stops after the last row. */
final class SheetParser {

  /** Sixteen times as many as Excel allows, like the largest sheets of LibreOffice. */
  private static final int MAX_ROWS = 1 << 24;

  private final XmlReader xml;
  private final StringBuilder text = new StringBuilder();
  private int row;
  private int column;
  private boolean isRowHidden;
  private boolean isInRow;
  private boolean hasEnded;

  SheetParser(XmlReader xml) {
    this.xml = xml;
  }

  boolean nextRow() throws IOException {
    while (!hasEnded && xml.next() && !xml.isEnd("sheetData")) {
      if (xml.isStart("row")) {
        row = xml.attribute("r").isEmpty() ? row + 1 : index(xml.attribute("r"));
        if (row < 0 || row > MAX_ROWS) {
          throw new IOException("it is damaged: a row has an invalid number");
        }
        column = -1;
        isRowHidden = xml.flag("hidden");
        isInRow = true;
        return true;
      }
    }
    hasEnded = true;
    return false;
  }

  int row() {
    return row;
  }

  boolean isRowHidden() {
    return isRowHidden;
  }

  /** Returns the next cell of the row that has a value or a formula, or {@code null}. */
  @Nullable StoredCell nextCell() throws IOException {
    while (isInRow && xml.next() && !xml.isEnd("row")) {
      if (xml.isStart("c")) {
        StoredCell cell = cell();
        if (!cell.isEmpty()) {
          return cell;
        }
      }
    }
    isInRow = false;
    return null;
  }

  private StoredCell cell() throws IOException {
    int next = CellRange.column(xml.attribute("r"), column + 1);
    if (next <= column || next >= CellRange.MAX_COLUMNS) {
      throw new IOException(
          "it is damaged: a cell in row " + row + " is out of order or out of range");
    }
    column = next;
    String type = xml.attribute("t");
    int style = xml.attribute("s").isEmpty() ? 0 : index(xml.attribute("s"));
    StoredFormula formula = null;
    boolean hasValue = false;
    text.setLength(0);
    while (xml.next() && !xml.isEnd("c")) {
      if (xml.isStart("rPh") || xml.isStart("extLst")) {
        xml.skipElement();
      } else if (xml.isStart("is")) {
        text.setLength(0); // Discard the value, which may duplicate this inline string.
      } else if (xml.isStart("v") || xml.isStart("t")) {
        hasValue = true;
        xml.appendText(text);
      } else if (xml.isStart("f")) {
        formula = formula();
      }
    }
    return new StoredCell(row, column, type, style, hasValue ? text.toString() : null, formula);
  }

  private StoredFormula formula() throws IOException {
    String kind = xml.attribute("t");
    String sharedId = kind.equals("shared") ? xml.attribute("si") : "";
    String arrayRange = kind.equals("array") ? xml.attribute("ref") : "";
    StringBuilder source = new StringBuilder();
    xml.appendText(source);
    return new StoredFormula(SharedStrings.unescaped(source.toString()), sharedId, arrayRange);
  }

  /** Parses an index, or returns a negative number if it is invalid. */
  static int index(String digits) {
    try {
      return Integer.parseInt(digits.strip());
    } catch (NumberFormatException notANumber) {
      return -1;
    }
  }
}

package gotourl.transfer.workbook;

import gotourl.transfer.workbook.SheetIndex.Definition;
import gotourl.transfer.workbook.StoredCell.StoredFormula;
import gotourl.transfer.workbook.Workbook.Sheet;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class SheetReader implements Closeable {

  /** The same row length limit as for CSV files. */
  private static final int MAX_ROW_CHARS = 4 * XmlReader.MAX_TEXT_CHARS;

  private static final String ROW_TOO_LONG =
      "the row is longer than " + MAX_ROW_CHARS + " characters";

  /**
   * A row that is not blank.
   *
   * @param cells the cells, at least one for each column of the sheet; an empty list if the row is
   *     damaged
   * @param damage why the row cannot be read, or an empty string if it is intact
   */
  public record SheetRow(int number, List<SheetCell> cells, String damage) {}

  private final CellDecoder decoder;
  private final SheetIndex index;
  private final FormulaEvaluator formulas;
  private final XmlReader xml;
  private final SheetParser rows;

  /** The last row that was returned. Merged cells take their value from it. */
  private SheetRow previous = new SheetRow(0, List.of(), "");

  /** Creates a reader that takes ownership of the index, unless the constructor throws. */
  SheetReader(Workbook workbook, Sheet sheet, SheetIndex index) throws IOException {
    this.decoder = workbook.cells();
    this.index = index;
    this.formulas = new FormulaEvaluator(workbook, sheet);
    this.xml = workbook.archive().read(sheet.part());
    this.rows = new SheetParser(xml);
  }

  /** Returns the number of non-blank rows that are hidden or filtered out. They are still read. */
  public int hiddenRows() {
    return index.hiddenRows();
  }

  public int firstHiddenRow() {
    return index.firstHiddenRow();
  }

  public @Nullable SheetRow next() throws IOException {
    while (rows.nextRow()) {
      List<SheetCell> cells = new ArrayList<>(Collections.nCopies(index.width(), SheetCell.BLANK));
      String damage = readCells(cells);
      if (!damage.isEmpty()) {
        return new SheetRow(rows.row(), List.of(), damage);
      }
      if (!cells.stream().allMatch(cell -> cell.value().isBlank())) {
        return finish(cells);
      }
    }
    return null;
  }

  /** Reads the current row's cells. Returns an error message if they exceed a limit, or "". */
  private String readCells(List<SheetCell> cells) throws IOException {
    int chars = 0;
    for (StoredCell stored = rows.nextCell(); stored != null; stored = rows.nextCell()) {
      SheetCell cell = cell(stored);
      chars += cell.length();
      if (cell.length() > XmlReader.MAX_TEXT_CHARS) {
        return "a cell is longer than " + XmlReader.MAX_TEXT_CHARS + " characters";
      }
      if (chars > MAX_ROW_CHARS) {
        return ROW_TOO_LONG;
      }
      if (!cell.value().isEmpty()) {
        while (cells.size() <= stored.column()) {
          cells.add(SheetCell.BLANK);
        }
        cells.set(stored.column(), cell);
      }
    }
    return "";
  }

  /** Fills in the cells that are merged with those above them. */
  private SheetRow finish(List<SheetCell> cells) throws IOException {
    int chars = 0;
    for (int column = 0; column < cells.size(); column++) {
      int top = index.mergedFrom(rows.row(), column);
      if (top > 0 && top <= previous.number && column < previous.cells.size()) {
        cells.set(column, previous.cells.get(column));
      }
      chars += cells.get(column).length();
    }
    if (chars > MAX_ROW_CHARS) {
      return new SheetRow(rows.row(), List.of(), ROW_TOO_LONG);
    }
    previous = new SheetRow(rows.row(), cells, "");
    return previous;
  }

  private SheetCell cell(StoredCell stored) throws IOException {
    StoredFormula formula = stored.formula();
    SheetCell cell = formula == null ? decoder.decode(stored) : formulaCell(stored, formula);
    String hyperlink = index.hyperlink(stored.row(), stored.column());
    return hyperlink == null ? cell : cell.withHyperlink(hyperlink);
  }

  private SheetCell formulaCell(StoredCell stored, StoredFormula source) throws IOException {
    SheetCell cell = decoder.decode(stored);
    Definition definition = index.definition(stored, source);
    if (definition == null) {
      return cell.withHyperlink(SheetCell.UNKNOWN_HYPERLINK);
    }
    boolean hasHyperlink = Formula.hasHyperlink(definition.text());
    boolean hasResult = decoder.hasValue(stored);
    boolean hasFailed = !cell.fault().isEmpty();
    if (hasResult && (!hasHyperlink || hasFailed)) {
      return cell;
    }
    Formula formula =
        FormulaParser.parse(
            definition.text(),
            stored.row() - definition.row(),
            stored.column() - definition.column());
    // Do not evaluate a plain reference: this cell's format could change how its value looks.
    String computed =
        hasResult || formula instanceof Formula.Reference ? null : formulas.text(formula);
    if (computed != null) {
      cell = SheetCell.of(computed, computed);
    }
    return hasHyperlink
        ? cell.withHyperlink(formulas.hyperlink(formula, decoder.operand(stored)))
        : cell;
  }

  @Override
  public void close() throws IOException {
    try (index;
        formulas) {
      xml.close();
    }
  }
}

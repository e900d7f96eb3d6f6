package gotourl.transfer.file;

import gotourl.transfer.file.table.Table;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits CSV text into rows. A line break ends a row unless it is inside a quoted cell.
 *
 * <p>If a quote is never closed or a row is too long, all of the affected text is reported as one
 * damaged row, because real rows cannot be distinguished from cell text that looks like rows.
 */
final class CsvTable implements Table {

  private final TextReader text;
  private final CellSplitter splitter;
  private long lastLine;
  private boolean endedWithinRow;

  CsvTable(TextReader text, char separator) {
    this.text = text;
    this.splitter = new CellSplitter(separator);
  }

  @Override
  public @Nullable TableRow next() throws IOException {
    while (text.peek(0) >= 0) {
      long line = text.line();
      readRow();
      List<String> cells = splitter.end();
      if (!splitter.isEmpty()) {
        return new TableRow(line, cells, damage(line));
      }
    }
    return null;
  }

  private void readRow() throws IOException {
    splitter.begin();
    while (text.peek(0) >= 0) {
      lastLine = text.line();
      if (text.tryReadOrdinary(splitter)) {
        continue;
      }
      char c = (char) text.next();
      if ((c == '\n' || c == '\r') && !splitter.isQuoted()) {
        if (c == '\r' && text.peek(0) == '\n') {
          text.next();
        }
        return;
      }
      splitter.add(c);
    }
    endedWithinRow = true;
  }

  @Override
  public boolean endedWithinRow() {
    return endedWithinRow;
  }

  private String damage(long line) {
    if (splitter.isQuoted()) {
      return "a quoted cell is not closed before the end of the file" + upTo(line);
    }
    if (splitter.isRowTooLong()) {
      return CellSplitter.ROW_TOO_LONG + upTo(line);
    }
    return splitter.hasTextAfterQuote() ? "unexpected text after the closing quote of a cell" : "";
  }

  /** Returns a message suffix with the last skipped line, if the row spans several lines. */
  private String upTo(long line) {
    return lastLine > line ? "; skipped through line " + lastLine : "";
  }
}

package gotourl.transfer.file;

import gotourl.transfer.file.table.Table;
import gotourl.transfer.file.table.Table.TableRow;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits tab-separated text into rows. Spreadsheets quote cells that contain line breaks, but
 * database clients ({@code mysql --batch}) never quote, so a leading quote may be literal text. A
 * quote therefore starts a quoted cell only if its closing quote is at the end of a cell and the
 * lines in between do not look like rows.
 */
final class TabTable implements Table {

  private static final char SEPARATOR = '\t';

  /** The maximum number of lines in a quoted cell. It limits rescanning after a stray quote. */
  private static final int MAX_CELL_LINES = 256;

  private record Line(long number, String text, boolean isTooLong) {

    boolean hasQuotedCell() {
      return text.startsWith("\"") || text.contains("\t\"");
    }

    List<String> cells() {
      return Arrays.asList(text.split("\t", -1));
    }
  }

  private final TextReader text;
  private final CellSplitter splitter = new CellSplitter(SEPARATOR);
  private final StringBuilder buffer = new StringBuilder();

  private final Deque<Line> ahead = new ArrayDeque<>();

  /** The number of cells in the widest row so far. */
  private int width;

  private boolean endedWithinRow;

  TabTable(TextReader text) {
    this.text = text;
  }

  @Override
  public boolean hasTabs() {
    return true;
  }

  @Override
  public @Nullable TableRow next() throws IOException {
    for (Line line = first(); line != null; line = first()) {
      if (line.text.isEmpty()) {
        ahead.remove();
        continue;
      }
      List<String> cells = line.hasQuotedCell() ? quoted(line) : line.cells();
      if (cells.isEmpty()) {
        cells = line.cells();
      }
      if (line.equals(ahead.peek())) {
        ahead.remove();
      }
      width = Math.max(width, cells.size());
      return new TableRow(line.number, cells, damage(line));
    }
    return null;
  }

  @Override
  public boolean endedWithinRow() {
    return endedWithinRow;
  }

  private @Nullable Line first() throws IOException {
    if (ahead.isEmpty()) {
      Line line = read();
      if (line != null) {
        ahead.add(line);
      }
    }
    return ahead.peek();
  }

  /** Consumes a row with quoted cells. Returns an empty list if the quotes are literal text. */
  private List<String> quoted(Line first) throws IOException {
    splitter.begin();
    first.text.chars().forEach(c -> splitter.add((char) c));
    int lines = 1;
    Iterator<Line> known = ahead.iterator();
    known.next();
    while (splitter.isQuoted() && lines < MAX_CELL_LINES && !splitter.isRowTooLong()) {
      Line next = known.hasNext() ? known.next() : null;
      if (next == null) {
        next = read();
        if (next == null) {
          return List.of();
        }
        ahead.add(next);
        known = List.<Line>of().iterator();
      }
      if (width > 1 && first.cells().size() == width && next.cells().size() == width) {
        return List.of();
      }
      splitter.add('\n');
      next.text.chars().forEach(c -> splitter.add((char) c));
      lines++;
    }
    if (splitter.isQuoted() || splitter.hasTextAfterQuote()) {
      return List.of();
    }
    for (int i = 0; i < lines; i++) {
      ahead.remove();
    }
    return splitter.end();
  }

  private @Nullable Line read() throws IOException {
    if (text.peek(0) < 0) {
      return null;
    }
    long number = text.line();
    buffer.setLength(0);
    boolean isTooLong = false;
    endedWithinRow = true;
    while (text.peek(0) >= 0) {
      char c = (char) text.next();
      if (c == '\n' || c == '\r') {
        if (c == '\r' && text.peek(0) == '\n') {
          text.next();
        }
        endedWithinRow = false;
        break;
      }
      isTooLong |= buffer.length() >= CellSplitter.MAX_ROW_CHARS;
      if (!isTooLong) {
        buffer.append(c);
      }
    }
    return new Line(number, buffer.toString(), isTooLong);
  }

  private String damage(Line line) {
    boolean isCellTooLong = line.hasQuotedCell() && !splitter.isQuoted() && splitter.isRowTooLong();
    return line.isTooLong || isCellTooLong ? CellSplitter.ROW_TOO_LONG : "";
  }
}

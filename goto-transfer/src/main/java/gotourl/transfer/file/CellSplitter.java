package gotourl.transfer.file;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a row into cells. A quote at the start of a cell opens a quoted section, and the next
 * quote that is not doubled closes it.
 */
final class CellSplitter {

  /** The row length limit. A row of very short cells uses up to 6 MB of heap at this length. */
  static final int MAX_ROW_CHARS = 1 << 18;

  static final String ROW_TOO_LONG = "the row is longer than " + MAX_ROW_CHARS + " characters";

  private enum State {
    CELL_BEGIN,
    PLAIN,
    QUOTED,
    /** A quote was just read in a quoted cell. It ends the cell unless another quote follows. */
    QUOTE
  }

  private final char separator;
  private final StringBuilder cell = new StringBuilder();
  private List<String> cells = new ArrayList<>();
  private State state = State.CELL_BEGIN;
  private long rowChars;
  private boolean hasTextAfterQuote;

  CellSplitter(char separator) {
    this.separator = separator;
  }

  void begin() {
    cells = new ArrayList<>(cells.size());
    cell.setLength(0);
    state = State.CELL_BEGIN;
    rowChars = 0;
    hasTextAfterQuote = false;
  }

  void add(char c) {
    rowChars++;
    state = after(c);
  }

  /**
   * Adds the leading characters that need no special handling, and returns the index of the first
   * one that must be passed to {@link #add}.
   */
  int addOrdinary(char[] chars, int from, int to) {
    int start = from;
    int end = ordinaryEnd(chars, start, to);
    // Nearly all cells are unquoted and complete, and so need not be collected in the builder.
    while (state == State.CELL_BEGIN
        && end < to
        && chars[end] == separator
        && rowChars + end - start < MAX_ROW_CHARS) {
      cells.add(start == end ? "" : new String(chars, start, end - start));
      rowChars += end + 1 - start;
      start = end + 1;
      end = ordinaryEnd(chars, start, to);
    }
    addToCell(chars, start, end);
    return end;
  }

  private void addToCell(char[] chars, int from, int end) {
    int count = end - from;
    if (count == 0 || state == State.QUOTE || rowChars + count > MAX_ROW_CHARS) {
      for (int i = from; i < end; i++) {
        add(chars[i]);
      }
    } else {
      cell.append(chars, from, count);
      rowChars += count;
      state = isQuoted() ? State.QUOTED : State.PLAIN;
    }
  }

  private int ordinaryEnd(char[] chars, int from, int to) {
    int end = from;
    while (end < to && isOrdinary(chars[end])) {
      end++;
    }
    return end;
  }

  private boolean isOrdinary(char c) {
    return c > '\r' && c != '"' && c != separator;
  }

  private State after(char c) {
    if (state == State.QUOTED) {
      if (c == '"') {
        return State.QUOTE;
      }
      append(c);
      return State.QUOTED;
    }
    if (c == separator) {
      endCell();
      return State.CELL_BEGIN;
    }
    if (c == '"' && state != State.PLAIN) {
      if (state == State.QUOTE) {
        append(c);
      }
      return State.QUOTED;
    }
    hasTextAfterQuote |= state == State.QUOTE;
    append(c);
    return State.PLAIN;
  }

  private void append(char c) {
    if (rowChars <= MAX_ROW_CHARS) {
      cell.append(c);
    }
  }

  private void endCell() {
    if (rowChars <= MAX_ROW_CHARS) {
      cells.add(cell.toString());
    }
    cell.setLength(0);
  }

  List<String> end() {
    endCell();
    return cells;
  }

  /** Returns whether a quote is open, in which case a line break is part of the cell. */
  boolean isQuoted() {
    return state == State.QUOTED;
  }

  boolean isEmpty() {
    return rowChars == 0;
  }

  boolean hasTextAfterQuote() {
    return hasTextAfterQuote;
  }

  boolean isRowTooLong() {
    return rowChars > MAX_ROW_CHARS;
  }
}

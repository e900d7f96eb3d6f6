package gotourl.transfer.file.table;

import gotourl.transfer.file.table.Table.TableRow;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a table that have yet to be imported, which can be inspected in advance. */
final class RemainingRows implements Closeable {

  interface Inspector {
    /** Inspects a row, and returns whether to continue. */
    boolean inspect(TableRow row) throws IOException;
  }

  private final Table table;
  private final Deque<TableRow> first = new ArrayDeque<>();
  private final Deque<SpooledRows> spools = new ArrayDeque<>();

  /** The error that ended the table. It is thrown after the rows before it. */
  private @Nullable IOException failure;

  RemainingRows(Table table) {
    this.table = table;
  }

  /** Puts back the rows that were read to find the header. */
  void startWith(List<TableRow> rows) {
    first.addAll(rows);
  }

  List<TableRow> first() {
    return List.copyOf(first);
  }

  @Nullable TableRow next() throws IOException {
    TableRow row = first.isEmpty() ? nextAfterFirst() : first.remove();
    if (row == null && failure != null) {
      throw failure;
    }
    return row;
  }

  /** Inspects rows without consuming them. All but the first ones wait in a temporary file. */
  void lookAhead(Inspector inspector) throws IOException {
    for (TableRow row : first) {
      if (!inspector.inspect(row)) {
        return;
      }
    }
    TableRow row = nextAfterFirst();
    if (row == null) {
      return;
    }
    SpooledRows spool = new SpooledRows();
    try {
      for (; row != null; row = inspector.inspect(row) ? nextAfterFirst() : null) {
        spool.add(row);
      }
    } finally {
      spools.push(spool);
    }
  }

  private @Nullable TableRow nextAfterFirst() throws IOException {
    for (; !spools.isEmpty(); spools.pop()) {
      TableRow row = spools.element().take();
      if (row != null) {
        return row;
      }
    }
    try {
      return failure == null ? table.next() : null;
    } catch (IOException e) {
      failure = e;
      return null;
    }
  }

  @Override
  public void close() throws IOException {
    spools.forEach(SpooledRows::close);
    table.close();
  }
}

package gotourl.transfer.file;

import gotourl.transfer.file.SqlRows.SqlTable;
import gotourl.transfer.file.table.HeaderFinder;
import gotourl.transfer.file.table.SpooledRows;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.UnknownTable;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The table whose columns the user can choose if a dump has no known ones. It is the first with a
 * URL in its first row, unless only a later one is named like a table of links.
 */
final class UnknownSqlTable implements Closeable {
  /** Whether to keep all rows, rather than only samples. */
  private final boolean keepsAll;

  private SqlTable table = SqlRows.NO_TABLE;
  private SqlTable rejected = SqlRows.NO_TABLE;
  private @Nullable SpooledRows rows;
  private long count;
  private long line;

  UnknownSqlTable(boolean keepsAll) {
    this.keepsAll = keepsAll;
  }

  boolean wants(SqlTable other) {
    if (other.equals(table)) {
      return keepsAll || count < HeaderFinder.MAX_ROWS;
    }
    return !other.equals(rejected)
        && (rows == null || (SqlDump.hasLinksName(other) && !SqlDump.hasLinksName(table)));
  }

  void add(SqlTable owner, TableRow row) throws IOException {
    if (rows == null || !owner.equals(table)) {
      if (!SqlDump.hasLinksName(owner) && !UnknownTable.hasTarget(row)) {
        rejected = owner;
        return;
      }
      close();
      rows = new SpooledRows();
      table = owner;
      line = row.line();
      count = 0;
    }
    rows.add(row);
    count++;
  }

  SqlTable table() {
    return table;
  }

  long line() {
    return line;
  }

  @Nullable TableRow take() throws IOException {
    return rows == null ? null : rows.take();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}

package gotourl.transfer.file.table;

import gotourl.transfer.file.table.Table.TableRow;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Tells the header from the data in a table whose columns the user has yet to choose. */
public final class UnknownTable {
  /** Matches a URL without a scheme, or a relative path. Some column names look like that too. */
  private static final Pattern POSSIBLE_TARGET = Pattern.compile("\\S[^\\s./:]*+[./:]\\S+");

  /** Matches a cell that is more like a password than a name. */
  private static final Pattern ODD_NAME = Pattern.compile("(?=.*[\\d!@$%^&*])\\p{Graph}{6,}");

  private UnknownTable() {}

  public static boolean hasTarget(TableRow row) {
    return targets(row).findAny().isPresent();
  }

  private static IntStream targets(TableRow row) {
    return IntStream.range(0, row.cells().size())
        .filter(i -> NumberedColumns.PATH_OR_URL.matcher(row.url(i)).lookingAt());
  }

  /** Returns the number of rows up to and including the header, or 0 if there is no header. */
  static int headerRows(List<TableRow> rows) {
    int best = -1;
    long most = 0;
    for (int i = 0; i < rows.size(); i++) {
      long filled = HeaderFinder.filled(rows.get(i).cells());
      if (filled > 1 && hasTarget(rows.get(i))) {
        break;
      }
      if (filled > most) {
        best = i;
        most = filled;
      }
    }
    return best >= 0 && isHeader(rows.get(best), rows.subList(best + 1, rows.size()))
        ? best + 1
        : 0;
  }

  /** Returns whether the row lacks the targets that the rows below it have. */
  private static boolean isHeader(TableRow row, List<TableRow> below) {
    if (row.cells().size() > HeaderFinder.MAX_CELLS
        || hasTarget(row)
        || lacksOnlyItsTarget(row, below)) {
      return false;
    }
    boolean hasTargets = below.stream().anyMatch(each -> possibleTargets(each) > 0);
    long fuller =
        below.stream().filter(each -> possibleTargets(each) > possibleTargets(row)).count();
    return possibleTargets(row) == 0
        ? hasTargets || row.cells().stream().anyMatch(TableColumn::isKnown)
        : 2 * fuller > below.size()
            || below.stream().filter(each -> !each.isBlank()).allMatch(UnknownTable::hasTarget);
  }

  /**
   * Returns whether the row has no known name, and at most a placeholder wherever the next link has
   * a URL.
   */
  private static boolean lacksOnlyItsTarget(TableRow row, List<TableRow> below) {
    return row.cells().stream().noneMatch(TableColumn::isKnown)
        && HeaderFinder.filled(row.cells()) > 1
        && below.stream()
            .filter(UnknownTable::hasTarget)
            .limit(1)
            .anyMatch(link -> targets(link).allMatch(i -> CellText.isMissingUrl(row.url(i))));
  }

  private static long possibleTargets(TableRow row) {
    return IntStream.range(0, row.cells().size())
        .mapToObj(row::url)
        .filter(cell -> cell.startsWith("/") || POSSIBLE_TARGET.matcher(cell).matches())
        .count();
  }

  /** Returns a name from a row that only looks like a header, and so may be data after all. */
  static String safeName(String cell) {
    return SampleText.of(
        cell,
        TableColumn.isKnown(cell)
            || SampleText.isSecret(cell, Optional.empty())
            || !ODD_NAME.matcher(cell).matches());
  }
}

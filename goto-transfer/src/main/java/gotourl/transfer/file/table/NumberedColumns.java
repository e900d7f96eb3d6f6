package gotourl.transfer.file.table;

import gotourl.text.Whitespace;
import gotourl.transfer.file.table.Table.TableRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A column mapping in which the user identified every column by number, including the target
 * column. The table may or may not have a header, and any of its rows may be invalid.
 *
 * @param indexes the cell index of each column
 * @param target the cell index of the target
 */
public record NumberedColumns(Map<TableColumn, Integer> indexes, int target) {

  private static final Pattern NUMBER = Pattern.compile("(?!0+$)\\d{1,3}");

  /** Matches text that could be a column name rather than a path or a URL. */
  private static final Pattern NAME = Pattern.compile("\\p{L}[^:/]*:?");

  /** Matches the start of a path or a URL, which cannot be a column name. */
  static final Pattern PATH_OR_URL =
      Pattern.compile("(?i)/|[a-z][a-z0-9+.-]*://|(?:mailto|tel|sms):");

  /** Returns the mapping, or empty if a column is mapped by name or the target is not mapped. */
  public static Optional<NumberedColumns> of(TableOptions options) {
    Map<TableColumn, Integer> indexes = new TreeMap<>();
    for (Map.Entry<String, String> column : options.columns().entrySet()) {
      if (!NUMBER.matcher(column.getValue()).matches()) {
        return Optional.empty();
      }
      indexes.put(TableOptions.field(column.getKey()), Integer.parseInt(column.getValue()) - 1);
    }
    return Optional.ofNullable(indexes.get(TableColumn.TARGET))
        .map(target -> new NumberedColumns(indexes, target));
  }

  /** Returns the layout of a table in which every row is data. */
  TableHeader withoutHeader() {
    return new TableHeader(indexes, List.of(), 0, false);
  }

  /** Returns the row's target cell, or an empty string if the row is too short. */
  String targetCell(TableRow row) {
    return target < row.cells().size() ? Whitespace.trim(row.cells().get(target)) : "";
  }

  /** Returns whether the row's target cell could be a column name. */
  boolean mayBeHeader(TableRow row) {
    String cell = targetCell(row);
    return NAME.matcher(cell).matches()
        && !CellText.isMissingUrl(cell)
        && !row.hasHyperlink(target);
  }

  /** Returns whether the row has no target URL but an unmapped cell has a known column name. */
  boolean namesOtherColumn(TableRow row) {
    return !row.hasHyperlink(target)
        && !PATH_OR_URL.matcher(targetCell(row)).lookingAt()
        && !indexes.values().containsAll(knownNames(row));
  }

  /** Returns whether the row contains known column names and is therefore definitely a header. */
  boolean isHeader(TableRow row) {
    String cell = targetCell(row);
    if (mayBeHeader(row)
        && TableColumn.named(cell, false).equals(Optional.of(TableColumn.TARGET))) {
      return true;
    }
    if (row.hasHyperlink(target) || (!cell.isEmpty() && !Character.isLetter(cell.charAt(0)))) {
      return false;
    }
    return knownNames(row).size() > 1 || (mayBeHeader(row) && namesOtherColumn(row));
  }

  /** Returns the indexes of the cells with a known column name, excluding the target cell. */
  private List<Integer> knownNames(TableRow row) {
    return IntStream.range(0, row.cells().size())
        .filter(i -> i != target && TableColumn.named(row.cells().get(i), false).isPresent())
        .boxed()
        .toList();
  }
}

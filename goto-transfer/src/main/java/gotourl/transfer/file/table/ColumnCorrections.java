package gotourl.transfer.file.table;

import gotourl.transfer.file.table.TableHeader.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The entries of {@code -columns} that say what a column becomes, such as {@code 3=title}. Unlike
 * {@code title=3}, they apply after detection, so that no other column is detected differently.
 *
 * @param fields the label of a {@link TableColumn}, or one of {@link #ROLES}, by cell index
 */
public record ColumnCorrections(Map<Integer, String> fields) {
  public static final ColumnCorrections NONE = new ColumnCorrections(Map.of());

  /** The column is not read, and the report says so. */
  static final String UNUSED = "unused";

  static final String IGNORE = "ignore";
  static final String PREFER = "prefer";

  /** The column replaces a target to which it adds only campaign parameters. */
  static final String CAMPAIGN = "campaign";

  private static final List<String> ROLES = List.of(CAMPAIGN, PREFER, UNUSED, IGNORE);

  static List<String> choices() {
    return Stream.concat(TableOptions.fields(), ROLES.stream()).toList();
  }

  /**
   * Returns these corrections with one more, which takes its field from an earlier one.
   *
   * @throws IllegalArgumentException if the field is unknown
   */
  ColumnCorrections with(int index, String name) {
    Map<Integer, String> all = new TreeMap<>(fields);
    String field = name.toLowerCase(Locale.ROOT);
    if (!ROLES.contains(field)) {
      TableColumn column = TableOptions.field(field);
      field = column.label();
      if (!TableColumn.REPEATABLE.contains(column)) {
        all.replaceAll((_, held) -> held.equals(column.label()) ? UNUSED : held);
      }
    }
    all.put(index, field);
    return new ColumnCorrections(all);
  }

  public boolean isEmpty() {
    return fields.isEmpty();
  }

  boolean has(int index) {
    return fields.containsKey(index);
  }

  boolean is(int index, String field) {
    return field.equals(fields.get(index));
  }

  /** Returns whether the column is given a field of the link. */
  boolean reads(int index) {
    return !ROLES.contains(fields.getOrDefault(index, UNUSED));
  }

  /** Omits the entries that only confirm a column, so that objects still use their own names. */
  ColumnCorrections differingFrom(Layout detected) {
    Map<Integer, String> rest = new TreeMap<>(fields);
    detected.cells().forEach(cell -> rest.remove(cell.getValue(), cell.getKey().label()));
    return new ColumnCorrections(rest);
  }

  public Layout applyTo(Layout detected) {
    if (isEmpty()) {
      return detected;
    }
    List<Map.Entry<TableColumn, Integer>> cells = new ArrayList<>();
    List<Integer> unread = new ArrayList<>(detected.ignored());
    for (Map.Entry<TableColumn, Integer> cell : detected.cells()) {
      boolean isTaken =
          fields.containsValue(cell.getKey().label())
              && !TableColumn.REPEATABLE.contains(cell.getKey());
      if (isTaken || has(cell.getValue())) {
        unread.add(cell.getValue());
      } else {
        cells.add(cell);
      }
    }
    unread.removeIf(this::has);
    fields.forEach((index, field) -> {
      if (reads(index) && !is(index, TableColumn.TARGETING.label())) {
        cells.add(Map.entry(TableOptions.field(field), index));
      } else if (!is(index, IGNORE)) {
        unread.add(index);
      }
    });
    cells.sort(Map.Entry.comparingByKey());
    Map<TableColumn, Integer> indexes = new TreeMap<>();
    cells.forEach(cell -> indexes.putIfAbsent(cell.getKey(), cell.getValue()));
    TableHeader head = detected.header();
    return new Layout(
        new TableHeader(indexes, head.names(), head.rows(), head.isOurs()),
        cells,
        unread.stream().distinct().sorted().toList());
  }
}

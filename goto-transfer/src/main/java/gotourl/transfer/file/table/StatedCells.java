package gotourl.transfer.file.table;

import static gotourl.transfer.model.StatedFields.NEED_A_VALUE;

import gotourl.link.field.LinkField;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableHeader.Layout;
import gotourl.transfer.model.ExportedCells;
import gotourl.transfer.model.FormulaGuard;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.StatedFields;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Collects what the cells of one row say about an existing link. */
public final class StatedCells {

  /** The columns that mark inactive links, and are usually empty for the others. */
  private static final Set<TableColumn> MARKS =
      Set.of(TableColumn.DELETED, TableColumn.DISABLED, TableColumn.BANNED, TableColumn.EXPIRED);

  /** The field that each column states. Most columns have the name of theirs. */
  private static final Map<TableColumn, LinkField> FIELDS = new HashMap<>();

  static {
    for (LinkField field : LinkField.ALL) {
      Stream.of(TableColumn.values())
          .filter(column -> column.label().equals(field.label()))
          .forEach(column -> FIELDS.put(column, field));
    }
    FIELDS.putAll(
        Map.of(
            TableColumn.HAS_PASSWORD, LinkField.PASSWORD,
            TableColumn.ARCHIVE_ON, LinkField.VALID_UNTIL,
            TableColumn.TTL, LinkField.VALID_UNTIL,
            TableColumn.STATUS_CODE, LinkField.REDIRECT_STATUS,
            TableColumn.STATUS, LinkField.ENABLED));
    MARKS.forEach(column -> FIELDS.put(column, LinkField.ENABLED));
  }

  private final Set<LinkField> fields = EnumSet.noneOf(LinkField.class);
  private Map<LinkField, InvalidRowException> withheld = Map.of();
  private boolean isUnmarked;

  /** Returns whether an empty cell in this column clears a field. */
  public static boolean canClear(TableColumn column) {
    LinkField field = FIELDS.get(column);
    return MARKS.contains(column)
        || (field != null && field.access().isClearable() && !NEED_A_VALUE.contains(field));
  }

  /** Notes a valid cell. An HTTP status does not say that a link is enabled. */
  void add(TableColumn column, String cell) {
    LinkField field = FIELDS.get(column);
    if (field == null || (column == TableColumn.STATUS && RedirectCells.isStatus(cell))) {
      return;
    }
    if (NEED_A_VALUE.contains(field) && cell.isBlank()) {
      isUnmarked |= MARKS.contains(column);
    } else {
      fields.add(field);
    }
  }

  /** Notes a cell that rejects its row, unless the link already has the cell's value. */
  boolean tryWithhold(TableColumn column, InvalidRowException fault, boolean isOurs) {
    boolean canBeKept =
        switch (fault.diagnostic().code()) {
          case PASSWORD_MISSING -> column == TableColumn.HAS_PASSWORD;
          case RULES_MISSING -> true;
          default ->
              isOurs && (column == TableColumn.VALID_SINCE || column == TableColumn.VALID_UNTIL);
        };
    if (canBeKept) {
      withheld = withheld.isEmpty() ? new EnumMap<>(LinkField.class) : withheld;
      withheld.put(FIELDS.get(column), fault);
    }
    return canBeKept;
  }

  StatedFields build(
      OptionalInt version, Optional<Instant> changed, ExportedCells cells, TableHeader header) {
    boolean namesTotal =
        fields.contains(LinkField.IMPORTED_VISITS)
            && TableColumn.VISITS.rank(
                    header.name(header.indexes().getOrDefault(TableColumn.VISITS, 0)))
                == 0;
    // Goto's export leaves the cell of an enabled link empty.
    boolean isEnabled =
        isUnmarked || (cells.exportedAs().isPresent() && cells.isEmpty(LinkField.ENABLED));
    return new StatedFields(
        fields,
        Set.of(),
        withheld,
        isEnabled,
        false,
        namesTotal,
        version,
        changed,
        cells,
        Optional.empty());
  }

  /** Returns the indexes of the export's columns, or none if the table is another product's. */
  static Map<LinkField, Integer> exportedColumns(Layout layout) {
    TableHeader head = layout.header();
    Map<LinkField, Integer> indexes = new EnumMap<>(LinkField.class);
    for (Map.Entry<TableColumn, Integer> cell : layout.cells()) {
      String name = head.name(cell.getValue());
      String plain = ColumnName.normalize(name);
      Optional<LinkField> field =
          Stream.concat(ExportedColumns.ALL.stream(), Stream.of(LinkField.MOVED_TO))
              .filter(it ->
                  head.isOurs() ? it.label().equalsIgnoreCase(plain) : it.label().equals(name))
              .findAny();
      if (field.isPresent() && cell.getKey().rank(name) >= 0) {
        indexes.put(
            field.get() == LinkField.HAS_PASSWORD ? LinkField.PASSWORD : field.get(),
            cell.getValue());
      } else if (!head.isOurs()) {
        return Map.of();
      }
    }
    int clicks = head.names().indexOf(ExportedColumns.CLICKS);
    if (head.isOurs() && clicks >= 0) {
      indexes.put(LinkField.CLICKS, clicks); // It is not imported, but an edit is reported.
    }
    return Collections.unmodifiableMap(indexes);
  }

  /** Returns the row's cells in those columns. Other cells may have added to its target. */
  static ExportedCells exported(
      TableRow row, Map<LinkField, Integer> columns, TableLink link, ZoneId zone) {
    if (columns.isEmpty()) {
      return ExportedCells.NONE;
    }
    List<String> cells = row.cells();
    Integer target = columns.get(LinkField.LONG_URL);
    if (target != null && target < cells.size() && !cells.get(target).equals(link.taggedTarget())) {
      cells = new ArrayList<>(cells);
      cells.set(target, link.taggedTarget());
    }
    Integer aliases = columns.get(LinkField.ALIASES);
    return new ExportedCells(
        columns,
        cells,
        aliases == null ? List.of() : link.aliases(FormulaGuard.off(row.url(aliases))),
        link.exportedAs,
        link.isOurs(),
        zone);
  }
}

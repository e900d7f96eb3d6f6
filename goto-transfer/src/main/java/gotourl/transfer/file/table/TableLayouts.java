package gotourl.transfer.file.table;

import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableHeader.Layout;
import gotourl.transfer.model.ColumnReading;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Gives each row of a table its layout, with the user's corrections, and describes the result. */
final class TableLayouts {
  private static final int MAX_LAYOUTS = 256;

  private final Layout detected;
  private final Layout corrected;
  private final ColumnCorrections changes;
  private final TableOptions options;
  private final boolean hasObjects;

  /** The first rows, including the header. */
  private final List<TableRow> first;

  /** The layouts by the cells that an object fills. */
  private final Map<BitSet, Layout> layouts = new HashMap<>();

  /** The field of each column that any layout reads. */
  private final Map<Integer, TableColumn> fields = new HashMap<>();

  TableLayouts(TableHeader header, List<TableRow> first, boolean hasObjects, TableOptions options) {
    this.detected = header.layout();
    this.changes = options.corrections().differingFrom(detected);
    this.options = options;
    this.hasObjects = hasObjects;
    this.corrected = complete(detected);
    this.first = first;
    noteFields(corrected);
  }

  Layout detected() {
    return detected;
  }

  Layout corrected() {
    return corrected;
  }

  Layout of(TableRow row) {
    if (!hasObjects) {
      return corrected;
    }
    BitSet filled = new BitSet(0);
    for (int i = 0; i < row.cells().size(); i++) {
      filled.set(i, !row.cells().get(i).isBlank());
    }
    if (layouts.size() > MAX_LAYOUTS) {
      layouts.clear();
    }
    return filled.isEmpty() ? corrected : layouts.computeIfAbsent(filled, this::ofObject);
  }

  private Layout ofObject(BitSet filled) {
    Layout own = complete(detected.header().forObject(filled, options.columns().keySet()).layout());
    noteFields(own);
    return own;
  }

  /**
   * Applies the corrections, and then gives the remaining columns their default fields. These are
   * in neither the header's indexes nor the printed mapping, which tells them from mapped columns.
   */
  private Layout complete(Layout found) {
    Layout layout = changes.applyTo(found);
    TableHeader head = layout.header();
    List<Map.Entry<TableColumn, Integer>> cells = new ArrayList<>(layout.cells());
    List<Integer> unread = new ArrayList<>();
    for (int index : layout.ignored()) {
      String name = head.name(index);
      Optional<TableColumn> field =
          TableColumn.utm(name)
              .or(() -> hasObjects ? TableColumn.rules(name) : Optional.empty())
              .filter(each -> !head.indexes().containsKey(each));
      if (changes.has(index) || options.prefers(name, index)) {
        unread.add(index);
      } else if (!options.ignores(name, index)) {
        field.ifPresentOrElse(each -> cells.add(Map.entry(each, index)), () -> unread.add(index));
      }
    }
    cells.sort(Map.Entry.comparingByKey());
    return new Layout(head, cells, unread);
  }

  private void noteFields(Layout layout) {
    layout.cells().forEach(cell -> fields.putIfAbsent(cell.getValue(), cell.getKey()));
  }

  /**
   * Describes how the rows so far were read.
   *
   * @param campaigns the columns that have replaced a target
   * @param isInDoubt whether the user must choose the code and target, so that the reading must not
   */
  ColumnReading reading(Set<Integer> campaigns, boolean isInDoubt) {
    List<TableRow> body = first.subList(detected.header().rows(), first.size());
    body.forEach(row -> noteFields(of(row))); // The import may have stopped before these rows.
    int cells = first.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
    int width = Math.min(cells, HeaderFinder.MAX_CELLS);
    List<Integer> secrets =
        IntStream.range(0, width)
            .filter(i -> SampleText.isSecret(name(i), Optional.ofNullable(fields.get(i))))
            .boxed()
            .toList();
    List<ColumnReading.Column> columns = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      String sample = sample(i, body, secrets);
      if (!name(i).isEmpty() || !sample.isEmpty() || fields.containsKey(i)) {
        columns.add(
            new ColumnReading.Column(
                i + 1, SampleText.shortened(name(i)), field(i, campaigns, isInDoubt), sample));
      }
    }
    Map<Integer, String> stated = new TreeMap<>(options.corrections().fields());
    campaigns.forEach(index -> stated.put(index, ColumnCorrections.CAMPAIGN));
    detected.cells().stream()
        .filter(cell ->
            cell.getValue() < width && !(isInDoubt && TableColumn.VERBATIM.contains(cell.getKey())))
        .forEach(cell ->
            stated.putIfAbsent(
                cell.getValue(),
                corrected.cells().contains(cell)
                    ? cell.getKey().label()
                    : ColumnCorrections.UNUSED));
    return new ColumnReading(
        columns,
        options.with(new ColumnCorrections(stated)).mapping(),
        ColumnCorrections.choices());
  }

  /** Returns a column's name, even if the header omits it because the user ignores the column. */
  private String name(int index) {
    TableHeader head = detected.header();
    if (index >= head.names().size()) {
      return "";
    }
    String name = head.names().get(index);
    return name.isEmpty() ? first.get(head.rows() - 1).url(index) : name;
  }

  private String field(int index, Set<Integer> campaigns, boolean isInDoubt) {
    TableColumn field = fields.get(index);
    if (field != null) {
      boolean isOpen =
          isInDoubt && TableColumn.VERBATIM.contains(field) && !options.corrections().has(index);
      return isOpen ? ColumnCorrections.UNUSED : field.label();
    }
    String role = campaigns.contains(index) ? ColumnCorrections.CAMPAIGN : ColumnCorrections.UNUSED;
    if (options.ignores(name(index), index)) {
      role = ColumnCorrections.IGNORE;
    } else if (options.prefers(name(index), index)) {
      role = ColumnCorrections.PREFER;
    }
    return changes.fields().getOrDefault(index, role);
  }

  private String sample(int index, List<TableRow> body, List<Integer> secrets) {
    TableHeader head = detected.header();
    for (TableRow row : body) {
      // An unquoted separator can move a secret into another column.
      boolean isShifted =
          head.hasHeader()
              && row.cells().stream().skip(head.names().size()).anyMatch(cell -> !cell.isBlank());
      if (row.url(index).isEmpty()
          || isShifted
          || (head.isRedirectList() && HeaderlessTable.isComment(row))) {
        continue;
      }
      if (secrets.contains(index)) {
        return SampleText.HIDDEN;
      }
      TableColumn field = fields.get(index);
      boolean showsHyperlink = field == null || field == TableColumn.TARGET;
      String cell = showsHyperlink ? row.url(index) : row.cells().get(index).strip();
      for (int secret : secrets) {
        // Polr repeats a link's secret in its short URL.
        cell = row.url(secret).length() < 4 ? cell : cell.replace("/" + row.url(secret), "/…");
      }
      return field == null && options.hasReadableSamples() && !name(index).isEmpty()
          ? SampleText.ofUnused(cell)
          : SampleText.of(cell, field != null);
    }
    return "";
  }
}

package gotourl.transfer.file.table;

import gotourl.text.Whitespace;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the header among the first rows of a table, which may start with titles and empty rows.
 * Users can also map columns explicitly with {@link TableOptions#columns}.
 */
public final class HeaderFinder {

  /** The number of rows to search for a header. */
  public static final int MAX_ROWS = 20;

  /** The maximum number of cells in a header row, which is far more than any program writes. */
  public static final int MAX_CELLS = 256;

  /** Limits the column names listed in an error message, to keep it readable. */
  private static final int MAX_NAMES_SHOWN = 20;

  private static final Pattern NUMBER = Pattern.compile("\\d{1,3}");
  private static final Pattern URL =
      Pattern.compile("(?i)https?://.*|[^\\s/]+\\.\\p{L}{2,}(?:[/:?#].*)?", Pattern.DOTALL);

  /** Finds a part of a URL, even of a mistyped one. */
  private static final Pattern URL_PART = Pattern.compile("//|\\w\\.\\p{L}{2,20}/");

  private final List<TableRow> rows;
  private final TableOptions options;
  private final Map<TableColumn, String> chosen = new TreeMap<>();
  private final Optional<NumberedColumns> numbered;

  public HeaderFinder(List<TableRow> rows, TableOptions options) {
    this.rows = rows;
    this.options = options;
    this.numbered = NumberedColumns.of(options);
    options.columns().forEach((field, name) -> chosen.put(TableOptions.field(field), name));
  }

  public Optional<TableHeader> find() {
    if (numbered.isPresent()) {
      return findNumbered(numbered.get());
    }
    if (!chosen.isEmpty()) {
      return findChosen();
    }
    for (int i = 0; i < rows.size(); i++) {
      List<String> cells = rows.get(i).cells();
      if (cells.size() <= MAX_CELLS) {
        TableHeader header = TableHeader.of(withoutIgnored(cells), i + 1);
        boolean isList = filled(cells) == 1 && isListBelow(i);
        if (header.hasTargets() && (header.hasCodes() || isList) && !header.namesAPath()) {
          return Optional.of(header);
        }
      }
    }
    Optional<TableHeader> layout =
        HeaderlessTable.find(rows.stream().filter(row -> !row.isBlank()).toList());
    layout.ifPresent(
        found -> found.indexes().values().removeIf(index -> options.ignores("", index)));
    return layout.filter(TableHeader::hasTargets);
  }

  /** Returns the columns that are known if {@link #find} fails, for the user to complete. */
  TableHeader partial(boolean startsWithNames) {
    int count = startsWithNames ? 1 : UnknownTable.headerRows(rows);
    List<String> names = count == 0 ? List.of() : withoutIgnored(rows.get(count - 1).cells());
    return TableHeader.of(
        startsWithNames ? names : names.stream().map(UnknownTable::safeName).toList(), count);
  }

  /**
   * Returns the names in a header row, with an empty one for each column that the user ignores. A
   * UTM column keeps its name, so that ignoring it never makes a traffic source the code.
   */
  private List<String> withoutIgnored(List<String> cells) {
    List<String> names = new ArrayList<>();
    for (String cell : cells) {
      String name = Whitespace.trim(cell);
      names.add(options.ignores(name, names.size()) && TableColumn.utm(name).isEmpty() ? "" : name);
    }
    return names;
  }

  public static long filled(List<String> cells) {
    return cells.stream().filter(cell -> !cell.isBlank()).count();
  }

  /** Returns whether the rows below this one contain only URLs. */
  private boolean isListBelow(int row) {
    List<TableRow> below = rows.stream().skip(row + 1L).filter(each -> !each.isBlank()).toList();
    return !below.isEmpty()
        && below.stream().allMatch(each -> filled(each.cells()) == 1 && hasUrl(each));
  }

  private static boolean hasUrl(TableRow row) {
    return IntStream.range(0, row.cells().size()).anyMatch(i -> isUrl(row, i));
  }

  /** Returns whether a cell contains a URL or has a hyperlink to one. */
  static boolean isUrl(TableRow row, int cell) {
    return URL.matcher(row.url(cell)).matches();
  }

  private Optional<TableHeader> findChosen() {
    for (int i = 0; i < rows.size(); i++) {
      List<String> cells = rows.get(i).cells();
      Map<TableColumn, Integer> places = chosenPlaces(cells);
      if (places.size() == chosen.size() && cells.size() <= MAX_CELLS) {
        return named(places, cells, i + 1);
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the header row when the user mapped columns by number. The header must be above the first
   * row with a URL. If no row has known column names, this method uses the last row that could be a
   * header and has no data above it.
   */
  private Optional<TableHeader> findNumbered(NumberedColumns columns) {
    int guess = -1;
    boolean hasData = false;
    for (int i = 0; i < rows.size(); i++) {
      TableRow row = rows.get(i);
      if (isUrl(row, columns.target())) {
        return guess < 0
            ? Optional.of(columns.withoutHeader())
            : named(columns.indexes(), rows.get(guess).cells(), guess + 1);
      }
      if (row.cells().size() > MAX_CELLS) {
        continue;
      }
      if (columns.isHeader(row) || columns.namesOtherColumn(row)) {
        return named(columns.indexes(), row.cells(), i + 1);
      }
      if (!columns.mayBeHeader(row)) {
        hasData |= !columns.targetCell(row).isEmpty();
      } else if (!hasData) {
        guess = i;
      }
    }
    return Optional.empty();
  }

  /** Returns warnings for skipped rows that might have been data, including a guessed header. */
  List<Row> skipped(TableHeader header, boolean isGuessed) {
    List<Row> warnings = new ArrayList<>();
    if (header.rows() == 0) {
      return warnings;
    }
    TableRow names = rows.get(header.rows() - 1);
    for (TableRow row : rows.subList(0, header.rows() - 1)) {
      if (!row.isBlank() && (isGuessed || !chosen.isEmpty() || hasUrl(row))) {
        warnings.add(skipped(row, "it is above the header at " + names.place()));
      }
    }
    if (isGuessed || (numbered.isPresent() && !numbered.get().isHeader(names))) {
      warnings.add(skipped(names, "it looks like a header"));
    }
    return warnings;
  }

  private static Row skipped(TableRow row, String reason) {
    String first = row.cells().stream().filter(cell -> !cell.isBlank()).findFirst().orElse("");
    boolean mayBeLink =
        hasUrl(row)
            || UnknownTable.hasTarget(row)
            || row.cells().stream().anyMatch(URL_PART.asPredicate());
    return new Row.Warning(
        row.place(),
        "the row " + QuotedText.of(first) + " was skipped because " + reason,
        new Diagnostic(Code.IGNORED_ROW, List.of(first), !mayBeLink));
  }

  /** Builds a header from the columns that the user mapped plus those with known names. */
  private Optional<TableHeader> named(
      Map<TableColumn, Integer> places, List<String> cells, int rows) {
    List<String> names = withoutIgnored(cells);
    while (names.size() <= Collections.max(places.values())) {
      names.add("");
    }
    List<String> others = new ArrayList<>(names);
    places.values().forEach(place -> others.set(place, ""));
    TableHeader known = TableHeader.of(others, rows, places.keySet(), TableHeader.isOurs(names));
    if (places.containsKey(TableColumn.CODE)) {
      known.indexes().remove(TableColumn.SHORT_URL);
      known.indexes().remove(TableColumn.CUSTOM_URL);
    }
    int source = names.stream().map(ColumnName::normalize).toList().indexOf("source");
    if (TableColumn.UTM.stream().anyMatch(places::containsKey)
        && !TableHeader.of(names, rows).indexes().containsKey(TableColumn.CODE)) {
      // "Source" is not the code beside "Medium" or "Campaign", even if those are mapped.
      known.indexes().remove(TableColumn.CODE, source);
    }
    known.indexes().putAll(places);
    return known.hasTargets()
        ? Optional.of(new TableHeader(known.indexes(), names, rows, known.isOurs()))
        : Optional.empty();
  }

  private Map<TableColumn, Integer> chosenPlaces(List<String> cells) {
    Map<TableColumn, Integer> places = new TreeMap<>();
    chosen.forEach((column, name) -> {
      int place = place(cells, name);
      if (place >= 0) {
        places.put(column, place);
      }
    });
    return places;
  }

  private static int place(List<String> cells, String name) {
    for (int i = 0; i < cells.size(); i++) {
      if (Whitespace.trim(cells.get(i)).equalsIgnoreCase(name)) {
        return i;
      }
    }
    if (NUMBER.matcher(name).matches()) {
      return Integer.parseInt(name) <= cells.size() ? Integer.parseInt(name) - 1 : -1;
    }
    return -1;
  }

  /**
   * Explains why a table has no links, and how to choose its columns.
   *
   * @param detected the columns that are known without the user's corrections
   * @param sample the first rows below the header
   */
  String reason(TableHeader detected, List<TableRow> sample, boolean startsWithNames) {
    TableRow shown =
        startsWithNames && !rows.isEmpty() && !rows.getFirst().isBlank()
            ? rows.getFirst()
            : mostLikely();
    if (shown == null) {
      return "no header found: the first rows are empty or have more than " + MAX_CELLS + " cells";
    }
    List<String> names =
        shown.cells().stream().map(Whitespace::trim).filter(name -> !name.isEmpty()).toList();
    Map<TableColumn, Integer> places = chosenPlaces(shown.cells());
    TableOptions stated = options.byNumber(places);
    TableHeader header = stated.corrections().applyTo(detected.layout()).header();
    // The message is stored with the job, and a row of data may have secrets.
    boolean isData = !startsWithNames && (UnknownTable.hasTarget(shown) || detected.rows() == 0);
    // Advice without a misspelled entry would lose its field, such as an expiry date.
    boolean lacksOnlyLinkColumns =
        chosen.keySet().stream()
            .allMatch(field -> places.containsKey(field) || TableColumn.VERBATIM.contains(field));
    String found =
        names.stream()
            .limit(MAX_NAMES_SHOWN)
            .map(name -> isData ? SampleText.of(name, false) : UnknownTable.safeName(name))
            .map(QuotedText::of)
            .collect(Collectors.joining(", "));
    return missing(header, places)
        + "; line "
        + shown.line()
        + " has "
        + found
        + (names.size() > MAX_NAMES_SHOWN
            ? " and " + (names.size() - MAX_NAMES_SHOWN) + " more"
            : "")
        + (lacksOnlyLinkColumns
            ? new MissingColumns(stated, header, sample).ofStop()
            : "; correct the names in -columns");
  }

  private String missing(TableHeader header, Map<TableColumn, Integer> places) {
    for (Map.Entry<TableColumn, String> each : chosen.entrySet()) {
      if (!places.containsKey(each.getKey())) {
        return "there is no column " + QuotedText.of(each.getValue());
      }
    }
    return "no column found for "
        + (header.hasTargets()
            ? "the code (or short URL)"
            : header.hasCodes()
                ? "the destination"
                : "the code (or short URL) and the destination");
  }

  /** Returns the row most likely to be the header, judging mainly by its known column names. */
  private @Nullable TableRow mostLikely() {
    TableRow best = null;
    int most = -1;
    for (TableRow row : rows) {
      if (row.cells().size() > MAX_CELLS) {
        continue;
      }
      int known =
          (TableHeader.of(row.cells(), 0).indexes().size() + chosenPlaces(row.cells()).size()) * 2
              + (filled(row.cells()) > 1 ? 1 : 0);
      if (known > most && !row.isBlank()) {
        most = known;
        best = row;
      }
    }
    return best;
  }
}

package gotourl.transfer.file.table;

import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.model.ColumnReading;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Settles the columns of a table from its first rows and the user's options. */
public final class TableStart {

  /** How many characters to search for the header. Each can take up to 25 bytes of heap. */
  private static final int MAX_FIRST_CHARS = 1 << 16;

  private final Table table;
  private final TextOptions options;
  private final Optional<NumberedColumns> numbered;

  /** Receives the warnings, and the reason if the table is refused. */
  private final Consumer<Row> report;

  private @Nullable TableHeader header;
  private @Nullable UrlPairs pairs;

  /** Null until {@link #trySettle}, and if the table is empty or starts with damage. */
  private @Nullable TableLayouts layouts;

  /** The whole rows below the header. */
  private List<TableRow> sample = List.of();

  /** The rows that may contain the header. */
  private List<TableRow> first = List.of();

  /** The same rows, without a damaged or truncated last one. */
  private List<TableRow> whole = List.of();

  /** Whether the import has stopped because the user must choose the code and the target. */
  private boolean isInDoubt;

  private boolean hasBegun;

  public TableStart(Table table, TextOptions options, Consumer<Row> report) {
    this.table = table;
    this.options = options;
    this.numbered = NumberedColumns.of(options.table());
    this.report = report;
  }

  /** Returns the detected layout, without corrections, or empty if no links were found. */
  public Optional<TableHeader> header() throws IOException {
    if (!hasBegun) {
      hasBegun = true;
      begin();
    }
    return Optional.ofNullable(header);
  }

  /** Returns whether the rows in which {@link #header} has searched have URLs. */
  public boolean hasTargets() {
    return whole.stream().anyMatch(UnknownTable::hasTarget);
  }

  public ColumnCheck.Fit fit() throws IOException {
    return header()
        .map(head -> new ColumnCheck(options.table(), head, sample).fit(numbered.isPresent()))
        .orElse(ColumnCheck.Fit.NONE);
  }

  /** Returns the warning for pairs of URLs whose second ones look more like short URLs. */
  public Optional<Row> orderWarning() throws IOException {
    return header().isPresent() && pairs != null && pairs.isSwapped()
        ? Optional.of(pairs.warning())
        : Optional.empty();
  }

  private void begin() throws IOException {
    first = firstRows();
    boolean isLastCutOff = table.endedWithinRow() && first.size() > 2 && numbered.isEmpty();
    whole =
        first.stream()
            .limit(isLastCutOff ? first.size() - 1 : first.size())
            .filter(row -> !row.isMalformed())
            .toList();
    HeaderFinder finder = new HeaderFinder(whole, options.table());
    header = finder.find().orElse(null);
    if (header != null) {
      List<TableRow> body = whole.subList(header.rows(), whole.size());
      header = header.refinedBy(body);
      sample = body;
      finder.skipped(header, false).forEach(report);
      if (!options.table().mapsCodes()) {
        header =
            new ColumnCheck(options.table(), header, body)
                .resolveLink(placeOf(header), this::warnUnlessCorrected);
        header = new ColumnCheck(options.table(), header, body).withoutTaggedTargets();
      }
      if (!header.hasHeader()
          && numbered.isEmpty()
          && header.indexes().containsKey(TableColumn.SHORT_URL)) {
        pairs = new UrlPairs(header, body, table.hasTabs(), options);
        header = pairs.header();
      }
    }
  }

  private void warnUnlessCorrected(int index, Row warning) {
    if (!options.table().corrections().has(index)) {
      report.accept(warning);
    }
  }

  /** Applies the user's corrections, and returns whether the table then has targets. */
  boolean trySettle() throws IOException {
    // If the user mapped columns by number, use the mapping even if no row looks like a link, so
    // that every row is reported.
    Optional<TableHeader> found = header().or(() -> numbered.map(NumberedColumns::withoutHeader));
    if (first.isEmpty()) {
      return false;
    }
    TableRow top = first.getFirst();
    if (found.isEmpty() && top.isMalformed()) {
      report.accept(new Row.Unreadable(top.place(), top.damage()));
      return false;
    }
    TableOptions chosen = options.table();
    HeaderFinder finder = new HeaderFinder(whole, chosen);
    TableHeader detected = found.orElseGet(() -> finder.partial(table.startsWithNames()));
    if (found.isEmpty()) {
      sample = whole.subList(detected.rows(), whole.size());
      detected = detected.refinedBy(sample);
    }
    layouts = new TableLayouts(detected, whole, table.hasObjects(), chosen);
    boolean isUnknown =
        found.isEmpty() && (chosen.corrections().isEmpty() || !chosen.columns().isEmpty());
    if (isUnknown || !layouts.corrected().header().hasTargets()) {
      String reason = finder.reason(detected, sample, table.startsWithNames());
      report.accept(new Row.Unreadable(top.place(), reason, Code.UNKNOWN_COLUMNS.of()));
      return false;
    }
    if (found.isEmpty() && !table.startsWithNames()) {
      finder.skipped(detected, true).forEach(report);
    }
    return true;
  }

  /** Reports what the first rows leave in doubt, and returns whether the import may continue. */
  boolean tryConfirm() throws IOException {
    TableHeader head = layouts().corrected().header();
    ColumnCorrections stated = options.table().corrections();
    if (pairs != null && head.target() == pairs.header().target()) {
      isInDoubt = pairs.needsChoice() && !stated.has(0) && !stated.has(1);
      if (isInDoubt) {
        throw pairs.ambiguity();
      }
      report.accept(pairs.warning());
    }
    if (head.hasHeader() && !head.isOurs() && !options.table().mapsCodes()) {
      List<TableRow> alike =
          sample.stream().filter(row -> head.hasLinkColumnsOf(layouts().of(row).header())).toList();
      var statuses = new MissingColumns(options.table(), head, alike).ofStatusCodes(placeOf(head));
      if (statuses.isPresent()) {
        isInDoubt = true;
        throw statuses.get();
      }
      ColumnCheck check = new ColumnCheck(options.table(), head, alike);
      Optional<Row> doubt = check.checkSource(placeOf(head));
      isInDoubt = doubt.orElse(null) instanceof Row.Unreadable;
      doubt.ifPresentOrElse(report, () -> check.checkValues(placeOf(head)).forEach(report));
    }
    return !isInDoubt;
  }

  /** Returns the layouts once {@link #trySettle} has succeeded. */
  TableLayouts layouts() {
    return Objects.requireNonNull(layouts);
  }

  Optional<ColumnReading> reading(Set<Integer> campaigns) {
    return layouts == null || layouts.detected().header().isOurs()
        ? Optional.empty()
        : Optional.of(layouts.reading(campaigns, isInDoubt));
  }

  List<TableRow> sample() {
    return sample;
  }

  /** Returns the rows that were taken from the table and have yet to be imported. */
  List<TableRow> rowsBelow(TableHeader found) {
    return first.subList(found.rows(), first.size());
  }

  /**
   * Reads the rows that may contain the header. If columns are mapped by number, reads at least as
   * far as the first URL.
   */
  private List<TableRow> firstRows() throws IOException {
    List<TableRow> rows = new ArrayList<>();
    int chars = 0;
    boolean lacksUrl = numbered.isPresent();
    while ((rows.size() < HeaderFinder.MAX_ROWS || lacksUrl) && chars < MAX_FIRST_CHARS) {
      TableRow row = table.next();
      if (row == null) {
        break;
      }
      rows.add(row);
      if (row.isMalformed()) {
        break;
      }
      chars += row.chars();
      lacksUrl = lacksUrl && !HeaderFinder.isUrl(row, numbered.orElseThrow().target());
    }
    return rows;
  }

  RowPosition placeOf(TableHeader found) {
    return first.get(Math.max(0, found.rows() - 1)).place();
  }
}

package gotourl.transfer.file;

import gotourl.transfer.file.Table.TableRow;
import gotourl.transfer.file.TableHeader.Layout;
import gotourl.transfer.model.AmbiguousColumnsException;
import gotourl.transfer.model.AmbiguousDateException;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.redirects.RedirectRows;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the header and date order of a table, and passes its rows to a {@link TableRowReader}. */
final class TableSource implements Source {

  /** How far to read ahead to determine whether dates start with the day or the month. */
  private static final int MAX_AHEAD_CHARS = 1 << 24;

  /** How many characters to search for the header. Each can take up to 25 bytes of heap. */
  private static final int MAX_FIRST_CHARS = 1 << 16;

  private final Table table;
  private final TextOptions options;
  private final IgnoredColumns ignored = new IgnoredColumns();

  /** Null until the first row is requested, and if the table is empty or starts with damage. */
  private @Nullable TableLayouts layouts;

  private final Optional<NumberedColumns> numbered;
  private final TableRowReader reader;

  private final TargetChoice targets;
  private final RemainingRows remaining;

  /** Parsed rows and warnings that have yet to be returned. */
  private final RedirectRows pending;

  /** The most recent row, if it has fewer cells than the row before it. */
  private @Nullable TableRow shorter;

  /** The first rows below the header, until their values have been checked. */
  private List<TableRow> sample = List.of();

  private RowPosition headerPlace = new RowPosition(RowPosition.Unit.LINE, 1);
  private int cells;
  private int aheadChars;
  private @Nullable TableHeader header;
  private @Nullable UrlPairs pairs;

  /** The error that ended reading. It is thrown after the rows that were held back. */
  private @Nullable IOException failure;

  /** The rows that may contain the header. */
  private List<TableRow> first = List.of();

  /** The same rows, without a damaged or truncated last one. */
  private List<TableRow> whole = List.of();

  /** Whether the import has stopped because the user must choose the code and the target. */
  private boolean isInDoubt;

  private boolean hasBegun;
  private boolean hasSettled;
  private boolean hasCheckedTargets;
  private boolean hasEnded;
  private boolean hasRows;
  private Optional<DateOrder> dates;

  TableSource(Table table, TextOptions options) {
    this.table = table;
    this.options = options;
    this.pending = new RedirectRows(options.site(), Precedence.LONGEST_MATCH);
    this.numbered = NumberedColumns.of(options.table());
    this.targets = new TargetChoice(options.table(), this::warnAtHeader);
    this.reader = new TableRowReader(options, pending, ignored, targets);
    this.remaining = new RemainingRows(table);
    this.dates = options.table().dates();
  }

  /** Returns the detected layout, without corrections, or empty if no links were found. */
  Optional<TableHeader> header() throws IOException {
    if (!hasBegun) {
      hasBegun = true;
      begin();
    }
    return Optional.ofNullable(header);
  }

  /** Returns whether the rows in which {@link #header} has searched have URLs. */
  boolean hasTargets() {
    return whole.stream().anyMatch(UnknownTable::hasTarget);
  }

  ColumnCheck.Fit fit() throws IOException {
    return header()
        .map(head -> new ColumnCheck(head, sample).fit(numbered.isPresent()))
        .orElse(ColumnCheck.Fit.NONE);
  }

  /** Returns the warning for pairs of URLs whose second ones look more like short URLs. */
  Optional<Row> orderWarning() throws IOException {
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
      finder.skipped(header, false).forEach(pending::add);
      if (!options.table().mapsCodes()) {
        header =
            new ColumnCheck(header, body).resolveLink(placeOf(header), this::warnUnlessCorrected);
        header = new ColumnCheck(header, body).withoutTaggedTargets();
      }
      if (!header.hasHeader()
          && numbered.isEmpty()
          && header.indexes().containsKey(TableColumn.SHORT_URL)) {
        pairs = new UrlPairs(header, body, table instanceof TabTable, options);
        header = pairs.header();
      }
    }
  }

  private void warnUnlessCorrected(int index, Row warning) {
    if (!options.table().corrections().has(index)) {
      pending.add(warning);
    }
  }

  /** Applies the user's corrections. The table ends here if it then has no targets. */
  private void settle() throws IOException {
    // If the user mapped columns by number, use the mapping even if no row looks like a link, so
    // that every row is reported.
    Optional<TableHeader> found = header().or(() -> numbered.map(NumberedColumns::withoutHeader));
    if (first.isEmpty()) {
      hasEnded = true;
      return;
    }
    TableRow top = first.getFirst();
    if (found.isEmpty() && top.isMalformed()) {
      stop(new Row.Unreadable(top.place(), top.damage()));
      return;
    }
    TableOptions chosen = options.table();
    HeaderFinder finder = new HeaderFinder(whole, chosen);
    TableHeader detected = found.orElseGet(() -> finder.partial(table.startsWithNames()));
    if (found.isEmpty()) {
      sample = whole.subList(detected.rows(), whole.size());
      detected = detected.refinedBy(sample);
    }
    TableLayouts all = new TableLayouts(detected, whole, table.hasObjects(), chosen);
    layouts = all;
    if (found.isEmpty() && (chosen.corrections().isEmpty() || !chosen.columns().isEmpty())) {
      stop(new Row.Unreadable(top.place(), finder.reason(), Code.UNKNOWN_COLUMNS.of()));
    } else if (!all.corrected().header().hasTargets()) {
      stop(
          new Row.Unreadable(
              top.place(),
              "no column is read as the target; add an entry such as 2=longUrl to -columns",
              Code.UNKNOWN_COLUMNS.of()));
    } else {
      if (found.isEmpty() && !table.startsWithNames()) {
        finder.skipped(detected, true).forEach(pending::add);
      }
      applyHeader(all);
      checkSample(all);
    }
  }

  private void stop(Row reason) throws IOException {
    hasEnded = true;
    pending.add(reason);
    pending.end();
    while (table.startsWithNames() && !table.hasObjects() && remaining.next() != null) {
      // An SQL dump would take the remaining rows for another table.
    }
  }

  private void reportReading() {
    if (layouts != null && !layouts.detected().header().isOurs()) {
      options.readings().accept(layouts.reading(targets.campaigns(), isInDoubt));
    }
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

  private RowPosition placeOf(TableHeader found) {
    return first.get(Math.max(0, found.rows() - 1)).place();
  }

  private void applyHeader(TableLayouts all) {
    TableHeader found = all.corrected().header();
    remaining.startWith(first.subList(found.rows(), first.size()));
    if (dates.isEmpty()) {
      dates = found.dates();
    }
    RowPosition place = placeOf(found);
    headerPlace = place;
    reader.begin(found, sample);
    targets.inspect(all, new UrlColumns(sample), ignored);
    if (!table.hasObjects()) {
      ignored.reportNames(all.corrected(), place, pending::add);
    }
    if (!found.hasCodes()) {
      pending.add(
          new Row.Warning(
              place,
              "there is no code column, so each link gets a new code derived from its target",
              Code.GENERATED_CODES.of()));
    }
  }

  private void warnAtHeader(String message, Diagnostic diagnostic) {
    pending.add(new Row.Warning(headerPlace, message, diagnostic));
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (!hasSettled) {
      hasSettled = true;
      try {
        settle();
      } finally {
        reportReading();
      }
    }
    Row row = poll();
    if (row instanceof Row.Read && !hasCheckedTargets && targets.dependsOnLaterRows()) {
      hasCheckedTargets = true;
      remaining.lookAhead(later -> {
        targets.check(later, layout(later).header());
        return true;
      });
    }
    return row;
  }

  private @Nullable Row poll() throws IOException {
    Row ready = pending.poll();
    try {
      return ready != null || layouts == null || hasEnded || failure != null
          ? orFailure(ready)
          : readNext(layouts.corrected());
    } catch (AmbiguousColumnsException e) {
      throw e; // The rows that are held back must not be saved.
    } catch (IOException e) {
      failure = e;
      pending.end();
      return orFailure(pending.poll());
    }
  }

  /** Reports what the first rows leave in doubt, and fails before any link is saved. */
  private void checkSample(TableLayouts all) throws IOException {
    TableHeader head = all.corrected().header();
    ColumnCorrections stated = options.table().corrections();
    List<TableRow> rows = sample;
    sample = List.of();
    if (pairs != null && head.target() == pairs.header().target()) {
      isInDoubt = pairs.needsChoice() && !stated.has(0) && !stated.has(1);
      if (isInDoubt) {
        throw pairs.ambiguity();
      }
      pending.add(pairs.warning());
    }
    if (head.hasHeader() && !head.isOurs() && !options.table().mapsCodes()) {
      List<TableRow> alike =
          rows.stream().filter(row -> head.hasLinkColumnsOf(layout(row).header())).toList();
      ColumnCheck check = new ColumnCheck(head, alike);
      Optional<Row> doubt = check.checkSource(headerPlace, stated);
      if (doubt.orElse(null) instanceof Row.Unreadable refusal) {
        isInDoubt = true;
        stop(refusal);
        return;
      }
      doubt.ifPresentOrElse(
          pending::add, () -> check.checkValues(headerPlace).forEach(pending::add));
    }
    for (TableRow row : remaining.first()) {
      targets.check(row, layout(row).header());
      detectDateOrder(row, head);
    }
  }

  private @Nullable Row orFailure(@Nullable Row row) throws IOException {
    if (row == null && failure != null) {
      throw failure;
    }
    return row;
  }

  private @Nullable Row readNext(Layout columns) throws IOException {
    TableHeader head = columns.header();
    Row ready = null;
    while (ready == null) {
      TableRow row = remaining.next();
      if (row == null) {
        warnIfTruncated();
        if (hasRows && !reader.hasLinks() && head.hasHeader()) {
          pending.add(
              Row.Warning.noLinks(
                  headerPlace, "no row has both a readable code and a readable target"));
        }
        hasEnded = true;
        reportReading();
        if (table.hasObjects()) {
          ignored.reportNames(columns, headerPlace, pending::add);
        }
        ignored.reportLinks(headerPlace, pending::add);
        table.takeWarnings().forEach(pending::add);
        pending.end();
        return pending.poll();
      }
      shorter = row.cells().size() < cells && !row.isDamaged() ? row : null;
      cells = row.cells().size();
      detectDateOrder(row, head);
      if (!row.isBlank() && !(head.isRedirectList() && HeaderlessTable.isComment(row))) {
        hasRows = true;
        Layout layout = layout(row);
        if (!hasCheckedTargets) {
          targets.check(row, layout.header());
        }
        reader.read(row, layout, dates);
      }
      ready = pending.poll();
    }
    return ready;
  }

  private Layout layout(TableRow row) {
    return Objects.requireNonNull(layouts).of(row);
  }

  private void warnIfTruncated() {
    if (shorter != null && table.endedWithinRow()) {
      pending.add(
          new Row.Warning(
              shorter.place(),
              "the file ends in the middle of this row; if it was truncated, links are missing",
              Code.FILE_TRUNCATED.of()));
    }
    shorter = null;
  }

  /** If the row has an ambiguous date, reads ahead until another date reveals the order. */
  private void detectDateOrder(TableRow row, TableHeader head) throws IOException {
    if (dates.isPresent() || head.isOurs()) {
      return;
    }
    String date = ambiguousDate(row);
    if (date.isEmpty() || dates.isPresent()) {
      return;
    }
    remaining.lookAhead(later -> {
      var _ = ambiguousDate(later);
      aheadChars += later.chars();
      return dates.isEmpty() && aheadChars < MAX_AHEAD_CHARS;
    });
    if (dates.isEmpty()) {
      throw new AmbiguousDateException(row.place(), date);
    }
  }

  /**
   * Returns an ambiguous date from the row, or an empty string. Also sets the date order if the row
   * reveals it.
   */
  private String ambiguousDate(TableRow row) {
    String found = "";
    TableHeader own = layout(row).header();
    for (TableColumn column : TableRowReader.DATES) {
      Integer place = own.indexes().get(column);
      if (place != null && place < row.cells().size() && dates.isEmpty()) {
        String cell = row.cells().get(place);
        switch (DateOrder.evidence(cell)) {
          case NONE -> {}
          case AMBIGUOUS -> found = cell;
          case DMY -> dates = Optional.of(DateOrder.DMY);
          case MDY -> dates = Optional.of(DateOrder.MDY);
        }
      }
    }
    return found;
  }

  @Override
  public void close() throws IOException {
    remaining.close();
  }
}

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
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the header and date order of a table, and passes its rows to a {@link TableRowReader}. */
final class TableSource implements Source {

  /** How far to read ahead to determine whether dates start with the day or the month. */
  private static final int MAX_AHEAD_CHARS = 1 << 24;

  /** How many characters to search for the header. Each can take up to 25 bytes of heap. */
  private static final int MAX_FIRST_CHARS = 1 << 16;

  private static final int MAX_LAYOUTS = 256;

  private final Table table;
  private final TextOptions options;
  private final IgnoredColumns ignored = new IgnoredColumns();

  /** The layouts by the cells that an object fills. Other tables have only one. */
  private final Map<BitSet, Layout> layouts = new HashMap<>();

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

  /** Creates the error for a table without links, or is {@code null} if there is no error. */
  private @Nullable Supplier<Row> fault;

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

  /** Returns the layout of the table, or empty if it has no links. */
  Optional<TableHeader> header() throws IOException {
    if (!hasBegun) {
      hasBegun = true;
      begin();
    }
    return Optional.ofNullable(header);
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
    List<TableRow> first = firstRows();
    boolean isLastCutOff = table.endedWithinRow() && first.size() > 2 && numbered.isEmpty();
    List<TableRow> whole =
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
      finder.skipped(header).forEach(pending::add);
      if (!options.table().mapsCodes()) {
        header = new ColumnCheck(header, body).resolveLink(placeOf(header, first), pending::add);
        header = new ColumnCheck(header, body).withoutTaggedTargets();
      }
      if (!header.hasHeader()
          && numbered.isEmpty()
          && header.indexes().containsKey(TableColumn.SHORT_URL)) {
        pairs = new UrlPairs(header, body, table instanceof TabTable, options);
        header = pairs.header();
      }
      applyHeader(header, first);
    } else if (numbered.isPresent() && !first.isEmpty()) {
      applyHeader(numbered.get().withoutHeader(), first);
    } else if (!first.isEmpty()) {
      TableRow row = first.getFirst();
      fault =
          () ->
              row.isMalformed()
                  ? new Row.Unreadable(row.place(), row.damage())
                  : new Row.Unreadable(row.place(), finder.reason(), Code.UNKNOWN_COLUMNS.of());
    }
  }

  /**
   * Reads the rows that may contain the header. If columns are mapped by number, reads at least as
   * far as the first URL.
   */
  private List<TableRow> firstRows() throws IOException {
    List<TableRow> first = new ArrayList<>();
    int chars = 0;
    boolean lacksUrl = numbered.isPresent();
    while ((first.size() < HeaderFinder.MAX_ROWS || lacksUrl) && chars < MAX_FIRST_CHARS) {
      TableRow row = table.next();
      if (row == null) {
        break;
      }
      first.add(row);
      if (row.isMalformed()) {
        break;
      }
      chars += row.chars();
      lacksUrl = lacksUrl && !HeaderFinder.isUrl(row, numbered.orElseThrow().target());
    }
    return first;
  }

  private static RowPosition placeOf(TableHeader header, List<TableRow> first) {
    return first.get(Math.max(0, header.rows() - 1)).place();
  }

  private void applyHeader(TableHeader found, List<TableRow> first) {
    remaining.startWith(first.subList(found.rows(), first.size()));
    if (dates.isEmpty()) {
      dates = found.dates();
    }
    RowPosition place = placeOf(found, first);
    headerPlace = place;
    reader.begin(found, sample);
    if (!table.hasObjects()) {
      ignored.reportNames(found, place, pending::add);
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
    // If the user mapped columns by number, use the mapping even if no row looks like a link, so
    // that every row is reported.
    Optional<TableHeader> head = header().or(() -> numbered.map(NumberedColumns::withoutHeader));
    if (fault != null) {
      Row row = fault.get();
      fault = null;
      return row;
    }
    if (!hasSettled && head.isPresent()) {
      hasSettled = true;
      checkSample(head.get());
    }
    Row row = poll(head);
    if (row instanceof Row.Read && !hasCheckedTargets && targets.dependsOnLaterRows()) {
      hasCheckedTargets = true;
      remaining.lookAhead(later -> {
        targets.check(later, layout(later, head.orElseThrow()).header());
        return true;
      });
    }
    return row;
  }

  private @Nullable Row poll(Optional<TableHeader> head) throws IOException {
    Row ready = pending.poll();
    try {
      return ready != null || head.isEmpty() || hasEnded || failure != null
          ? orFailure(ready)
          : readNext(head.get());
    } catch (AmbiguousColumnsException e) {
      throw e; // The rows that are held back must not be saved.
    } catch (IOException e) {
      failure = e;
      pending.end();
      return orFailure(pending.poll());
    }
  }

  /** Reports what the first rows leave in doubt, and fails before any link is saved. */
  private void checkSample(TableHeader head) throws IOException {
    List<TableRow> rows = sample;
    sample = List.of();
    if (pairs != null) {
      pairs.requireUnambiguous();
      pending.add(pairs.warning());
    }
    if (head.hasHeader() && !head.isOurs() && !options.table().mapsCodes()) {
      List<TableRow> alike =
          rows.stream().filter(row -> head.hasLinkColumnsOf(layout(row, head).header())).toList();
      ColumnCheck check = new ColumnCheck(head, alike);
      Optional<Row> doubt = check.checkSource(headerPlace);
      doubt.ifPresentOrElse(
          pending::add, () -> check.checkValues(headerPlace).forEach(pending::add));
      if (doubt.orElse(null) instanceof Row.Unreadable) {
        while (remaining.next() != null) {
          // An SQL dump would take the remaining rows for another table.
        }
        return;
      }
    }
    for (TableRow row : remaining.first()) {
      targets.check(row, layout(row, head).header());
      detectDateOrder(row, head);
    }
  }

  private @Nullable Row orFailure(@Nullable Row row) throws IOException {
    if (row == null && failure != null) {
      throw failure;
    }
    return row;
  }

  private @Nullable Row readNext(TableHeader head) throws IOException {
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
        if (table.hasObjects()) {
          ignored.reportNames(head, headerPlace, pending::add);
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
        Layout layout = layout(row, head);
        if (!hasCheckedTargets) {
          targets.check(row, layout.header());
        }
        reader.read(row, layout, dates);
      }
      ready = pending.poll();
    }
    return ready;
  }

  private Layout layout(TableRow row, TableHeader head) {
    BitSet filled = new BitSet(0);
    for (int i = 0; table.hasObjects() && i < row.cells().size(); i++) {
      filled.set(i, !row.cells().get(i).isBlank());
    }
    if (layouts.size() > MAX_LAYOUTS) {
      layouts.clear();
    }
    Set<String> mapped = options.table().columns().keySet();
    return layouts.computeIfAbsent(
        filled, _ -> (filled.isEmpty() ? head : head.forObject(filled, mapped)).layout());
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
    String date = ambiguousDate(row, head);
    if (date.isEmpty() || dates.isPresent()) {
      return;
    }
    remaining.lookAhead(later -> {
      var _ = ambiguousDate(later, head);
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
  private String ambiguousDate(TableRow row, TableHeader head) {
    String found = "";
    TableHeader own = layout(row, head).header();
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

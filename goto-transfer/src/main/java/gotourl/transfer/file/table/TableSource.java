package gotourl.transfer.file.table;

import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableHeader.Layout;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes the rows of a table to a {@link TableRowReader}, with the order of their dates and the
 * columns that {@link TableStart} has settled.
 */
public final class TableSource implements Source {

  /** How far to read ahead to determine whether dates start with the day or the month. */
  private static final int MAX_AHEAD_CHARS = 1 << 24;

  private final Table table;
  private final TextOptions options;
  private final IgnoredColumns ignored;

  private final TableStart start;
  private final TableRowReader reader;

  private final TargetChoice targets;
  private final RemainingRows remaining;
  private final RowCodeGenerator codes = new RowCodeGenerator();

  /** Parsed rows and warnings that have yet to be returned. */
  private final RedirectRows pending;

  /** The most recent row, if it has fewer cells than the row before it. */
  private @Nullable TableRow shorter;

  private RowPosition headerPlace = new RowPosition(RowPosition.Unit.LINE, 1);
  private int cells;
  private int aheadChars;

  /** The error that ended reading. It is thrown after the rows that were held back. */
  private @Nullable IOException failure;

  private boolean hasBegun;
  private boolean hasCheckedTargets;
  private boolean hasEnded;
  private boolean hasRows;
  private Optional<DateOrder> dates;

  public TableSource(Table table, TextOptions options) {
    this.table = table;
    this.options = options;
    this.ignored = new IgnoredColumns(options.table());
    this.pending = new RedirectRows(options.site(), Precedence.LONGEST_MATCH);
    this.start = new TableStart(table, options, pending::add);
    this.targets = new TargetChoice(options.table(), this::warnAtHeader);
    this.reader = new TableRowReader(options, pending, ignored, targets, codes);
    this.remaining = new RemainingRows(table);
    this.dates = options.table().dates();
  }

  public TableStart start() {
    return start;
  }

  /** Settles the columns and checks the first rows, so that it fails before any link is saved. */
  private boolean tryBegin() throws IOException {
    if (!start.trySettle()) {
      return false;
    }
    applyHeader(start.layouts());
    if (!start.tryConfirm()) {
      return false;
    }
    for (TableRow row : remaining.first()) {
      targets.check(row, layout(row).header());
      detectDateOrder(row, start.layouts().corrected().header());
    }
    return true;
  }

  private void reportReading() {
    start.reading(targets.campaigns()).ifPresent(options.readings());
  }

  private void applyHeader(TableLayouts all) {
    TableHeader found = all.corrected().header();
    remaining.startWith(start.rowsBelow(found));
    if (dates.isEmpty()) {
      dates = found.dates();
    }
    RowPosition place = start.placeOf(found);
    headerPlace = place;
    reader.begin(found, start.sample());
    targets.inspect(all, new UrlColumns(start.sample()), ignored);
    if (!table.hasObjects()) {
      ignored.reportNames(all.corrected(), place, pending::add);
    }
    if (!found.hasCodes()) {
      pending.add(
          new Row.Warning(
              place,
              "there is no code column, so each link gets a new code derived from its destination",
              Code.GENERATED_CODES.of()));
    }
  }

  private void warnAtHeader(String message, Diagnostic diagnostic) {
    pending.add(new Row.Warning(headerPlace, message, diagnostic));
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (!hasBegun) {
      hasBegun = true;
      try {
        if (!tryBegin()) {
          hasEnded = true;
          pending.end();
        }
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
      return ready != null || hasEnded || failure != null
          ? orFailure(ready)
          : readNext(start.layouts().corrected());
    } catch (AmbiguousColumnsException e) {
      throw e; // The rows that are held back must not be saved.
    } catch (IOException e) {
      failure = e;
      pending.end();
      return orFailure(pending.poll());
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
                  headerPlace, "no row has both a readable code and a readable destination"));
        }
        hasEnded = true;
        reportReading();
        if (table.hasObjects()) {
          ignored.reportNames(columns, headerPlace, pending::add);
        }
        ignored.reportLinks(head, headerPlace, pending::add);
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
    return start.layouts().of(row);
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
    if (dates.isPresent()) {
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
    // An unedited date in Goto's own file is recognized in either order.
    if (dates.isEmpty() && !head.isOurs()) {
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
    try (codes) {
      remaining.close();
    }
  }
}

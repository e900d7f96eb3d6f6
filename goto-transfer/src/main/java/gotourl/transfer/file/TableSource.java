package gotourl.transfer.file;

import gotourl.link.LinkSettings;
import gotourl.text.Utf16;
import gotourl.transfer.file.Table.TableRow;
import gotourl.transfer.file.TableHeader.Layout;
import gotourl.transfer.file.TableOptions.Inactive;
import gotourl.transfer.model.AmbiguousDateException;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.FormulaGuard;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceTime;
import gotourl.transfer.model.SourceValue;
import gotourl.transfer.redirects.Redirect;
import gotourl.transfer.redirects.RedirectRows;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads links from a table. {@link HeaderFinder} identifies the columns and {@link TableColumn}
 * parses the cells. An invalid cell that does not affect the redirect is ignored with a warning,
 * and the link is still imported.
 */
final class TableSource implements Source {

  private static final List<TableColumn> DATES =
      List.of(TableColumn.CREATED_AT, TableColumn.VALID_SINCE, TableColumn.VALID_UNTIL);

  /** How far to read ahead to determine whether dates start with the day or the month. */
  private static final int MAX_AHEAD_CHARS = 1 << 24;

  /** How many characters to search for the header. Each can take up to 25 bytes of heap. */
  private static final int MAX_FIRST_CHARS = 1 << 16;

  private static final int MAX_LAYOUTS = 256;

  /** The reasons for refusing a row that still describes a link with a short URL. */
  private static final Set<Code> HAVE_LINKS =
      Set.of(Code.PASSWORD_MISSING, Code.RULES_MISSING, Code.INACTIVE, Code.INVALID_VALUE);

  /** The placeholders for restrictions whose cells cannot be imported. */
  private static final Map<TableColumn, UnaryOperator<LinkSettings>> UNREAD =
      Map.of(
          TableColumn.PASSWORD, each -> each.withPassword(SourceLink.UNKNOWN_PASSWORD),
          TableColumn.HAS_PASSWORD, each -> each.withPassword(SourceLink.UNKNOWN_PASSWORD),
          TableColumn.PRIVATE, each -> each.withPrivate(true),
          TableColumn.VISIBILITY, each -> each.withPrivate(true),
          TableColumn.VALID_UNTIL, each -> each.withValidUntil(Optional.of(LinkSettings.MAX_TIME)),
          TableColumn.MAX_VISITS, each -> each.withMaxVisits(Integer.MAX_VALUE));

  private final Table table;
  private final TextOptions options;
  private final AssumedZone assumedZone = new AssumedZone();
  private final IgnoredColumns ignored = new IgnoredColumns();

  /** The layouts by the cells that an object fills. Other tables have only one. */
  private final Map<BitSet, Layout> layouts = new HashMap<>();

  private final Optional<NumberedColumns> numbered;

  /** The first rows, which were read to find the header. */
  private final Deque<TableRow> ahead = new ArrayDeque<>();

  /** Rows that were read ahead to find out whether dates start with the day or the month. */
  private @Nullable SpooledRows spool;

  /** Parsed rows and warnings that have yet to be returned. */
  private final RedirectRows pending;

  /** The most recent row, if it has fewer cells than the row before it. */
  private @Nullable TableRow shorter;

  /** The first rows below the header, until their values have been checked. */
  private List<TableRow> sample = List.of();

  private RowPosition headerPlace = new RowPosition(RowPosition.Unit.LINE, 1);
  private int cells;
  private @Nullable TableHeader header;

  /** The error that ended reading. It is thrown after the rows that were held back. */
  private @Nullable IOException failure;

  /** Creates the error for a table without links, or is {@code null} if there is no error. */
  private @Nullable Supplier<Row> fault;

  private final TargetChoice targets = new TargetChoice(this::warnAtHeader);

  /** The columns of short URLs in which any other text, such as "TBD", means that there is none. */
  private final Set<TableColumn> onlyUrls = new HashSet<>();

  private boolean hasBegun;
  private boolean hasSettled;
  private boolean hasEnded;
  private boolean isKutt;
  private boolean hasCodes;
  private boolean hasRows;

  /** Whether a row was a complete link, even one that is refused for its values. */
  private boolean hasLinks;

  private boolean hasWarnedOfExpiry;
  private boolean hasWarnedOfSubdomains;
  private Optional<DateOrder> dates;

  TableSource(Table table, TextOptions options) {
    this.table = table;
    this.options = options;
    this.pending = new RedirectRows(options.site(), Precedence.LONGEST_MATCH);
    this.numbered = NumberedColumns.of(options.table());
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

  private void begin() throws IOException {
    List<TableRow> first = firstRows();
    ahead.addAll(first);
    boolean isLastCutOff = table.endedWithinRow() && first.size() > 2 && numbered.isEmpty();
    List<TableRow> whole =
        first.stream()
            .limit(isLastCutOff ? first.size() - 1 : first.size())
            .filter(row -> !isMalformed(row))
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
      applyHeader(header, first);
    } else if (numbered.isPresent() && !first.isEmpty()) {
      applyHeader(numbered.get().withoutHeader(), first);
    } else if (!first.isEmpty()) {
      TableRow row = first.getFirst();
      fault =
          () ->
              isMalformed(row)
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
      if (isMalformed(row)) {
        break;
      }
      chars += row.chars();
      lacksUrl = lacksUrl && !HeaderFinder.isUrl(row, numbered.orElseThrow().target());
    }
    return first;
  }

  /**
   * Returns whether the row is structurally damaged. Encoding errors are not considered damage
   * here, because at worst they make a column name unrecognizable.
   */
  private static boolean isMalformed(TableRow row) {
    return row.isDamaged() && !row.damage().startsWith(TextReader.INVALID_BYTES);
  }

  /** Returns whether a cell has invalid bytes, other than a descriptive or ignored one. */
  private static boolean hasInvalidBytes(TableRow row, Layout layout) {
    return layout.cells().stream()
        .filter(column ->
            !(column.getKey().isOptional() && TableColumn.FREE_TEXT.contains(column.getKey())))
        .anyMatch(column -> !Utf16.isWellFormed(row.url(column.getValue())));
  }

  private static RowPosition placeOf(TableHeader header, List<TableRow> first) {
    return first.get(Math.max(0, header.rows() - 1)).place();
  }

  private void applyHeader(TableHeader found, List<TableRow> first) {
    for (int i = 0; i < found.rows(); i++) {
      ahead.remove();
    }
    if (dates.isEmpty()) {
      dates = found.dates();
    }
    RowPosition place = placeOf(found, first);
    headerPlace = place;
    if (!found.isOurs()) {
      inspectUrls(found);
    }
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

  /** Notes what the sample shows about the URLs. */
  private void inspectUrls(TableHeader head) {
    UrlColumns urls = new UrlColumns(sample);
    head.indexes()
        .forEach((column, index) -> {
          if (TableColumn.SHORT_URLS.contains(column) && urls.hasShortUrls(index)) {
            onlyUrls.add(column);
          }
        });
    if (head.hasTargets() && !options.table().columns().containsKey(TableColumn.TARGET.label())) {
      targets.inspect(head, urls, ignored);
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
      isKutt = head.get().isKutt();
      hasCodes = head.get().hasCodes();
      checkColumns(head.get());
      for (TableRow row : List.copyOf(ahead)) {
        detectDateOrder(row, head.get()); // Fail early, before any link is saved.
      }
    }
    Row ready = pending.poll();
    try {
      return ready != null || head.isEmpty() || hasEnded || failure != null
          ? orFailure(ready)
          : readNext(head.get());
    } catch (IOException e) {
      failure = e;
      pending.end();
      return orFailure(pending.poll());
    }
  }

  /** Reports columns whose values do not fit. If the user must choose, skips the whole table. */
  private void checkColumns(TableHeader head) throws IOException {
    List<TableRow> alike =
        sample.stream().filter(row -> head.hasLinkColumnsOf(layout(row, head).header())).toList();
    ColumnCheck check = new ColumnCheck(head, alike);
    sample = List.of();
    if (!head.hasHeader() || head.isOurs() || options.table().mapsCodes()) {
      return;
    }
    Optional<Row> doubt = check.checkSource(headerPlace);
    doubt.ifPresentOrElse(pending::add, () -> check.checkValues(headerPlace).forEach(pending::add));
    if (doubt.orElse(null) instanceof Row.Unreadable) {
      while (nextRow() != null) {
        // An SQL dump would take the remaining rows for another table.
      }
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
      TableRow row = nextRow();
      if (row == null) {
        warnIfTruncated();
        if (hasRows && !hasLinks && head.hasHeader()) {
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
        read(row, layout(row, head));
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

  private @Nullable TableRow nextRow() throws IOException {
    TableRow row = ahead.poll();
    if (row == null && spool != null) {
      row = spool.take();
    }
    return row == null ? table.next() : row;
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
    int chars = 0;
    for (TableRow other : ahead) {
      var _ = ambiguousDate(other, head);
      chars += other.chars();
    }
    if (dates.isPresent()) {
      return;
    }
    SpooledRows waiting = new SpooledRows();
    spool = waiting;
    while (dates.isEmpty()) {
      TableRow other = chars < MAX_AHEAD_CHARS ? table.next() : null;
      if (other == null) {
        waiting.close();
        throw new AmbiguousDateException(row.place(), date);
      }
      waiting.add(other);
      chars += other.chars();
      var _ = ambiguousDate(other, head);
    }
  }

  /**
   * Returns an ambiguous date from the row, or an empty string. Also sets the date order if the row
   * reveals it.
   */
  private String ambiguousDate(TableRow row, TableHeader head) {
    String found = "";
    TableHeader own = layout(row, head).header();
    for (TableColumn column : DATES) {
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

  private void read(TableRow row, Layout layout) {
    TableHeader head = layout.header();
    layout.cells().forEach(cell -> ignored.use(cell.getValue()));
    if (row.isDamaged() && (isMalformed(row) || hasInvalidBytes(row, layout))) {
      pending.add(new Row.Unreadable(row.place(), row.damage()));
      return;
    }
    TableLink link = new TableLink(options.zone(), dates, head);
    try {
      rejectExtraCells(row, head);
      requireNumberedTarget(row);
      for (Map.Entry<TableColumn, Integer> column : layout.cells()) {
        String cell = readCell(row, column, head, link);
        if (DATES.contains(column.getKey())) {
          assumedZone.warning(row.place(), cell, options, dates).ifPresent(pending::add);
        }
        if (column.getKey() == TableColumn.VALID_UNTIL && SourceTime.isDateOnly(cell)) {
          interpretExpiryDate(row, cell, link);
        }
      }
      if (isKutt) {
        link.target = SourceValue.withPercentSignsEscaped(link.target);
      }
      RedirectCells.checkShortUrl(link);
      String source =
          link.shortUrl.isEmpty() && link.customUrl.isEmpty() && link.secretKey.isEmpty()
              ? link.code
              : "";
      if (link.code.isEmpty() && link.shortUrl.isEmpty() && !(hasCodes && head.hasHeader())) {
        link.code = TargetCode.of(link.target);
      }
      SourceLink built = link.redirect.withStatus(link.build(options.table().inactive()));
      hasLinks |= !built.isPartial();
      Optional<Redirect> rule =
          head.isOurs()
              ? Optional.empty()
              : link.redirect.toRule(source, built, head.isRedirectList(), link);
      addWarnings(row, link);
      if (ignored.drop(row, layout, link)) {
        pending.add(new Row.Changed(row.place()));
      }
      if (rule.isPresent()) {
        pending.add(row.place(), rule.get(), built);
      } else if (hasCodes && !head.isOurs()) {
        pending.add(row.place(), built);
      } else {
        pending.add(new Row.Read(row.place(), built));
      }
    } catch (InvalidRowException fault) {
      hasLinks |= !link.target.isEmpty();
      addWarnings(row, link);
      Row.Unreadable refused =
          new Row.Unreadable(
              row.place(), link.messagePrefix() + fault.reason(), fault.diagnostic());
      pending.add(
          HAVE_LINKS.contains(fault.diagnostic().code())
              ? withLink(refused, row, layout)
              : refused);
    }
  }

  /** Adds the link to a refused row, by reading the row again and passing over its faults. */
  private Row withLink(Row.Unreadable refused, TableRow row, Layout layout) {
    TableHeader head = layout.header();
    TableLink link = new TableLink(options.zone(), dates, head);
    for (Map.Entry<TableColumn, Integer> column : layout.cells()) {
      try {
        readCell(row, column, head, link);
      } catch (InvalidRowException _) {
        link.settings(UNREAD.getOrDefault(column.getKey(), UnaryOperator.identity()));
      }
    }
    Inactive choice = options.table().inactive();
    try {
      return refused.about(link.build(choice == Inactive.SKIP ? Inactive.DISABLE : choice));
    } catch (InvalidRowException _) {
      return refused;
    }
  }

  private void addWarnings(TableRow row, TableLink link) {
    for (TableLink.Warning warning : link.warnings()) {
      pending.add(
          new Row.Warning(
              row.place(), link.messagePrefix() + warning.message(), warning.diagnostic()));
    }
    if (link.redirect.includesSubdomains && !hasWarnedOfSubdomains) {
      hasWarnedOfSubdomains = true;
      pending.add(
          new Row.Warning(
              row.place(),
              "includeSubdomains is ignored in all rows, because a link belongs to one domain",
              Code.IGNORED_COLUMNS.of(TableColumn.INCLUDE_SUBDOMAINS.label())));
    }
  }

  /** Applies the option for an expiry date without a time, and reports the first such date. */
  private void interpretExpiryDate(TableRow row, String cell, TableLink link) {
    Optional<Instant> start = link.validUntil();
    boolean isAtEnd = options.table().expiresAtEndOfDay();
    if (start.isPresent() && isAtEnd) {
      Instant end = SourceTime.endOfDay(start.get(), options.zone());
      link.settings(settings -> settings.withValidUntil(Optional.of(end)));
    }
    if (start.isPresent() && !hasWarnedOfExpiry) {
      hasWarnedOfExpiry = true;
      String date = cell.strip();
      pending.add(
          new Row.Warning(
              row.place(),
              "links with an expiry date but no time, such as "
                  + QuotedText.of(date)
                  + (isAtEnd
                      ? ", expire at the end of that day"
                      : ", expire at the start of that day; use -expiry end to include the day"),
              (isAtEnd ? Code.EXPIRY_END_OF_DAY : Code.EXPIRY_START_OF_DAY).of(date)));
    }
  }

  /** Rejects a row with more cells than the header, which suggests an unquoted separator. */
  private static void rejectExtraCells(TableRow row, TableHeader head) throws InvalidRowException {
    if (!head.hasHeader() || row.cells().size() <= head.names().size()) {
      return;
    }
    int count = head.names().size();
    if (row.cells().stream().skip(count).anyMatch(cell -> !cell.isBlank())) {
      throw new InvalidRowException(
          row.cells().size() + " cells in this row, but the header has " + count,
          Code.EXTRA_CELLS.of());
    }
  }

  /** Rejects a row without a target, typically a comment or a row padded with spaces or tabs. */
  private void requireNumberedTarget(TableRow row) throws InvalidRowException {
    if (numbered.isPresent() && numbered.get().targetCell(row).isEmpty()) {
      throw new InvalidRowException(
          "the row has no URL in column "
              + (numbered.get().target() + 1)
              + (row.sheetCells().isEmpty()
                  ? "; separate cells with exactly one comma, semicolon, tab or |"
                  : ""),
          Code.MISSING_URL.of());
    }
  }

  /** Reads a column's cell into the link, and returns its text, which is empty in a short row. */
  private String readCell(
      TableRow row, Map.Entry<TableColumn, Integer> column, TableHeader head, TableLink link)
      throws InvalidRowException {
    if (column.getValue() >= row.cells().size()) {
      return "";
    }
    int index = column.getValue();
    String url = onlyUrls.contains(column.getKey()) ? row.url(index) : "";
    if (!url.isEmpty() && !UrlColumns.SHORT_URL.matcher(url).matches()) {
      link.warn(
          "ignored " + QuotedText.of(url) + ", which is not a URL", Code.IGNORED_VALUE.of(url));
      return "";
    }
    link.cellIndex =
        column.getKey() == TableColumn.TARGET ? targets.choose(row, head, index) : index;
    String cell = cell(row, column.getKey(), link.cellIndex, head, link);
    read(column.getKey(), cell, link);
    return cell;
  }

  private static String cell(
      TableRow row, TableColumn column, int index, TableHeader head, TableLink link)
      throws InvalidRowException {
    if (row.sheetCells().isEmpty()) {
      return row.cells().get(index);
    }
    String target = row.url(head.indexes().getOrDefault(TableColumn.TARGET, index));
    return SheetCellReader.read(column, row.sheetCells().get(index), target, link);
  }

  private static void read(TableColumn column, String cell, TableLink link)
      throws InvalidRowException {
    String value = link.isOurs() ? FormulaGuard.off(cell) : withoutPlaceholder(column, cell);
    if (value.isBlank() && !column.keepsBlanks()) {
      return;
    }
    try {
      column.read(value, link);
    } catch (InvalidRowException fault) {
      if (!column.isOptional()) {
        throw new InvalidRowException(fault.reason() + link.howToIgnoreCell(), fault.diagnostic());
      }
      link.warn(fault.reason() + "; the value was ignored", Code.IGNORED_VALUE.of(value));
    }
  }

  private static String withoutPlaceholder(TableColumn column, String cell) {
    if (TableColumn.VERBATIM.contains(column)) {
      return cell;
    }
    boolean isText = TableColumn.FREE_TEXT.contains(column);
    return (isText ? CellText.isNull(cell) : CellText.isEmptyOrPlaceholder(cell)) ? "" : cell;
  }

  @Override
  public void close() throws IOException {
    try (SpooledRows _ = spool) {
      table.close();
    }
  }
}

package gotourl.transfer.file.table;

import gotourl.link.LinkSettings;
import gotourl.link.field.LinkField;
import gotourl.text.Utf16;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableHeader.Layout;
import gotourl.transfer.file.table.TableOptions.Inactive;
import gotourl.transfer.model.DateOrder;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.FormulaGuard;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceValue;
import gotourl.transfer.model.StatedFields;
import gotourl.transfer.redirects.Redirect;
import gotourl.transfer.redirects.RedirectRows;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns the rows of a table into links. {@link TableColumn} parses the cells. An invalid cell that
 * does not affect the redirect is ignored with a warning, and the link is still imported.
 */
final class TableRowReader {

  static final List<TableColumn> DATES =
      List.of(TableColumn.CREATED_AT, TableColumn.VALID_SINCE, TableColumn.VALID_UNTIL);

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

  private final TextOptions options;
  private final RedirectRows pending;
  private final IgnoredColumns ignored;
  private final TargetChoice targets;
  private final RowCodeGenerator codes;
  private final boolean isNumbered;
  private final AssumedZone assumedZone = new AssumedZone();

  /** The columns of short URLs that mostly have whole URLs, so that other text is suspect. */
  private final Set<TableColumn> mostlyUrls = new HashSet<>();

  private @Nullable Layout lastLayout;
  private Map<LinkField, Integer> exportedColumns = Map.of();
  private boolean isKutt;
  private boolean isShlink;
  private boolean hasCodes;
  private boolean hasLinks;
  private boolean hasWarnedOfSubdomains;

  TableRowReader(
      TextOptions options,
      RedirectRows pending,
      IgnoredColumns ignored,
      TargetChoice targets,
      RowCodeGenerator codes) {
    this.options = options;
    this.pending = pending;
    this.ignored = ignored;
    this.targets = targets;
    this.codes = codes;
    this.isNumbered = NumberedColumns.of(options.table()).isPresent();
  }

  /** Notes what the header and the first rows show about the whole table. */
  void begin(TableHeader head, List<TableRow> sample) {
    isKutt = head.isKutt();
    isShlink = head.isShlink();
    hasCodes = head.hasCodes();
    UrlColumns urls = new UrlColumns(sample);
    head.indexes()
        .forEach((column, index) -> {
          if (!head.isOurs()
              && TableColumn.SHORT_URLS.contains(column)
              && urls.hasShortUrls(index)) {
            mostlyUrls.add(column);
          }
        });
  }

  /** Returns whether a row was a complete link, even one that is refused for its values. */
  boolean hasLinks() {
    return hasLinks;
  }

  void read(TableRow row, Layout layout, Optional<DateOrder> dates) {
    TableHeader head = layout.header();
    use(layout);
    if (row.isDamaged() && (row.isMalformed() || hasInvalidBytes(row, layout))) {
      pending.add(new Row.Unreadable(row.place(), row.damage()));
      return;
    }
    TableLink link = new TableLink(options, dates, head);
    try {
      rejectExtraCells(row, head);
      requireNumberedTarget(row, head);
      for (Map.Entry<TableColumn, Integer> column : layout.cells()) {
        String cell = readOrWithhold(row, column, head, link);
        if (DATES.contains(column.getKey())) {
          assumedZone.warning(row.place(), cell, options, dates).ifPresent(pending::add);
        }
      }
      if (isKutt) {
        link.target = SourceValue.withPercentSignsEscaped(link.target);
      }
      RedirectCells.checkShortUrl(link);
      link.warnOfUtmConflict();
      String source =
          link.shortUrl.isEmpty() && link.customUrl.isEmpty() && link.secretKey.isEmpty()
              ? link.code
              : "";
      boolean mayLackCode =
          !(hasCodes && head.hasHeader())
              || (options.table().generatesCodes() && link.customUrl.isEmpty());
      if (link.code.isEmpty() && link.shortUrl.isEmpty() && mayLackCode) {
        link.code = codes.generate(row, layout, link);
      }
      link.exported = StatedCells.exported(row, exportedColumns, link, options.zone());
      SourceLink built = link.redirect.withStatus(link.build(options.table().inactive()));
      if (link.isHomePage()) {
        if (!built.target().isEmpty()) {
          hasLinks = true;
          pending.add(new Row.Read(row.place(), built.withCode(SourceLink.HOME_PAGE)));
        }
        return;
      }
      if (isShlink) {
        built =
            built
                .withSettings(each -> each.withForwardsQuery(true))
                .withStated(built.stated().withAssumed(Set.of(LinkField.FORWARD_QUERY)));
      }
      hasLinks |= !built.isPartial();
      Optional<Redirect> rule =
          head.isOurs()
              ? Optional.empty()
              : link.redirect.toRule(source, built, head.isRedirectList(), link);
      addWarnings(row, link);
      if (!built.stated().withheld().isEmpty()) {
        InvalidRowException fault = built.stated().withheld().values().iterator().next();
        // A pattern's link is not complete yet, so it must not be taken for a valid one.
        boolean isPattern = rule.isPresent() && !Redirect.isPlain(built.code(), built.target());
        pending.add(
            new Row.Unreadable(row.place(), fault.reason(), fault.diagnostic())
                .about(isPattern ? built.withStated(StatedFields.NONE) : built));
        return;
      }
      if (ignored.drop(row, layout, link)) {
        pending.add(new Row.Changed(row.place()));
      }
      if (rule.isPresent()) {
        pending.add(row.place(), rule.get(), built, link.utm::addTo);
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
              ? withLink(refused, row, layout, dates)
              : refused);
    }
  }

  @SuppressWarnings("ReferenceEquality") // Equal layouts are nearly always the same object.
  private void use(Layout layout) {
    if (layout != lastLayout) {
      lastLayout = layout;
      layout.cells().forEach(cell -> ignored.use(cell.getValue()));
      exportedColumns = StatedCells.exportedColumns(layout);
    }
  }

  /** Works like {@link #readCell}, but passes over a value that the existing link may have. */
  private String readOrWithhold(
      TableRow row, Map.Entry<TableColumn, Integer> column, TableHeader head, TableLink link)
      throws InvalidRowException {
    try {
      return readCell(row, column, head, link);
    } catch (InvalidRowException fault) {
      var named =
          new InvalidRowException(link.messagePrefix() + fault.reason(), fault.diagnostic());
      if (!link.stated.tryWithhold(column.getKey(), named, head.isOurs())) {
        throw fault;
      }
      link.settings(UNREAD.getOrDefault(column.getKey(), UnaryOperator.identity()));
      return "";
    }
  }

  /** Adds the link to a refused row, by reading the row again and passing over its faults. */
  private Row withLink(
      Row.Unreadable refused, TableRow row, Layout layout, Optional<DateOrder> dates) {
    TableHeader head = layout.header();
    TableLink link = new TableLink(options, dates, head);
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
  private void requireNumberedTarget(TableRow row, TableHeader head) throws InvalidRowException {
    if (isNumbered && head.hasTargets() && row.url(head.target()).isEmpty()) {
      throw new InvalidRowException(
          "the row has no URL in column "
              + (head.target() + 1)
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
    int index = column.getValue();
    if (!row.has(index)
        || isNotNeeded(column.getKey(), row, head)
        || isUnwantedUtm(column.getKey(), head, link)) {
      return "";
    }
    if (index >= row.cells().size()) {
      link.stated.add(column.getKey(), "");
      return "";
    }
    String url = mostlyUrls.contains(column.getKey()) ? row.url(index) : "";
    if (!url.isEmpty() && !UrlColumns.SHORT_URL.matcher(url).matches()) {
      if (!isBareCode(url, column.getKey(), link)) {
        link.warn(
            "ignored " + QuotedText.of(url) + ", which is not a URL", Code.IGNORED_VALUE.of(url));
        return "";
      }
      link.warn(
          QuotedText.of(url) + " is not a URL, so it is read as a short code",
          Code.BARE_CODE.of(url));
    }
    link.cellIndex = column.getKey() == TableColumn.TARGET ? targets.choose(row, head) : index;
    String cell = cell(row, column.getKey(), link.cellIndex, head, link);
    // The error in a workbook's cell, such as #REF!, has been reported, and clears nothing.
    if (row.sheetCells().isEmpty()
        || !cell.isEmpty()
        || row.sheetCells().get(index).fault().isEmpty()) {
      read(column.getKey(), cell, link);
    }
    return cell;
  }

  /** The row of an alias or previous code shows its link's password and rules, but has none. */
  private static boolean isNotNeeded(TableColumn column, TableRow row, TableHeader head) {
    if (column != TableColumn.HAS_PASSWORD && column != TableColumn.RULES) {
      return false;
    }
    Integer movedTo = head.indexes().get(TableColumn.MOVED_TO);
    return movedTo != null && !row.url(movedTo).isEmpty();
  }

  /**
   * Returns whether to skip a UTM column that the user has not mapped. A {@code utm_id} without
   * other values may be a key of the source's database.
   */
  private static boolean isUnwantedUtm(TableColumn column, TableHeader head, TableLink link) {
    return column == TableColumn.UTM_ID
        && !head.indexes().containsKey(column)
        && link.utm.isEmpty();
  }

  /** Returns whether text among short URLs is a code. It never overrules the column of codes. */
  private static boolean isBareCode(String text, TableColumn column, TableLink link) {
    return !CellText.isMissingUrl(text)
        && !text.contains("/")
        && ColumnCheck.isCode(text)
        && (column == TableColumn.SHORT_URL ? link.code.isEmpty() : !SourceValue.isFalse(text));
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
    try {
      if (!value.isBlank() || column.keepsBlanks()) {
        column.read(value, link);
      }
      link.stated.add(column, value);
    } catch (InvalidRowException fault) {
      if (!column.isOptional()) {
        throw new InvalidRowException(fault.reason() + link.howToIgnoreCell(), fault.diagnostic());
      }
      link.warn(fault.reason() + "; the value was ignored", Code.IGNORED_VALUE.of(value));
    }
  }

  private static String withoutPlaceholder(TableColumn column, String cell) {
    if (TableColumn.VERBATIM.contains(column) || TableColumn.UTM.contains(column)) {
      return cell;
    }
    boolean isText = TableColumn.FREE_TEXT.contains(column);
    return (isText ? CellText.isNull(cell) : CellText.isEmptyOrPlaceholder(cell)) ? "" : cell;
  }

  /** Returns whether a cell has invalid bytes, other than a descriptive or ignored one. */
  private static boolean hasInvalidBytes(TableRow row, Layout layout) {
    return layout.cells().stream()
        .filter(column ->
            !(column.getKey().isOptional() && TableColumn.FREE_TEXT.contains(column.getKey())))
        .anyMatch(column -> !Utf16.isWellFormed(row.url(column.getValue())));
  }
}

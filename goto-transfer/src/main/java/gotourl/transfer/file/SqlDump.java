package gotourl.transfer.file;

import gotourl.text.Utf16;
import gotourl.transfer.click.PastVisits;
import gotourl.transfer.file.SqlRows.SqlRow;
import gotourl.transfer.file.SqlRows.SqlTable;
import gotourl.transfer.file.YourlsRow.YourlsColumn;
import gotourl.transfer.file.table.AssumedZone;
import gotourl.transfer.file.table.SpooledRows;
import gotourl.transfer.file.table.Table;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableColumn;
import gotourl.transfer.file.table.TableSource;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidTextException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.ReportedNames;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import gotourl.transfer.model.SourceLink;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the links in an SQL dump. {@link YourlsRow} converts the tables of YOURLS, and {@link
 * TableSource} any other table that has known column names.
 */
final class SqlDump implements Source {

  private static final Pattern LINKS_NAME = Pattern.compile("(?i)link|url|redirect|short|alias");

  /** Matches the names of tables that hold no links, even if their columns suggest so. */
  private static final Pattern OTHER_NAME =
      Pattern.compile(
          "(?i)(?:setting|option|config|cache|meta|(?<![a-z])log|click|visit|(?<![a-z])stat|session|history|version|webhook)s?$");

  private enum Content {
    YOURLS_LINKS,
    YOURLS_VISITS,
    LINKS,
    /** Its name is unusual, so it is imported only if the dump has no other links. */
    POSSIBLE_LINKS,
    /** Its columns are unknown, so it is imported only if the user chooses them. */
    UNKNOWN,
    OTHER
  }

  private final InputStream in;
  private final TextOptions options;
  private final AssumedZone assumedZone = new AssumedZone();
  private final PastVisits visits = new PastVisits();
  private final Queue<Row> ready = new ArrayDeque<>();
  private final ReportedNames skipped = new ReportedNames();
  private final UnknownSqlTable unknown;
  private @Nullable SqlRows rows;

  /** The first table that was opened, to which the reading and its corrections refer. */
  private @Nullable SqlTable shown;

  /** The row that ended the previous table. */
  private @Nullable SqlRow ahead;

  private @Nullable TableSource links;

  /** The table that {@link #links} reads. */
  private SqlTable opened = SqlRows.NO_TABLE;

  /** The first table of possible links, and its rows. */
  private SqlTable fallback = SqlRows.NO_TABLE;

  private @Nullable SpooledRows fallbackRows;
  private long fallbackLine;

  /** The table that was classified last, because most dumps have one statement for each row. */
  private SqlTable classified = SqlRows.NO_TABLE;

  private Content content = Content.OTHER;
  private boolean hasLinks;
  private boolean hasLateVisits;
  private boolean isCutOff;
  private boolean hasEnded;

  SqlDump(InputStream in, TextOptions options) {
    this.in = in;
    this.options = options;
    this.unknown = new UnknownSqlTable(!options.table().corrections().isEmpty());
  }

  @Override
  public @Nullable Row next() throws IOException {
    Row row = nextRow();
    if (options.charset().isPresent() || (rows != null && rows.declaresUtf8())) {
      return row;
    }
    // A link that was saved without its title would not get it from an import with the charset.
    return switch (row) {
      case Row.Read(RowPosition place, SourceLink link)
          when !Utf16.isWellFormed(link.title()) || !Utf16.isWellFormed(link.note()) ->
          askForCharset(place, QuotedText.code(link.code()) + ": " + Table.INVALID_BYTES + "UTF-8")
              .about(link);
      case Row.Unreadable refused when refused.reason().contains(Table.INVALID_BYTES) ->
          askForCharset(refused.position(), refused.reason());
      case null, default -> row;
    };
  }

  private static Row.Unreadable askForCharset(RowPosition place, String fault) {
    return new Row.Unreadable(
        place, fault + "; " + InvalidTextException.NAME_CHARSET, Code.UNKNOWN_CHARSET.of());
  }

  private @Nullable Row nextRow() throws IOException {
    if (rows == null) {
      rows = new SqlRows(in, options, this::isWanted);
    }
    while (ready.isEmpty() && (links != null || !hasEnded)) {
      if (links == null) {
        read(rows);
        continue;
      }
      Row row = links.next();
      if (row != null) {
        return row;
      }
      links.close();
      links = null;
      while (!hasEnded && nextOf(opened, rows) != null) {
        // Skip the rest of a refused table, which would otherwise be opened again.
      }
    }
    return ready.poll();
  }

  private boolean isWanted(SqlTable table) {
    return switch (content(table)) {
      case OTHER -> false;
      case UNKNOWN -> !hasLinks && fallbackRows == null && unknown.wants(table);
      default -> true;
    };
  }

  private void read(SqlRows from) throws IOException {
    SqlRow row = take(from);
    if (row == null) {
      end(from);
      return;
    }
    switch (content(row.table())) {
      case YOURLS_LINKS -> {
        hasLinks = true;
        read(row, YourlsColumn.TIMESTAMP, from.options()).addLink(from.options().zone(), ready);
      }
      case YOURLS_VISITS -> addVisit(row);
      case LINKS -> {
        hasLinks = true;
        ahead = row;
        open(row.table(), row.line(), from, () -> nextOf(row.table(), from));
      }
      case POSSIBLE_LINKS -> putAside(row);
      case UNKNOWN, OTHER -> {
        if (content(row.table()) == Content.OTHER || row.damage().startsWith(SqlRows.CUT_OFF)) {
          isCutOff = true;
          ready.add(new Row.Unreadable(at(row.line()), row.damage()));
        } else if (isWanted(row.table())) {
          unknown.add(row.table(), cells(row));
        }
      }
    }
  }

  private @Nullable SqlRow take(SqlRows from) throws IOException {
    SqlRow row = ahead == null ? from.next() : ahead;
    ahead = null;
    return row;
  }

  private @Nullable TableRow nextOf(SqlTable table, SqlRows from) throws IOException {
    SqlRow row = take(from);
    if (row != null && row.table().equals(table)) {
      return cells(row);
    }
    ahead = row;
    return null;
  }

  /** Converts a row. Binary values and the like do no harm in columns that are not imported. */
  private static TableRow cells(SqlRow row) {
    List<String> columns = row.table().columns();
    String damage = row.damage();
    if (damage.isEmpty() && row.values().size() != columns.size()) {
      damage = YourlsRow.countMismatch(row.values().size(), columns.size());
    }
    for (Map.Entry<Integer, String> fault : row.faults().entrySet()) {
      if (damage.isEmpty()
          && TableColumn.named(columns.get(fault.getKey()), false)
              .filter(column -> !column.isOptional())
              .isPresent()) {
        damage = fault.getValue();
      }
    }
    return new TableRow(row.line(), row.values(), damage);
  }

  /** Starts reading a table, whose column names become its header row. */
  private void open(SqlTable table, long line, SqlRows from, Table body) {
    Queue<TableRow> header = new ArrayDeque<>(List.of(new TableRow(line, table.columns(), "")));
    Table named =
        new Table() {
          @Override
          public @Nullable TableRow next() throws IOException {
            return header.isEmpty() ? body.next() : header.remove();
          }

          @Override
          public boolean startsWithNames() {
            return true;
          }
        };
    TextOptions own =
        shown == null
            ? from.options()
            : from.options().forLaterTable(shown.columns().equals(table.columns()));
    shown = shown == null ? table : shown;
    opened = table;
    links = new TableSource(named, own);
  }

  /** Reads a row of YOURLS, and reports if the zone of its time is assumed. */
  private YourlsRow read(SqlRow row, YourlsColumn time, TextOptions zoned) {
    YourlsRow read = new YourlsRow(row);
    assumedZone
        .warning(at(row.line()), read.value(time), zoned, Optional.empty())
        .ifPresent(ready::add);
    return read;
  }

  /** Skips visits that follow the links, because the links' totals already include them. */
  private void addVisit(SqlRow row) {
    if (!hasLinks) {
      ready.add(read(row, YourlsColumn.CLICK_TIME, options).visit(options.zone(), visits));
    } else if (!hasLateVisits) {
      hasLateVisits = true;
      ready.add(
          new Row.Warning(
              at(row.line()),
              "the table "
                  + QuotedText.of(row.table().name())
                  + " comes after the links, so only click totals were imported; to import "
                  + "individual clicks, dump this table first"));
    }
  }

  private void putAside(SqlRow row) throws IOException {
    if (fallbackRows == null) {
      fallbackRows = new SpooledRows();
      fallback = row.table();
      fallbackLine = row.line();
    }
    if (row.table().equals(fallback)) {
      fallbackRows.add(cells(row));
    } else {
      skipped.add(at(row.line()), row.table().name());
    }
  }

  private void end(SqlRows from) {
    hasEnded = true;
    hasLinks |=
        from.definitions().stream()
            .map(this::content)
            .anyMatch(each -> each == Content.LINKS || each == Content.YOURLS_LINKS);
    if (fallbackRows != null && hasLinks) {
      skipped.add(at(fallbackLine), fallback.name());
    } else if (fallbackRows != null) {
      open(fallback, fallbackLine, from, fallbackRows::take);
    } else if (!hasLinks
        && !isCutOff
        && from.definitions().stream()
            .allMatch(table -> content(table) != Content.POSSIBLE_LINKS)) {
      openUnknown(from);
    }
    skipped
        .warning("skipped tables that may contain links; to import one, dump it alone", Code.NONE)
        .ifPresent(ready::add);
  }

  private void openUnknown(SqlRows from) {
    if (unknown.table().equals(SqlRows.NO_TABLE)) {
      ready.add(
          new Row.Unreadable(
              at(1),
              "the dump has no table with known columns for a code and a destination; include its CREATE"
                  + " TABLE statement, or map the columns with -columns code=NAME,url=NAME",
              Code.UNKNOWN_COLUMNS.of()));
    } else {
      open(unknown.table(), unknown.line(), from, unknown::take);
    }
  }

  private Content content(SqlTable table) {
    if (!table.equals(classified)) {
      classified = table;
      content = classify(table);
    }
    return content;
  }

  private Content classify(SqlTable table) {
    if (YourlsColumn.haveVisits(table)) {
      return Content.YOURLS_VISITS;
    }
    if (YourlsColumn.haveLinks(table) && options.table().columns().isEmpty()) {
      return Content.YOURLS_LINKS;
    }
    if (table.columns().size() < 2 || OTHER_NAME.matcher(table.name()).find()) {
      return Content.OTHER;
    }
    if (!JsonShape.areLinkFields(table.columns(), options.table())) {
      return options.table().columns().isEmpty() ? Content.UNKNOWN : Content.OTHER;
    }
    return hasLinksName(table) ? Content.LINKS : Content.POSSIBLE_LINKS;
  }

  static boolean hasLinksName(SqlTable table) {
    return LINKS_NAME.matcher(table.name()).find();
  }

  static RowPosition at(long line) {
    return new RowPosition(RowPosition.Unit.LINE, line);
  }

  @Override
  public void close() throws IOException {
    try (unknown;
        TableSource _ = links;
        SpooledRows _ = fallbackRows) {}
  }
}

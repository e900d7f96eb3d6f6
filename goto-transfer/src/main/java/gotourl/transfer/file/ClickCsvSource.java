package gotourl.transfer.file;

import gotourl.text.Whitespace;
import gotourl.transfer.click.ClickFields;
import gotourl.transfer.click.ClickFileColumn;
import gotourl.transfer.file.table.AssumedZone;
import gotourl.transfer.file.table.Table;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.FormulaGuard;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads clicks from a CSV file with {@link ClickFileColumn} columns in any order. */
final class ClickCsvSource implements Source {

  /** The number of bytes to read ahead, enough for a header row with extra columns. */
  static final int LOOKAHEAD_BYTES = 1 << 12;

  /** Spreadsheet programs may replace the comma with a semicolon or a tab. */
  private static final List<Character> SEPARATORS = List.of(',', ';', '\t');

  /** The number of rows that can precede the header, such as a title or Excel's {@code sep=;}. */
  private static final int MAX_TITLE_ROWS = 5;

  /** The separator of a file, and the number of rows above its header. */
  private record Layout(char separator, int titleRows) {}

  private final InputStream in;
  private final TextOptions options;
  private final AssumedZone assumedZone = new AssumedZone();
  private final Queue<Row> warnings = new ArrayDeque<>();
  private @Nullable Table table;

  /** The column at each cell index, or empty if that column is ignored. */
  private List<Optional<ClickFileColumn>> columns = List.of();

  ClickCsvSource(InputStream in, TextOptions options) {
    this.in = in;
    this.options = options;
  }

  /** Returns whether the input starts with the header of a click file. */
  static boolean beginsAt(LookaheadBuffer window) throws IOException {
    byte[] head = window.head(LOOKAHEAD_BYTES);
    return layout(head).isPresent();
  }

  private static Optional<Layout> layout(byte[] head) throws IOException {
    for (char each : SEPARATORS) {
      Table rows = table(new ByteArrayInputStream(head), each);
      TableRow row = rows.next();
      for (int above = 0; row != null && above <= MAX_TITLE_ROWS; above++) {
        if (ClickFileColumn.isClickHeader(names(row))) {
          return Optional.of(new Layout(each, above));
        }
        row = rows.next();
      }
    }
    return Optional.empty();
  }

  private static Table table(InputStream in, char separator) {
    return new CsvTable(new TextReader(in), separator);
  }

  private static List<String> names(TableRow header) {
    return header.cells().stream().map(Whitespace::trim).map(ClickFileColumn::labelOf).toList();
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (!warnings.isEmpty()) {
      return warnings.remove();
    }
    Table rows = table;
    if (rows == null) {
      return begin();
    }
    TableRow row = rows.next();
    while (row != null && row.isBlank()) {
      row = rows.next();
    }
    return row == null ? null : read(row);
  }

  private @Nullable Row begin() throws IOException {
    byte[] head = in.readNBytes(LOOKAHEAD_BYTES);
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(head), in);
    Layout layout = layout(head).orElse(new Layout(',', 0));
    Table rows = table(whole, layout.separator);
    table = rows;
    TableRow header = rows.next();
    for (int i = 0; i < layout.titleRows; i++) {
      header = rows.next();
    }
    if (header == null) {
      return null;
    }
    List<String> names = names(header);
    columns = names.stream().map(ClickFileColumn::named).toList();
    if (!columns.contains(Optional.of(ClickFileColumn.TIME))
        || !columns.contains(Optional.of(ClickFileColumn.SHORT_CODE))) {
      throw new IOException("the file needs a header with the columns \"time\" and \"shortCode\"");
    }
    List<String> unread = new ArrayList<>(names);
    unread.removeIf(name -> name.isEmpty() || ClickFileColumn.named(name).isPresent());
    unread.removeIf(ClickFileColumn::isDerived);
    return unread.isEmpty()
        ? next()
        : new Row.Warning(
            header.place(),
            "ignored columns: "
                + unread.stream().map(QuotedText::of).collect(Collectors.joining(", ")),
            new Diagnostic(Code.IGNORED_COLUMNS, unread));
  }

  private Row read(TableRow row) {
    try {
      if (row.isDamaged()) {
        throw new InvalidRowException(row.damage());
      }
      List<String> cells = row.cells();
      if (cells.size() != columns.size()) {
        throw new InvalidRowException(
            cells.size() + " cells in this row, but the header has " + columns.size());
      }
      ClickFields fields = new ClickFields(options.zone());
      for (int i = 0; i < cells.size(); i++) {
        if (columns.get(i).isPresent()) {
          fields.set(columns.get(i).get(), FormulaGuard.off(cells.get(i)));
        }
      }
      assumedZone
          .warning(row.place(), fields.timeText(), options, Optional.empty())
          .ifPresent(warnings::add);
      return new Row.OfClick(row.place(), fields.click(false));
    } catch (InvalidRowException fault) {
      return new Row.UnreadableClick(row.place(), fault.reason());
    }
  }
}

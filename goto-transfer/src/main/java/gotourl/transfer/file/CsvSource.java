package gotourl.transfer.file;

import gotourl.transfer.file.table.ColumnCheck.Fit;
import gotourl.transfer.file.table.HeaderFinder;
import gotourl.transfer.file.table.HeaderlessTable;
import gotourl.transfer.file.table.Table;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableColumn;
import gotourl.transfer.file.table.TableHeader;
import gotourl.transfer.file.table.TableSource;
import gotourl.transfer.file.table.TableStart;
import gotourl.transfer.file.table.TextOptions;
import gotourl.transfer.file.table.UnknownTable;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads links from a CSV file. Detects the separator and delegates to {@link TableSource}. */
final class CsvSource implements Source {

  /** The bytes read to detect the header: enough for {@link HeaderFinder#MAX_CELLS} long names. */
  static final int LOOKAHEAD_BYTES = 1 << 15;

  private static final String SEPARATORS = ",;\t|";

  /** Matches the optional first line that tells Excel the separator, such as {@code sep=;}. */
  private static final Pattern SEPARATOR_LINE = Pattern.compile("\"?sep=([,;\\t|])\"?");

  /** Matches the start of files that are not tables, such as JSON, XML, SQL or binary data. */
  private static final Pattern NOT_A_TABLE =
      Pattern.compile("\\s*(?:[{\\[<]|--|/\\*)|\\P{Cntrl}*\\p{Cntrl}");

  private final InputStream in;
  private final TextOptions options;
  private @Nullable TableSource links;

  CsvSource(InputStream in, TextOptions options) {
    this.in = in;
    this.options = options;
  }

  static boolean beginsAt(LookaheadBuffer window, TextOptions options) throws IOException {
    return headerAt(window, options).isPresent();
  }

  /**
   * Returns whether the file is a table of codes and targets, other than a list of redirects
   * without a header. Tabs separate the words of a {@code _redirects} file too.
   */
  static boolean hasColumnsAt(LookaheadBuffer window, TextOptions options) throws IOException {
    byte[] head = window.head(LOOKAHEAD_BYTES);
    return HeaderlessTable.arePlainPairs(first(head, '\t'))
        || headerAt(window, options)
            .filter(header -> header.hasCodes() && !header.isRedirectList() && !header.isComment())
            .filter(header ->
                header.hasHeader() || header.indexes().getOrDefault(TableColumn.SHORT_URL, -1) != 0)
            .isPresent();
  }

  /** Returns whether a mapping or a header makes the file a table, even if its cells have rules. */
  static boolean isStatedTable(LookaheadBuffer window, TextOptions options) throws IOException {
    return options.table().statesColumns()
        || headerAt(window, options)
            .filter(header -> header.rows() == 1 && header.hasCodes() && !header.isComment())
            .isPresent();
  }

  static boolean hasCommentAsHeaderAt(LookaheadBuffer window, TextOptions options)
      throws IOException {
    return headerAt(window, options).filter(TableHeader::isComment).isPresent();
  }

  /** Returns whether Goto wrote the file, in which case its domains come from a Goto server. */
  static boolean isOursAt(LookaheadBuffer window, TextOptions options) throws IOException {
    return headerAt(window, options).filter(TableHeader::isExport).isPresent();
  }

  /** Returns the rules of a file, after the warning if their two URLs may be in the other order. */
  static Source withOrderWarning(Source rules, LookaheadBuffer window, TextOptions options)
      throws IOException {
    byte[] head = window.head(LOOKAHEAD_BYTES);
    Iterator<Row> warning =
        source(head, new ByteArrayInputStream(head), options).start().orderWarning().stream()
            .iterator();
    return new Source() {
      @Override
      public @Nullable Row next() throws IOException {
        return warning.hasNext() ? warning.next() : rules.next();
      }

      @Override
      public void close() throws IOException {
        rules.close();
      }
    };
  }

  private static Optional<TableHeader> headerAt(LookaheadBuffer window, TextOptions options)
      throws IOException {
    byte[] head = window.head(LOOKAHEAD_BYTES);
    return source(head, new ByteArrayInputStream(head), options).start().header();
  }

  @Override
  public @Nullable Row next() throws IOException {
    if (links == null) {
      byte[] head = in.readNBytes(LOOKAHEAD_BYTES);
      links = source(head, new SequenceInputStream(new ByteArrayInputStream(head), in), options);
    }
    return links.next();
  }

  @Override
  public void close() throws IOException {
    if (links != null) {
      links.close();
    }
  }

  /** Chooses the separator that fits best. */
  private static TableSource source(byte[] head, InputStream whole, TextOptions options)
      throws IOException {
    Optional<Character> declaredSeparator = declaredSeparator(head);
    char best = declaredSeparator.orElse(SEPARATORS.charAt(0));
    Fit most = Fit.NONE;
    for (int i = 0; i < SEPARATORS.length() && declaredSeparator.isEmpty(); i++) {
      char each = SEPARATORS.charAt(i);
      Fit fit = new TableStart(table(new ByteArrayInputStream(head), each), options, _ -> {}).fit();
      if (fit.isBetterThan(most)) {
        most = fit;
        best = each;
      }
    }
    if (most.equals(Fit.NONE) && declaredSeparator.isEmpty()) {
      best = unknownSeparator(head, options).orElse(best);
    }
    Table table = table(whole, best);
    if (declaredSeparator.isPresent()) {
      var _ = table.next();
    }
    return new TableSource(table, options);
  }

  /** Returns whether the first rows have the form of a table, whatever their columns are. */
  static boolean isTableAt(byte[] head) throws IOException {
    return widest(head).isPresent();
  }

  /** Returns the separator of a table with unknown columns, whose rows may differ in length. */
  static Optional<Character> unknownSeparator(byte[] head, TextOptions options) throws IOException {
    Optional<Character> widest = widest(head);
    if (widest.isPresent() || !options.table().columns().isEmpty()) {
      return widest;
    }
    Optional<Character> best = Optional.empty();
    long most = 0;
    for (int i = 0; i < SEPARATORS.length(); i++) {
      long links =
          first(head, SEPARATORS.charAt(i)).stream()
              .filter(row -> HeaderFinder.filled(row.cells()) > 1 && UnknownTable.hasTarget(row))
              .count();
      if (links > most) {
        best = Optional.of(SEPARATORS.charAt(i));
        most = links;
      }
    }
    return best;
  }

  /** Returns the separator that yields the most columns, or empty if the file is not a table. */
  private static Optional<Character> widest(byte[] head) throws IOException {
    Optional<Character> best = Optional.empty();
    int most = 0;
    for (int i = 0; i < SEPARATORS.length(); i++) {
      List<TableRow> rows = first(head, SEPARATORS.charAt(i));
      if (width(rows) > most && isTable(rows)) {
        best = Optional.of(SEPARATORS.charAt(i));
        most = width(rows);
      }
    }
    return best;
  }

  private static List<TableRow> first(byte[] head, char separator) throws IOException {
    List<TableRow> rows = new ArrayList<>();
    Table table = table(new ByteArrayInputStream(head), separator);
    while (rows.size() < HeaderFinder.MAX_ROWS) {
      TableRow row = table.next();
      if (row == null) {
        break;
      }
      rows.add(row);
    }
    return rows;
  }

  /** Returns whether most rows have equally many cells and the first is not JSON, XML or SQL. */
  private static boolean isTable(List<TableRow> rows) {
    int width = width(rows);
    long same = rows.stream().filter(row -> row.cells().size() == width).count();
    return width > 1
        && width <= HeaderFinder.MAX_CELLS
        && 2 * same > rows.size()
        && !NOT_A_TABLE.matcher(rows.getFirst().cells().getFirst()).lookingAt();
  }

  private static int width(List<TableRow> rows) {
    return rows.stream().mapToInt(row -> row.cells().size()).max().orElse(0);
  }

  private static Optional<Character> declaredSeparator(byte[] head) throws IOException {
    TableRow line = table(new ByteArrayInputStream(head), '\0').next();
    Matcher matcher = SEPARATOR_LINE.matcher(line == null ? "" : String.join("", line.cells()));
    return matcher.matches() ? Optional.of(matcher.group(1).charAt(0)) : Optional.empty();
  }

  private static Table table(InputStream in, char separator) {
    TextReader text = new TextReader(in);
    return separator == '\t' ? new TabTable(text) : new CsvTable(text, separator);
  }
}

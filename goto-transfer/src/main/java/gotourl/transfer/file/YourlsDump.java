package gotourl.transfer.file;

import gotourl.transfer.click.PastVisits;
import gotourl.transfer.file.SqlTokens.Kind;
import gotourl.transfer.file.YourlsRow.YourlsColumn;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.model.Source;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads an SQL dump of a YOURLS database from mysqldump, mariadb-dump or phpMyAdmin. Links come
 * from tables whose name ends with {@code url} and that have the columns keyword and url. Visits
 * come from tables whose name ends with {@code log} and that have the columns shorturl and
 * click_time. Other tables and statements are skipped.
 */
final class YourlsDump implements Source {

  /** Bytes of lookahead needed: leading comments and the first statement. */
  static final int LOOKAHEAD_BYTES = 1 << 14;

  /** Table name suffixes. Each YOURLS installation chooses its own prefix. */
  private static final String LINKS = "url";

  private static final String VISITS = "log";

  /**
   * Number of table definitions to remember. Further tables are assumed to have the default
   * columns.
   */
  private static final int MAX_TABLES = 64;

  private static final Set<String> FIRST_WORDS =
      Set.of(
          "SET", "CREATE", "INSERT", "REPLACE", "DROP", "LOCK", "USE", "START", "BEGIN", "PRAGMA");

  /** The keywords that start a key or constraint, rather than a column, in CREATE TABLE. */
  private static final Set<String> NO_COLUMNS =
      Set.of(
          "PRIMARY",
          "KEY",
          "UNIQUE",
          "INDEX",
          "CONSTRAINT",
          "FULLTEXT",
          "SPATIAL",
          "FOREIGN",
          "CHECK",
          "PERIOD");

  private static final String CUT_OFF = "the dump ends in the middle of a statement";

  private final SqlTokens tokens;
  private final PastVisits visits = new PastVisits();

  /** The time zone of link timestamps, which the database converts to the dump's zone. */
  private ZoneId zone;

  /** The time zone of visit timestamps, which the database never converts. */
  private final ZoneId visitZone;

  private final Map<String, List<YourlsColumn>> columnsOfTables = new HashMap<>();

  /** Columns of the table that is being read; empty between tables. */
  private List<YourlsColumn> columns = List.of();

  private boolean hasLinks;

  private boolean hasBegunLinks;

  /** The pending warning about skipped visits, or {@code null}. */
  private Row.@Nullable Warning lateVisits;

  private boolean hasLateVisits;
  private boolean hasEnded;

  /** Whether there is damage after the last complete row. */
  private boolean isDamaged;

  private boolean isCutOff;

  YourlsDump(InputStream in, TextOptions options) {
    this.tokens = new SqlTokens(new TextReader(in, options));
    this.zone = options.zone();
    this.visitZone = options.zone();
  }

  /** Returns whether the input starts like an SQL dump, which may or may not contain links. */
  static boolean beginsAt(LookaheadBuffer window) throws IOException {
    byte[] head = window.head(LOOKAHEAD_BYTES);
    SqlTokens first =
        new SqlTokens(new TextReader(new ByteArrayInputStream(head), TextOptions.DEFAULT));
    first.advance();
    boolean isStatement =
        first.kind() == Kind.WORD && FIRST_WORDS.contains(first.text().toUpperCase(Locale.ROOT));
    first.advance();
    return isStatement && (first.kind() == Kind.WORD || first.kind() == Kind.NAME);
  }

  @Override
  public @Nullable Row next() throws IOException {
    while (!hasEnded) {
      if (lateVisits != null) {
        Row warning = lateVisits;
        lateVisits = null;
        return warning;
      }
      if (isDamaged) {
        isDamaged = false;
        return afterDamage(tokens.line(), "", "unexpected text between two rows");
      }
      if (!columns.isEmpty()) {
        Row row = row();
        if (row != null) {
          return row;
        }
      } else {
        tokens.advance();
        if (tokens.kind() == Kind.END) {
          return end();
        }
        statement();
      }
    }
    return null;
  }

  private @Nullable Row end() {
    hasEnded = true;
    if (isCutOff || tokens.isTruncated()) {
      return unreadable(tokens.lastLine(), CUT_OFF);
    }
    return hasLinks ? null : unreadable(1, "the dump has no YOURLS links table");
  }

  private void statement() throws IOException {
    if (tokens.isWord("CREATE")) {
      createTable();
    } else if (tokens.isWord("INSERT") || tokens.isWord("REPLACE")) {
      insert();
    } else if (tokens.isWord("SET")) {
      set();
    } else {
      skipStatement();
    }
  }

  private void skipStatement() throws IOException {
    while (!tokens.is(';') && tokens.kind() != Kind.END) {
      tokens.advance();
    }
    isCutOff |= tokens.kind() == Kind.END;
  }

  private void set() throws IOException {
    while (!tokens.is(';') && tokens.kind() != Kind.END) {
      boolean isZone = tokens.isWord("TIME_ZONE") || tokens.isWord("@@TIME_ZONE");
      tokens.advance();
      if (isZone && tokens.is('=')) {
        tokens.advance();
        if (tokens.kind() == Kind.TEXT) {
          zone = zoneOf(tokens.text());
        }
      }
    }
  }

  /**
   * Parses a time zone. Keeps the current zone for names that only the database server can resolve,
   * such as SYSTEM.
   */
  private ZoneId zoneOf(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      return zone;
    }
  }

  /** Reads a CREATE TABLE statement. The table name is the last token before the parenthesis. */
  private void createTable() throws IOException {
    String table = "";
    while (!tokens.is('(') && !tokens.is(';') && tokens.kind() != Kind.END) {
      table = tokens.kind() == Kind.SIGN ? table : tokens.text();
      tokens.advance();
    }
    boolean isRead = endsWith(table, LINKS) || endsWith(table, VISITS);
    if (tokens.is('(') && isRead && columnsOfTables.size() < MAX_TABLES) {
      List<YourlsColumn> defined = definedColumns();
      columnsOfTables.put(table, defined);
      hasLinks |= endsWith(table, LINKS) && YourlsColumn.haveLinks(defined);
    }
    skipStatement();
  }

  private static boolean endsWith(String table, String end) {
    return table.toLowerCase(Locale.ROOT).endsWith(end);
  }

  /** Reads the column names of a CREATE TABLE statement, skipping types, keys and constraints. */
  private List<YourlsColumn> definedColumns() throws IOException {
    List<YourlsColumn> defined = new ArrayList<>();
    int depth = 1;
    boolean isItemBegin = true;
    while (depth > 0) {
      tokens.advance();
      if (tokens.kind() == Kind.END || tokens.is(';')) {
        return defined;
      }
      if (isItemBegin && isColumnName() && defined.size() < YourlsColumn.MAX_COUNT) {
        defined.add(YourlsColumn.named(tokens.text()));
      }
      depth += tokens.is('(') ? 1 : tokens.is(')') ? -1 : 0;
      isItemBegin = depth == 1 && tokens.is(',');
    }
    return defined;
  }

  private boolean isColumnName() {
    return switch (tokens.kind()) {
      case NAME, TEXT -> true;
      case WORD -> !NO_COLUMNS.contains(tokens.text().toUpperCase(Locale.ROOT));
      case SIGN, END -> false;
    };
  }

  private void insert() throws IOException {
    String table = "";
    while (!tokens.is('(') && !tokens.isWord("VALUES") && !tokens.isWord("VALUE")) {
      if (tokens.is(';') || tokens.kind() == Kind.END) {
        skipStatement();
        return;
      }
      table = tokens.kind() == Kind.SIGN ? table : tokens.text();
      tokens.advance();
    }
    List<YourlsColumn> named =
        tokens.is('(') ? namedColumns() : columnsOfTables.getOrDefault(table, YourlsColumn.DEFAULT);
    boolean hasRows = tokens.isWord("VALUES") || tokens.isWord("VALUE");
    if (hasRows && endsWith(table, LINKS) && YourlsColumn.haveLinks(named)) {
      hasLinks = true;
      hasBegunLinks = true;
      columns = named;
    } else if (hasRows && endsWith(table, VISITS) && YourlsColumn.haveVisits(named)) {
      visits(table, named);
    } else {
      skipStatement();
    }
  }

  /**
   * Starts reading the rows of a visit table. The rows are skipped if they come after the links,
   * because the visit counts imported with the links already include those visits.
   */
  private void visits(String table, List<YourlsColumn> named) throws IOException {
    if (!hasBegunLinks) {
      columns = named;
      return;
    }
    if (!hasLateVisits) {
      hasLateVisits = true;
      lateVisits =
          new Row.Warning(
              new RowPosition(RowPosition.Unit.LINE, tokens.line()),
              "the table "
                  + QuotedText.of(table)
                  + " comes after the links, so only click totals were imported; to import "
                  + "individual clicks, dump this table first");
    }
    skipStatement();
  }

  private List<YourlsColumn> namedColumns() throws IOException {
    List<YourlsColumn> named = new ArrayList<>();
    while (!tokens.is(')') && !tokens.is(';') && tokens.kind() != Kind.END) {
      if (isColumnName() && named.size() < YourlsColumn.MAX_COUNT) {
        named.add(YourlsColumn.named(tokens.text()));
      }
      tokens.advance();
    }
    tokens.advance();
    return named;
  }

  /** Reads a row, or returns {@code null} at the end of the statement. */
  private @Nullable Row row() throws IOException {
    tokens.advance();
    if (tokens.is(';')) {
      columns = List.of();
      return null;
    }
    long line = tokens.line();
    List<YourlsColumn> columnsOfRow = columns;
    YourlsRow row = new YourlsRow(columnsOfRow);
    if (tokens.kind() == Kind.END) {
      return truncated(line, "");
    }
    if (!tokens.is('(')) {
      return afterDamage(line, "", "expected the start of a row");
    }
    do {
      tokens.advance();
      boolean isNegative = tokens.is('-');
      if (isNegative || (tokens.kind() == Kind.WORD && tokens.text().startsWith("_"))) {
        tokens.advance(); // Skip a minus sign or a charset introducer such as _utf8.
      }
      if (tokens.kind() != Kind.WORD && tokens.kind() != Kind.TEXT) {
        return tokens.kind() == Kind.END
            ? truncated(line, row.messagePrefix())
            : afterDamage(line, row.messagePrefix(), "expected a value");
      }
      row.add(tokens, isNegative);
      if (tokens.isTruncated()) {
        return truncated(line, row.messagePrefix());
      }
      tokens.advance();
    } while (tokens.is(','));
    if (!tokens.is(')')) {
      return tokens.kind() == Kind.END
          ? truncated(line, row.messagePrefix())
          : afterDamage(line, row.messagePrefix(), "expected a comma or the end of the row");
    }
    afterRow();
    return YourlsColumn.haveLinks(columnsOfRow)
        ? row.link(line, zone)
        : row.visit(line, visitZone, visits);
  }

  private void afterRow() throws IOException {
    tokens.advance();
    if (tokens.is(';')) {
      columns = List.of();
    } else if (tokens.isWord("ON")) { // Ignore ON DUPLICATE KEY UPDATE; import options apply.
      columns = List.of();
      skipStatement();
    } else if (tokens.kind() == Kind.END) {
      columns = List.of();
      isCutOff = true;
    } else {
      isDamaged = !tokens.is(',');
    }
  }

  private Row truncated(long line, String named) {
    hasEnded = true;
    return unreadable(line, named + CUT_OFF + upTo(line));
  }

  private Row afterDamage(long line, String named, String reason) throws IOException {
    switch (tokens.skipDamage()) {
      case ROW -> {}
      case STATEMENT -> columns = List.of();
      case END -> hasEnded = true;
    }
    return unreadable(line, named + reason + upTo(line));
  }

  /** Returns a message suffix with the last skipped line, if the damage spans several lines. */
  private String upTo(long line) {
    return tokens.lastLine() > line ? "; skipped through line " + tokens.lastLine() : "";
  }

  static Row unreadable(long line, String reason) {
    return new Row.Unreadable(new RowPosition(RowPosition.Unit.LINE, line), reason);
  }
}

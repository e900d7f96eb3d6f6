package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.text.Utf16;
import gotourl.transfer.file.SqlTokens.Kind;
import gotourl.transfer.file.table.HeaderFinder;
import gotourl.transfer.file.table.TextOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of the tables in an SQL dump, from its INSERT and COPY statements. */
final class SqlRows {

  /** Bytes of lookahead needed: leading comments and the first statement. */
  static final int LOOKAHEAD_BYTES = 1 << 14;

  /** Limits the table definitions that are remembered. It is enough for a thousand tables. */
  private static final int MAX_DEFINITION_CHARS = 1 << 20;

  /** The approximate size of a string, in addition to its characters. */
  private static final int NAME_CHARS = 48;

  private static final Pattern TABLES =
      Pattern.compile("(?im)^\\h*(?:CREATE TABLE|INSERT INTO|COPY) \\S[^(,\\n]*(?:\\(|VALUES)");

  private static final Pattern UTF8 =
      Pattern.compile("(?i)SET (?:NAMES|client_encoding =) '?utf-?8");

  /** Matches the statements and comments that only PostgreSQL's and SQLite's dumps have. */
  private static final Pattern STANDARD =
      Pattern.compile(
          "(?im)^(?:-- PostgreSQL|PRAGMA |BEGIN TRANSACTION|SET standard_conforming_strings = on"
              + "|(?:INSERT INTO|COPY) \"?public\"?\\.)");

  private static final Pattern COPY_ESCAPE = Pattern.compile("\\\\(.)");

  private static final Set<String> FIRST_WORDS =
      Set.of(
          "SET", "CREATE", "INSERT", "REPLACE", "DROP", "LOCK", "USE", "START", "BEGIN", "PRAGMA",
          "COPY");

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

  static final String CUT_OFF = "the dump ends in the middle of a statement";

  /**
   * A table of the dump.
   *
   * @param columns empty if the dump does not name them
   */
  record SqlTable(String name, List<String> columns) {}

  /**
   * A row of a table, or a damaged section.
   *
   * @param values the values that could be read; an empty string for NULL
   * @param faults why a value cannot be trusted, by its index
   * @param damage why the row is incomplete, or an empty string
   */
  record SqlRow(
      SqlTable table, long line, List<String> values, Map<Integer, String> faults, String damage) {}

  /** The table of damage that belongs to no table. */
  static final SqlTable NO_TABLE = new SqlTable("", List.of());

  private final SqlTokens tokens;
  private final boolean isStandard;
  private final boolean declaresUtf8;
  private final Predicate<SqlTable> isWanted;
  private final Map<String, SqlTable> definitions = new HashMap<>();
  private int definitionChars;

  /** The options, in the time zone that the database has converted timestamps to. */
  private TextOptions options;

  /** The table whose rows are being read, or null between statements. */
  private @Nullable SqlTable table;

  private boolean isCopy;
  private boolean hasEnded;

  /** Whether there is damage after the last complete row. */
  private boolean isDamaged;

  private boolean isCutOff;

  /** The rows of the tables that are not wanted are skipped. */
  SqlRows(InputStream in, TextOptions options, Predicate<SqlTable> isWanted) throws IOException {
    byte[] head = in.readNBytes(LOOKAHEAD_BYTES);
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(head), in);
    Charset charset = options.charset().orElse(UTF_8);
    this.declaresUtf8 = UTF8.matcher(FileKind.latin(head)).find();
    this.isStandard = STANDARD.matcher(new String(head, charset)).find();
    this.tokens = new SqlTokens(new TextReader(whole, charset), isStandard);
    this.options = options;
    this.isWanted = isWanted;
  }

  /** Returns whether the input starts like an SQL dump, which may or may not contain links. */
  static boolean beginsAt(LookaheadBuffer window) throws IOException {
    byte[] head = window.head(LOOKAHEAD_BYTES);
    SqlTokens first =
        new SqlTokens(
            new TextReader(new ByteArrayInputStream(head)),
            STANDARD.matcher(FileKind.latin(head)).find());
    first.advance();
    boolean isStatement =
        first.kind() == Kind.WORD && FIRST_WORDS.contains(first.text().toUpperCase(Locale.ROOT));
    first.advance();
    return isStatement && (first.kind() == Kind.WORD || first.kind() == Kind.NAME);
  }

  /** Returns whether the input is certainly SQL, even if a line could be the header of a CSV. */
  static boolean hasTablesAt(LookaheadBuffer window) throws IOException {
    return TABLES.matcher(FileKind.latin(window.head(LOOKAHEAD_BYTES))).find() && beginsAt(window);
  }

  TextOptions options() {
    return options;
  }

  /** Returns the tables that the dump has created so far. */
  Collection<SqlTable> definitions() {
    return definitions.values();
  }

  @Nullable SqlRow next() throws IOException {
    while (!hasEnded) {
      SqlRow row =
          new SqlRow(
              Objects.requireNonNullElse(table, NO_TABLE), tokens.line(), List.of(), Map.of(), "");
      if (isDamaged) {
        isDamaged = false;
        return afterDamage(row, "unexpected text between two rows");
      }
      if (table != null) {
        SqlRow read = isCopy ? copiedRow(table) : row(table);
        if (read != null) {
          return read;
        }
      } else {
        tokens.advance();
        hasEnded = tokens.kind() == Kind.END;
        if (!hasEnded) {
          statement();
        } else if (isCutOff || tokens.isTruncated()) {
          return new SqlRow(NO_TABLE, tokens.lastLine(), List.of(), Map.of(), CUT_OFF);
        }
      }
    }
    return null;
  }

  private void statement() throws IOException {
    if (tokens.isWord("SET")) {
      set();
      return;
    }
    skipUnknown();
    if (tokens.isWord("CREATE")) {
      createTable();
    } else if (isInsert()) {
      beginRows();
    }
  }

  private boolean isInsert() {
    return tokens.isWord("INSERT") || tokens.isWord("REPLACE") || tokens.isWord("COPY");
  }

  /**
   * Skips an unknown statement. A stray line, such as a warning of the dump tool, has no semicolon,
   * so the statement also ends before a line that creates or fills a table.
   */
  private void skipUnknown() throws IOException {
    boolean startsLine = true;
    while (!tokens.is(';')
        && tokens.kind() != Kind.END
        && !(startsLine && (tokens.isWord("CREATE") || isInsert()))) {
      long line = tokens.line();
      tokens.advance();
      startsLine = tokens.line() > line;
    }
    isCutOff |= tokens.kind() == Kind.END;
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
          options = inZone(tokens.text());
        }
      }
    }
  }

  /**
   * Parses a time zone. Keeps the current zone for names that only the database server can resolve,
   * such as SYSTEM.
   */
  private TextOptions inZone(String name) {
    try {
      return options.inZone(ZoneId.of(name));
    } catch (DateTimeException e) {
      return options;
    }
  }

  /** Returns the last word or name before a parenthesis or the rows, which omits any schema. */
  private String tableName() throws IOException {
    String name = "";
    while (!tokens.is('(') && !tokens.is(';') && tokens.kind() != Kind.END && !startsRows()) {
      name = tokens.kind() == Kind.SIGN ? name : tokens.text();
      tokens.advance();
    }
    return name;
  }

  private boolean startsRows() {
    return tokens.isWord("VALUES") || tokens.isWord("VALUE") || tokens.isWord("FROM");
  }

  private void createTable() throws IOException {
    boolean isTable = false;
    for (int i = 0; i < 3 && !isTable && !tokens.is(';'); i++) {
      tokens.advance();
      isTable = tokens.isWord("TABLE");
    }
    String name = tableName();
    if (isTable && tokens.is('(') && definitionChars < MAX_DEFINITION_CHARS) {
      List<String> columns = columns();
      definitions.put(name, new SqlTable(name, columns));
      definitionChars +=
          name.length() + String.join("", columns).length() + NAME_CHARS * (columns.size() + 1);
    }
    skipStatement();
  }

  /** Reads the column names in parentheses, skipping types, keys and constraints. */
  private List<String> columns() throws IOException {
    List<String> names = new ArrayList<>();
    int depth = 1;
    boolean isItemBegin = true;
    while (depth > 0) {
      tokens.advance();
      if (tokens.kind() == Kind.END || tokens.is(';')) {
        return names;
      }
      if (isItemBegin && isColumnName() && names.size() < HeaderFinder.MAX_CELLS) {
        names.add(Utf16.truncate(tokens.text(), NAME_CHARS));
      }
      depth += tokens.is('(') ? 1 : tokens.is(')') ? -1 : 0;
      isItemBegin = depth == 1 && tokens.is(',');
    }
    tokens.advance();
    return names;
  }

  private boolean isColumnName() {
    return switch (tokens.kind()) {
      case NAME, TEXT -> true;
      // Only MySQL reserves the word KEY, and its dumps write the keyword in upper case.
      case WORD ->
          (tokens.isWord("KEY") && (isStandard || tokens.text().equals("key")))
              || !NO_COLUMNS.contains(tokens.text().toUpperCase(Locale.ROOT));
      case SIGN, END -> false;
    };
  }

  private void beginRows() throws IOException {
    isCopy = tokens.isWord("COPY");
    String name = tableName();
    SqlTable named =
        tokens.is('(')
            ? new SqlTable(name, columns())
            : definitions.getOrDefault(name, new SqlTable(name, List.of()));
    if (tokens.isWord("OVERRIDING")) { // PostgreSQL writes OVERRIDING SYSTEM VALUE.
      tableName();
      tokens.advance();
    }
    boolean hasRows = startsRows() && tokens.isWord("FROM") == isCopy;
    table = hasRows && isWanted.test(named) ? named : null;
    if (table == null || isCopy) {
      skipStatement();
    }
    while (hasRows && isCopy && table == null && hasCopiedRow()) {}
  }

  /** Advances to the next row of a COPY statement. */
  private boolean hasCopiedRow() throws IOException {
    tokens.advanceLine();
    isCutOff |= tokens.kind() == Kind.END;
    return tokens.kind() != Kind.END && !tokens.text().strip().equals("\\.");
  }

  private @Nullable SqlRow copiedRow(SqlTable from) throws IOException {
    if (!hasCopiedRow()) {
      table = null;
      return null;
    }
    List<String> values =
        Stream.of(tokens.text().split("\t", -1))
            .map(value -> value.equals("\\N") ? "" : unescaped(value))
            .toList();
    return new SqlRow(from, tokens.line(), values, Map.of(), tokens.damage());
  }

  private static String unescaped(String value) {
    return COPY_ESCAPE
        .matcher(value)
        .replaceAll(escape -> {
          int control = "bfnrt".indexOf(escape.group(1));
          return control < 0 ? "$1" : "\b\f\n\r\t".substring(control, control + 1);
        });
  }

  /** Reads a row of an INSERT statement, or returns {@code null} at its end. */
  private @Nullable SqlRow row(SqlTable from) throws IOException {
    tokens.advance();
    if (tokens.is(';')) {
      table = null;
      return null;
    }
    SqlRow row = new SqlRow(from, tokens.line(), new ArrayList<>(), new HashMap<>(), "");
    if (!tokens.is('(')) {
      return afterDamage(row, "expected the start of a row");
    }
    int chars = 0;
    do {
      tokens.advance();
      String sign = tokens.is('-') ? "-" : "";
      if (tokens.is('-')
          || tokens.isWord("ARRAY")
          || (tokens.kind() == Kind.WORD && tokens.text().startsWith("_"))) {
        tokens.advance(); // Skip a minus sign, or a prefix such as the charset introducer _utf8.
      }
      if (tokens.kind() == Kind.SIGN || tokens.kind() == Kind.END) {
        return afterDamage(row, "expected a value");
      }
      if (row.values.size() > HeaderFinder.MAX_CELLS || chars > CellSplitter.MAX_ROW_CHARS) {
        return afterDamage(row, "the row is too long");
      }
      if (!tokens.damage().isEmpty()) {
        row.faults.put(row.values.size(), tokens.damage());
      }
      row.values.add(sign + value());
      chars += row.values.getLast().length();
    } while (tokens.is(','));
    if (!tokens.is(')')) {
      return afterDamage(row, "expected a comma or the end of the row");
    }
    afterRow();
    return row;
  }

  /** Reads a literal or a function call, and advances past any cast after it. */
  private String value() throws IOException {
    String value = tokens.isWord("NULL") ? "" : tokens.text();
    boolean isWord = tokens.kind() == Kind.WORD;
    tokens.advance();
    if (isWord && tokens.is('(')) {
      value = call(value);
    }
    if (tokens.is(':')) {
      while (!tokens.is(',') && !tokens.is(')') && !tokens.is(';') && tokens.kind() != Kind.END) {
        tokens.advance();
      }
    }
    return value;
  }

  /** Evaluates the calls with which SQLite writes line breaks. Any other call yields its name. */
  private String call(String function) throws IOException {
    String text = null;
    int depth = 0;
    do {
      text = text == null && tokens.kind() == Kind.TEXT ? tokens.text() : text;
      depth += tokens.is('(') ? 1 : tokens.is(')') ? -1 : 0;
      tokens.advance();
    } while (depth > 0 && !tokens.is(';') && tokens.kind() != Kind.END);
    return text != null && (function.equals("replace") || function.equals("unistr"))
        ? text.replaceAll("\\\\(?:n|u000a)", "\n").replaceAll("\\\\(?:r|u000d)", "\r")
        : function + "()";
  }

  private void afterRow() throws IOException {
    tokens.advance();
    if (tokens.is(';')) {
      table = null;
    } else if (tokens.isWord("ON")) { // Ignore ON DUPLICATE KEY UPDATE; import options apply.
      table = null;
      skipStatement();
    } else if (tokens.kind() == Kind.END) {
      table = null;
      isCutOff = true;
    } else {
      isDamaged = !tokens.is(',');
    }
  }

  private SqlRow afterDamage(SqlRow row, String reason) throws IOException {
    boolean isAtEnd = tokens.kind() == Kind.END;
    switch (isAtEnd ? SqlTokens.Found.END : tokens.skipDamage()) {
      case ROW -> {}
      case STATEMENT -> table = null;
      case END -> hasEnded = true;
    }
    String skipped =
        tokens.lastLine() > row.line ? "; skipped through line " + tokens.lastLine() : "";
    return new SqlRow(
        row.table, row.line, row.values, row.faults, (isAtEnd ? CUT_OFF : reason) + skipped);
  }

  /** Returns whether the dump says that it is UTF-8, so that invalid bytes are mere damage. */
  boolean declaresUtf8() {
    return declaresUtf8;
  }
}

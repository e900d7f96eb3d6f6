package gotourl.transfer.file;

import static java.util.stream.Collectors.joining;

import gotourl.json.JsonInteger;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.text.Plural;
import gotourl.transfer.file.JsonShape.Node;
import gotourl.transfer.file.table.ColumnCorrections;
import gotourl.transfer.file.table.IgnoredColumns;
import gotourl.transfer.file.table.Table.TableRow;
import gotourl.transfer.file.table.TableColumn;
import gotourl.transfer.file.table.TableHeader;
import gotourl.transfer.file.table.TableOptions;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonValues;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.ReportedNames;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.transfer.redirects.JsonMaps;
import gotourl.transfer.redirects.Refusals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Converts the links of one JSON file into rows with the columns of its {@link JsonShape}. */
final class JsonRows {

  /** The nested fields that limit a website's redirect to some of the requests for its path. */
  private static final Set<String> CONDITIONS = Set.of("has", "missing", "query", "conditions");

  private static final int MAX_KEYS_SHOWN = 5;

  private static final RowPosition START = new RowPosition(RowPosition.Unit.LINE, 1);

  private final JsonShape shape;
  private final TableOptions options;
  private final List<String> columns;
  private final List<Integer> ignored;
  private final int keyColumn;
  private final int codeColumn;
  private final int correctedCodeColumn;
  private final int targetColumn;

  /** The column that {@code ColumnCheck} may use instead of {@link #codeColumn}. */
  private final int sourceColumn;

  /** The first few keys that were not imported, because their links have another code. */
  private final Set<String> droppedKeys = new LinkedHashSet<>();

  private long droppedKeyCount;
  private RowPosition firstDroppedKey = START;

  JsonRows(JsonShape shape, TableOptions options) {
    this.shape = shape;
    this.options = options;
    this.columns = shape.columns();
    this.keyColumn = columns.indexOf(JsonMaps.KEY);
    Optional<TableHeader> header = JsonShape.header(columns, options);
    Map<TableColumn, Integer> indexes = header.map(TableHeader::indexes).orElse(Map.of());
    TableHeader.Layout corrected =
        options.corrections().applyTo(header.orElseGet(() -> TableHeader.of(columns, 1)).layout());
    this.ignored = corrected.ignored();
    this.correctedCodeColumn =
        corrected.header().indexes().getOrDefault(TableColumn.CODE, JsonShape.NO_COLUMN);
    this.sourceColumn = header.map(TableHeader::codeBesideLink).orElse(JsonShape.NO_COLUMN);
    this.codeColumn =
        indexes.getOrDefault(
            TableColumn.CODE, indexes.getOrDefault(TableColumn.SHORT_URL, JsonShape.NO_COLUMN));
    this.targetColumn = indexes.getOrDefault(TableColumn.TARGET, JsonShape.NO_COLUMN);
  }

  /** Reads the link that begins with this token: an object, or any value of a map. */
  TableRow read(long line, JsonToken token, JsonShape.Walk in) {
    String key = in.name();
    boolean isEntry = in.at().isEntry();
    Cells cells = new Cells();
    switch (token) {
      case START_OBJECT -> cells.readFields(in);
      case START_ARRAY -> {
        in.leave();
        cells.damage = "the value is a list, not a URL";
      }
      default -> cells.put(targetColumn, value(token, in.at(), in.in()));
    }
    if (key != null) {
      applyKey(key, isEntry, line, cells);
    }
    return cells.toRow(line);
  }

  /** Uses the key as the code if the link has none, and otherwise notes if they differ. */
  private void applyKey(String key, boolean isEntry, long line, Cells cells) {
    if (isEntry) {
      cells.putIfBlank(codeColumn, key);
      cells.putIfBlank(keyColumn, key);
    }
    String code = cells.get(codeColumn == JsonShape.NO_COLUMN ? correctedCodeColumn : codeColumn);
    if (!asPath(code).endsWith(asPath(key))) {
      if (droppedKeyCount++ == 0) {
        firstDroppedKey = new RowPosition(RowPosition.Unit.LINE, line);
      }
      if (droppedKeys.size() < MAX_KEYS_SHOWN) {
        droppedKeys.add(key);
      }
    }
  }

  private static String asPath(String code) {
    return (code.startsWith("/") ? "" : "/") + code + (code.endsWith("/") ? "" : "/");
  }

  /** Returns warnings about the keys and sections that were not imported. */
  List<Row> warnings() {
    List<Row> warnings = new ArrayList<>();
    // Outside of a map, one key for all links is only a wrapper, as in {"link": {...}}.
    if (droppedKeys.size() > (shape.hasMaps() ? 0 : 1)) {
      warnings.add(droppedKeysWarning());
    }
    List<String> maps = shape.sections(true);
    if (maps.size() > 1) {
      warnings.add(
          new Row.Warning(
              START,
              "the links of all sections were imported, but not the sections' names: "
                  + quoted(maps)));
    }
    ReportedNames ignored = new ReportedNames();
    shape.sections(false).forEach(name -> ignored.add(START, name));
    ignored.warning("ignored fields", Code.IGNORED_COLUMNS).ifPresent(warnings::add);
    return warnings;
  }

  private Row droppedKeysWarning() {
    List<String> keys = List.copyOf(droppedKeys);
    return new Row.Warning(
        firstDroppedKey,
        "used the code inside each link instead of its key, which differs for "
            + Plural.of(droppedKeyCount, "link")
            + ": "
            + quoted(keys)
            + (shape.hasMaps() && codeColumn != keyColumn
                ? "; to use the keys as codes, pass " + QuotedText.option("columns", keysAsCodes())
                : ""),
        new Diagnostic(Code.IGNORED_KEYS, keys));
  }

  /** Returns the mapping that reads the keys. They become the first column, unless they are one. */
  private String keysAsCodes() {
    Map<Integer, String> moved = new TreeMap<>();
    options
        .corrections()
        .fields()
        .forEach((index, field) -> {
          if (!field.equals(TableColumn.CODE.label())
              && !field.equals(TableColumn.SHORT_URL.label())) {
            moved.put(keyColumn < 0 ? index + 1 : index, field);
          }
        });
    return options
        .with(TableColumn.CODE.label(), JsonMaps.KEY)
        .with(new ColumnCorrections(moved))
        .mapping();
  }

  private static String quoted(List<String> names) {
    return names.stream().limit(MAX_KEYS_SHOWN).map(QuotedText::of).collect(joining(", "));
  }

  /** The cells of the row that is being read. */
  private final class Cells {

    private final String[] cells = new String[columns.size()];
    private final Map<Integer, StringJoiner> lists = new HashMap<>();
    private final Map<Integer, List<String>> unread = new HashMap<>();
    private final BitSet absent = new BitSet();
    private long chars;
    private String damage = "";
    private String condition = "";

    Cells() {
      Arrays.fill(cells, "");
      absent.set(0, cells.length);
    }

    void readFields(JsonShape.Walk in) {
      Set<Node> seen = new HashSet<>();
      String field = "";
      int depth = in.depth();
      boolean isOwnField = true;
      for (JsonToken token = in.next(); in.depth() >= depth; token = in.next()) {
        Node at = in.at();
        String value = at.isRules() ? rules(in) : value(token, at, in.in());
        if (at.column() >= 0) {
          absent.clear(at.column());
        }
        if (isOwnField) {
          field = Objects.requireNonNull(in.name());
          if (!at.isItem() && !seen.add(at) && !isCellOf(at, value)) {
            damage = "the field " + QuotedText.of(field) + " appears twice";
          }
        } else if (!value.isEmpty() && CONDITIONS.contains(field)) {
          condition = field;
        }
        isOwnField = in.depth() == depth;
        if (at.isItem()) {
          addItem(at.column(), value);
        } else if (at.column() < 0 && IgnoredColumns.isUrlOrTrue(value) && isUnread(in)) {
          noteUnread(in.listColumn(), value);
        } else {
          put(at.column(), value);
        }
      }
      lists.forEach((column, items) -> {
        String text = items.toString();
        if (!IgnoredColumns.isUrlOrTrue(cells[column])) {
          cells[column] = text;
        } else if (ignored.contains(column) && IgnoredColumns.isUrl(text)) {
          noteUnread(column, text);
        }
      });
    }

    /** Reads the whole value of a field of rules, and returns its JSON unless it is empty. */
    private String rules(JsonShape.Walk in) {
      JsonToken first = in.in().currentToken();
      if (first.isScalarValue()) {
        return value(first, in.at(), in.in());
      }
      String json = "";
      try {
        json = JsonTree.write(new JsonValues(in.in()).tree());
      } catch (InvalidRowException tooLong) {
        damage = tooLong.reason();
      }
      in.leave();
      return json.equals("[]") || json.equals("{}") ? "" : json;
    }

    /**
     * Keeps two different values of a list, with URLs first, so that a repeat of the target hides
     * no other value. Their cell is a list, which cannot be taken for a target.
     */
    private void noteUnread(int column, String value) {
      List<String> kept =
          Stream.concat(unread.getOrDefault(column, List.of()).stream(), Stream.of(value))
              .distinct()
              .sorted(Comparator.comparing(each -> !IgnoredColumns.isUrl(each)))
              .limit(2)
              .toList();
      unread.put(column, kept);
      String first = kept.getFirst();
      cells[column] =
          kept.size() > 1 && IgnoredColumns.isUrl(first)
              ? "[" + String.join(", ", kept) + "]"
              : first;
    }

    /** Returns whether the open list is never imported, so that its cell only serves the report. */
    private boolean isUnread(JsonShape.Walk in) {
      int list = in.listColumn();
      return ignored.contains(list) && !TableColumn.isKnown(columns.get(list));
    }

    private boolean isCellOf(Node field, String value) {
      return field.column() < 0 || get(field.column()).equals(value);
    }

    String get(int column) {
      return column < 0 ? "" : cells[column];
    }

    void put(int column, String value) {
      if (tryCount(value) && column >= 0) {
        absent.clear(column);
        cells[column] = value;
      }
    }

    void putIfBlank(int column, String value) {
      if (column >= 0 && cells[column].isBlank()) {
        put(column, value);
      }
    }

    /** Adds a list item as a JSON string, so that it can contain any character. */
    private void addItem(int column, String item) {
      if (tryCount(item)) {
        lists
            .computeIfAbsent(column, _ -> new StringJoiner(",", "[", "]"))
            .add('"' + item.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
        chars++; // Count the cell separator too, as in a CSV file.
      }
    }

    private boolean tryCount(String value) {
      chars += value.length();
      return !value.isEmpty() && chars <= CellSplitter.MAX_ROW_CHARS;
    }

    TableRow toRow(long line) {
      String code = get(codeColumn);
      if (!condition.isEmpty()
          && IntStream.of(codeColumn, sourceColumn, correctedCodeColumn)
              .anyMatch(column -> get(column).startsWith("/"))) {
        damage = Refusals.condition(condition).reason();
      }
      if (chars > CellSplitter.MAX_ROW_CHARS) {
        damage = "the link is longer than " + CellSplitter.MAX_ROW_CHARS + " characters";
      } else if (!damage.isEmpty() && !code.isEmpty()) {
        damage = QuotedText.code(code) + ": " + damage;
      }
      return new TableRow(line, List.of(cells), damage, List.of(), absent);
    }
  }

  /** Converts a token to cell text. Returns an empty string for null and structural tokens. */
  static String value(@Nullable JsonToken token, Node at, JsonParser in) {
    return switch (token) {
      case VALUE_STRING -> JsonReader.string(in, CellSplitter.MAX_ROW_CHARS);
      case VALUE_NUMBER_INT -> in.getString();
      case VALUE_NUMBER_FLOAT -> number(in);
      case VALUE_TRUE -> "true";
      case VALUE_FALSE -> at.isPassword() ? "" : "false";
      case START_OBJECT -> at.isItem() ? "{}" : "";
      case null, default -> "";
    };
  }

  /** Drops the ".0" that pandas appends to integers in a column with missing values. */
  private static String number(JsonParser in) {
    if (in.isNaN()) {
      return "";
    }
    String digits = in.getString();
    OptionalLong whole = JsonInteger.parse(digits);
    return whole.isPresent() ? String.valueOf(whole.getAsLong()) : digits;
  }
}

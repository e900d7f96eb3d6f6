package gotourl.transfer.file.table;

import gotourl.transfer.model.DateOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user's options for importing a table of links.
 *
 * @param columns maps each field to a column name or a one-based column number
 * @param dates the order of day and month, or empty to detect it
 * @param inactive how to handle links that the source marks as deleted, disabled or similar
 * @param expiresAtEndOfDay whether an expiry date without a time includes that day
 * @param generatesCodes whether a row with an empty code gets one that is derived from its target
 * @param hasReadableSamples whether the samples of unused columns show plain words in full
 * @param ignored the names or one-based numbers of the columns that are not read
 * @param preferred the columns that replace a target to which they add parameters
 */
public record TableOptions(
    Map<String, String> columns,
    Optional<DateOrder> dates,
    Inactive inactive,
    boolean expiresAtEndOfDay,
    boolean generatesCodes,
    boolean hasReadableSamples,
    List<String> ignored,
    List<String> preferred,
    ColumnCorrections corrections) {

  public static final TableOptions DEFAULT =
      new TableOptions(Map.of(), Optional.empty(), Inactive.AUTO);

  /**
   * Matches a comma between two mappings, as in {@code code=Alias,url=Target}. A field name must
   * follow the comma, because column names may contain commas too.
   */
  private static final Pattern BETWEEN = Pattern.compile(",(?=\\s*\\w+\\s*=)");

  private static final Pattern CORRECTION =
      Pattern.compile("\\s*([1-9]\\d{0,2})\\s*=\\s*(\\S+)\\s*");

  /** How to handle links that are inactive in their source. */
  public enum Inactive {
    /** Import inactive and archived links as disabled links. */
    DISABLE,
    SKIP,
    /** Like {@link #DISABLE}, but archived links stay enabled if their source still serves them. */
    AUTO;

    /** The name on the command line and in the API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Inactive> named(String word) {
      return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }
  }

  public TableOptions(Map<String, String> columns, Optional<DateOrder> dates, Inactive inactive) {
    this(
        columns, dates, inactive, true, false, false, List.of(), List.of(), ColumnCorrections.NONE);
  }

  public TableOptions with(ColumnCorrections other) {
    return new TableOptions(
        columns,
        dates,
        inactive,
        expiresAtEndOfDay,
        generatesCodes,
        hasReadableSamples,
        ignored,
        preferred,
        other);
  }

  /** Replaces the mapped columns with corrections for those that were found at these indexes. */
  TableOptions byNumber(Map<TableColumn, Integer> places) {
    ColumnCorrections all = ColumnCorrections.NONE;
    for (Map.Entry<TableColumn, Integer> each : places.entrySet()) {
      all = all.with(each.getValue(), each.getKey().label());
    }
    for (Map.Entry<Integer, String> each : corrections.fields().entrySet()) {
      all = all.with(each.getKey(), each.getValue());
    }
    return new TableOptions(
        Map.of(),
        dates,
        inactive,
        expiresAtEndOfDay,
        generatesCodes,
        hasReadableSamples,
        ignored,
        preferred,
        all);
  }

  /** Returns whether the user has chosen any column, and so takes the file for a table. */
  public boolean statesColumns() {
    return !columns.isEmpty() || !corrections.isEmpty();
  }

  /** Returns whether the user has chosen the column of the codes or short URLs. */
  boolean mapsCodes() {
    return columns.containsKey(TableColumn.CODE.label())
        || columns.containsKey(TableColumn.SHORT_URL.label());
  }

  /** Returns whether the user ignores the column that has this name and zero-based index. */
  boolean ignores(String name, int index) {
    return has(ignored, name, index);
  }

  boolean prefers(String name, int index) {
    return corrections.has(index)
        ? corrections.is(index, ColumnCorrections.PREFER)
        : has(preferred, name, index);
  }

  private static boolean has(List<String> columns, String name, int index) {
    return columns.stream()
        .anyMatch(each -> each.equalsIgnoreCase(name) || each.equals(Integer.toString(index + 1)));
  }

  /** Returns the user's mapping with one more entry. */
  String columnsWith(String entry) {
    return mapping().isEmpty() ? entry : mapping() + "," + entry;
  }

  /** Returns the value of {@code -columns} for these options. */
  public String mapping() {
    StringJoiner list = new StringJoiner(",");
    columns.forEach((field, name) -> list.add(field + "=" + name));
    ignored.forEach(name -> list.add("ignore=" + name));
    preferred.forEach(name -> list.add("prefer=" + name));
    corrections.fields().forEach((index, field) -> list.add((index + 1) + "=" + field));
    return list.toString();
  }

  /** Returns whether the user maps or ignores the column with this name. */
  public boolean mentions(String name) {
    return Stream.concat(columns.values().stream(), ignored.stream())
        .anyMatch(name::equalsIgnoreCase);
  }

  /** Returns these options with one more entry, which gives a named column a field or a role. */
  public TableOptions with(String field, String name) {
    Map<String, String> mapped = new LinkedHashMap<>(columns);
    List<String> allIgnored = new ArrayList<>(ignored);
    List<String> allPreferred = new ArrayList<>(preferred);
    switch (field) {
      case ColumnCorrections.IGNORE -> allIgnored.add(name);
      case ColumnCorrections.PREFER -> allPreferred.add(name);
      default -> mapped.put(field, name);
    }
    return new TableOptions(
        mapped,
        dates,
        inactive,
        expiresAtEndOfDay,
        generatesCodes,
        hasReadableSamples,
        allIgnored,
        allPreferred,
        corrections);
  }

  public boolean skipsInactive() {
    return inactive == Inactive.SKIP;
  }

  /**
   * Returns the default options with a mapping such as {@code code=Alias,ignore=4,3=title}.
   *
   * @throws IllegalArgumentException if it is invalid; the message is printed after the option name
   */
  public static TableOptions ofMapping(String list) {
    Map<String, String> columns = new LinkedHashMap<>();
    List<String> ignored = new ArrayList<>();
    List<String> preferred = new ArrayList<>();
    ColumnCorrections corrections = ColumnCorrections.NONE;
    for (String each : list.isEmpty() ? new String[0] : BETWEEN.split(list, -1)) {
      int sign = each.indexOf('=');
      String field = sign < 0 ? "" : each.substring(0, sign).strip();
      String column = each.substring(sign + 1).strip();
      if (field.isEmpty() || column.isEmpty()) {
        throw new IllegalArgumentException("must have the form code=Alias,url=Target");
      }
      Matcher correction = CORRECTION.matcher(each);
      if (correction.matches()) {
        corrections =
            corrections.with(Integer.parseInt(correction.group(1)) - 1, correction.group(2));
      } else if (field.equalsIgnoreCase(ColumnCorrections.IGNORE)) {
        ignored.add(column);
      } else if (field.equalsIgnoreCase(ColumnCorrections.PREFER)) {
        preferred.add(column);
      } else if (columns.put(field(field).label(), column) != null) {
        throw new IllegalArgumentException("maps two columns to " + field(field).label());
      }
    }
    return new TableOptions(
        columns,
        DEFAULT.dates,
        DEFAULT.inactive,
        DEFAULT.expiresAtEndOfDay,
        DEFAULT.generatesCodes,
        DEFAULT.hasReadableSamples,
        ignored,
        preferred,
        corrections);
  }

  static TableColumn field(String name) {
    return TableColumn.named(name, false)
        .or(() -> TableColumn.utm(name))
        .or(() -> TableColumn.rules(name))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "has an unknown field; use one of "
                    + fields().collect(Collectors.joining(", "))
                    + ", ignore, prefer"));
  }

  static Stream<String> fields() {
    return Arrays.stream(TableColumn.values())
        .filter(column -> !column.isGotoOnly() || column == TableColumn.RULES)
        .map(TableColumn::label);
  }
}

package gotourl.transfer.file;

import gotourl.transfer.model.DateOrder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The user's options for importing a table of links.
 *
 * @param columns maps each field to a column name or a one-based column number
 * @param dates the order of day and month, or empty to detect it
 * @param inactive how to handle links that the source marks as deleted, disabled or similar
 * @param expiresAtEndOfDay whether an expiry date without a time includes that day
 */
public record TableOptions(
    Map<String, String> columns,
    Optional<DateOrder> dates,
    Inactive inactive,
    boolean expiresAtEndOfDay) {

  public static final TableOptions DEFAULT =
      new TableOptions(Map.of(), Optional.empty(), Inactive.DISABLE);

  /**
   * Matches a comma between two mappings, as in {@code code=Alias,url=Target}. A field name must
   * follow the comma, because column names may contain commas too.
   */
  private static final Pattern BETWEEN = Pattern.compile(",(?=\\s*\\w+\\s*=)");

  /** How to handle links that are inactive in their source. */
  public enum Inactive {
    /** Import inactive links as disabled links. */
    DISABLE,
    SKIP;

    /** The name on the command line and in the API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Inactive> named(String word) {
      return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }
  }

  public TableOptions(Map<String, String> columns, Optional<DateOrder> dates, Inactive inactive) {
    this(columns, dates, inactive, false);
  }

  boolean skipsInactive() {
    return inactive == Inactive.SKIP;
  }

  /**
   * Parses a column mapping such as {@code code=Alias,url=Target}.
   *
   * @throws IllegalArgumentException if it is invalid; the message is printed after the option name
   */
  public static Map<String, String> columns(String list) {
    Map<String, String> columns = new LinkedHashMap<>();
    for (String each : BETWEEN.split(list, -1)) {
      int sign = each.indexOf('=');
      String field = sign < 0 ? "" : each.substring(0, sign).strip();
      String column = each.substring(sign + 1).strip();
      if (field.isEmpty() || column.isEmpty()) {
        throw new IllegalArgumentException("must have the form code=Alias,url=Target");
      }
      TableColumn known =
          TableColumn.named(field, false)
              .orElseThrow(() ->
                  new IllegalArgumentException("has an unknown field; use one of " + fields()));
      if (columns.put(known.label(), column) != null) {
        throw new IllegalArgumentException("maps two columns to " + known.label());
      }
    }
    return columns;
  }

  private static String fields() {
    return Arrays.stream(TableColumn.values())
        .filter(column -> !column.isGotoOnly())
        .map(TableColumn::label)
        .collect(Collectors.joining(", "));
  }
}

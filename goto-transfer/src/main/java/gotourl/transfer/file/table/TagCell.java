package gotourl.transfer.file.table;

import gotourl.transfer.model.FieldValues;
import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a cell of tags: a delimited list, or a JSON, Python or PostgreSQL array. */
final class TagCell {

  /** The tag separators used by Goto, Shlink and spreadsheets. */
  private static final String SEPARATORS = ",|;";

  /** Matches an array item: a quoted string, or unquoted text up to the next comma. */
  private static final Pattern ITEM =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|'((?:[^'\\\\]|\\\\.)*+)'|([^,\\s][^,]*)");

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u([0-9A-Fa-f]{4})|(.))");

  private TagCell() {}

  /** Splits a cell of codes, which spaces separate too. */
  static List<String> codes(String cell) {
    return parse(cell, false).stream().flatMap(item -> Stream.of(item.split("\\s+"))).toList();
  }

  /** Splits a cell. A literal one has only commas between its items, unless it is JSON. */
  static List<String> parse(String cell, boolean isLiteral) {
    String text = cell.strip();
    // The lists of a JSON file have this form even if it is Goto's.
    if (isLiteral
        ? text.startsWith("[\"") && text.endsWith("\"]")
        : (text.startsWith("[") && text.endsWith("]"))
            || (text.startsWith("{") && text.endsWith("}"))) {
      return array(text.substring(1, text.length() - 1));
    }
    List<String> names = new ArrayList<>();
    StringTokenizer each =
        new StringTokenizer(cell, isLiteral ? FieldValues.TAG_SEPARATOR : SEPARATORS);
    while (each.hasMoreTokens()) {
      add(names, each.nextToken());
    }
    return names;
  }

  private static List<String> array(String items) {
    List<String> names = new ArrayList<>();
    Matcher item = ITEM.matcher(items);
    while (item.find()) {
      if (item.group(3) != null) {
        add(names, item.group(3));
      } else {
        add(names, unescaped(item.group(1) == null ? item.group(2) : item.group(1)));
      }
    }
    return names;
  }

  private static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape ->
            Matcher.quoteReplacement(
                escape.group(1) == null
                    ? escape.group(2)
                    : String.valueOf((char) Integer.parseInt(escape.group(1), 16))));
  }

  private static void add(List<String> names, String name) {
    if (!name.isBlank()) {
      names.add(name.strip());
    }
  }
}

package gotourl.transfer.file.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.url.UrlParts;
import gotourl.text.Whitespace;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The UTM parameters that a row has in columns of their own. */
final class UtmParameters {

  /** Matches the start of a target that is not a page, such as {@code mailto:} or {@code tel:}. */
  private static final Pattern OPAQUE = Pattern.compile("(?i)(?!localhost:)[a-z][a-z\\d+-]*:(?!/)");

  /** Finds a UTM parameter, even after the anchor, where a spreadsheet's formula may put it. */
  private static final Pattern ANY = Pattern.compile("(?i)[?&#]utm_");

  /** Matches the placeholders for an empty cell. A word such as "none" is a value. */
  private static final Pattern NO_VALUE = Pattern.compile("(?i)|[-–—]+|#?n/a|null|nan|\\\\n");

  private final Map<String, String> values = new LinkedHashMap<>();

  static boolean areIn(String url) {
    return ANY.matcher(url).find();
  }

  void put(String name, String cell) {
    String value = Whitespace.trim(cell);
    if (!NO_VALUE.matcher(value).matches() && !CellText.isError(value)) {
      values.putIfAbsent(name, value);
    }
  }

  boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns a target or a URL template with these parameters instead of its own values. */
  String addTo(String target) {
    if (values.isEmpty() || target.isEmpty() || OPAQUE.matcher(target).lookingAt()) {
      return target;
    }
    String page = UrlParts.withoutQuery(target);
    int end = target.contains("#") ? target.indexOf('#') : target.length();
    String query = end > page.length() ? target.substring(page.length() + 1, end) : "";
    List<String> pairs = new ArrayList<>(List.of(query.split("&", -1)));
    if (pairs.getLast().isEmpty()) {
      pairs.removeLast();
    }
    values.forEach((name, value) -> set(pairs, name, value));
    return page + "?" + String.join("&", pairs) + target.substring(end);
  }

  private static void set(List<String> pairs, String name, String value) {
    Predicate<String> hasName = pair -> pair.split("=", 2)[0].equalsIgnoreCase(name);
    String old = pairs.stream().filter(hasName).findFirst().orElse(null);
    int index = old == null ? pairs.size() : pairs.indexOf(old);
    pairs.removeIf(hasName);
    // The same value keeps its spelling, so that the target and a code derived from it stay.
    pairs.add(
        index,
        old != null && UrlParts.decode(old.replace('+', ' ')).equals(name + "=" + value)
            ? old
            : name + "=" + URLEncoder.encode(value, UTF_8).replace("+", "%20"));
  }
}

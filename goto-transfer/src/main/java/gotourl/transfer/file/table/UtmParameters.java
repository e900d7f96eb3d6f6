package gotourl.transfer.file.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;

import gotourl.link.url.UrlParts;
import gotourl.text.Whitespace;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The UTM parameters that a row has in columns of their own. */
final class UtmParameters {

  /** Matches the start of a target that is not a page, such as {@code mailto:} or {@code tel:}. */
  private static final Pattern OPAQUE = Pattern.compile("(?i)(?!localhost:)[a-z][a-z\\d+-]*:(?!/)");

  /** Finds a UTM parameter, even after the anchor, where a spreadsheet's formula may put it. */
  private static final Pattern ANY = Pattern.compile("(?i)[?&#](utm_[a-z]++)=([^?&#]++)");

  /** Matches the placeholders for an empty cell. A word such as "none" is a value. */
  private static final Pattern NO_VALUE = Pattern.compile("(?i)|[-–—]+|#?n/a|null|nan|\\\\n");

  private final Map<String, String> values = new LinkedHashMap<>();

  /** The parameters whose columns the user has mapped, and which replace the target's values. */
  private final Set<String> mapped = new HashSet<>();

  void put(String name, String cell, boolean isMapped) {
    if (isMapped) {
      mapped.add(name);
    }
    String value = Whitespace.trim(cell);
    if (!NO_VALUE.matcher(value).matches() && !CellText.isError(value)) {
      values.putIfAbsent(name, value);
    }
  }

  boolean isEmpty() {
    return values.isEmpty();
  }

  /** Returns the name and value of an unmapped cell for which the target has another value. */
  Optional<Map.Entry<String, String>> contradiction(String target) {
    if (values.isEmpty()) {
      return Optional.empty(); // An import asks this for every row.
    }
    return values.entrySet().stream()
        .filter(cell -> !mapped.contains(cell.getKey()))
        .filter(cell -> valuesIn(target, cell.getKey()).anyMatch(not(cell.getValue()::equals)))
        .findFirst();
  }

  private static Stream<String> valuesIn(String target, String name) {
    return ANY.matcher(target)
        .results()
        .filter(pair -> pair.group(1).equalsIgnoreCase(name))
        .map(pair -> UrlParts.decode(pair.group(2).replace('+', ' ')));
  }

  /**
   * Returns a target or a URL template with these parameters. The unmapped ones only fill what it
   * lacks, and only if none of them contradicts it.
   */
  String addTo(String target) {
    if (values.isEmpty() || target.isEmpty() || OPAQUE.matcher(target).lookingAt()) {
      return target;
    }
    boolean fills = contradiction(target).isEmpty();
    Map<String, String> added = new LinkedHashMap<>(values);
    added
        .keySet()
        .removeIf(name ->
            !mapped.contains(name) && (!fills || valuesIn(target, name).findAny().isPresent()));
    if (added.isEmpty()) {
      return target;
    }
    String page = UrlParts.withoutQuery(target);
    int end = target.contains("#") ? target.indexOf('#') : target.length();
    String query = end > page.length() ? target.substring(page.length() + 1, end) : "";
    List<String> pairs = new ArrayList<>(List.of(query.split("&", -1)));
    if (pairs.getLast().isEmpty()) {
      pairs.removeLast();
    }
    added.forEach((name, value) -> set(pairs, name, value));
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

package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.link.url.UrlParts;
import gotourl.text.Whitespace;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The UTM parameters that a row has in columns of their own. */
final class UtmParameters {

  /** Matches the start of a target that is not a page, such as {@code mailto:} or {@code tel:}. */
  private static final Pattern OPAQUE = Pattern.compile("(?i)(?!localhost:)[a-z][a-z\\d+-]*:(?!/)");

  private final Map<String, String> values = new LinkedHashMap<>();

  void put(String name, String cell) {
    if (isValue(cell)) {
      values.put(name, Whitespace.trim(cell));
    }
  }

  /** A dash or "n/a" marks an empty cell, but a word such as "none" or "unlimited" is a value. */
  static boolean isValue(String cell) {
    return !CellText.isEmptyOrPlaceholder(cell)
        || (!CellText.isNull(cell) && Whitespace.trim(cell).matches("[\\p{L} ]+"));
  }

  /** Returns whether the target is a page whose query does not have this parameter. */
  static boolean lacks(String target, String name) {
    String query = target.substring(UrlParts.withoutQuery(target).length(), fragmentStart(target));
    return !target.isEmpty()
        && !OPAQUE.matcher(target).lookingAt()
        && Arrays.stream(query.split("[?&]", -1))
            .noneMatch(pair -> pair.split("=", 2)[0].equalsIgnoreCase(name));
  }

  /** Returns a target or a URL template with the parameters that it lacks. */
  String addTo(String target) {
    String url = target;
    for (Map.Entry<String, String> each : values.entrySet()) {
      if (lacks(url, each.getKey())) {
        String start = url.substring(0, fragmentStart(url));
        boolean isOpen = start.endsWith("&") || start.indexOf('?') == start.length() - 1;
        String separator = !start.contains("?") ? "?" : isOpen ? "" : "&";
        String value = URLEncoder.encode(each.getValue(), UTF_8).replace("+", "%20");
        url = start + separator + each.getKey() + "=" + value + url.substring(start.length());
      }
    }
    return url;
  }

  private static int fragmentStart(String url) {
    return url.contains("#") ? url.indexOf('#') : url.length();
  }
}

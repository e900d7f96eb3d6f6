package gotourl.visitor;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parameters of a query, decoded like HTML forms: separated by ampersands, a plus means a
 * space, and the rest is percent-decoded. Invalid UTF-8 becomes the replacement character. Source:
 * url.spec.whatwg.org, "application/x-www-form-urlencoded parsing".
 */
public final class QueryParameters {

  /** The maximum number of parameters to parse. Even an 8 KiB query rarely has a hundred. */
  static final int MAX_COUNT = 1_000;

  private static final QueryParameters NONE = new QueryParameters(Map.of());

  private final Map<String, List<String>> values;

  private QueryParameters(Map<String, List<String>> values) {
    this.values = values;
  }

  static QueryParameters of(String query) {
    if (query.isEmpty()) {
      return NONE;
    }
    Map<String, List<String>> values = new HashMap<>();
    int start = 0;
    for (int count = 0; start <= query.length() && count < MAX_COUNT; count++) {
      int ampersand = query.indexOf('&', start);
      int end = ampersand < 0 ? query.length() : ampersand;
      if (start < end) {
        int equals = query.indexOf('=', start, end);
        String name = decode(query.substring(start, equals < 0 ? end : equals));
        String value = equals < 0 ? "" : decode(query.substring(equals + 1, end));
        values.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(value);
      }
      start = end + 1;
    }
    return new QueryParameters(values);
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  /**
   * Returns whether the query has a parameter with this name and value. In both {@code ?a} and
   * {@code ?a=}, the value of {@code a} is the empty string.
   */
  boolean has(String name, String value) {
    return values.getOrDefault(name, List.of()).contains(value);
  }

  /** Percent-decodes a parameter name or value, treating "+" as a space. */
  public static String decode(String text) {
    return decode(text, true);
  }

  /** Decodes percent-encoded text. Invalid UTF-8 becomes the replacement character. */
  public static String decode(String text, boolean plusIsSpace) {
    if (text.indexOf('%') < 0 && (!plusIsSpace || text.indexOf('+') < 0)) {
      return text;
    }
    byte[] in = text.getBytes(StandardCharsets.UTF_8);
    int length = 0;
    for (int i = 0; i < in.length; i++) {
      int high = in[i] == '%' && i + 2 < in.length ? Character.digit(in[i + 1], 16) : -1;
      int low = high >= 0 ? Character.digit(in[i + 2], 16) : -1;
      if (low >= 0) {
        in[length++] = (byte) (high << 4 | low);
        i += 2;
      } else {
        in[length++] = plusIsSpace && in[i] == '+' ? (byte) ' ' : in[i];
      }
    }
    return new String(in, 0, length, StandardCharsets.UTF_8);
  }
}

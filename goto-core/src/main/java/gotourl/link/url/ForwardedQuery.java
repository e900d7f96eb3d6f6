package gotourl.link.url;

import gotourl.visitor.QueryParameters;
import java.util.HashSet;
import java.util.Set;

/**
 * Merges the query of a request into the query of a target. No other part of the target can change:
 * the text is inserted between the first question mark and the first hash sign, and it is encoded
 * as browsers encode a query, so that it can neither end the query nor contain characters that are
 * forbidden in headers.
 *
 * <pre>
 *   https://example.com/p?a=1&amp;b=2#f   and   b=3&amp;c=4   make   https://example.com/p?a=1&amp;b=3&amp;c=4#f
 * </pre>
 *
 * If both have a parameter of the same decoded name, the request's values replace the target's.
 * Everything else is kept byte for byte, in its order.
 */
public final class ForwardedQuery {

  private ForwardedQuery() {}

  public sealed interface Merged {}

  public record Target(String target) implements Merged {}

  public enum TooLong implements Merged {
    TOO_LONG
  }

  /**
   * Merges a query into a stored target. Only http and https targets are changed, because in other
   * schemes a query can do things that visitors must not control, such as adding mail recipients.
   *
   * @param query the request's raw query string without the {@code ?}
   */
  public static Merged merge(String target, String query) {
    Set<String> names = names(query);
    if (names.isEmpty() || !isWeb(target)) {
      return new Target(target);
    }
    int hash = target.indexOf('#');
    int end = hash < 0 ? target.length() : hash;
    int mark = target.indexOf('?', 0, end);
    StringBuilder out = new StringBuilder(target.length() + query.length() + 1);
    out.append(target, 0, mark < 0 ? end : mark).append('?');
    int start = out.length();
    if (mark >= 0) {
      appendOthers(target, mark + 1, end, names, out);
    }
    if (out.length() > start && out.charAt(out.length() - 1) != '&') {
      out.append('&');
    }
    PercentEncoding.QUERY.append(query, 0, query.length(), out);
    out.append(target, end, target.length());
    return out.length() > UrlPolicy.MAX_TARGET_LENGTH
        ? TooLong.TOO_LONG
        : new Target(out.toString());
  }

  private static boolean isWeb(String target) {
    return target.startsWith("https://") || target.startsWith("http://");
  }

  private static Set<String> names(String query) {
    Set<String> names = new HashSet<>();
    for (int start = 0; start < query.length(); ) {
      int end = pieceEnd(query, start, query.length());
      if (end > start) {
        names.add(name(query, start, end));
      }
      start = end + 1;
    }
    return names;
  }

  /** Appends the target's query parameters, except those whose name is in {@code names}. */
  private static void appendOthers(
      String target, int from, int to, Set<String> names, StringBuilder out) {
    boolean first = true;
    for (int start = from; start <= to; ) {
      int end = pieceEnd(target, start, to);
      if (end == start || !names.contains(name(target, start, end))) {
        if (!first) {
          out.append('&');
        }
        first = false;
        out.append(target, start, end);
      }
      start = end + 1;
    }
  }

  private static int pieceEnd(String text, int start, int end) {
    int ampersand = text.indexOf('&', start, end);
    return ampersand < 0 ? end : ampersand;
  }

  private static String name(String text, int start, int end) {
    int equals = text.indexOf('=', start, end);
    return QueryParameters.decode(text.substring(start, equals < 0 ? end : equals));
  }
}

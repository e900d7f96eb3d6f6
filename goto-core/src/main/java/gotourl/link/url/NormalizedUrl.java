package gotourl.link.url;

import org.jspecify.annotations.Nullable;

/**
 * Recognizes URLs that {@link UrlFixup} and {@link UrlParser} would return unchanged. Most URLs are
 * copied from a browser or exported by another program, so they are already in that form.
 *
 * <p>The check is conservative. A URL with a port, an IP address or any other unusual part is left
 * to the parser.
 */
final class NormalizedUrl {
  /** The printable characters that the parser changes in the path, the query or the fragment. */
  private static final String CHANGED = "\"'<>\\^`{}";

  private static final boolean[] IS_KEPT = new boolean[0x7F];

  static {
    for (char c = '!'; c < IS_KEPT.length; c++) {
      IS_KEPT[c] = CHANGED.indexOf(c) < 0;
    }
  }

  private NormalizedUrl() {}

  /** Returns the host of a normalized http or https URL, or null if the text must be parsed. */
  static @Nullable String host(String text) {
    String prefix = text.startsWith("https://") ? "https://" : "http://";
    if (!text.startsWith(prefix)) {
      return null;
    }
    int path = text.indexOf('/', prefix.length());
    return path >= 0 && isHostName(text, prefix.length(), path) && isKept(text, path)
        ? text.substring(prefix.length(), path)
        : null;
  }

  private static boolean isHostName(String text, int start, int end) {
    int label = start;
    for (int i = start; i < end; i++) {
      char c = text.charAt(i);
      if (c == '.' && i > label) {
        label = i + 1;
      } else if (!isLetter(c) && !(c >= '0' && c <= '9') && c != '-') {
        return false;
      }
    }
    // A last label that begins with a digit may belong to an IPv4 address.
    return isLetter(text.charAt(label)) && end - start <= HostParser.MAX_CHARS;
  }

  private static boolean isLetter(char c) {
    return c >= 'a' && c <= 'z';
  }

  /** Returns whether the parser keeps the path, the query and the fragment as they are. */
  private static boolean isKept(String text, int path) {
    for (int i = path + 1; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= IS_KEPT.length || !IS_KEPT[c]) {
        return false;
      }
      boolean mayBeDot = c == '.' || (c == '%' && text.startsWith("%2", i));
      if (mayBeDot && text.charAt(i - 1) == '/') {
        return false;
      }
    }
    // Two slashes may follow a duplicated scheme, as in https://https//example.com.
    return !text.startsWith("//", path);
  }
}

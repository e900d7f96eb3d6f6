package gotourl.visitor;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The page that referred a visitor, without the query, fragment, path parameters or credentials,
 * which could identify the visitor.
 *
 * @param host the lowercase host without {@code www.}, trailing dot or port, or an Android package
 *     name. It is empty if there was no valid referrer. Punycode is not decoded.
 * @param page the host and path, or an empty string if the browser sent only the host, as is usual
 *     across sites
 */
public record Referrer(String host, String page) {

  /** No referrer, or an invalid one. */
  public static final Referrer NONE = new Referrer("", "");

  static final int MAX_HOST_CHARS = 253;

  /**
   * The maximum length of a stored referrer page (host and path). A longer page is dropped, because
   * a truncated path would identify a different page.
   */
  static final int MAX_PAGE_CHARS = 512;

  private static final List<String> SCHEMES = List.of("https://", "http://", "android-app://");

  private static final String WWW = "www.";

  /**
   * A segment with parameters, such as {@code /cart;jsessionid=1}. A match starts at a slash, so
   * that a run of semicolons is scanned only once.
   */
  private static final Pattern PARAMETERS = Pattern.compile("(/[^/;]*+);[^/=]*+=[^/]*");

  /** A segment in which ASP.NET puts a session ID, such as {@code /(S(1))}. */
  private static final Pattern SESSION = Pattern.compile("/\\([A-Z]\\([^/]*\\)\\)(?=/)");

  /** Parses an untrusted Referer header. */
  public static Referrer of(String url) {
    int start = schemeEnd(url);
    if (start == 0) {
      return NONE;
    }
    int pathEnd = indexOf(url, '?', start, indexOf(url, '#', start, url.length()));
    int end = indexOf(url, '/', start, pathEnd);
    int userEnd = url.lastIndexOf('@', end - 1);
    String host = normalizeHost(url.substring(Math.max(start, userEnd + 1), end));
    if (host.isEmpty()) {
      return NONE;
    }
    String path = withoutSessions(url.substring(end, pathEnd));
    boolean isPage =
        path.length() > 1 && host.length() + path.length() <= MAX_PAGE_CHARS && isPrintable(path);
    return new Referrer(host, isPage ? host + path : "");
  }

  /** Few paths have a parameter or a session ID, so the others skip the costly patterns. */
  private static String withoutSessions(String path) {
    String plain = path.indexOf(';') < 0 ? path : PARAMETERS.matcher(path).replaceAll("$1");
    return plain.indexOf('(') < 0 ? plain : SESSION.matcher(plain).replaceAll("");
  }

  /** Returns the length of the scheme prefix, or 0 if it is not a web or Android app scheme. */
  private static int schemeEnd(String url) {
    for (String scheme : SCHEMES) {
      if (url.regionMatches(true, 0, scheme, 0, scheme.length())) {
        return scheme.length();
      }
    }
    return 0;
  }

  /** Returns the first index of a character in a range, or the end of the range. */
  private static int indexOf(String url, char c, int from, int until) {
    int at = url.indexOf(c, from, until);
    return at < 0 ? until : at;
  }

  /**
   * Returns the host of a {@code host[:port]} string as clicks store it, such as {@code t.co} for
   * {@code WWW.T.co}. Returns an empty string if the host is invalid.
   */
  public static String normalizeHost(String authority) {
    int port = authority.indexOf(':');
    String host = port < 0 ? authority : authority.substring(0, port);
    if (host.endsWith(".")) {
      host = host.substring(0, host.length() - 1);
    }
    host = host.toLowerCase(Locale.ROOT);
    int start = 0;
    while (host.startsWith(WWW, start) && host.indexOf('.', start + WWW.length()) > 0) {
      start += WWW.length();
    }
    host = host.substring(start);
    return isHost(host) ? host : "";
  }

  /**
   * Returns whether the host is a name or IPv4 address. Referrers do not use IPv6 addresses in
   * practice.
   */
  private static boolean isHost(String host) {
    boolean isValid = !host.isEmpty() && host.length() <= MAX_HOST_CHARS;
    char previous = '.';
    for (int i = 0; i < host.length() && isValid; i++) {
      char c = host.charAt(i);
      boolean isLabel = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
      isValid = isLabel || (c == '.' && previous != '.');
      previous = c;
    }
    return isValid && previous != '.';
  }

  /** Returns whether all characters are printable ASCII. Browsers percent-encode all others. */
  private static boolean isPrintable(String path) {
    for (int i = 0; i < path.length(); i++) {
      if (path.charAt(i) <= ' ' || path.charAt(i) >= 0x7f) {
        return false;
      }
    }
    return true;
  }
}

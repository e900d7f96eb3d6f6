package gotourl.link.url;

import gotourl.text.Whitespace;
import java.util.regex.Pattern;

/**
 * Cleans up typed and pasted URLs before they are parsed. It removes the characters around a URL
 * and recognizes a URL without a scheme, as a browser's address bar does. It never changes anything
 * inside the URL.
 *
 * <p>Quotes and brackets are removed only if the text begins with one. A URL that begins with its
 * scheme therefore keeps a trailing quote or bracket.
 */
final class UrlFixup {

  /**
   * The maximum number of nested quotes and brackets that are removed from around a URL. The limit
   * keeps the running time linear.
   */
  private static final int MAX_WRAPPERS = 4;

  /**
   * Quote characters that Unicode does not categorize as quotes: the ASCII, German, Japanese and
   * fullwidth quotes, and the grave and acute accents.
   */
  private static final String QUOTES =
      "\"'`\u00B4\u201A\u201E\u201F\u301D\u301E\u301F\uFF02\uFF07\uFF40";

  private static final String OPENING_ANGLES = "<\uFF1C";

  private static final String CLOSING_ANGLES = ">\uFF1E";

  /** Sentence punctuation that may follow the closing quote or bracket. */
  private static final String SENTENCE_MARKS = ".,;:!?\u2026\u3001\u3002\uFF0C";

  /** The dot characters that internationalized host names may use (UTS 46). */
  private static final String DOTS = ".\u3002\uFF0E\uFF61";

  /** A label that may precede a URL in angle brackets (RFC 3986, appendix C). */
  private static final String URL_LABEL = "URL:";

  /**
   * Matches a duplicated scheme, as in {@code https://https://host}, {@code https:http//host} or
   * {@code https://www.https://host}. Browsers would treat the second scheme as a host name.
   */
  private static final Pattern SCHEME_TWICE =
      Pattern.compile(
          "https?:[/\\\\]*(?:[^/\\\\?#]*[.@])?https?(?::[/\\\\]|[/\\\\]{2})",
          Pattern.CASE_INSENSITIVE);

  private static final String HTTP = "http";

  private static final Pattern IPV4 = Pattern.compile("[0-9]+(\\.[0-9]+){3}");

  private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");

  private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

  private UrlFixup() {}

  /** Removes whitespace, invisible characters, quotes and brackets around a URL. */
  static String unwrap(String text) {
    String url = Whitespace.trimUrl(text);
    for (int i = 0; i < MAX_WRAPPERS && !url.isEmpty(); i++) {
      char first = url.charAt(0);
      if (isQuote(first)) {
        url = Whitespace.trimUrl(withoutCloser(url.substring(1), true));
      } else if (isOpening(first) && !isIpv6(url)) {
        url = Whitespace.trimUrl(withoutCloser(url.substring(1), false));
        if (url.regionMatches(true, 0, URL_LABEL, 0, URL_LABEL.length())) {
          url = Whitespace.trimUrl(url.substring(URL_LABEL.length()));
        }
      } else {
        return url;
      }
    }
    return url;
  }

  private static boolean isQuote(int c) {
    int type = Character.getType(c);
    return type == Character.INITIAL_QUOTE_PUNCTUATION
        || type == Character.FINAL_QUOTE_PUNCTUATION
        || QUOTES.indexOf(c) >= 0;
  }

  private static boolean isOpening(int c) {
    return Character.getType(c) == Character.START_PUNCTUATION || OPENING_ANGLES.indexOf(c) >= 0;
  }

  private static boolean isClosing(int c) {
    return Character.getType(c) == Character.END_PUNCTUATION || CLOSING_ANGLES.indexOf(c) >= 0;
  }

  private static boolean isIpv6(String text) {
    int end = text.indexOf(']');
    return text.charAt(0) == '['
        && end > 0
        && text.indexOf(':') < end
        && text.substring(1, end)
            .chars()
            .allMatch(c -> Character.digit(c, 16) >= 0 || c == ':' || c == '.');
  }

  /**
   * Removes the closing quote or bracket and any punctuation after it. The caller has already
   * removed the opening one. A closing character that pairs with an opening one inside the text is
   * part of the URL and is kept, like the inner parenthesis in {@code (https://host/a_(b))}.
   */
  private static String withoutCloser(String text, boolean isQuoted) {
    int end = text.length();
    while (end > 0 && SENTENCE_MARKS.indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    if (end == 0) {
      return text;
    }
    char last = text.charAt(end - 1);
    boolean isCloser = isQuoted ? isQuote(last) : isClosing(last);
    return isCloser && !hasPartner(text, end, isQuoted) ? text.substring(0, end - 1) : text;
  }

  private static boolean hasPartner(String text, int end, boolean isQuoted) {
    int open = 0;
    for (int i = 0; i < end; i++) {
      char c = text.charAt(i);
      if (isQuoted) {
        open ^= isQuote(c) ? 1 : 0;
      } else {
        open += isOpening(c) ? 1 : isClosing(c) ? -1 : 0;
      }
    }
    return isQuoted ? open == 0 : open >= 0;
  }

  /** Returns whether the scheme is duplicated, as in {@code https://https://example.com}. */
  static boolean hasSchemeTwice(String url) {
    return namesSchemeAgain(url) && SCHEME_TWICE.matcher(url).lookingAt();
  }

  /** Checks cheaply for a second "http", so that most URLs skip the regular expression. */
  private static boolean namesSchemeAgain(String url) {
    for (int i = HTTP.length(); i < url.length(); i++) {
      if ((url.charAt(i) | 0x20) == 'h' && url.regionMatches(true, i, HTTP, 0, HTTP.length())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the colon after the scheme is percent-encoded, as in "https%3A". */
  static boolean isEncoded(String url) {
    return url.regionMatches(true, 0, "https%3A", 0, 8)
        || url.regionMatches(true, 0, "http%3A", 0, 7);
  }

  /**
   * Returns whether the text looks like a URL without a scheme. It must begin with a dotted host
   * name, or with {@code localhost} or an IP address followed by a port or path.
   */
  static boolean lacksScheme(String text) {
    int end = authorityEnd(text);
    int colon = text.indexOf(':', text.lastIndexOf(']', end) + 1);
    int hostEnd = colon < 0 || colon > end ? end : colon;
    if (hostEnd < end && !PORT.matcher(text.substring(hostEnd + 1, end)).matches()) {
      return false;
    }
    String host = text.substring(0, hostEnd);
    if (host.equalsIgnoreCase("localhost")
        || host.startsWith("[")
        || IPV4.matcher(host).matches()) {
      return hostEnd < text.length();
    }
    return hasInnerDot(host)
        && !NUMBERS.matcher(host).matches()
        && host.chars().noneMatch(c -> c == '@' || Character.isSpaceChar(c));
  }

  /** Returns whether the text is an email address, with optional mailto parameters. */
  static boolean isMailAddress(String text) {
    int end = authorityEnd(text);
    int at = text.indexOf('@');
    return at > 0
        && at == text.lastIndexOf('@', end)
        && (end == text.length() || text.charAt(end) == '?')
        && hasInnerDot(text.substring(at + 1, end))
        && text.substring(0, end).chars().noneMatch(c -> c == ':' || Character.isSpaceChar(c));
  }

  private static int authorityEnd(String text) {
    int end = 0;
    while (end < text.length() && "/\\?#".indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return end;
  }

  private static boolean hasInnerDot(String host) {
    for (int i = 1; i < host.length() - 1; i++) {
      if (DOTS.indexOf(host.charAt(i)) >= 0) {
        return true;
      }
    }
    return false;
  }
}

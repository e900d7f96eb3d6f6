package gotourl.link.url;

import org.jspecify.annotations.Nullable;

/**
 * Parses http and https URLs as browsers do, so that checks on the result apply to what a browser
 * will see. It implements the URL standard's state machine for special schemes without a base URL.
 * Source: url.spec.whatwg.org, "URL parsing".
 *
 * <p>It runs in linear time and does not recurse.
 */
final class UrlParser {

  private UrlParser() {}

  /**
   * Removes the characters that browsers ignore: controls and spaces at both ends, tabs and line
   * breaks anywhere.
   */
  static String clean(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && text.charAt(start) <= ' ') {
      start++;
    }
    while (end > start && text.charAt(end - 1) <= ' ') {
      end--;
    }
    int i = start;
    while (i < end && !ignored(text.charAt(i))) {
      i++;
    }
    if (i == end) {
      return text.substring(start, end);
    }
    StringBuilder kept = new StringBuilder(end - start).append(text, start, i);
    for (; i < end; i++) {
      if (!ignored(text.charAt(i))) {
        kept.append(text.charAt(i));
      }
    }
    return kept.toString();
  }

  private static boolean ignored(char c) {
    return c == '\t' || c == '\n' || c == '\r';
  }

  /** Returns the lowercase scheme of a URL returned by {@link #clean}, or null if it has none. */
  static @Nullable String scheme(String text) {
    int colon = text.indexOf(':');
    if (colon <= 0 || !isLetter(text.charAt(0))) {
      return null;
    }
    StringBuilder scheme = new StringBuilder(colon);
    for (int i = 0; i < colon; i++) {
      char c = text.charAt(i);
      boolean allowed = isLetter(c) || (c >= '0' && c <= '9') || c == '+' || c == '-' || c == '.';
      if (!allowed) {
        return null;
      }
      scheme.append(c >= 'A' && c <= 'Z' ? (char) (c + 0x20) : c);
    }
    return scheme.toString();
  }

  private static boolean isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  /** Parses an http or https URL that was returned by {@link #clean}. */
  static ParsedUrl parse(String scheme, String text) throws InvalidUrlException {
    int authority = scheme.length() + 1;
    while (authority < text.length() && isSlash(text.charAt(authority))) {
      authority++;
    }
    int hash = text.indexOf('#', authority);
    int beforeFragment = hash < 0 ? text.length() : hash;
    int mark = text.indexOf('?', authority, beforeFragment);
    int beforeQuery = mark < 0 ? beforeFragment : mark;
    int path = authority;
    while (path < beforeQuery && !isSlash(text.charAt(path))) {
      path++;
    }
    int at = lastIndexFrom(text, '@', authority, path);
    int colon = at < 0 ? -1 : text.indexOf(':', authority, at);
    int userEnd = colon < 0 ? at : colon;
    int portColon = portColon(text, at < 0 ? authority : at + 1, path);
    return new ParsedUrl(
        scheme,
        at < 0 ? "" : encode(PercentEncoding.USERINFO, text, authority, userEnd),
        colon < 0 ? "" : encode(PercentEncoding.USERINFO, text, colon + 1, at),
        HostParser.parse(text.substring(at < 0 ? authority : at + 1, portColon)),
        parse(text, Math.min(portColon + 1, path), path, ParsedUrl.defaultPort(scheme)),
        normalise(text, path, beforeQuery),
        mark < 0 ? null : encode(PercentEncoding.QUERY, text, mark + 1, beforeFragment),
        hash < 0 ? null : encode(PercentEncoding.FRAGMENT, text, hash + 1, text.length()));
  }

  static boolean isSlash(char c) {
    return c == '/' || c == '\\';
  }

  /**
   * Returns the index of the colon before the port, or {@code end} if there is no port. Colons in
   * brackets are skipped, because they belong to an IPv6 address.
   */
  private static int portColon(String text, int start, int end) {
    boolean brackets = false;
    for (int i = start; i < end; i++) {
      char c = text.charAt(i);
      if (c == ':' && !brackets) {
        return i;
      }
      brackets = c == '[' || (brackets && c != ']');
    }
    return end;
  }

  private static int lastIndexFrom(String text, char c, int start, int end) {
    int i = end - 1;
    while (i >= start && text.charAt(i) != c) {
      i--;
    }
    return i < start ? -1 : i;
  }

  private static String encode(PercentEncoding encoding, String text, int start, int end) {
    StringBuilder out = new StringBuilder(end - start);
    encoding.append(text, start, end, out);
    return out.toString();
  }

  static final int MAX = 65_535;

  /**
   * Parses a port. Returns {@link ParsedUrl#PORT_DEFAULT} if it is empty or the scheme's default.
   */
  static int parse(String text, int start, int end, int schemeDefault) throws InvalidUrlException {
    if (start == end) {
      return ParsedUrl.PORT_DEFAULT;
    }
    int port = 0;
    for (int i = start; i < end; i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        throw new InvalidUrlException("The port must be a number.");
      }
      port = Math.min(port * 10 + (c - '0'), MAX + 1);
    }
    if (port > MAX) {
      throw new InvalidUrlException("The port must be at most 65535.");
    }
    return port == schemeDefault ? ParsedUrl.PORT_DEFAULT : port;
  }

  /** Resolves dot segments and percent-encodes a path. The result always begins with a slash. */
  static String normalise(String text, int start, int end) {
    StringBuilder out = new StringBuilder(end - start + 16);
    int segment = Math.min(start + 1, end);
    while (true) {
      int segmentEnd = segment;
      while (segmentEnd < end && !UrlParser.isSlash(text.charAt(segmentEnd))) {
        segmentEnd++;
      }
      boolean last = segmentEnd == end;
      int dots = dots(text, segment, segmentEnd);
      if (dots == 2) {
        // ".." removes the previous segment. Each segment is removed at most once, so the running
        // time stays linear.
        out.setLength(Math.max(out.lastIndexOf("/"), 0));
      }
      if (dots == 0) {
        PercentEncoding.PATH.append(text, segment, segmentEnd, out.append('/'));
      } else if (last) {
        out.append('/');
      }
      if (last) {
        return out.toString();
      }
      segment = segmentEnd + 1;
    }
  }

  /** Returns 1 for the segment ".", 2 for "..", and 0 otherwise. A dot may be written as %2e. */
  private static int dots(String text, int start, int end) {
    int dots = 0;
    int i = start;
    while (i < end) {
      if (text.charAt(i) == '.') {
        i++;
      } else if (text.regionMatches(true, i, "%2e", 0, 3) && i + 3 <= end) {
        i += 3;
      } else {
        return 0;
      }
      dots++;
      if (dots > 2) {
        return 0;
      }
    }
    return dots;
  }
}

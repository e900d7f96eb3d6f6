package gotourl.link.url;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/**
 * A short URL split into its parts, without validation or decoding.
 *
 * @param scheme the scheme with {@code ://}; empty if there is none
 * @param authority the text between the scheme and the first slash
 * @param path the rest, starting with that slash; empty if there is none
 */
public record UrlParts(String scheme, String authority, String path) {

  public static UrlParts split(String url) {
    int separator = url.indexOf("://");
    int start = separator < 0 ? 0 : separator + "://".length();
    int slash = url.indexOf('/', start);
    int end = slash < 0 ? url.length() : slash;
    return new UrlParts(url.substring(0, start), url.substring(start, end), url.substring(end));
  }

  /** Removes the query string and the fragment, which are never part of a short code. */
  public static String withoutQuery(String url) {
    int end = 0;
    while (end < url.length() && url.charAt(end) != '?' && url.charAt(end) != '#') {
      end++;
    }
    return url.substring(0, end);
  }

  /** Decodes percent-encoding but not plus signs. Returns malformed text unchanged. */
  public static String decode(String text) {
    if (text.indexOf('%') < 0) {
      return text;
    }
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return text;
    }
  }

  public String host() {
    int colon = authority.length() - 1;
    while (colon >= 0 && authority.charAt(colon) >= '0' && authority.charAt(colon) <= '9') {
      colon--;
    }
    return authority.startsWith(":", colon) ? authority.substring(0, colon) : authority;
  }
}

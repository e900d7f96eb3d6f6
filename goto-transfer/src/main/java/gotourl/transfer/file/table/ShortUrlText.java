package gotourl.transfer.file.table;

import gotourl.link.url.UrlParts;
import java.util.regex.Pattern;

/** The host (without port, possibly empty) and decoded path of another product's short URL. */
record ShortUrlText(String host, String code) {

  /** Matches a dotted host name followed by a slash. A real code almost never looks like this. */
  private static final Pattern HOST_AND_PATH =
      Pattern.compile("(?:[\\p{L}\\p{N}-]++\\.)++\\p{L}{2,}(?::\\d+)?/.*", Pattern.DOTALL);

  /** Splits a short URL, whose scheme is optional. Text without a slash is treated as a code. */
  static ShortUrlText of(String shortUrl) {
    UrlParts url = UrlParts.split(shortUrl);
    if (url.path().isEmpty()) {
      return url.scheme().isEmpty()
          ? new ShortUrlText("", shortUrl)
          : new ShortUrlText(url.host(), "");
    }
    String path = UrlParts.withoutQuery(url.path().substring(1));
    return new ShortUrlText(url.host(), UrlParts.decode(withoutOuterSlashes(path)));
  }

  /** Parses a code cell, which may also contain a path or a full short URL. */
  static ShortUrlText ofCode(String code) {
    if (code.indexOf('/') < 0) {
      return new ShortUrlText("", code);
    }
    return code.contains("://") || HOST_AND_PATH.matcher(code).matches()
        ? of(code)
        : new ShortUrlText("", withoutOuterSlashes(code));
  }

  /** Removes one leading and one trailing slash, which are not part of the code. */
  private static String withoutOuterSlashes(String path) {
    int from = path.startsWith("/") ? 1 : 0;
    int to = path.endsWith("/") && path.length() > from ? path.length() - 1 : path.length();
    return path.substring(from, to);
  }
}

package gotourl.link.code;

import gotourl.link.code.LinkKey.Fault;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates short codes. The text must already be normalized by {@link TextNormalizer}, because
 * normalization turns some characters into ASCII (U+037E becomes a semicolon).
 */
final class CodeRules {

  private static final String PUNCTUATION = "-_.~!$&'()*,;=+";

  /**
   * Names that a code cannot use as its first path segment, because the server handles them itself.
   */
  private static final String[] RESERVED = {
    "-", ".well-known", "add", "rest", "robots.txt", "favicon.ico", "yourls-api.php"
  };

  /**
   * Files that browsers, apps and crawlers request at the root of any site. A user may choose one
   * of these names as a custom code, but they are never used as generated codes.
   */
  private static final Set<String> SITE_FILES =
      Set.of(
          "ads.txt",
          "app-ads.txt",
          "apple-app-site-association",
          "browserconfig.xml",
          "crossdomain.xml",
          "favicon.png",
          "favicon.svg",
          "humans.txt",
          "index.html",
          "llms.txt",
          "manifest.json",
          "manifest.webmanifest",
          "opensearch.xml",
          "security.txt",
          "service-worker.js",
          "site.webmanifest",
          "sitemap.xml",
          "sitemap_index.xml",
          "sw.js");

  /** The prefix of apple-touch-icon*.png, which iOS requests with or without a size in the name. */
  private static final String TOUCH_ICON = "apple-touch-icon";

  private static final String TOUCH_ICON_END = ".png";

  private static final String BARE_TOUCH_ICON = bare(TOUCH_ICON);
  private static final Set<String> BARE_SITE_FILES = new HashSet<>();

  private static final boolean[] PLAIN = new boolean[0x80];

  static {
    for (String name : SITE_FILES) {
      BARE_SITE_FILES.add(bare(name));
    }
    for (char c = 0; c < PLAIN.length; c++) {
      PLAIN[c] =
          (c >= '0' && c <= '9')
              || (c >= 'a' && c <= 'z')
              || (c >= 'A' && c <= 'Z')
              || PUNCTUATION.indexOf(c) >= 0;
    }
  }

  /**
   * Codes up to this length cannot exceed the byte limit, as a char takes at most 3 bytes in UTF-8.
   */
  private static final int ALWAYS_SHORT_CHARS = LinkKey.MAX_CODE_BYTES / 3;

  private CodeRules() {}

  /** Returns why {@code code} is invalid, or {@code null} if it is valid. Does not allocate. */
  static @Nullable Fault fault(String code) {
    int length = code.length();
    if (length == 0) {
      return Fault.EMPTY;
    }
    if (length > ALWAYS_SHORT_CHARS && bytes(code) > LinkKey.MAX_CODE_BYTES) {
      return Fault.TOO_LONG;
    }
    int segment = 0;
    int firstEnd = length;
    for (int i = 0; i < length; i++) {
      char c = code.charAt(i);
      if (c == '/') {
        Fault fault = segmentFault(code, segment, i);
        if (fault != null) {
          return fault;
        }
        firstEnd = Math.min(firstEnd, i);
        segment = i + 1;
      } else if (c >= 0x80) {
        Fault fault = CodeSymbols.fault(code, i);
        if (fault != null) {
          return fault;
        }
        i += Character.charCount(code.codePointAt(i)) - 1;
      } else if (!PLAIN[c]) {
        return Fault.CHARACTER;
      }
    }
    Fault fault = segmentFault(code, segment, length);
    if (fault != null) {
      return fault;
    }
    if (code.charAt(length - 1) == '+') {
      return Fault.TRAILING_PLUS;
    }
    return reserved(code, firstEnd) ? Fault.RESERVED : null;
  }

  /**
   * Returns whether browsers, apps or crawlers request this path automatically, like sitemap.xml.
   */
  static boolean isSiteFile(String code) {
    return SITE_FILES.contains(code)
        || (code.startsWith(TOUCH_ICON) && code.endsWith(TOUCH_ICON_END));
  }

  /** Returns whether a lenient lookup of a site file can reach a link with this code. */
  static boolean resemblesSiteFile(String code) {
    String bare = bare(code);
    return BARE_SITE_FILES.contains(bare)
        || (bare.startsWith(BARE_TOUCH_ICON) && bare.endsWith(TOUCH_ICON_END));
  }

  private static String bare(String code) {
    return TextNormalizer.similar(code).replace("-", "").replace("_", "");
  }

  /** Returns whether the first segment of this path is reserved for the server. */
  static boolean isReserved(String path) {
    int slash = path.indexOf('/');
    return reserved(path, slash < 0 ? path.length() : slash);
  }

  private static int bytes(String code) {
    int bytes = 0;
    for (int i = 0; i < code.length(); i++) {
      char c = code.charAt(i);
      // A surrogate pair takes four bytes in UTF-8, so each half counts as two.
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }

  private static @Nullable Fault segmentFault(String code, int start, int end) {
    int length = end - start;
    if (length == 0) {
      return Fault.EMPTY_SEGMENT;
    }
    boolean dots =
        length <= 2 && code.charAt(start) == '.' && (length == 1 || code.charAt(start + 1) == '.');
    return dots ? Fault.DOT_SEGMENT : null;
  }

  private static boolean reserved(String code, int firstEnd) {
    for (String name : RESERVED) {
      if (name.length() == firstEnd && code.startsWith(name)) {
        return true;
      }
    }
    return false;
  }
}

package gotourl.link.url;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** Validates the URL schemes that are allowed for targets in addition to http and https. */
final class ExtraSchemes {

  /**
   * Schemes that are never allowed: they run scripts, show content from the URL itself, or access
   * the visitor's machine.
   */
  private static final Set<String> NEVER =
      Set.of(
          "about",
          "blob",
          "chrome",
          "chrome-extension",
          "data",
          "edge",
          "file",
          "filesystem",
          "hcp",
          "intent",
          "jar",
          "javascript",
          "jscript",
          "livescript",
          "mhtml",
          "mk",
          "mocha",
          "moz-extension",
          "ms-its",
          "ms-msdt",
          "opera",
          "res",
          "resource",
          "search-ms",
          "shell",
          "vbs",
          "vbscript",
          "view-source",
          "wyciwyg");

  /**
   * The length limit for schemes that error messages suggest enabling. Real schemes are shorter.
   */
  private static final int MAX_CHARS = 32;

  private ExtraSchemes() {}

  /**
   * Returns whether a nested URL has a dangerous scheme. Some programs open the inner URL, as in
   * {@code feed:javascript:}.
   */
  static boolean isDangerous(String inner) {
    String scheme = UrlParser.scheme(inner);
    return scheme != null && NEVER.contains(scheme);
  }

  /** Returns whether error messages may suggest enabling this scheme. */
  static boolean isHarmless(String scheme) {
    return scheme.length() <= MAX_CHARS && !NEVER.contains(scheme);
  }

  /** Validates schemes and returns them in lowercase, without http and https. */
  static Set<String> checked(Set<String> schemes) {
    Set<String> checked = new LinkedHashSet<>();
    for (String given : schemes) {
      String scheme = checked(given);
      if (!scheme.equals("http") && !scheme.equals("https")) {
        checked.add(scheme);
      }
    }
    return Set.copyOf(checked);
  }

  /**
   * Returns the scheme in lowercase, or throws {@link IllegalArgumentException} if it is invalid or
   * forbidden.
   */
  static String checked(String given) {
    String scheme = given.toLowerCase(Locale.ROOT);
    if (!scheme.equals(UrlParser.scheme(scheme + ":"))) {
      throw new IllegalArgumentException(
          "\"" + given + "\" is not a URL scheme; omit the colon (for example, mailto)");
    }
    if (NEVER.contains(scheme)) {
      throw new IllegalArgumentException(
          "the scheme "
              + scheme
              + " cannot be allowed, because such links could be used to attack visitors");
    }
    return scheme;
  }
}

package gotourl.transfer.redirects;

import gotourl.link.url.UrlParts;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.redirects.SourcePattern.Rest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the regular expressions that a link can stand for. It never runs them.
 *
 * <pre>
 *   ^/docs$   ^/docs/?$                       one path
 *   ^/docs/(.*)$   ^/docs(/.*)?$   ^/docs/    a path and the rest
 *   ^/pr/([^/]+)/([^/]+)/?$                   a path and whole segments
 * </pre>
 */
final class RegexSource {

  /** Matches the start of a capturing group, which may have a name. */
  private static final String GROUP = "\\((?:\\?P?<(?<name>\\w+)>)?";

  /** Links need no flag to ignore case, because lookups fall back to a code in another case. */
  private static final Pattern START =
      Pattern.compile("(?:\\(\\?i\\))?\\^(?:\\(\\?i\\))?(?:/\\?)?");

  /** Matches fixed text. An unescaped dot, as in {@code ^/a.html$}, nearly always means a dot. */
  private static final Pattern FIXED =
      Pattern.compile("(?:(?:[^\\\\^$|?*+()\\[\\]{}]|\\\\[^\\p{Alnum}])(?![?*+{]))*+");

  private static final Pattern END =
      Pattern.compile("(?:/\\??|/\\*|\\(\\??:?/\\)\\?|\\(/\\?\\))?\\$");
  private static final Pattern SEGMENT = Pattern.compile("/" + GROUP + "\\[\\^/][*+]\\)");

  private static final Pattern REST = Pattern.compile("/" + GROUP + "\\.[*+]\\)\\$?");
  private static final Pattern REST_WITH_SLASH =
      Pattern.compile(GROUP + "(?:/\\.[*+]\\)\\??|(?:\\$?\\|/\\.\\*|/\\.\\*\\|\\$?)\\))\\$");
  private static final Pattern OPTIONAL_REST =
      Pattern.compile("\\(\\?:/" + GROUP + "\\.[*+]\\)\\)\\?\\$");
  private static final Pattern UNCAPTURED_REST =
      Pattern.compile(
          "/(?:\\.[*+]\\$?)?|\\(\\?:/\\.\\*\\)\\?\\$|\\((?:\\?:)?(?:/\\|\\$|\\$\\|/)\\)");

  private RegexSource() {}

  /** Returns whether the expression matches only at the start of a path. */
  static boolean isAnchored(String source) {
    return START.matcher(source).lookingAt();
  }

  static SourcePattern parse(String source) throws InvalidRowException {
    if (source.contains("\\?")) {
      throw Refusals.sourceQuery(source);
    }
    String body = source.replace("\\/", "/");
    Matcher start = START.matcher(body);
    if (start.lookingAt()) {
      body = body.substring(start.end());
    } else if (!body.startsWith("/")) {
      throw Refusals.pattern(source);
    }
    if (!body.startsWith("/")) {
      body = "/" + body; // In .htaccess files, paths have no leading slash.
    }
    Matcher text = FIXED.matcher(body);
    int end = text.lookingAt() ? text.end() : 0;
    if (end > 0 && body.charAt(end - 1) == '/') {
      end--;
    }
    String fixed = body.substring(0, end).replaceAll("\\\\(.)", "$1");
    String code = UrlParts.decode(SourcePattern.withoutOuterSlashes(fixed));
    String tail = body.substring(end);

    List<String> segments = new ArrayList<>();
    Matcher segment = SEGMENT.matcher(tail);
    int at = 0;
    while (segment.region(at, tail.length()).lookingAt()) {
      segments.add(name(segment));
      at = segment.end();
    }
    return END.matcher(tail.substring(at)).matches()
        ? new SourcePattern("", code, segments, null)
        : new SourcePattern("", code, List.of(), rest(source, tail));
  }

  private static Rest rest(String source, String tail) throws InvalidRowException {
    boolean mayBeEmpty = !tail.contains(".+") || tail.endsWith(")?$");
    for (Pattern form : List.of(REST, REST_WITH_SLASH, OPTIONAL_REST)) {
      Matcher rest = form.matcher(tail);
      if (rest.matches()) {
        return new Rest(name(rest), mayBeEmpty, form.equals(REST_WITH_SLASH));
      }
    }
    if (UNCAPTURED_REST.matcher(tail).matches()) {
      return new Rest(Rest.UNCAPTURED, mayBeEmpty, false);
    }
    throw Refusals.pattern(source);
  }

  private static String name(Matcher group) {
    return Objects.requireNonNullElse(group.group("name"), "");
  }
}

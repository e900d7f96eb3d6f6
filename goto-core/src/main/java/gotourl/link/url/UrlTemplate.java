package gotourl.link.url;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An http or https URL with placeholders for a {@link PathSuffix}: {@code {1}} to {@code {9}} for
 * its segments, and {@code {path}} for all of it. Placeholders come after the host, and values are
 * encoded for their position, so a visitor cannot change the rest of the URL.
 *
 * @param text the template as {@link #parse} normalized it, in printable ASCII
 */
public record UrlTemplate(String text) {

  /** The maximum length, which keeps the largest link within one journal record. */
  public static final int MAX_LENGTH = 2_048;

  private static final String PATH = "{path}";
  static final Pattern PLACEHOLDER = Pattern.compile("\\{([1-9]|path)}");
  private static final Pattern OTHER_BRACES = Pattern.compile("\\{[^{}]{0,20}}|[{}]");

  /** A placeholder inside a percent escape, which would let a visitor choose the character. */
  private static final Pattern OPEN_ESCAPE = Pattern.compile("%\\p{XDigit}?\\{");

  private static final Invalid TOO_LONG =
      new Invalid("must have at most " + MAX_LENGTH + " characters after percent-encoding");

  public sealed interface Parsed {}

  public record Valid(UrlTemplate template) implements Parsed {}

  /** {@code reason} completes a sentence that begins with the name of the field. */
  public record Invalid(String reason) implements Parsed {}

  /**
   * Parses and normalizes a template. The caller must check {@link #directory} against its policy.
   */
  public static Parsed parse(String text) {
    if (text.length() > UrlPolicy.MAX_TARGET_LENGTH) {
      return TOO_LONG;
    }
    Matcher other = OTHER_BRACES.matcher(PLACEHOLDER.matcher(text).replaceAll("_"));
    if (other.find()) {
      return new Invalid(
          "has the unknown placeholder \"%s\"; use {1} to {9} or {path}, or %%7B and %%7D for literal braces"
              .formatted(other.group()));
    }
    long placeholders = PLACEHOLDER.matcher(text).results().count();
    if (placeholders == 0) {
      return new Invalid("must contain {1} to {9} or {path}");
    }
    // The URL parser would encode braces, so letters take their place while it runs.
    String mark = unusedWord(text);
    Optional<String> url =
        WebUrl.normalize(PLACEHOLDER.matcher(text).replaceAll(mark + "$1" + mark))
            .filter(each -> !OTHER_BRACES.matcher(each).find()); // It decodes braces in a host.
    String normalized = url.orElse("").replaceAll(mark + "([1-9]|path)" + mark, "{$1}");
    String written = url.isPresent() ? normalized : text;
    int authority = written.indexOf("://");
    int slash = written.indexOf('/', authority + 3);
    if (authority >= 0 && (slash < 0 || written.lastIndexOf('{', slash) >= 0)) {
      return new Invalid("must have its placeholders after the slash that follows the host");
    }
    if (url.isEmpty()) {
      return new Invalid("must be a valid URL that starts with http:// or https://");
    }
    if (PLACEHOLDER.matcher(normalized).results().count() != placeholders) {
      return new Invalid("must not have \"..\" after a placeholder");
    }
    if (OPEN_ESCAPE.matcher(normalized).find()) {
      return new Invalid(
          "must not have an incomplete percent escape before a placeholder; use %25 for %");
    }
    return normalized.length() > MAX_LENGTH ? TOO_LONG : new Valid(new UrlTemplate(normalized));
  }

  /** Returns whether a URL is meant as a template. Other braces are part of an ordinary URL. */
  public static boolean hasPlaceholder(String text) {
    return PLACEHOLDER.matcher(text).find();
  }

  /** Returns whether both templates have the same placeholders, in any order. */
  public boolean hasPlaceholdersOf(UrlTemplate other) {
    return placeholders().equals(other.placeholders());
  }

  private List<String> placeholders() {
    return PLACEHOLDER.matcher(text).results().map(MatchResult::group).sorted().toList();
  }

  /** Parses a template that is known to be valid. */
  public static UrlTemplate of(String text) {
    return switch (parse(text)) {
      case Valid(UrlTemplate template) -> template;
      case Invalid(String reason) -> throw new IllegalArgumentException("a template " + reason);
    };
  }

  private static String unusedWord(String text) {
    String visible = UrlParser.clean(text).toLowerCase(Locale.ROOT);
    int number = 0;
    while (visible.contains("q" + number + "z")) {
      number++;
    }
    return "q" + number + "z";
  }

  /** Returns the URL up to the last slash of the path that precedes all placeholders. */
  public String directory() {
    String fixed = UrlParts.withoutQuery(text.substring(0, text.indexOf('{')));
    return fixed.substring(0, fixed.lastIndexOf('/') + 1);
  }

  /** Returns whether the whole suffix is the value of a parameter, as in {@code ?q={path}}. */
  public boolean takesText() {
    return PLACEHOLDER.matcher(text).results().allMatch(this::isPathInParameter);
  }

  private boolean isPathInParameter(MatchResult placeholder) {
    int at = placeholder.start();
    int fragment = indexOrEnd('#');
    return placeholder.group().equals(PATH)
        && at > Math.min(indexOrEnd('?'), fragment)
        && (at < fragment || text.lastIndexOf('=', at) > fragment);
  }

  /** Returns the URL up to the slash after the host, which all results begin with. */
  public String origin() {
    return text.substring(0, text.indexOf('/', text.indexOf("://") + 3) + 1);
  }

  /**
   * Returns whether the suffix has a value for every placeholder, and a placeholder for every
   * segment up to the last.
   */
  public boolean fits(PathSuffix suffix) {
    int highest = 0;
    boolean takesAll = false;
    for (int at = text.indexOf('{'); at >= 0; at = text.indexOf('{', at + 1)) {
      if (text.startsWith(PATH, at)) {
        takesAll = true;
      } else {
        int number = text.charAt(at + 1) - '0';
        if (number > suffix.depth() || suffix.segments().get(number - 1).isEmpty()) {
          return false;
        }
        highest = Math.max(highest, number);
      }
    }
    return !suffix.isEmpty() && (takesAll || highest == suffix.depth());
  }

  /**
   * Returns the URL for a suffix, or null if it does not {@linkplain #fits fit}. A result that
   * exceeds {@link UrlPolicy#MAX_TARGET_LENGTH} may be incomplete, which limits its size.
   */
  public @Nullable String expand(PathSuffix suffix) {
    if (!fits(suffix)) {
      return null;
    }
    List<String> segments = suffix.segments();
    int fragment = indexOrEnd('#');
    int query = Math.min(indexOrEnd('?'), fragment);
    StringBuilder out = new StringBuilder(text.length() + 32);
    int copied = 0;
    for (int at = text.indexOf('{');
        at >= 0 && out.length() <= UrlPolicy.MAX_TARGET_LENGTH;
        at = text.indexOf('{', copied)) {
      out.append(text, copied, at);
      PercentEncoding encoding = at < query ? PercentEncoding.SEGMENT : PercentEncoding.COMPONENT;
      if (text.startsWith(PATH, at)) {
        // Web applications use slashes in the fragment as they do in the path.
        suffix.append(encoding, at > query && at < fragment ? "%2F" : "/", out);
      } else {
        String value = segments.get(text.charAt(at + 1) - '1');
        encoding.append(value, 0, value.length(), out);
      }
      copied = text.indexOf('}', at) + 1;
    }
    return out.append(text, copied, text.length()).toString();
  }

  private int indexOrEnd(char delimiter) {
    int index = text.indexOf(delimiter);
    return index < 0 ? text.length() : index;
  }
}

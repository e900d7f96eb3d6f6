package gotourl.link.url;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The path below which a server has all of its URLs, such as {@code /s} in {@code
 * https://example.com/s}. Its characters need no escaping in URLs, HTML, JSON, cookies or
 * robots.txt, and it is compared exactly as written.
 *
 * @param text the path with a leading slash and no trailing slash, or an empty string
 */
public record BasePath(String text) {

  /** The limit keeps requests small enough for the fast path. */
  private static final int MAX_LENGTH = 100;

  /** The first character of a segment rules out {@code ..}, {@code .well-known} and {@code -}. */
  private static final Pattern SYNTAX = Pattern.compile("(/\\w[\\w.~-]*)*");

  /** The base path of a server that has its host to itself. */
  public static final BasePath NONE = new BasePath("");

  /** Throws {@link IllegalArgumentException} with a message for users if the path is invalid. */
  public BasePath {
    if (text.length() > MAX_LENGTH || !SYNTAX.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "the path after the host of short URLs must look like /s or /tools/go, with at most "
              + MAX_LENGTH
              + " characters. Use ASCII letters, digits and _ . ~ -, and start each segment with a"
              + " letter, a digit or _");
    }
  }

  public boolean isEmpty() {
    return text.isEmpty();
  }

  /** Returns whether an absolute path is this path or lies below it. */
  public boolean contains(String path) {
    return path.startsWith(text)
        && (path.length() == text.length() || path.charAt(text.length()) == '/');
  }

  /**
   * Returns the part of an absolute path after this path and the next slash, or {@code null} if the
   * path lies elsewhere. For {@code /s}, the path {@code /s/docs} becomes {@code docs}.
   */
  public @Nullable String relativize(String path) {
    return contains(path) ? path.substring(Math.min(text.length() + 1, path.length())) : null;
  }

  /** Returns the absolute path of one of the server's own paths, such as {@code add}. */
  public String resolve(String relative) {
    return text + "/" + relative;
  }

  @Override
  public String toString() {
    return text;
  }
}

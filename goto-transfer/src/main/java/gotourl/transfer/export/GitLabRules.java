package gotourl.transfer.export;

import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a {@code _redirects} file line by line against the rules of GitLab Pages. GitLab reads the
 * same format as Netlify, but accepts fewer rules, replaces undefined placeholders, and compares
 * paths without decoding them and without regard to case.
 *
 * <p>Source: docs.gitlab.com/user/project/pages/redirects, and the package {@code redirects} of
 * gitlab-pages.
 */
final class GitLabRules {

  /** The maximum file size. GitLab Pages ignores a larger file completely. */
  static final int MAX_BYTES = 64 << 10;

  /** GitLab ignores all rules beyond this number. */
  static final int MAX_RULES = 1_000;

  private static final int MAX_SLASHES = 25;

  private static final Pattern PLACEHOLDER = Pattern.compile(":[A-Za-z]+");

  /** Matches invalid percent-encoding. The query is not checked, as GitLab does not decode it. */
  private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?![0-9A-Fa-f]{2})");

  private static final Pattern REPEATED_SLASH = Pattern.compile("[^:]//");

  private static final Pattern QUERY = Pattern.compile("\\?[^#]*");

  private static final Pattern PATH = Pattern.compile("^https?://[^/?#]*([^?#]*)");

  /** The lowercased source paths of the first {@link #MAX_RULES} rules. */
  private final Set<String> sources = new HashSet<>();

  private long rules;
  private long bytes;

  /** Starts counting the file size at {@code bytes}, the size of the text before the first rule. */
  GitLabRules(int bytes) {
    this.bytes = bytes;
  }

  /**
   * Adds a rule.
   *
   * @param bytes the length of its line, including the line break
   * @return a warning if GitLab Pages would not apply the rule as intended
   */
  Optional<String> loss(String from, String target, int bytes) {
    if (!tryAdd(bytes)) {
      return Optional.empty();
    }
    boolean isFirst = sources.add(from.toLowerCase(Locale.ROOT));
    if (from.indexOf('%') >= 0) {
      return Optional.of("GitLab Pages cannot match its code");
    }
    if (!isFirst) {
      return Optional.of(
          "GitLab Pages confuses its code with an earlier one that differs only in case");
    }
    Matcher placeholder = PLACEHOLDER.matcher(target);
    if (placeholder.find()) {
      return Optional.of(
          "GitLab Pages replaces \"" + placeholder.group() + "\" in its destination");
    }
    return syntaxLoss(from, target);
  }

  /** Adds a rule with a splat or placeholders, like {@link #loss}. */
  Optional<String> pathLoss(String from, String target, int bytes) {
    if (!tryAdd(bytes)) {
      return Optional.empty();
    }
    return REPEATED_SLASH.matcher(target).find()
        ? Optional.of("GitLab Pages merges repeated slashes in the destination for its paths")
        : syntaxLoss(from, target).map(loss -> loss + " in the rule for its paths");
  }

  /** Counts a rule, and returns whether GitLab Pages reads it. */
  private boolean tryAdd(int bytes) {
    this.bytes += bytes;
    return ++rules <= MAX_RULES;
  }

  private static Optional<String> syntaxLoss(String from, String target) {
    if (slashes(from) > MAX_SLASHES || slashes(target) > MAX_SLASHES) {
      return Optional.of(
          "GitLab Pages does not support paths with more than " + MAX_SLASHES + " segments");
    }
    if (INVALID_ESCAPE.matcher(QUERY.matcher(target).replaceFirst("")).find()) {
      return Optional.of("GitLab Pages cannot parse its destination");
    }
    return Optional.empty();
  }

  private static long slashes(String url) {
    Matcher path = PATH.matcher(url);
    return (path.find() ? path.group(1) : url).chars().filter(c -> c == '/').count();
  }

  /** Reports the limits that the file as a whole exceeds. */
  void reportFileLimits(Consumer<String> omissions) {
    if (bytes > MAX_BYTES) {
      omissions.accept(
          "GitLab Pages ignores files over " + MAX_BYTES + " bytes, and this file has " + bytes);
    }
    if (rules > MAX_RULES) {
      omissions.accept(
          "the file has " + rules + " rules, but GitLab Pages uses only the first " + MAX_RULES);
    }
  }
}

package gotourl.transfer.redirects;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.redirects.Redirect.Syntax;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Decides whether a row of a table or map is a pattern. Short codes may contain {@code *}, {@code
 * $} and parentheses, so those characters alone are not enough.
 */
final class SyntaxDetector {

  /** Matches a dotted host name followed by a slash. */
  private static final Pattern HOST_AND_PATH =
      Pattern.compile("(?:[\\p{L}\\p{N}-]++\\.)++\\p{L}{2,}(?::\\d+)?/");

  private static final Pattern REGEX = Pattern.compile("^\\^|\\\\|\\[[^\\[\\]]*+]|\\(\\?|/\\?\\$");

  /** Matches a path and the start of a query, in which {@code tag[]=a} is not a character class. */
  private static final Pattern QUERY = Pattern.compile("[^\\\\^(\\[?]*+\\?\\w");

  private static final Pattern WILDCARD_GROUP = Pattern.compile("\\(/?\\.[*+]\\)|/\\.[*+]");
  private static final Pattern PLACEHOLDER = Pattern.compile("/:[A-Za-z_]");
  private static final Pattern STAR_SEGMENT = Pattern.compile("/\\*\\*?(?:[/.,}]|$)");
  private static final Pattern NUMBERED_REFERENCE = Pattern.compile("\\$[1-9](?!\\d)");

  /** Matches Go's template actions, but not the {@code {{campaign.name}}} of advertising tools. */
  private static final Pattern GO_TEMPLATE =
      Pattern.compile("\\{\\{-?\\s*(?:if\\b|with\\b|[^{}]{0,40}\\.(?:Path|User|Now)\\b)");

  private static final Pattern OTHER_PLACEHOLDER =
      Pattern.compile("%s|\\{(?:[1-9*]|path)}|(?<=/)\\$[1-9](?!\\d)");

  private SyntaxDetector() {}

  /** Returns true for most literal rows, and never for a pattern. Runs no regular expression. */
  static boolean isPlain(String source, String target) {
    return containsNone(source, "/^")
        && !source.contains("(.")
        && containsNone(target, "{$")
        && !target.contains("%s")
        && !target.contains(":splat");
  }

  static boolean containsNone(String text, String characters) {
    for (int i = 0; i < characters.length(); i++) {
      if (text.indexOf(characters.charAt(i)) >= 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns the rule in the syntax that it appears to use. */
  static Redirect detect(Redirect row) throws InvalidRowException {
    String source = row.source();
    String target = row.target();
    if (KeywordPattern.isPattern(source, target)) {
      return KeywordPattern.translate(row);
    }
    source = withScheme(source);
    Syntax syntax = syntax(source, target);
    if (syntax == Syntax.SPLAT && source.endsWith("/*")) {
      // Redirect plugins for WordPress and others write the wildcard's value as * or $1.
      target = target.replaceFirst("(?<=/)\\*$|\\$1(?!\\d)", ":splat");
    }
    return new Redirect(source, syntax, target, row.status(), row.forwardsQuery());
  }

  static boolean isGoTemplate(String target) {
    return target.contains("{{") && GO_TEMPLATE.matcher(target).find();
  }

  static boolean isPattern(String source, String target) {
    return !isPlain(source, target)
        && (KeywordPattern.isPattern(source, target)
            || syntax(withScheme(source), target) != Syntax.UNKNOWN);
  }

  private static String withScheme(String source) {
    return HOST_AND_PATH.matcher(source).lookingAt() ? "https://" + source : source;
  }

  private static Syntax syntax(String source, String target) {
    boolean refersToGroup = NUMBERED_REFERENCE.matcher(target).find();
    boolean isPath = source.startsWith("/") || SourcePattern.isUrl(source);
    boolean hasWildcardGroup = WILDCARD_GROUP.matcher(source).find();
    if (REGEX.matcher(source).find() || (hasWildcardGroup && !source.endsWith(")"))) {
      return QUERY.matcher(source).lookingAt() ? Syntax.UNKNOWN : Syntax.REGEX;
    }
    if (source.endsWith("/*") && (isPath || refersToGroup || target.endsWith("/*"))) {
      return Syntax.SPLAT;
    }
    if (target.contains(":splat")) {
      return Syntax.SPLAT;
    }
    if (hasWildcardGroup
        || PLACEHOLDER.matcher(source).find()
        || (refersToGroup && !containsNone(source, isPath ? "(*" : "("))
        || (isPath && STAR_SEGMENT.matcher(source).find())) {
      return Syntax.PATH_TO_REGEXP;
    }
    return Syntax.UNKNOWN;
  }

  /**
   * Returns a part of a literal row that its author may have meant as a wildcard or placeholder.
   */
  static Optional<String> lookalike(Redirect literal) {
    if (literal.source().contains("/") && literal.source().endsWith("*")) {
      return Optional.of("*");
    }
    return containsNone(literal.target(), "%{$")
        ? Optional.empty()
        : OTHER_PLACEHOLDER.matcher(literal.target()).results().findFirst().map(MatchResult::group);
  }
}

package gotourl.transfer.redirects;

import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.redirects.Redirect.Syntax;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The patterns of Trotto and other go link services, such as {@code jira/%s}. The placeholders of
 * the target take the values of those in the keyword, in order.
 */
final class KeywordPattern {

  private static final String PLACEHOLDER = "%s";
  private static final Pattern KEYWORD = Pattern.compile("([^%]+?)((?:/%s){1,9})/?");

  private KeywordPattern() {}

  static boolean isPattern(String keyword) {
    return keyword.contains("/" + PLACEHOLDER);
  }

  /** Rewrites a rule whose source {@linkplain #isPattern is a pattern} in a general syntax. */
  static Redirect translate(Redirect rule) throws InvalidRowException {
    Matcher keyword = KEYWORD.matcher(rule.source());
    if (!keyword.matches()) {
      throw Refusals.pattern(rule.source());
    }
    String[] parts = rule.target().split(PLACEHOLDER, -1);
    if (!keyword.group(2).equals("/%s".repeat(parts.length - 1))) {
      throw Refusals.template(rule.target(), "must have as many %s placeholders as the source");
    }
    StringBuilder source = new StringBuilder(keyword.group(1).replaceAll("[\\\\*(){}]", "\\\\$0"));
    StringBuilder target = new StringBuilder(escape(parts[0]));
    for (int number = 1; number < parts.length; number++) {
      source.append("/:keyword_").append(number);
      target.append('$').append(number).append(escape(parts[number]));
    }
    return new Redirect(
        source.toString(),
        Syntax.PATH_TO_REGEXP,
        target.toString(),
        rule.status(),
        rule.forwardsQuery());
  }

  /** Encodes dollar signs that would be taken for references. */
  private static String escape(String text) {
    return text.replaceAll("\\$(?=\\d)", "%24");
  }
}

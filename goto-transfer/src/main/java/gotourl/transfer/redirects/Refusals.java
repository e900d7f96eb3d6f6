package gotourl.transfer.redirects;

import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SourceLink;

/** The reasons why a redirect rule cannot become a link, worded alike for all formats. */
public final class Refusals {

  private Refusals() {}

  /** The rule applies only to some requests for its path, such as those from one country. */
  public static InvalidRowException condition(String condition) {
    return new InvalidRowException(
        "the rule depends on the condition "
            + QuotedText.of(condition)
            + ", which cannot be imported; create the link and add a redirect rule to it",
        Code.CONDITIONAL_RULE.of(condition));
  }

  /** The rule is a rewrite, a proxy rule or an error page, which {@code what} identifies. */
  public static InvalidRowException notARedirect(String what, String explanation) {
    return new InvalidRowException(
        "the rule is not a redirect: " + QuotedText.of(what) + " " + explanation,
        Code.NOT_A_REDIRECT.of(what));
  }

  /** The rule redirects, but uses a directive, flag or variable that links have no match for. */
  public static InvalidRowException unsupported(String what) {
    return new InvalidRowException(
        "the rule uses " + QuotedText.of(what) + ", which cannot be imported",
        Code.UNSUPPORTED_RULE.of(what));
  }

  public static InvalidRowException sourceQuery(String source) {
    return new InvalidRowException(
        "the source has a query string or fragment, but a short code is only a path",
        Code.SOURCE_QUERY.of(source));
  }

  public static InvalidRowException template(String target, String reason) {
    return new InvalidRowException(
        "the destination " + QuotedText.of(target) + " " + reason,
        Code.UNSUPPORTED_TEMPLATE.of(target));
  }

  public static InvalidRowException relativeTarget(String target) {
    return new InvalidRowException(
        "the destination "
            + QuotedText.of(target)
            + " is relative; name its site, for example with -site https://example.com",
        Code.RELATIVE_URL.of(target));
  }

  static InvalidRowException pattern(String source) {
    return new InvalidRowException(
        "the pattern cannot be imported; a link can match only a fixed path that is followed"
            + " either by a wildcard or by placeholders for whole segments",
        Code.UNSUPPORTED_PATTERN.of(source));
  }

  static InvalidRowException root(String source) {
    return new InvalidRowException(
        "the rule is for the home page or the whole site, so it has no short code; set the"
            + " domain's baseUrlRedirect or unknownRedirect instead",
        Code.ROOT_RULE.of(source));
  }

  /** The row's short URL has no path. The domain is the one that its links are imported into. */
  public static InvalidRowException homePage(String domain, String target) {
    return new InvalidRowException(
        "the short URL has no code; to redirect the home page, run goto domains edit %s %s"
            .formatted(domain, QuotedText.option("base-url-redirect", target)),
        Code.ROOT_RULE.of(SourceLink.HOME_PAGE));
  }

  static InvalidRowException status(int status) {
    return notARedirect(
        Integer.toString(status),
        status == 200
            ? "rewrites or proxies the request"
            : "is not one of the statuses 301, 302, 303, 307 and 308");
  }
}

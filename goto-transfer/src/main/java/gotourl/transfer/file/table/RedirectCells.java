package gotourl.transfer.file.table;

import gotourl.link.LinkSettings;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.model.SourceValue;
import gotourl.transfer.redirects.Redirect;
import gotourl.transfer.redirects.Redirect.Syntax;
import gotourl.transfer.redirects.Refusals;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The cells that make a table row a redirect rule rather than a plain link. */
final class RedirectCells {

  private static final int OK = 200;
  private static final int CLOUDFLARE_STATUS = 301;

  private static final Pattern STATUS =
      Pattern.compile("([1-5]\\d\\d)(?:!|[.,]0+| [-( ]*\\p{L}.*)?");
  private static final Pattern HOST_AND_PATH = Pattern.compile("(?:https?://)?[^/]+\\.\\p{L}+/.*");

  /** Matches the URL of a page that the query selects, unlike a short URL with a tracking query. */
  private static final Pattern SCRIPT =
      Pattern.compile("(?i)[^?]*\\.(?:php|aspx?|jsp|cfm|cgi|pl|do|html?)\\?.+");

  /** The ways to match a source, by their names in lower case and without punctuation. */
  private static final Map<String, Syntax> MATCH_TYPES =
      Map.of(
          "exact", Syntax.LITERAL,
          "plain", Syntax.LITERAL,
          "equals", Syntax.LITERAL,
          "regex", Syntax.REGEX,
          "regexp", Syntax.REGEX,
          "regularexpression", Syntax.REGEX,
          "start", Syntax.SPLAT,
          "startswith", Syntax.SPLAT,
          "prefix", Syntax.SPLAT,
          "wildcard", Syntax.UNKNOWN);

  /** Matches the other ways to match a source in Redirection, Rank Math and similar products. */
  private static final Pattern OTHER_MATCH_TYPE =
      Pattern.compile(
          "(?:url(?:and)?)?(?:login|referr?er|(?:user)?agent|cookie|header|custom|role|server|ip|page|language)"
              + "|end|glob|pattern|partial|substring|suffix|(?:doesnot|not).+"
              + "|.*(?:contain|with|regex|prefix|wildcard).*");

  private int status = LinkSettings.DEFAULT_STATUS;
  private int formerStatus = LinkSettings.DEFAULT_STATUS;

  /** How the row says that its source is matched, or null if it does not say. */
  private @Nullable Syntax syntax;

  private boolean hasCloudflareCells;
  boolean isRegex;
  boolean includesSubdomains;
  boolean matchesSubpaths;
  boolean keepsPathSuffix;

  static boolean isStatus(String cell) {
    return STATUS.matcher(asNumber(cell)).matches();
  }

  static boolean isRedirectStatus(String cell) {
    return isStatus(cell) && asNumber(cell).matches("30[12378]");
  }

  /**
   * Returns the number of a status such as "permanent" or "302 Found", and any other text itself.
   */
  static String asNumber(String cell) {
    Matcher number = STATUS.matcher(cell.strip());
    return switch (cell.strip().toLowerCase(Locale.ROOT)) {
      case "permanent" -> "301";
      case "temporary" -> "302";
      default -> number.matches() ? number.group(1) : cell.strip();
    };
  }

  /** Notes how the source answered. Anything but a status, such as "cloak", was a page. */
  void noteFormerStatus(String cell) {
    if (!SourceValue.isFalse(cell)) {
      formerStatus = isStatus(cell) ? Integer.parseInt(asNumber(cell)) : OK;
    }
  }

  /** Returns a status that the link cannot have, or else the default status. */
  int formerStatus() {
    return LinkSettings.isStatus(formerStatus) ? LinkSettings.DEFAULT_STATUS : formerStatus;
  }

  /** Parses the flag of Vercel and Next.js, which a column with a status overrides. */
  void permanent(String cell) throws InvalidRowException {
    status = SourceValue.flag(cell) ? 308 : 307;
  }

  static boolean isMatchType(String cell) {
    return MATCH_TYPES.containsKey(ColumnName.normalize(cell));
  }

  void matchType(String cell, TableLink row) throws InvalidRowException {
    String word = ColumnName.normalize(cell);
    // The plugin Redirection calls a rule without a condition "url".
    syntax = word.equals("url") ? Syntax.LITERAL : MATCH_TYPES.get(word);
    if (syntax == null && !OTHER_MATCH_TYPE.matcher(word).matches()) {
      row.warn(
          "matchType "
              + QuotedText.of(cell.strip())
              + " is not a way to match a path; the value was ignored",
          Code.IGNORED_VALUE.of(cell.strip()));
    } else if (syntax == null) {
      throw new InvalidRowException(
          QuotedText.of(cell.strip())
              + " cannot be imported; a link matches a whole path or its start",
          Code.UNSUPPORTED_RULE.of(cell.strip()));
    }
    isRegex |= syntax == Syntax.REGEX;
  }

  void status(String cell) throws InvalidRowException {
    Matcher number = STATUS.matcher(asNumber(cell));
    if (!number.matches()) {
      throw new InvalidRowException(QuotedText.of(cell.strip()) + " is not an HTTP status");
    }
    status = Integer.parseInt(number.group(1));
  }

  /** Parses one of the options that only Cloudflare's bulk redirects have. */
  boolean cloudflareFlag(String cell) throws InvalidRowException {
    hasCloudflareCells = true;
    return SourceValue.flag(cell);
  }

  /** Gives the link the row's status, unless it has one from the column {@code redirectStatus}. */
  SourceLink withStatus(SourceLink link) {
    boolean isNew =
        status != LinkSettings.DEFAULT_STATUS
            && LinkSettings.isStatus(status)
            && link.settings().redirectStatus() == LinkSettings.DEFAULT_STATUS;
    return isNew ? link.withSettings(settings -> settings.withRedirectStatus(status)) : link;
  }

  /** Refuses or warns about a short URL with a query, which is not part of the code. */
  static void checkShortUrl(TableLink row) throws InvalidRowException {
    // A pattern is not a URL: jira/%s has no host, and a question mark in ^/a/? starts no query.
    boolean isPattern =
        row.redirect.isRegex
            || row.redirect.syntax != null
            || (Redirect.isKeywordPattern(row.shortUrl)
                && !row.shortUrl.matches("go/.*|[^/.:]*[.:].*"));
    if (isPattern && row.code.isEmpty()) {
      row.code = row.shortUrl;
      row.shortUrl = "";
    }
    int query = row.shortUrl.indexOf('?');
    if (query < 0 || !row.code.isEmpty()) {
      return;
    }
    if (SCRIPT.matcher(row.shortUrl).matches()) {
      throw Refusals.sourceQuery(row.shortUrl);
    }
    String text = row.shortUrl.substring(query);
    row.warn(
        "ignored the query " + QuotedText.of(text) + " of the short URL",
        Code.IGNORED_VALUE.of(text));
  }

  /**
   * Returns the row as a rule, or empty if it is a plain link.
   *
   * @param cell the text of the code column, or "" if the code has another origin
   * @param isRedirectList whether the table is known to be a list of redirects
   * @param row receives the warning about a status that is not imported
   */
  Optional<Redirect> toRule(String cell, SourceLink link, boolean isRedirectList, TableLink row) {
    String target = row.target; // UTM parameters would hide a wildcard at its end.
    boolean isRedirect =
        isRedirectList || hasCloudflareCells || syntax != null || cell.startsWith("/");
    int ruleStatus = link.settings().redirectStatus();
    if (!LinkSettings.isStatus(status)) {
      String source = cell.isEmpty() ? "/" + link.code() : cell;
      if (isRedirect || isRegex || Redirect.isPattern(source, target)) {
        ruleStatus = status;
      } else if (link.settings().enabled() && (status != OK || cell.contains("/"))) {
        // In a list of short links, the status is the result of checking the target.
        row.warn(
            "ignored the status " + status + ", which is not a redirect status",
            Code.IGNORED_VALUE.of(Integer.toString(status)));
      }
    }
    boolean lacksScheme = !link.domain().isEmpty() && cell.startsWith(link.domain() + "/");
    String url = lacksScheme ? "https://" + cell : cell;
    Redirect rule;
    if (cell.isEmpty()) {
      String code = link.code();
      boolean mayBePattern = code.contains("*") || code.contains(":") || code.contains("{");
      if (code.isEmpty() || (!mayBePattern && Redirect.isPlain("", target))) {
        return Optional.empty();
      }
      rule = new Redirect("/" + code, Syntax.UNKNOWN, target);
    } else if (hasCloudflareCells || (isRedirectList && isCloudflareSource(cell))) {
      rule = cloudflareRule(cell, target);
      ruleStatus = ruleStatus == LinkSettings.DEFAULT_STATUS ? CLOUDFLARE_STATUS : ruleStatus;
    } else if (!isRegex && syntax == Syntax.SPLAT) {
      rule = new Redirect(url.endsWith("*") ? url : url + "*", Syntax.SPLAT, target);
    } else if (!isRegex && syntax == Syntax.LITERAL) {
      rule = new Redirect(url, Syntax.LITERAL, target);
    } else if (isRegex || isRedirect || !Redirect.isPlain(cell, target)) {
      rule = new Redirect(cell, isRegex ? Syntax.REGEX : Syntax.UNKNOWN, target);
    } else {
      return Optional.empty();
    }
    return Optional.of(
        rule.withStatus(ruleStatus).withForwardsQuery(link.settings().forwardsQuery()));
  }

  private static boolean isCloudflareSource(String cell) {
    return HOST_AND_PATH.matcher(cell).matches();
  }

  private Redirect cloudflareRule(String cell, String target) {
    String source = cell.contains("://") || cell.startsWith("/") ? cell : "https://" + cell;
    if (!matchesSubpaths) {
      return new Redirect(source, Syntax.UNKNOWN, target);
    }
    return keepsPathSuffix
        ? new Redirect(source, Syntax.PREFIX, target)
        : new Redirect(source + (source.endsWith("/") ? "*" : "/*"), Syntax.SPLAT, target);
  }
}

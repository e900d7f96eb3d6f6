package gotourl.transfer.export;

import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.url.PercentEncoding;
import gotourl.transfer.export.PathRule.Forward;
import gotourl.transfer.export.PathRule.Gap;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Writes the nginx maps for links that take a path. They set {@code $goto_forward} to a value in
 * the format that {@link NginxMap} uses.
 *
 * <p>Values are captured from {@code $request_uri}. nginx decodes {@code $uri}, so a capture from
 * it could contain a line break, {@code ?} or {@code #}. nginx cannot encode a value either, so a
 * path with a character that is unsafe in its place matches no link.
 */
final class NginxPaths {

  private static final String HEAD =
      """
      # The undecoded path, unless it has a control character, backslash or semicolon, or a
      # character that is not valid in a URL.
      map "$goto_odd$request_uri" $goto_path {
        default "";
        "~*^(?<goto_raw>/(?:[][\\w.~!$&'()*+,=:@|^/-]++|%(?![01]|7f|5c)[0-9a-f]{2})*+)(?:\\?|$)" "$goto_domain$goto_raw";
      }

      # Links that take a path, longest code first. An empty value keeps later rules from matching.
      map $goto_path $goto_forward {
        default "";
      """;

  /** The characters that have a meaning in a query, but not in a path. */
  private static final String QUERY_SYNTAX = "&=+";

  private static final Pattern REGEX_SYNTAX = Pattern.compile("[\\\\.$()*+\\[|]");

  private final Writer out;
  private final PathRules paths;
  private final Predicate<LinkKey> matchesInAnyCase;

  NginxPaths(Writer out, PathRules paths, Predicate<LinkKey> matchesInAnyCase) {
    this.matchesInAnyCase = matchesInAnyCase;
    this.out = out;
    this.paths = paths;
  }

  static Optional<String> obstacle(Forward rule) {
    if (rule.code().indexOf(';') >= 0) {
      return Optional.of("its code has a semicolon");
    }
    return value(rule).length() > NginxText.MAX_WORD_BYTES
        ? Optional.of("its destination is too long for a regular expression map")
        : Optional.empty();
  }

  /** Returns the status, followed by a plus if the request's query is appended. */
  static String redirectType(Forward rule) {
    return rule.link().status() + (rule.link().forwardsQuery() && rule.endsInPath() ? "+" : "");
  }

  void write(List<PathRule> rules) throws IOException {
    out.write(HEAD);
    for (PathRule rule : rules) {
      switch (rule) {
        case Forward forward -> write(forward);
        case Gap gap -> row(gap, gap.isCode() ? "$" : "/", "");
      }
    }
    out.write("}\n\n");
  }

  private void write(Forward rule) throws IOException {
    if (rule.insertsOnlyIntoPath()) {
      row(rule, pattern(rule, ""), value(rule));
      return;
    }
    row(rule, pattern(rule, QUERY_SYNTAX), value(rule));
    // The paths that this rule refuses still belong to its template.
    if (rule.link().extraPath() != ExtraPath.NONE || paths.isCovered(rule.domain(), rule.code())) {
      row(rule, pattern(rule, ""), "");
    }
  }

  /** Returns the expression for the path after the code, without the excluded characters. */
  private static String pattern(Forward rule, String excluded) {
    if (rule.values().isEmpty()) {
      return "/.+$";
    }
    if (rule.segments() == Forward.ANY_PATH) {
      return excluded.isEmpty() ? "/(.+)$" : "/([^" + excluded + "]+)$";
    }
    return ("/([^/" + excluded + "]+)").repeat(rule.segments()) + "/?$";
  }

  private static String value(Forward rule) {
    return redirectType(rule) + rule.target(NginxText::escaped, number -> "$" + number);
  }

  private void row(PathRule rule, String pattern, String value) throws IOException {
    String key = NginxMap.key(rule.domain(), PercentEncoding.PATH.encode(rule.code()));
    String expression =
        (ignoresCase(rule) ? "~*^" : "~^")
            + REGEX_SYNTAX.matcher(key).replaceAll("\\\\$0")
            + pattern;
    out.write("  " + NginxText.plain(expression) + " \"" + value + "\";\n");
  }

  /** Goto corrects the case of a whole code, and of the first segment of a path. */
  private boolean ignoresCase(PathRule rule) {
    DomainKey domain = rule.domain().domain();
    boolean isCorrected = !rule.code().contains("/") || (rule instanceof Gap gap && gap.isCode());
    return domain.foldsCase()
        || (isCorrected && matchesInAnyCase.test(LinkKey.ofStored(domain, rule.code())));
  }
}

package gotourl.transfer.redirects;

import gotourl.link.LinkSettings;
import gotourl.link.url.UrlTemplate;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.LinkRoute.Origin;
import gotourl.transfer.redirects.Redirect.Syntax;
import gotourl.transfer.redirects.SourcePattern.Rest;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Converts one rule into a {@link LinkRoute}, and warns if that changes what the rule matches. */
final class RouteBuilder {

  private static final Pattern ABSOLUTE = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*:|/");

  /** Matches a wildcard or placeholder that is left in a template, in another product's syntax. */
  private static final Pattern SOURCE_SYNTAX =
      Pattern.compile("\\(\\.[*+]\\)|(?<=/)(?:\\*++$|:[A-Za-z_]\\w++)");

  private final TargetSite site;
  private final SourceLink details;
  private final BiConsumer<String, Diagnostic> warnings;

  /** The link of the route gets everything from {@code details} that the rule does not state. */
  RouteBuilder(TargetSite site, SourceLink details, BiConsumer<String, Diagnostic> warnings) {
    this.site = site;
    this.details = details;
    this.warnings = warnings;
  }

  LinkRoute build(Redirect given) throws InvalidRowException {
    if (!LinkSettings.isStatus(given.status())) {
      throw Refusals.status(given.status());
    }
    boolean isTableRow = given.syntax() == Syntax.UNKNOWN;
    Redirect rule = isTableRow ? SyntaxDetector.detect(given) : given;
    SourcePattern source = SourcePattern.of(rule);
    if (source.code().isEmpty() && !rule.source().isEmpty()) {
      throw Refusals.root(given.source());
    }
    String target = site.resolve(rule.target());
    if (isTableRow && SyntaxDetector.isGoTemplate(target)) {
      return golink(rule, source, target);
    }
    if (!isTableRow && !target.isEmpty() && !ABSOLUTE.matcher(target).lookingAt()) {
      // The URL policy would take "page.html" for a host name.
      throw new InvalidRowException(
          "the destination " + QuotedText.of(target) + " must be a URL or start with a slash",
          Code.INVALID_URL.of(target));
    }
    String template = TargetPattern.toTemplate(target, rule.syntax(), source);
    LinkRoute route =
        source.takesPaths() && !target.isEmpty()
            ? withPaths(rule, source, target, template)
            : exact(rule, source, target);
    if (route.origin() != Origin.DERIVED
        && route.toLink().settings().isTooDeepForPaths(source.code())) {
      warnings.accept(
          "the paths below it are not forwarded, because it has more than "
              + LinkSettings.MAX_PREFIX_SEGMENTS
              + " segments",
          Code.NARROWED_RULE.of(rule.source()));
      return exact(rule, source, route.link().target());
    }
    if (source.takesPaths() && rule.syntax() != Syntax.PREFIX) {
      SOURCE_SYNTAX
          .matcher(template)
          .results()
          .findFirst()
          .ifPresent(found -> warnOfLiteral(found.group()));
    }
    warnOfOtherMeaning(rule, source);
    return route;
  }

  private LinkRoute golink(Redirect rule, SourcePattern source, String target)
      throws InvalidRowException {
    if (source.takesPaths()) {
      throw Refusals.template(target, "is a Go template, which needs a code without placeholders");
    }
    GolinkTemplate parsed = GolinkTemplate.parse(target);
    SourceLink link = link(rule, source, parsed.target());
    link = link.withSettings(parsed.applyTo(link.settings(), target, parsed.template()));
    if (parsed.escapesSlashes()) {
      warnings.accept(GolinkTemplate.SLASHES_KEPT, Code.SLASHES_KEPT.of());
    }
    return new LinkRoute(link, Origin.STATED, null, null);
  }

  private LinkRoute exact(Redirect rule, SourcePattern source, String target) {
    return new LinkRoute(link(rule, source, target), Origin.STATED, null, null);
  }

  private LinkRoute withPaths(Redirect rule, SourcePattern source, String target, String template)
      throws InvalidRowException {
    if (TargetSite.isRelative(target)) {
      throw Refusals.relativeTarget(target);
    }
    if (rule.syntax() == Syntax.PREFIX) {
      return new LinkRoute(link(rule, source, target), Origin.STATED, null, template);
    }
    boolean hasPlaceholders = template.contains("{");
    if (hasPlaceholders && UrlTemplate.parse(template) instanceof UrlTemplate.Invalid(String why)) {
      throw Refusals.template(target, why);
    }
    Rest rest = source.rest();
    if (rest == null) {
      // A template takes as many segments as its highest placeholder says.
      if (!template.contains("{" + source.segments().size() + "}")) {
        throw Refusals.template(target, "must use the last placeholder of the source");
      }
      return new LinkRoute(
          link(rule, source, fixedStart(template)), Origin.DERIVED, template, null);
    }
    String alone = hasPlaceholders ? withoutAppendedPath(template, rule) : target;
    boolean isSimple = !hasPlaceholders || TargetPattern.appending(alone).equals(template);
    return new LinkRoute(
        link(rule, source, isSimple ? alone : fixedStart(template)),
        isSimple && rest.mayBeEmpty() ? Origin.MATCHED : Origin.DERIVED,
        null,
        template);
  }

  /** Returns the target for an empty wildcard. {@code :name*} takes its slash with it. */
  private static String withoutAppendedPath(String template, Redirect rule) {
    boolean dropsSlash = !rule.target().contains("/:splat") && !rule.target().contains("/$");
    return template.replace(dropsSlash ? "/" + TargetPattern.PATH : TargetPattern.PATH, "");
  }

  /** Returns the template up to the segment, query or fragment that has its first placeholder. */
  private static String fixedStart(String template) {
    int placeholder = template.indexOf('{');
    int pathEnd = TargetPattern.pathEnd(template);
    return template.substring(
        0, placeholder > pathEnd ? pathEnd : template.lastIndexOf('/', placeholder) + 1);
  }

  private SourceLink link(Redirect rule, SourcePattern source, String target) {
    return details
        .withCode(source.code())
        .withTarget(target)
        .withDomain(details.domain().isEmpty() ? source.host() : details.domain())
        .withSettings(settings ->
            settings.withRedirectStatus(rule.status()).withForwardsQuery(rule.forwardsQuery()));
  }

  private void warnOfOtherMeaning(Redirect rule, SourcePattern source) {
    if (rule.syntax() == Syntax.REGEX && !RegexSource.isAnchored(rule.source())) {
      warnings.accept(
          "the pattern matched anywhere in a path, but the link matches only at the start",
          Code.NARROWED_RULE.of(rule.source()));
    } else if (source.isNarrowed()) {
      warnings.accept(
          source.rest() == null
              ? "the pattern also matched paths with more segments, but the link does not"
              : "the pattern also matched longer names such as "
                  + QuotedText.of("/" + source.code() + "2")
                  + ", but the link matches only whole segments",
          Code.NARROWED_RULE.of(rule.source()));
    } else if (rule.syntax() == Syntax.UNKNOWN || rule.syntax() == Syntax.PREFIX) {
      SyntaxDetector.lookalike(rule).ifPresent(this::warnOfLiteral);
    }
  }

  private void warnOfLiteral(String text) {
    warnings.accept(
        QuotedText.of(text) + " was imported as text, not as a wildcard or placeholder",
        Code.LITERAL_PATTERN.of(text));
  }
}

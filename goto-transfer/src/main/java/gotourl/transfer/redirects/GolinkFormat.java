package gotourl.transfer.redirects;

import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.url.UrlParts;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Row;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** An export of Tailscale's golink, which has one link per line. */
public final class GolinkFormat implements RuleFormat.Json {

  private static final Set<String> FIELDS = Set.of("Short", "Long", "Created", "Clicks", "Owner");

  private static final RuleLayout LAYOUT =
      new RuleLayout(Set.of(), FIELDS, Precedence.LONGEST_MATCH, List.of("Short"));

  private static final Pattern SCHEME_OR_SLASH = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*:|/");

  /** Every link of golink redirects with this status and forwards the query. */
  private static final LinkSettings SETTINGS =
      LinkSettings.NONE.withRedirectStatus(302).withForwardsQuery(true);

  private final TargetSite site;
  private final Predicate<String> isColumn;

  /** The predicate tests whether the reader of plain tables knows a field. */
  public GolinkFormat(TargetSite site, Predicate<String> isColumn) {
    this.site = site;
    this.isColumn = isColumn;
  }

  @Override
  public boolean recognizes(Object outline) {
    Object links = outline instanceof List<?> ? outline : List.of(outline);
    // A name in golink has no slash, so such a value is the short URL of another product.
    return JsonOutline.hasItemWith(links, "Short", "Long")
        && JsonOutline.items(links)
            .noneMatch(link -> link.get("Short") instanceof String name && name.contains("/"))
        && JsonOutline.fieldNames(links)
            .noneMatch(name -> !FIELDS.contains(name) && isColumn.test(name));
  }

  @Override
  public RuleLayout layout() {
    return LAYOUT;
  }

  @Override
  public void read(RuleObject rule, RedirectRows rows) throws InvalidRowException {
    String code = rule.fields().text("Short");
    String text = rule.fields().text("Long").strip();
    SourceLink link = text.contains("{{") ? templated(rule, text, rows) : plain(rule, text, rows);
    link = rule.withCreated(link.withCode(code), "Created", code, rows);
    link = rule.withOwner(link, "Owner", code, rows);
    rows.add(new Row.Read(rule.position(), rule.withVisits(link, "Clicks", code, rows)));
  }

  private SourceLink plain(RuleObject rule, String target, RedirectRows rows)
      throws InvalidRowException {
    SourceLink link = link(target, SETTINGS.withExtraPath(ExtraPath.APPEND));
    if (!UrlParts.withoutQuery(target).equals(target)) {
      warn(
          rule,
          Code.PATH_BEFORE_QUERY,
          "a path is added before the destination's query or fragment, not after it",
          rows);
    }
    return link;
  }

  private SourceLink templated(RuleObject rule, String text, RedirectRows rows)
      throws InvalidRowException {
    GolinkTemplate parsed = GolinkTemplate.parse(text);
    LinkSettings settings = parsed.applyTo(SETTINGS, text, absolute(parsed.template()));
    SourceLink link = link(parsed.target(), settings);
    if (parsed.escapesSlashes()) {
      warn(rule, Code.SLASHES_KEPT, GolinkTemplate.SLASHES_KEPT, rows);
    }
    return link;
  }

  private SourceLink link(String target, LinkSettings settings) throws InvalidRowException {
    return SourceLink.ofRule()
        .withTarget(target.isEmpty() ? "" : absolute(target))
        .withSettings(_ -> settings);
  }

  /** Resolves a target such as {@code wiki} or {@code /wiki}, which names another go link. */
  private String absolute(String target) throws InvalidRowException {
    String url = site.resolve(SCHEME_OR_SLASH.matcher(target).lookingAt() ? target : "/" + target);
    if (TargetSite.isRelative(url)) {
      throw Refusals.relativeTarget(target);
    }
    return url;
  }

  private void warn(RuleObject rule, Code code, String message, RedirectRows rows) {
    rows.warn(rule.position(), source(rule), message, code.of());
  }
}

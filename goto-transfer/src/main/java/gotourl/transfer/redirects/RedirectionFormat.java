package gotourl.transfer.redirects;

import gotourl.link.field.LinkField;
import gotourl.transfer.model.Diagnostic.Code;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonMembers;
import gotourl.transfer.model.SourceLink;
import gotourl.transfer.redirects.Redirect.Syntax;
import gotourl.transfer.redirects.RedirectRows.Precedence;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JSON export of the WordPress plugin Redirection, or a response from its API.
 *
 * <p>Rules that match on more than the URL, such as the login status or the referrer, are rejected,
 * and so are targets with shortcodes.
 */
public final class RedirectionFormat implements RuleFormat.Json {

  private static final Set<String> FIELDS =
      Set.of(
          "id",
          "url",
          "regex",
          "match_url",
          "match_type",
          "match_data",
          "action_type",
          "action_code",
          "action_data",
          "title",
          "hits",
          "enabled");

  private static final RuleLayout LAYOUT =
      new RuleLayout(Set.of("redirects", "items"), FIELDS, Precedence.FIRST_MATCH, List.of("url"));

  /** Matches the shortcodes that the plugin expands in a target, and their older spellings. */
  private static final Pattern SHORTCODE =
      Pattern.compile(
          "\\[(?:userid|userlogin|userurl|unixtime|md5|upper|lower|dashes|underscores)]"
              + "|%user(?:id|login|url)%|\\$dec\\$");

  private static final int DEFAULT_STATUS = 301;

  private final boolean skipsDisabled;

  public RedirectionFormat(boolean skipsDisabled) {
    this.skipsDisabled = skipsDisabled;
  }

  @Override
  public boolean recognizes(Object outline) {
    if (!(outline instanceof Map<?, ?> root)) {
      return hasRule(outline);
    }
    return (root.containsKey("plugin") && JsonOutline.hasItemWith(root.get("groups"), "module_id"))
        || LAYOUT.lists().stream().map(root::get).anyMatch(RedirectionFormat::hasRule);
  }

  private static boolean hasRule(@Nullable Object list) {
    return JsonOutline.hasItemWith(list, "url", "action_data");
  }

  @Override
  public RuleLayout layout() {
    return LAYOUT;
  }

  @Override
  public void read(RuleObject rule, RedirectRows rows) throws InvalidRowException {
    Redirect redirect = redirect(rule);
    boolean isEnabled = rule.fields().flag("enabled", true);
    if (!isEnabled && skipsDisabled) {
      throw new InvalidRowException(
          "the link was skipped because it is disabled", Code.INACTIVE.of());
    }
    SourceLink details =
        rule.withVisits(SourceLink.ofRule(), "hits", source(rule), rows)
            .stating(LinkField.TITLE, LinkField.ENABLED)
            .withTitle(rule.firstText("title"))
            .withSettings(settings -> settings.withEnabled(isEnabled));
    if (!isEnabled) {
      rows.warn(
          rule.position(),
          source(rule),
          "the rule is disabled, so its link is too",
          Code.DISABLED_RULE.of());
    }
    rows.add(rule.position(), redirect, details);
  }

  private static Redirect redirect(RuleObject rule) throws InvalidRowException {
    JsonMembers fields = rule.fields();
    String action = fields.text("action_type");
    if (!action.isEmpty() && !action.equals("url")) {
      throw Refusals.notARedirect(action, "is an action that does not redirect to a fixed URL");
    }
    String match = fields.text("match_type");
    if (!match.isEmpty() && !match.equals("url")) {
      throw Refusals.condition(match);
    }
    // Older versions have the target itself in place of the object.
    String target =
        fields.members().get("action_data") instanceof String url
            ? url
            : fields.object("action_data").text("url");
    Matcher shortcode = SHORTCODE.matcher(target);
    if (shortcode.find()) {
      throw Refusals.unsupported(shortcode.group());
    }
    JsonMembers flags = fields.object("match_data").object("source");
    boolean isRegex = fields.flag("regex", false) || flags.flag("flag_regex", false);
    // The plugin matches an expression against path and query, so a capture takes the query along.
    boolean forwardsQuery =
        isRegex ? target.contains("$") : flags.text("flag_query").equals("pass");
    return new Redirect(
        fields.text("url"),
        isRegex ? Syntax.REGEX : Syntax.LITERAL,
        target,
        rule.status("action_code", DEFAULT_STATUS),
        forwardsQuery);
  }
}

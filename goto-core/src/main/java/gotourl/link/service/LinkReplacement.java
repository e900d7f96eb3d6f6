package gotourl.link.service;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.ListRequest;
import gotourl.link.PendingPage;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.link.rule.RulesReader;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlReplacement;
import gotourl.link.url.UrlTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what find and replace does to the targets and the template of each link. It saves
 * nothing.
 *
 * @param links the caller's links
 * @param selection the links to search, of which only the editable ones are changed
 */
public record LinkReplacement(LinkService links, LinkFilter selection, UrlReplacement urls) {

  /** The outcome for a link that matches, with its first changed URL or the one that is invalid. */
  public sealed interface Match {
    Link link();

    String before();

    String after();
  }

  public record Change(Link link, String before, String after, LinkContent content)
      implements Match {}

  /** The link cannot be changed. {@code reason} is a message for users. */
  public record Refusal(Link link, String before, String after, String reason) implements Match {}

  /**
   * Lists the selected links, newest first, so that a listing ends although links are being added.
   */
  public PendingPage list(Cursor from) {
    return links.list(new ListRequest(from, ListRequest.MAX_LIMIT, selection));
  }

  /**
   * Returns empty for a link that does not match or is not editable. Aliases and previous codes
   * follow their link, and links in the trash cannot be edited.
   */
  public Optional<Match> match(Link link) {
    return link.isCurrentCode() && !link.settings().trashed() && links.mayChange(link)
        ? Optional.ofNullable(new Rewrite(link).run())
        : Optional.empty();
  }

  /** Returns all URLs of a link that a replacement can change. */
  public static List<String> urlsOf(Link link) {
    return link.content().urls().stream().map(LinkContent.Url::text).toList();
  }

  /** Rewrites the URLs of one link, and remembers the first change and the first error. */
  private final class Rewrite {
    private final Link link;
    private @Nullable String firstBefore;
    private String firstAfter = "";
    private @Nullable Refusal refusal;

    Rewrite(Link link) {
      this.link = link;
    }

    @Nullable Match run() {
      String target = target(link.target());
      Rules rules = rules(link.settings().rules());
      Optional<UrlTemplate> template = link.settings().template().map(this::template);
      Optional<String> expiredUrl = link.settings().expiredUrl().map(this::target);
      if (refusal != null || firstBefore == null) {
        return refusal;
      }
      LinkSettings settings =
          link.settings().withRules(rules).withTemplate(template).withExpiredUrl(expiredUrl);
      return new Change(
          link, firstBefore, firstAfter, link.content().withTarget(target).withSettings(settings));
    }

    private String target(String before) {
      String after = urls.apply(before);
      if (after.equals(before)) {
        return before;
      }
      return switch (links.check(after)) {
        case UrlPolicy.Accepted(String target) -> accept(before, target);
        case UrlPolicy.Refused(String reason, _) -> refuse(before, after, reason);
      };
    }

    private Rules rules(Rules before) {
      List<Rule> rules = new ArrayList<>();
      before.rules().forEach(rule -> rules.add(new Rule(target(rule.target()), rule.conditions())));
      Rules after = new Rules(rules);
      if (firstBefore != null && !after.equals(before) && !RulesReader.fits(after)) {
        var _ = refuse(firstBefore, firstAfter, "The link's rules would be too long in total.");
      }
      return after;
    }

    private UrlTemplate template(UrlTemplate before) {
      String after = urls.applyToTemplate(before.text());
      return after.equals(before.text()) ? before : new UrlTemplate(checkTemplate(before, after));
    }

    private String checkTemplate(UrlTemplate before, String after) {
      return switch (UrlTemplate.parse(after)) {
        case UrlTemplate.Invalid(String reason) ->
            refuse(before.text(), after, "The template " + reason + ".");
        case UrlTemplate.Valid(UrlTemplate template) when !template.hasPlaceholdersOf(before) ->
            refuse(before.text(), after, "The template must keep its placeholders.");
        case UrlTemplate.Valid(UrlTemplate template) ->
            links.check(template.directory()) instanceof UrlPolicy.Refused(String reason, _)
                ? refuse(before.text(), after, reason)
                : accept(before.text(), template.text());
      };
    }

    private String accept(String before, String after) {
      if (firstBefore == null && !after.equals(before)) {
        firstBefore = before;
        firstAfter = after;
      }
      return after;
    }

    private String refuse(String before, String after, String reason) {
      if (refusal == null) {
        refusal = new Refusal(link, before, after, reason);
      }
      return before;
    }
  }
}

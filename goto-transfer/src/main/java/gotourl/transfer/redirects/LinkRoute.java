package gotourl.transfer.redirects;

import gotourl.link.LinkSettings;
import gotourl.link.LinkSettings.ExtraPath;
import gotourl.link.field.LinkField;
import gotourl.link.url.UrlTemplate;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.SourceLink;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What one or more rules say about a short code and the paths below it.
 *
 * @param link the link for the code alone, without {@code extraPath} and {@code template}
 * @param segments the template for a fixed number of segments after the code
 * @param rest the template or escaped fixed target for any path after the code
 */
record LinkRoute(SourceLink link, Origin origin, @Nullable String segments, @Nullable String rest) {

  /** Where the target for the code alone comes from, starting with the strongest claim. */
  enum Origin {
    /** A rule names the code itself. */
    STATED,
    /** A wildcard rule matches the code alone as well. */
    MATCHED,
    /** No rule gives a usable target for the code alone, but every link needs one. */
    DERIVED
  }

  /** Returns the route with a change to its target and to each of its templates. */
  LinkRoute withTargets(UnaryOperator<String> change) throws InvalidRowException {
    SourceLink changed = link.withTarget(change.apply(link.target()));
    Optional<UrlTemplate> own = link.settings().template();
    if (own.isPresent()) {
      UrlTemplate template = UrlTemplate.of(changed(own.get().text(), change));
      changed = changed.withSettings(settings -> settings.withTemplate(Optional.of(template)));
    }
    return new LinkRoute(
        changed,
        origin,
        segments == null ? null : changed(segments, change),
        rest == null ? null : changed(rest, change));
  }

  private static String changed(String template, UnaryOperator<String> change)
      throws InvalidRowException {
    String text = change.apply(template);
    if (!text.equals(template)
        && text.contains("{")
        && UrlTemplate.parse(text) instanceof UrlTemplate.Invalid(String why)) {
      throw Refusals.template(text, why);
    }
    return text;
  }

  /** Returns one route that does the work of both, or empty if no link can do that. */
  Optional<LinkRoute> combine(LinkRoute later) {
    if ((origin == Origin.STATED && later.origin == Origin.STATED)
        || (segments != null && later.segments != null)
        || (rest != null && later.rest != null)
        || !link.rules().equals(later.link.rules())
        || !restrictions().equals(later.restrictions())) {
      return Optional.empty();
    }
    boolean isLaterMain =
        later.origin.compareTo(origin) < 0 || (later.origin == origin && later.rest != null);
    LinkRoute main = isLaterMain ? later : this;
    LinkRoute both =
        new LinkRoute(
            main.link.withVisits(link.visits() + later.link.visits()),
            main.origin,
            segments == null ? later.segments : segments,
            rest == null ? later.rest : rest);
    return both.isExpressible() ? Optional.of(both) : Optional.empty();
  }

  /** Returns the settings that must not spread from one rule to another, such as an expiry. */
  private LinkSettings restrictions() {
    return link.settings().withRedirectStatus(LinkSettings.DEFAULT_STATUS).withForwardsQuery(false);
  }

  private boolean isExpressible() {
    return rest == null
        || extraPath() != ExtraPath.NONE
        || (segments == null && rest.contains(TargetPattern.PATH));
  }

  private ExtraPath extraPath() {
    if (rest == null) {
      return ExtraPath.NONE;
    }
    if (rest.equals(TargetPattern.appending(link.target()))) {
      return ExtraPath.APPEND;
    }
    return rest.equals(TargetPattern.escape(link.target())) ? ExtraPath.IGNORE : ExtraPath.NONE;
  }

  /** Returns whether the link appends paths, but redirects {@code /CODE/} without the slash. */
  boolean dropsTrailingSlash() {
    String target = link.target();
    return origin != Origin.DERIVED
        && extraPath() == ExtraPath.APPEND
        && !target.startsWith("/", TargetPattern.pathEnd(target) - 1);
  }

  SourceLink toLink() {
    if (segments == null && rest == null) {
      return link;
    }
    ExtraPath extraPath = extraPath();
    String template = segments == null && extraPath == ExtraPath.NONE ? rest : segments;
    return link.stating(LinkField.EXTRA_PATH, LinkField.TEMPLATE)
        .withSettings(settings ->
            settings
                .withExtraPath(extraPath)
                .withTemplate(Optional.ofNullable(template).map(UrlTemplate::of)));
  }
}

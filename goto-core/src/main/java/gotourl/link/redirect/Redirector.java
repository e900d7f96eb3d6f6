package gotourl.link.redirect;

import gotourl.click.QrMarker;
import gotourl.link.Link;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.LinkStore;
import gotourl.link.PasswordHash;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.rule.Rules;
import gotourl.link.rule.Rules.Explanation;
import gotourl.link.rule.Visit;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.ForwardedQuery;
import gotourl.link.url.PathSuffix;
import gotourl.link.url.UrlPolicy;
import gotourl.link.url.UrlTemplate;
import gotourl.visitor.Visitor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a visit gets and why. Redirects, explanations and robots.txt all use that decision,
 * and its first step is the {@link LinkState} that the API shows.
 */
public final class Redirector {

  /** What a visit to a link gets: a target, or the reason why it gets none. */
  public sealed interface Decision permits Allowed, Ended, InactiveReason {}

  /** The link has expired or reached its visit limit, and has its own {@code target} for that. */
  public record Ended(InactiveReason reason, String target) implements Decision {}

  /** A decision that leads to a target, possibly after a password or a counted visit. */
  public sealed interface Allowed extends Decision {
    String target();

    /** Returns the 1-based number of the rule that chose the target, or 0 if none did. */
    int rule();
  }

  /** A redirect to the link's own {@code target}, which is safe to use in a header. */
  public record Follow(String target) implements Allowed {

    @Override
    public int rule() {
      return 0;
    }
  }

  /**
   * A redirect that follows the link's settings.
   *
   * @param status the HTTP status, or {@link LinkSettings#DEFAULT_STATUS} for the server's default
   * @param cacheSeconds how long the response may be cached (0 forbids caching for any status)
   * @param isPersonal whether the response depends on the visitor and must stay out of shared
   *     caches
   */
  public record FollowWithSettings(
      String target, int rule, int status, int cacheSeconds, boolean isPersonal)
      implements Allowed {

    public FollowWithSettings withStatus(int other) {
      return new FollowWithSettings(target, rule, other, cacheSeconds, isPersonal);
    }
  }

  /**
   * The link requires a password. Checking the password is slow (PBKDF2) and must not run on the
   * event loop.
   *
   * @param link the link number
   * @param isCharged whether the visit must be counted against the link's visit limit before the
   *     redirect, as with {@link Charge}
   */
  public record Locked(
      long link, PasswordHash password, FollowWithSettings unlocked, boolean isCharged)
      implements Allowed {

    @Override
    public String target() {
      return unlocked.target();
    }

    @Override
    public int rule() {
      return unlocked.rule();
    }
  }

  /**
   * The link has a visit limit, so {@link LinkStore#countVisit} must succeed before the redirect.
   * The response must not be cached.
   */
  public record Charge(FollowWithSettings then) implements Allowed {

    @Override
    public String target() {
      return then.target();
    }

    @Override
    public int rule() {
      return then.rule();
    }
  }

  /** A decision, and how each of the link's rules was evaluated for it. */
  public record Explained(Decision decision, Explanation rules) {

    /** Returns the visitor's target, or empty if the link does not redirect. */
    public Optional<String> target() {
      return switch (decision) {
        case Allowed allowed -> Optional.of(allowed.target());
        case Ended ended -> Optional.of(ended.target());
        case InactiveReason _ -> Optional.empty();
      };
    }

    /** Returns why the link is inactive, or empty if it is active. */
    public Optional<InactiveReason> obstacle() {
      return switch (decision) {
        case Allowed _ -> Optional.empty();
        case Ended ended -> Optional.of(ended.reason());
        case InactiveReason reason -> Optional.of(reason);
      };
    }
  }

  /** The response to a request for a missing or inactive link. */
  public sealed interface FallbackDecision {}

  /** A redirect to the domain's fallback {@code target}, which is safe to use in a header. */
  public record FallbackRedirect(String target) implements FallbackDecision {}

  /** A redirect to the domain's fallback template, which the requested path completes. */
  public record FallbackTemplate(UrlTemplate template) implements FallbackDecision {}

  /** The error to respond with when the domain has no fallback target. */
  public enum NoFallback implements FallbackDecision {
    /** Respond as if the link did not exist. */
    UNKNOWN,
    /** Respond that the link is gone, because it has expired or reached its visit limit. */
    GONE
  }

  private final UrlPolicy policy;
  private final InstantSource clock;
  private final LongToIntFunction visits;

  /** Creates an instance. {@code visits} is the store's {@link LinkStore#visits}. */
  public Redirector(UrlPolicy policy, InstantSource clock, LongToIntFunction visits) {
    this.policy = policy;
    this.clock = clock;
    this.visits = visits;
  }

  public BaseUrl base() {
    return policy.base();
  }

  /**
   * Returns whether the link has no settings and redirects to its target, as a fast path. Otherwise
   * the caller must use {@link #decide}. The target is checked against the URL policy again,
   * because the policy may have become stricter since the link was saved.
   */
  public boolean isPlainRedirect(Link link) {
    return isPlain(link) && policy.permits(link.target());
  }

  /** Decides a visit that happens now. Never blocks. */
  public Decision decide(Link link, RedirectContext context) {
    // The time does not matter to a link without settings, so the clock is not read.
    Instant now = isPlain(link) ? Instant.EPOCH : clock.instant();
    return decide(link, rule(link, context, now), context.suffix(), context.query(), now);
  }

  /**
   * Makes the decision. The link must be active, the redirect rules choose the target, the
   * visitor's path and query string are added if the link forwards them, and the URL policy checks
   * the result.
   *
   * @param rule the 1-based number of the rule that matches the visitor, or 0 if none does
   */
  private Decision decide(Link link, int rule, PathSuffix suffix, String query, Instant now) {
    LinkSettings settings = link.settings();
    InactiveReason inactive = InactiveReason.of(LinkState.of(settings, link.number(), now, visits));
    if (inactive != null) {
      return decideInactive(link, suffix, inactive);
    }
    String chosen = link.targetFor(rule, suffix);
    if (chosen == null) {
      return InactiveReason.PATH_NOT_TAKEN;
    }
    String target = settings.forwardsQuery() ? with(query, chosen) : chosen;
    if (!policy.permits(target)) {
      return InactiveReason.REFUSED;
    }
    if (isPlain(link)) {
      return new Follow(target);
    }
    int cacheSeconds = cacheSeconds(settings, now);
    // A shared cache would give the redirect to preview bots, which must get the social preview.
    boolean isPersonal = !settings.rules().isEmpty() || !settings.preview().isEmpty();
    boolean isCharged = settings.hasVisitLimit();
    if (settings.password().isPresent()) {
      FollowWithSettings unlocked =
          new FollowWithSettings(target, rule, settings.redirectStatus(), 0, isPersonal);
      return new Locked(link.number(), settings.password().get(), unlocked, isCharged);
    }
    FollowWithSettings follow =
        new FollowWithSettings(target, rule, settings.redirectStatus(), cacheSeconds, isPersonal);
    return isCharged ? new Charge(follow) : follow;
  }

  /** Decides a visit to a link that is inactive for this reason. */
  public Decision decideInactive(Link link, PathSuffix suffix, InactiveReason reason) {
    return link.settings()
        .expiredUrl()
        .filter(url -> reason.isGone() && link.settings().takes(suffix) && policy.permits(url))
        .<Decision>map(url -> new Ended(reason, url))
        .orElse(reason);
  }

  /** Returns the 1-based number of the first matching rule, or 0 if none matches. */
  private static int rule(Link link, RedirectContext context, Instant now) {
    Rules rules = link.settings().rules();
    return rules.isEmpty() ? 0 : rules.first(visit(link, context, now)).orElse(-1) + 1;
  }

  private static Visit visit(Link link, RedirectContext context, Instant at) {
    return new Visit(context.visitor(), link.id(), at);
  }

  /** Returns the decision that {@link #decide} would make at the given time, with its reasons. */
  public Explained explain(Link link, RedirectContext context, Instant at) {
    return new Explained(
        decide(link, rule(link, context, at), context.suffix(), context.query(), at),
        link.settings().rules().explain(visit(link, context, at)));
  }

  /** Returns whether crawlers may follow the link, and it redirects those whom no rule matches. */
  boolean isCrawlable(Link link) {
    return link.settings().crawlable()
        && !link.settings().isPrivate()
        && decide(link, 0, PathSuffix.NONE, "", clock.instant()) instanceof Allowed;
  }

  /**
   * Returns the domain's fallback for a request that does not redirect. The fallback target is
   * fully rechecked, because its host may have become one of this server's domains.
   *
   * @param reason why the link does not redirect, or null if there is no link
   */
  public FallbackDecision fallback(NamedDomain domain, @Nullable InactiveReason reason) {
    Fallbacks fallbacks = domain.fallbacks();
    if (reason != null && reason.getsExpiredFallback()) {
      Optional<String> target = fallbacks.expired().filter(this::isAccepted);
      if (target.isPresent()) {
        return new FallbackRedirect(target.get());
      }
      if (reason.isGone() && fallbacks.expiredIsGone()) {
        return NoFallback.GONE;
      }
    }
    return fallbacks
        .unknown()
        .filter(this::isAccepted)
        .<FallbackDecision>map(FallbackRedirect::new)
        .or(() ->
            domain
                .options()
                .unknownTemplate()
                .filter(template -> isAccepted(template.directory()))
                .map(FallbackTemplate::new))
        .orElse(NoFallback.UNKNOWN);
  }

  /** Returns the target for the domain's root URL, if one is set and the URL policy allows it. */
  public Optional<String> base(NamedDomain domain) {
    return domain.fallbacks().base().filter(this::isAccepted);
  }

  /** Returns whether the URL policy currently allows a fallback that it has once accepted. */
  public boolean permits(FallbackDecision fallback) {
    return switch (fallback) {
      case FallbackRedirect(String target) -> policy.permits(target);
      case FallbackTemplate(UrlTemplate template) -> policy.permits(template.origin());
      case NoFallback _ -> true;
    };
  }

  private boolean isAccepted(String target) {
    return policy.permits(target) && policy.recheck(target) instanceof UrlPolicy.Accepted;
  }

  @SuppressWarnings("ReferenceEquality") // Links without settings share LinkSettings.NONE.
  private static boolean isPlain(Link link) {
    return link.settings() == LinkSettings.NONE;
  }

  /** Merges the query string without the QR marker into the target, unless that is too long. */
  private static String with(String query, String target) {
    return switch (ForwardedQuery.merge(target, QrMarker.removeFrom(query))) {
      case ForwardedQuery.Target(String merged) -> merged;
      case ForwardedQuery.TooLong _ -> target;
    };
  }

  /**
   * Returns the cache lifetime, capped at the time until the link expires or a date or time rule
   * changes.
   */
  private static int cacheSeconds(LinkSettings settings, Instant now) {
    if (settings.cacheSeconds() == 0 || settings.isPrivate() || settings.hasVisitLimit()) {
      return 0;
    }
    Instant until = settings.rules().nextChange(now);
    if (settings.validUntil().isPresent() && settings.validUntil().get().isBefore(until)) {
      until = settings.validUntil().get();
    }
    return until.equals(Instant.MAX)
        ? settings.cacheSeconds()
        : (int) Math.min(settings.cacheSeconds(), Duration.between(now, until).toSeconds());
  }

  /**
   * The parts of a request that a link's settings may depend on. Each part is computed lazily,
   * because most redirects do not need any of them.
   */
  public interface RedirectContext {

    /** Returns the raw query string without the {@code ?}, or an empty string. */
    String query();

    Visitor visitor();

    /** Returns the part of the path after the short code. */
    default PathSuffix suffix() {
      return PathSuffix.NONE;
    }
  }
}

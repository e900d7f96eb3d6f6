package gotourl.link;

import gotourl.link.LinkSettings.ExtraPath;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongToIntFunction;

/** The state of a link as shown in the API: active, or the reason why it does not redirect. */
public enum LinkState {
  ACTIVE("active"),
  DISABLED("disabled"),
  /** The link is not valid yet. */
  SCHEDULED("scheduled"),
  EXPIRED("expired"),
  /** The link is in the trash and can be restored. */
  BINNED("binned"),
  /** The link has reached its visit limit. */
  USED_UP("used-up"),
  /** The code is a previous code that redirects as an alias. */
  MOVED("moved");

  private final String label;

  LinkState(String label) {
    this.label = label;
  }

  /** Returns the name used in the API. */
  public String label() {
    return label;
  }

  /**
   * Returns the state of a link, which is the first step of every redirect decision. If several
   * inactive states apply, returns the one that the user must resolve first.
   *
   * @param visits maps a link number to its visit count. It is called only if there is a limit.
   */
  public static LinkState of(
      LinkSettings settings, long number, Instant at, LongToIntFunction visits) {
    Optional<LinkState> fixed = regardlessOfLimits(settings);
    if (fixed.isPresent()) {
      return fixed.get();
    }
    if (settings.hasExpiredAt(at)) {
      return EXPIRED;
    }
    if (isUsedUp(settings, number, visits)) {
      return USED_UP;
    }
    Optional<Instant> start = settings.validSince();
    return start.isPresent() && at.isBefore(start.get()) ? SCHEDULED : ACTIVE;
  }

  /**
   * Returns the state of a link that neither the time nor a visit can change, if it is inactive.
   */
  public static Optional<LinkState> regardlessOfLimits(LinkSettings settings) {
    if (settings.trashed()) {
      return Optional.of(BINNED);
    }
    if (!settings.enabled()) {
      return Optional.of(DISABLED);
    }
    return settings.isCurrentCode() ? Optional.empty() : Optional.of(MOVED);
  }

  /** Returns whether a link in this state redirects, to its target or to its expired URL. */
  public boolean redirects(LinkSettings settings) {
    return this == ACTIVE
        || ((this == EXPIRED || this == USED_UP) && settings.expiredUrl().isPresent());
  }

  static boolean isUsedUp(LinkSettings settings, long number, LongToIntFunction visits) {
    return settings.hasVisitLimit() && visits.applyAsInt(number) >= settings.maxVisits();
  }

  /** Computes link states at a given time. {@code visits} maps a link number to its visit count. */
  public record LinkStates(Instant at, LongToIntFunction visits) {

    public LinkState of(Link link) {
      return of(link.settings(), link.number());
    }

    /** Returns the state of the link that has these settings and this number. */
    public LinkState of(LinkSettings settings, long number) {
      return LinkState.of(settings, number, at, visits);
    }

    public boolean redirects(Link link) {
      return of(link).redirects(link.settings());
    }

    /** Turns a link that now redirects to its expired URL into an active link to that URL. */
    public Link withExpiredUrlAsTarget(Link link) {
      LinkSettings settings = link.settings();
      if (settings.expiredUrl().isEmpty() || of(link) == ACTIVE || !redirects(link)) {
        return link;
      }
      LinkSettings temporary =
          LinkSettings.NONE
              .withRedirectStatus(302)
              .withPrivate(settings.isPrivate())
              .withExtraPath(settings.takesPaths() ? ExtraPath.IGNORE : ExtraPath.NONE);
      return link.withContent(
          link.content().withTarget(settings.expiredUrl().get()).withSettings(temporary));
    }
  }
}

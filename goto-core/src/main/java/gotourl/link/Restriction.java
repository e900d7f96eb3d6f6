package gotourl.link;

import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A setting that keeps some visitors from following a link. */
public enum Restriction {
  PRIVATE("private"),
  PASSWORD("password"),
  DISABLED("disabled"),
  TRASH("trash"),
  VALID_SINCE("validSince"),
  VALID_UNTIL("validUntil"),
  MAX_VISITS("maxVisits");

  private final String label;

  Restriction(String label) {
    this.label = label;
  }

  /** Returns the name in reports, which must never change. */
  public String label() {
    return label;
  }

  /**
   * Returns the restrictions of {@code before} that {@code after} removes or relaxes. Another
   * password counts too, because other people may know it.
   */
  public static Set<Restriction> lost(LinkSettings before, LinkSettings after, Instant now) {
    Set<Restriction> lost = EnumSet.allOf(Restriction.class);
    lost.removeIf(each -> !each.isLost(before, after, now));
    return lost;
  }

  private boolean isLost(LinkSettings before, LinkSettings after, Instant now) {
    return switch (this) {
      case PRIVATE -> before.isPrivate() && !after.isPrivate();
      case PASSWORD -> before.password().isPresent() && !before.password().equals(after.password());
      case DISABLED -> !before.enabled() && after.enabled();
      case TRASH -> before.trashed() && !after.trashed();
      case VALID_SINCE ->
          notBefore(now, after.validSince(), now)
              .isBefore(notBefore(now, before.validSince(), now));
      case VALID_UNTIL ->
          notBefore(now, after.validUntil(), Instant.MAX)
              .isAfter(notBefore(now, before.validUntil(), Instant.MAX));
      case MAX_VISITS ->
          visitLimit(after) > visitLimit(before)
              || (before.requiresConfirmation() && !after.requiresConfirmation());
    };
  }

  /** Makes all past times equal, because their difference no longer matters to visitors. */
  private static Instant notBefore(Instant now, Optional<Instant> time, Instant ifMissing) {
    return time.map(each -> each.isBefore(now) ? now : each).orElse(ifMissing);
  }

  private static long visitLimit(LinkSettings settings) {
    return settings.hasVisitLimit() ? settings.maxVisits() : Long.MAX_VALUE;
  }

  /** Joins the labels for a message. */
  public static String describe(Set<Restriction> restrictions) {
    return restrictions.stream().map(Restriction::label).collect(Collectors.joining(", "));
  }
}

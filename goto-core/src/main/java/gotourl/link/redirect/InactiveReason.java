package gotourl.link.redirect;

import gotourl.link.LinkSettings;
import java.time.Instant;
import java.util.Optional;

/** The reason why a link does not redirect. It is shown to API users, never to visitors. */
public enum InactiveReason {
  DISABLED("it is disabled"),
  BINNED("it is in the trash"),
  NOT_YET_VALID("it is not valid yet"),
  EXPIRED("it has expired"),
  MOVED("its short code was changed, and the link with the new code no longer exists"),
  PATH_NOT_TAKEN("it has no extraPath, and no template that fits this path"),
  REFUSED("its target is not allowed");

  private final String message;

  InactiveReason(String message) {
    this.message = message;
  }

  public String message() {
    return message;
  }

  /** Returns why a link with these settings is inactive at that time, or empty if it is active. */
  static Optional<InactiveReason> of(LinkSettings settings, Instant at) {
    if (settings.isActiveAt(at)) {
      return Optional.empty();
    }
    if (!settings.enabled()) {
      return Optional.of(DISABLED);
    }
    if (settings.trashed()) {
      return Optional.of(BINNED);
    }
    if (settings.movedTo().isPresent()) {
      return Optional.of(MOVED);
    }
    boolean isEarly = settings.validSince().map(at::isBefore).orElse(false);
    return Optional.of(isEarly ? NOT_YET_VALID : EXPIRED);
  }
}

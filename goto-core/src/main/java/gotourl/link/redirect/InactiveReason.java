package gotourl.link.redirect;

import gotourl.link.Link;
import gotourl.link.LinkState;
import org.jspecify.annotations.Nullable;

/** The reason why a link does not redirect. It is shown to API users, never to visitors. */
public enum InactiveReason implements Redirector.Decision {
  DISABLED("it is disabled"),
  BINNED("it is in the trash"),
  NOT_YET_VALID("it is not valid yet"),
  EXPIRED("it has expired"),
  USED_UP("it has reached its visit limit"),
  MOVED("its short code was changed, and the link with the new code no longer exists"),
  PATH_NOT_TAKEN("it has no extraPath, and no template that fits this path"),
  REFUSED("its destination is not allowed");

  private final String message;

  InactiveReason(String message) {
    this.message = message;
  }

  public String message() {
    return message;
  }

  /** Returns the reason that a state stands for, or null if the link is active. */
  static @Nullable InactiveReason of(LinkState state) {
    return switch (state) {
      case ACTIVE -> null;
      case BINNED -> BINNED;
      case DISABLED -> DISABLED;
      case MOVED -> MOVED;
      case EXPIRED -> EXPIRED;
      case USED_UP -> USED_UP;
      case SCHEDULED -> NOT_YET_VALID;
    };
  }

  /** Returns whether a visitor gets the domain's fallback for expired links, if it has one. */
  boolean getsExpiredFallback() {
    return this != BINNED && this != PATH_NOT_TAKEN && this != REFUSED;
  }

  /** Returns whether the link has ended, so that its expired URL or the status 410 applies. */
  boolean isGone() {
    return this == EXPIRED || this == USED_UP;
  }

  /** Returns whether the link was meant to stop working, wherever else it may still exist. */
  public boolean endsLink(Link link) {
    return switch (this) {
      case DISABLED, EXPIRED, USED_UP, REFUSED -> true;
      case BINNED -> !link.settings().isUndone();
      case NOT_YET_VALID, MOVED, PATH_NOT_TAKEN -> false;
    };
  }
}

package gotourl.access;

import java.util.Locale;

/** A failed single sign-on. The message is for the log, and contains no code or token. */
public final class SignOnException extends Exception {

  /** What the user is told. The dashboard has a text for each {@link #label}. */
  public enum Reason {
    /** The browser has not started this sign-in, or has taken too long. */
    EXPIRED,
    /** The provider has refused the sign-in, or the user has canceled it there. */
    DENIED,
    UNAVAILABLE,
    /** A response of the provider is invalid, which usually means that a setting is wrong. */
    INVALID,
    NOT_ALLOWED,
    EMAIL_TAKEN,
    IDENTITY_TAKEN,
    DISABLED,
    /** This server is overloaded, or cannot save the user. */
    BUSY;

    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private final Reason reason;

  public SignOnException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}

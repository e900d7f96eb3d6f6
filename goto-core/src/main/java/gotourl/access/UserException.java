package gotourl.access;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A request about a user that cannot be carried out. */
public final class UserException extends Exception {

  public enum Reason {
    NO_SUCH_USER,
    NO_SUCH_KEY,
    EMAIL_TAKEN,
    IDENTITY_TAKEN,
    DISABLED,
    /** The email address or the password is wrong, or the user is disabled. */
    WRONG_PASSWORD,
    /** The new password is easy to guess. */
    WEAK_PASSWORD,
    /** A link would give a password to a user who signs in only through a provider or proxy. */
    SINGLE_SIGN_ON_ONLY,
    /** The user needs an email address to sign in with a password. */
    NO_EMAIL,
    /** The role and groups of a proxy user cannot be edited. */
    MANAGED_BY_PROXY,
    /** The user would be an admin who is limited to domains. */
    LIMITED_ADMIN,
    /** The server would have no admin left who can sign in. */
    LAST_ADMIN,
    INVALID_INVITATION,
    /** The caller has lost access since the request began. */
    ACCESS_LOST,
    TOO_MANY_USERS,
    TOO_MANY_KEYS,
    NO_SUCH_PASSKEY,
    PASSKEY_EXISTS,
    TOO_MANY_PASSKEYS,
    /** The challenge for a new passkey is unknown, used, expired or for another user. */
    INVALID_CHALLENGE,
    /** A sign-in with a passkey has failed, for a reason that the client must not learn. */
    WRONG_PASSKEY,
    /** The server allows only single sign-on. */
    PASSWORDS_OFF,
    /** The password or link is valid, but the user also has a second factor. */
    CODE_REQUIRED,
    /** The code of the second factor is wrong or has been used. */
    WRONG_CODE,
    /** See {@link #pause}. */
    TOO_MANY_CODES,
    /** A second factor is required, and the user's only one is a passkey. */
    PASSKEY_REQUIRED,
    /** The token of a two-factor setup is forged, used or expired. */
    INVALID_SETUP,
    NO_SECOND_FACTOR,
    /** A second factor is required, and the user would have none left. */
    LAST_FACTOR,
    /** Too many passwords are being hashed, or the user is being changed by other requests. */
    BUSY,
    /** See {@link #unsaved}. */
    UNSAVED
  }

  private final Reason reason;
  private final transient CredentialStore.@Nullable Unsaved unsaved;
  private final Duration pause;

  UserException(Reason reason) {
    this(reason, null, Duration.ZERO);
  }

  private UserException(Reason reason, CredentialStore.@Nullable Unsaved unsaved, Duration pause) {
    super(reason.name(), null, false, false);
    this.reason = reason;
    this.unsaved = unsaved;
    this.pause = pause;
  }

  static UserException tooManyCodes(Duration pause) {
    return new UserException(Reason.TOO_MANY_CODES, null, pause);
  }

  static UserException of(UserStore.Failure failure) {
    return switch (failure) {
      case CredentialStore.Unsaved unsaved ->
          new UserException(Reason.UNSAVED, unsaved, Duration.ZERO);
      case UserStore.Refused.OUTDATED -> new UserException(Reason.BUSY);
      case UserStore.Refused.EMAIL_TAKEN -> new UserException(Reason.EMAIL_TAKEN);
      case UserStore.Refused.IDENTITY_TAKEN -> new UserException(Reason.IDENTITY_TAKEN);
      case UserStore.Refused.LAST_ADMIN -> new UserException(Reason.LAST_ADMIN);
      case UserStore.Refused.FULL -> new UserException(Reason.TOO_MANY_USERS);
      case UserStore.Refused.MISSING -> new UserException(Reason.NO_SUCH_USER);
    };
  }

  public Reason reason() {
    return reason;
  }

  /** Returns the time until the next attempt, if the reason is {@link Reason#TOO_MANY_CODES}. */
  public Duration pause() {
    return pause;
  }

  /** Returns the store's failure, if the reason is {@link Reason#UNSAVED}. */
  public CredentialStore.Unsaved unsaved() {
    return Objects.requireNonNull(unsaved);
  }
}

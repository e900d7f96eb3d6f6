package gotourl.access;

import gotourl.access.UserException.Reason;

/**
 * What a password is good for on this server. A policy changes no stored data, so turning it off
 * restores what it has suspended.
 */
public enum PasswordPolicy {
  /** Users decide whether to add a second factor. */
  ALLOWED,
  /** A user with a password also needs an authenticator app or a passkey. */
  TWO_FACTOR,
  /** Passwords and passkeys are refused. */
  SSO_ONLY;

  public void requirePasswords() throws UserException {
    if (this == SSO_ONLY) {
      throw new UserException(Reason.PASSWORDS_OFF);
    }
  }

  /** Returns whether a user must set up a second factor before their password signs them in. */
  public boolean requiresSetup(User user) {
    return this == TWO_FACTOR
        && user.hasPassword()
        && user.secondFactor().isEmpty()
        && user.passkeys().isEmpty();
  }

  /** Refuses the password or reset link of a user whose only required factor is a passkey. */
  public void requireNoPasskeyBypass(User user) throws UserException {
    if (this == TWO_FACTOR && user.secondFactor().isEmpty() && !user.passkeys().isEmpty()) {
      throw new UserException(Reason.PASSKEY_REQUIRED);
    }
  }

  /** Refuses a change by which a user removes their own last required factor. */
  void requireFactorLeft(User.Builder next) throws UserException {
    if (requiresSetup(next.build())) {
      throw new UserException(Reason.LAST_FACTOR);
    }
  }

  /** A user with an external identity has a way in that needs no second factor here. */
  boolean acceptsKeysOf(User user) {
    return user.identity().isPresent() || !requiresSetup(user);
  }

  /** A session that the provider did not start began with a password or a passkey. */
  boolean accepts(User user, User.RememberedSession session) {
    return this != SSO_ONLY || !user.hasPassword() || ProviderSession.isMarked(session.system());
  }

  /** Without an external identity, a user's sessions began with a password or a passkey. */
  boolean acceptsSessionsOf(User user) {
    return this == SSO_ONLY ? user.identity().isPresent() : acceptsKeysOf(user);
  }
}

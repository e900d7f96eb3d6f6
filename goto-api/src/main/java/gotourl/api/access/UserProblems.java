package gotourl.api.access;

import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.FieldError;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.json.InvalidValueException;

/** Turns the failures of {@link UserService} into responses. */
final class UserProblems {

  private UserProblems() {}

  /** A request to the user service, which may also fail for a reason of its own. */
  interface Action<T> {
    T run() throws UserException, ApiException;
  }

  static <T> T attempt(Action<T> action) throws ApiException {
    try {
      return action.run();
    } catch (UserException e) {
      throw new ApiException(response(e));
    }
  }

  static ApiResponse response(UserException failure) {
    return switch (failure.reason()) {
      case NO_SUCH_USER -> Problem.of(Problem.NOT_FOUND, "There is no user with this number.");
      case NO_SUCH_KEY -> Problem.of(Problem.NOT_FOUND, "The user has no API key with this ID.");
      case EMAIL_TAKEN -> Problem.of(Problem.EMAIL_TAKEN, "Another user has this email address.");
      case IDENTITY_TAKEN ->
          Problem.of(Problem.REFUSED, "This single sign-on identity belongs to another user.");
      case DISABLED ->
          Problem.of(Problem.USER_DISABLED, "The user is disabled. Enable the user first.");
      case WRONG_PASSWORD ->
          Problem.of(Problem.UNAUTHENTICATED, "The email address or the password is wrong.");
      case WEAK_PASSWORD -> weakPassword("password");
      case SINGLE_SIGN_ON_ONLY ->
          Problem.of(
              Problem.REFUSED,
              "The user signs in through single sign-on and has no password. To let an admin in while the provider is down, use \"goto users recover\", or \"goto signin\" if passwords are turned off.");
      case NO_EMAIL ->
          Problem.of(
              Problem.REFUSED,
              "The user has no email address to sign in with. Set one with \"goto users edit USER -email EMAIL\".");
      case MANAGED_BY_PROXY ->
          Problem.of(
              Problem.REFUSED,
              "A proxy user's role comes from the -user-scopes file, and their groups come from the proxy. Change them there.");
      case LIMITED_ADMIN ->
          FieldError.of(
                  UserJson.DOMAINS.name(),
                  InvalidValueException.value(
                      "cannot be set for an admin, who could lift the limit; remove the domains or choose another role",
                      "limited-admin",
                      ""))
              .response();
      case LAST_ADMIN ->
          Problem.of(
              Problem.LAST_ADMIN,
              "This user is the only admin who can sign in. Make another user an admin first. An invited admin counts once they have signed in.");
      case ACCESS_LOST ->
          Problem.of(
              Problem.UNAUTHENTICATED, "Your access has just been revoked. Nothing was changed.");
      case INVALID_INVITATION ->
          Problem.of(
              Problem.UNAUTHENTICATED,
              "This link has expired or has already been used. Ask an administrator for a new one.");
      case TOO_MANY_USERS ->
          Problem.of(
              Problem.TOO_MANY_USERS,
              "There is no room for more users, sessions or personal API keys. An administrator must delete unused users.");
      case TOO_MANY_KEYS ->
          Problem.of(
              Problem.TOO_MANY_SECRETS,
              "A user can have at most " + User.MAX_KEYS + " API keys. Revoke a key first.");
      case NO_SUCH_PASSKEY ->
          Problem.of(Problem.NOT_FOUND, "The user has no passkey with this ID.");
      case PASSKEY_EXISTS -> FieldError.value("credential", "has already been added").response();
      case TOO_MANY_PASSKEYS ->
          Problem.of(
              Problem.TOO_MANY_PASSKEYS,
              "A user can have at most "
                  + User.MAX_PASSKEYS
                  + " passkeys, or fewer if they are unusually large. Remove a passkey first.");
      case INVALID_CHALLENGE ->
          FieldError.value("credential", "has a challenge that has expired or was already used")
              .response();
      case WRONG_PASSKEY ->
          Problem.of(
              Problem.UNAUTHENTICATED,
              "The passkey was not accepted. Try again, or sign in with your password.");
      case PASSWORDS_OFF ->
          Problem.of(
              Problem.SSO_ONLY,
              "Passwords and passkeys are turned off on this server. Use single sign-on.");
      case CODE_REQUIRED ->
          Problem.of(
              Problem.CODE_REQUIRED,
              "Send the request again with a code from your authenticator app, or with a recovery code.");
      case WRONG_CODE ->
          Problem.of(Problem.WRONG_CODE, "The code is wrong or has already been used.");
      case TOO_MANY_CODES ->
          Problem.later(
              Problem.TOO_MANY_ATTEMPTS,
              "Too many wrong codes were entered. Try again later.",
              failure.pause().toSeconds() + 1);
      case PASSKEY_REQUIRED ->
          Problem.of(
              Problem.PASSKEY_REQUIRED,
              "This server requires a second factor, so sign in with your passkey. If you have lost it, ask an administrator to remove it.");
      case INVALID_SETUP ->
          FieldError.value("setupToken", "has expired or was already used; start the setup again")
              .response();
      case NO_SECOND_FACTOR ->
          Problem.of(Problem.NOT_FOUND, "The user has not set up two-factor authentication.");
      case LAST_FACTOR ->
          Problem.of(
              Problem.LAST_FACTOR,
              "This server requires an authenticator app or a passkey. Add another one first.");
      case BUSY ->
          Problem.later(
              Problem.BUSY, "Too many requests are in progress. Try again in a moment.", 1);
      case UNSAVED -> StoreFailures.of(failure.unsaved(), "Check the user before you try again.");
    };
  }

  /** Avoids status 401, which would tell the dashboard that the session has ended. */
  static ApiResponse confirmationResponse(UserException failure) {
    String code = AccountJson.CODE.name();
    return switch (failure.reason()) {
      case WRONG_PASSWORD ->
          FieldError.value(AccountJson.CURRENT_PASSWORD.name(), "is wrong").response();
      case WEAK_PASSWORD -> weakPassword(AccountJson.NEW_PASSWORD.name());
      case CODE_REQUIRED ->
          FieldError.value(code, "is required, because you use two-factor authentication")
              .response();
      case WRONG_CODE -> FieldError.value(code, "is wrong or has already been used").response();
      default -> response(failure);
    };
  }

  private static ApiResponse weakPassword(String field) {
    return FieldError.value(
            field,
            "is too easy to guess; avoid common passwords, sequences, your name and your email address")
        .response();
  }
}

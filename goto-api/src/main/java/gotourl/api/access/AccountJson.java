package gotourl.api.access;

import static gotourl.json.JsonObject.Order.AS_DECLARED;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.URL;

import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.UserPasswords;
import gotourl.access.UserProfile;
import gotourl.api.message.ApiTypes;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.json.RequestValues;
import java.time.Instant;
import java.util.Set;

/** The JSON forms of the requests with which users sign in and manage their own account. */
final class AccountJson {

  /** The name of a user, a personal API key or a passkey. */
  static final JsonField<String> NAME =
      JsonField.of(
          "name",
          JsonType.text(1, NewCredential.MAX_NAME_LENGTH)
              .parsedBy(json -> TEXT.parse(json).strip())
              .check(
                  UserProfile::isName,
                  "must be 1 to "
                      + NewCredential.MAX_NAME_LENGTH
                      + " characters long, without control characters"));

  static final JsonField<String> CURRENT_PASSWORD =
      JsonField.of("currentPassword", TEXT).required();
  static final JsonField<String> CODE =
      JsonField.of(
              "code",
              TEXT,
              "A code from the authenticator app, or a recovery code. A user who has two-factor authentication must send one with their password.")
          .ignoringNull();
  static final JsonField<String> NEW_PASSWORD =
      JsonField.of(
          "newPassword",
          JsonType.TEXT
              .withLength(UserPasswords.MIN_LENGTH, UserPasswords.MAX_LENGTH)
              .check(
                  UserPasswords::isAcceptable,
                  "must be %d to %d characters long"
                      .formatted(UserPasswords.MIN_LENGTH, UserPasswords.MAX_LENGTH)));

  static final JsonObject<RequestValues> PASSWORD_CHANGE =
      JsonObject.request(AS_DECLARED, CURRENT_PASSWORD, NEW_PASSWORD.required(), CODE)
          .named("PasswordChange");
  static final JsonObject<RequestValues> CONFIRMATION =
      JsonObject.request(AS_DECLARED, CURRENT_PASSWORD, CODE).named("PasswordConfirmation");

  static final JsonField<String> EMAIL =
      JsonField.of("email", TEXT, "The email address of a user.");
  static final JsonField<String> INVITATION =
      JsonField.of(
          "invitation", TEXT, "The one-time token that follows invitation= in an invitation link.");
  static final JsonField<String> PASSWORD =
      JsonField.of(
          "password", TEXT, "The user's password. With an invitation, it is the new password.");
  static final JsonField<Boolean> REMEMBER =
      JsonField.of(
              "remember", FLAG, "Whether a user stays signed in for 30 days, even across restarts.")
          .ignoringNull();

  static final JsonObject<RequestValues> PASSWORD_SIGN_IN =
      JsonObject.request(AS_DECLARED, EMAIL.required(), PASSWORD.required(), CODE, REMEMBER);
  static final JsonObject<RequestValues> INVITATION_SIGN_IN =
      JsonObject.request(
          AS_DECLARED,
          INVITATION.required(),
          JsonField.of(PASSWORD.name(), NEW_PASSWORD.type()).required(),
          CODE,
          REMEMBER);

  static final JsonObject<RequestValues> INVITATION_CHECK =
      JsonObject.request(AS_DECLARED, INVITATION.required()).named("InvitationCheck");

  static final JsonObject<Boolean> INVITATION_STATE =
      JsonObject.of("valid", FLAG.describe("False if the link has expired or has been used."))
          .named("InvitationState");

  static final JsonField<Set<Scope>> SCOPES =
      JsonField.of(
          "scopes",
          ApiTypes.SCOPES.check(scopes -> !scopes.isEmpty(), "must include at least one scope"),
          "The permissions of the key, which never exceed the user's current role.");
  static final JsonField<Instant> EXPIRES_AT =
      JsonField.of(
              "expiresAt", ApiTypes.TIMESTAMP.orNull(), "When the key expires. Null means never.")
          .ignoringNull();

  /** The request of a user who has a password. */
  static final JsonObject<RequestValues> CONFIRMED_NEW_KEY = newKey(CURRENT_PASSWORD);

  static final JsonObject<RequestValues> NEW_KEY =
      newKey(
              JsonField.of(CURRENT_PASSWORD.name(), TEXT, "Required if the user has a password.")
                  .ignoringNull())
          .named("NewPersonalKey");

  static final JsonObject<RequestValues> IDENTITY_REQUEST =
      JsonObject.request(
              AS_DECLARED,
              JsonField.of(CURRENT_PASSWORD.name(), TEXT, "The user's current password.")
                  .required(),
              CODE)
          .named("IdentityRequest");
  static final JsonObject<String> IDENTITY_REDIRECT =
      JsonObject.of(
              "url", URL.describe("The provider's sign-in page, which the same browser must open."))
          .named("IdentityRedirect");

  private AccountJson() {}

  private static JsonObject<RequestValues> newKey(JsonField<String> password) {
    return JsonObject.request(
        AS_DECLARED, NAME.required(), SCOPES.required(), EXPIRES_AT, password, CODE);
  }
}

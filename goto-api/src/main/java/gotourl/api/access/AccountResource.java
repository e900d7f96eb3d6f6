package gotourl.api.access;

import static gotourl.api.access.AccountJson.CURRENT_PASSWORD;
import static gotourl.api.access.AccountJson.EMAIL;
import static gotourl.api.access.AccountJson.EXPIRES_AT;
import static gotourl.api.access.AccountJson.INVITATION;
import static gotourl.api.access.AccountJson.NEW_PASSWORD;
import static gotourl.api.access.AccountJson.PASSWORD;
import static gotourl.api.access.AccountJson.SCOPES;
import static gotourl.api.access.UserProblems.attempt;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.PasswordPolicy;
import gotourl.access.Role;
import gotourl.access.Scope;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.access.UserProfile;
import gotourl.access.UserService;
import gotourl.access.UserSessions;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.JsonBody;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.Problem;
import gotourl.audit.AuditAction;
import gotourl.json.InvalidValueException;
import gotourl.json.RequestValues;
import gotourl.visitor.UserAgent;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Signs users in, and serves {@code account}: their own password and API keys. */
record AccountResource(UserService users, UserSessions sessions, CodeCheck codes) {

  /** See {@link UserService#onlyWhile}. */
  AccountResource onlyWhile(BooleanSupplier isAuthorized) {
    return new AccountResource(users.onlyWhile(isAuthorized), sessions, codes);
  }

  /** Returns whether a sign-in request has a user's fields rather than an API key or token. */
  static boolean isUserSignIn(Map<String, @Nullable Object> body) {
    return body.containsKey(EMAIL.name())
        || body.containsKey(INVITATION.name())
        || body.containsKey(PASSWORD.name());
  }

  /** Signs a user in with their password, or with an invitation and the password to set. */
  UserSessions.Started signIn(ApiRequest call, Map<String, @Nullable Object> json)
      throws ApiException {
    boolean isInvited = json.containsKey(INVITATION.name());
    RequestValues body =
        JsonBody.values(
            json, isInvited ? AccountJson.INVITATION_SIGN_IN : AccountJson.PASSWORD_SIGN_IN);
    String identity = body.get(isInvited ? INVITATION : EMAIL);
    String password = body.get(PASSWORD);
    boolean remember = body.find(AccountJson.REMEMBER).orElse(false);
    return attempt(() -> {
      User user =
          isInvited ? users.checkInvitation(identity, password) : verify(call, identity, password);
      users.policy().requireNoPasskeyBypass(user);
      codes.require(call, user, body);
      if (isInvited) {
        user = users.accept(identity, password);
      }
      if (users.policy().requiresSetup(user)) {
        if (isInvited) {
          codes.record(call, AuditAction.USER_PASSWORD_CHANGED, user); // No sign-in records it.
        }
        throw new ApiException(
            Problem.TWO_FACTOR_SETUP_REQUIRED,
            "This server requires two-factor authentication. Set it up to sign in.");
      }
      return sessions.signIn(user, browser(call), remember);
    });
  }

  ApiResponse checkInvitation(ApiRequest call) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, AccountJson.INVITATION_CHECK);
    boolean isValid = users.invitedBy(body.get(INVITATION)).isPresent();
    return ApiResponse.json(200, AccountJson.INVITATION_STATE, isValid);
  }

  /** Checks the password of a user who does not exist yet. */
  static ApiResponse checkPassword(ApiRequest call) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, UserJson.PASSWORD_CHECK);
    var user =
        new UserProfile(body.get(UserJson.NAME), body.get(UserJson.EMAIL), Role.VIEWER, false);
    try {
      UserService.requireStrong(user, body.get(NEW_PASSWORD));
      return ApiResponse.empty(204).uncached();
    } catch (UserException e) {
      return UserProblems.confirmationResponse(e);
    }
  }

  /** Verifies the password of a user who is not signed in, but not their second factor. */
  User verify(ApiRequest call, String email, String password) throws UserException, ApiException {
    return limited(call, accountOf(email), () -> users.verify(email, password));
  }

  /** Returns the ID for rate limits. Unknown addresses have one too, so a limit reveals nothing. */
  private static long accountOf(String email) {
    return ByteBuffer.wrap(SecretHash.ofText(UserProfile.normalize(email)).bytes()).getLong();
  }

  /** Verifies the password of the signed-in user, and their code if they have a second factor. */
  User confirm(ApiRequest call, Credential caller, RequestValues body) throws ApiException {
    String password = body.get(CURRENT_PASSWORD);
    try {
      // Attempts count by number here, so that failed sign-ins by others cannot get in the way.
      User user = limited(call, caller.number(), () -> users.verify(caller.number(), password));
      Optional<String> newPassword = body.find(NEW_PASSWORD);
      if (newPassword.isPresent()) {
        UserService.requireStrong(
            user.profile(), newPassword.get()); // Fail before the code is used up.
      }
      codes.require(call, user, body);
      return user;
    } catch (UserException e) {
      throw new ApiException(UserProblems.confirmationResponse(e));
    }
  }

  /** Runs a password check within the limits on wrong passwords. */
  private static User limited(ApiRequest call, long account, UserProblems.Action<User> check)
      throws UserException, ApiException {
    PasswordAttempts attempts = call.passwordAttempts();
    attempts.spendOrRefuse(account);
    boolean isWrong = false;
    try {
      return check.run();
    } catch (UserException e) {
      isWrong = e.reason() == UserException.Reason.WRONG_PASSWORD;
      throw e;
    } finally {
      if (!isWrong) {
        attempts.refund(account);
      }
    }
  }

  private static UserAgent browser(ApiRequest call) {
    return UserAgent.of(call.header("User-Agent"));
  }

  /**
   * Requires a user who has signed in as a person. Otherwise a leaked API key could create others
   * that outlive it or have more scopes.
   */
  static void requireSignedInUser(Credential caller) throws ApiException {
    if (!caller.isSignedInUser()) {
      throw new ApiException(
          Problem.FORBIDDEN,
          "Sign in to the dashboard as a user, not with an API key, to manage your account.");
    }
  }

  ApiResponse show(Credential caller) throws ApiException {
    return UserJson.response(attempt(() -> users.get(caller.number())));
  }

  /** Changes the password, which ends all sessions, and starts a new one for this browser. */
  ApiResponse changePassword(ApiRequest call, Credential caller) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, AccountJson.PASSWORD_CHANGE);
    try {
      if (!users.get(caller.number()).hasPassword()) {
        throw new ApiException(
            Problem.REFUSED, "You sign in through single sign-on, so you have no password here.");
      }
      User user = confirm(call, caller, body);
      User changed = users.changePassword(user, body.get(NEW_PASSWORD));
      String token =
          sessions
              .signIn(changed, browser(call), UserSessions.isRemembered(call.session()))
              .token();
      ApiResponse.Field cookie = call.sessionCookie(token).orElseThrow();
      return ApiResponse.empty(204).uncached().with(cookie.name(), cookie.value());
    } catch (UserException e) {
      return UserProblems.confirmationResponse(e);
    }
  }

  /** Asks for the password, so that a stolen session cannot be turned into a permanent key. */
  ApiResponse createKey(ApiRequest call, Credential caller) throws ApiException {
    User user = attempt(() -> users.get(caller.number()));
    boolean usesPassword = user.hasPassword() && users.policy() != PasswordPolicy.SSO_ONLY;
    RequestValues body =
        ContentTypes.read(
            call,
            ContentTypes.JSON,
            usesPassword ? AccountJson.CONFIRMED_NEW_KEY : AccountJson.NEW_KEY,
            new RequestValues()
                .checking(SCOPES, scopes -> requireHeld(scopes, caller))
                .checking(EXPIRES_AT, this::requireFuture));
    NewCredential request =
        new NewCredential(
            body.get(AccountJson.NAME),
            body.get(SCOPES),
            CredentialLimits.NONE,
            body.find(EXPIRES_AT).orElse(null));
    return attempt(() -> {
      if (body.find(CURRENT_PASSWORD).isPresent()) {
        var _ = confirm(call, caller, body);
      }
      UserService.CreatedKey created = users.createKey(caller.number(), request);
      return ApiResponse.json(
          201,
          UserJson.KEY,
          new UserJson.KeyView(created.key(), user.profile().role(), created.secret().reveal()));
    });
  }

  private static Set<Scope> requireHeld(Set<Scope> scopes, Credential caller)
      throws InvalidValueException {
    if (!scopes.stream().allMatch(caller::allows)) {
      throw InvalidValueException.value("must not include scopes that your role lacks");
    }
    return scopes;
  }

  private Instant requireFuture(Instant time) throws InvalidValueException {
    if (!time.isAfter(users.now())) {
      throw InvalidValueException.value("must be in the future");
    }
    return time;
  }

  ApiResponse revokeKey(Credential caller, String id) throws ApiException {
    return attempt(() -> {
      users.revokeKey(caller.number(), id);
      return ApiResponse.empty(204).uncached();
    });
  }
}

package gotourl.http.api.user;

import static gotourl.http.api.user.UserProblems.attempt;

import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.NewCredential;
import gotourl.access.Scope;
import gotourl.access.Secret.SecretHash;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.access.UserProfile;
import gotourl.access.UserService;
import gotourl.access.UserSessions;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.PasswordAttempts;
import gotourl.http.api.message.Problem;
import gotourl.visitor.UserAgent;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Signs users in, and serves {@code account}: their own password and API keys. */
public record AccountResource(UserService users, UserSessions sessions) {

  private static final String EMAIL = "email";
  private static final String INVITATION = "invitation";
  private static final String PASSWORD = "password";
  private static final String CURRENT_PASSWORD = "currentPassword";
  private static final String NEW_PASSWORD = "newPassword";

  /** See {@link UserService#onlyWhile}. */
  public AccountResource onlyWhile(BooleanSupplier isAuthorized) {
    return new AccountResource(users.onlyWhile(isAuthorized), sessions);
  }

  /** Returns whether a sign-in request has a user's fields rather than an API key or token. */
  public static boolean isUserSignIn(Map<String, @Nullable Object> body) {
    return body.containsKey(EMAIL) || body.containsKey(INVITATION) || body.containsKey(PASSWORD);
  }

  /** Signs a user in with their password, or with an invitation and the password to set. */
  public UserSessions.Started signIn(ApiRequest call, Map<String, @Nullable Object> json)
      throws ApiException {
    BodyReader body = new BodyReader(json, new FieldErrors());
    boolean isInvited = json.containsKey(INVITATION);
    Optional<String> identity = body.required(isInvited ? INVITATION : EMAIL, ApiTypes::text);
    Optional<String> password =
        body.required(PASSWORD, isInvited ? BodyReader::newPassword : ApiTypes::text);
    boolean remember = body.optional("remember", each -> ApiTypes.flag(each, false)).orElse(false);
    body.finish();
    return attempt(() -> {
      User user =
          isInvited
              ? users.accept(identity.orElseThrow(), password.orElseThrow())
              : limited(
                  call,
                  accountOf(identity.orElseThrow()),
                  () -> users.verify(identity.orElseThrow(), password.orElseThrow()));
      return sessions.signIn(user, browser(call), remember);
    });
  }

  /** Returns the ID for rate limits. Unknown addresses have one too, so a limit reveals nothing. */
  private static long accountOf(String email) {
    return ByteBuffer.wrap(SecretHash.ofText(UserProfile.normalize(email)).bytes()).getLong();
  }

  /** Verifies the password of the signed-in user. */
  User confirm(ApiRequest call, Credential caller, String password)
      throws UserException, ApiException {
    try {
      // Attempts count by number here, so that failed sign-ins by others cannot get in the way.
      return limited(call, caller.number(), () -> users.verify(caller.number(), password));
    } catch (UserException e) {
      if (e.reason() == UserException.Reason.WRONG_PASSWORD) {
        throw wrongCurrentPassword();
      }
      throw e;
    }
  }

  /** Avoids status 401, which would tell the dashboard that the session has ended. */
  private static ApiException wrongCurrentPassword() {
    return new ApiException(FieldError.value(CURRENT_PASSWORD, "is wrong").response());
  }

  /** Runs a password check within the limits on wrong passwords. */
  private static User limited(ApiRequest call, long account, UserProblems.Action<User> check)
      throws UserException, ApiException {
    PasswordAttempts attempts = call.passwordAttempts();
    Duration wait = attempts.spend(account);
    if (wait.isPositive()) {
      throw new ApiException(
          Problem.later(
              Problem.TOO_MANY_ATTEMPTS,
              "Too many wrong passwords were entered. Try again in a few minutes.",
              wait.toSeconds() + 1));
    }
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
  public static void requireSignedInUser(Credential caller) throws ApiException {
    if (!caller.isSignedInUser()) {
      throw new ApiException(
          Problem.FORBIDDEN,
          "Sign in to the dashboard as a user, not with an API key, to manage your account.");
    }
  }

  public ApiResponse show(Credential caller) throws ApiException {
    return UserJson.response(200, UserJson.of(attempt(() -> users.get(caller.number()))));
  }

  /** Changes the password, which ends all sessions, and starts a new one for this browser. */
  public ApiResponse changePassword(ApiRequest call, Credential caller) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> current = body.required(CURRENT_PASSWORD, ApiTypes::text);
    Optional<String> password = body.required(NEW_PASSWORD, BodyReader::newPassword);
    body.finish();
    try {
      if (!users.get(caller.number()).hasPassword()) {
        throw new ApiException(
            Problem.REFUSED, "You sign in through single sign-on, so you have no password here.");
      }
      User user = confirm(call, caller, current.orElseThrow());
      User changed = users.changePassword(user, password.orElseThrow());
      String token =
          sessions
              .signIn(changed, browser(call), UserSessions.isRemembered(call.session()))
              .token();
      ApiResponse.Field cookie = call.sessionCookie(token).orElseThrow();
      return ApiResponse.empty(204).uncached().with(cookie.name(), cookie.value());
    } catch (UserException e) {
      return switch (e.reason()) {
        case WRONG_PASSWORD -> wrongCurrentPassword().response();
        case WEAK_PASSWORD -> UserProblems.weakPassword(NEW_PASSWORD);
        default -> UserProblems.response(e);
      };
    }
  }

  /** Asks for the password, so that a stolen session cannot be turned into a permanent key. */
  public ApiResponse createKey(ApiRequest call, Credential caller) throws ApiException {
    User user = attempt(() -> users.get(caller.number()));
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> name = body.required("name", BodyReader::name);
    Optional<Set<Scope>> scopes = body.required("scopes", json -> scopes(json, caller));
    Instant expires = body.optional("expiresAt", this::expiry).flatMap(time -> time).orElse(null);
    Optional<String> password =
        user.hasPassword()
            ? body.required(CURRENT_PASSWORD, ApiTypes::text)
            : body.optional(CURRENT_PASSWORD, ApiTypes::text);
    body.finish();
    NewCredential request =
        new NewCredential(name.orElseThrow(), scopes.orElseThrow(), CredentialLimits.NONE, expires);
    return attempt(() -> {
      if (password.isPresent()) {
        var _ = confirm(call, caller, password.get());
      }
      UserService.CreatedKey created = users.createKey(caller.number(), request);
      Map<String, @Nullable Object> json = UserJson.of(created.key(), user.profile().role());
      json.put("secret", created.secret().reveal());
      return UserJson.response(201, json);
    });
  }

  private static Set<Scope> scopes(@Nullable Object json, Credential caller)
      throws InvalidValueException {
    Set<Scope> scopes = ApiTypes.scopes(json);
    if (scopes.isEmpty()) {
      throw InvalidValueException.value("must include at least one scope");
    }
    if (!scopes.stream().allMatch(caller::allows)) {
      throw InvalidValueException.value("must not include scopes that your role lacks");
    }
    return scopes;
  }

  private Optional<Instant> expiry(@Nullable Object json) throws InvalidValueException {
    Optional<Instant> time = ApiTypes.timeOrNothing(json);
    if (time.isPresent() && !time.get().isAfter(users.now())) {
      throw InvalidValueException.value("must be in the future");
    }
    return time;
  }

  public ApiResponse revokeKey(Credential caller, String id) throws ApiException {
    return attempt(() -> {
      users.revokeKey(caller.number(), id);
      return ApiResponse.empty(204).uncached();
    });
  }
}

package gotourl.http.api.user;

import static gotourl.http.api.user.UserProblems.attempt;

import gotourl.access.Credential;
import gotourl.access.Passkey;
import gotourl.access.PasskeyService;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.access.UserSessions;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.EntityTags;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.PasswordAttempts;
import gotourl.http.api.message.Problem;
import gotourl.link.url.BaseUrl;
import gotourl.visitor.UserAgent;
import gotourl.webauthn.AuthenticatorResponse.Assertion;
import gotourl.webauthn.AuthenticatorResponse.Attestation;
import gotourl.webauthn.RelyingParty;
import gotourl.webauthn.WebAuthnException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signs users in with passkeys, and lets them add, rename and remove their passkeys. */
public record PasskeysResource(PasskeyService passkeys, AccountResource account, BaseUrl base) {

  private static final String PASSKEY = "passkey";
  private static final String CURRENT_PASSWORD = "currentPassword";
  private static final String CREDENTIAL = "credential";

  public static boolean isSignIn(Map<String, @Nullable Object> body) {
    return body.containsKey(PASSKEY);
  }

  private RelyingParty party() {
    return new RelyingParty(base.host(), base.origin());
  }

  public ApiResponse requestOptions(ApiRequest call) throws ApiException {
    if (call.sessionCookie("").isEmpty()) {
      throw new ApiException(
          Problem.FORBIDDEN, "A sign-in can only be started from a page on this server.");
    }
    return UserJson.response(200, PasskeyJson.requestOptions(party(), passkeys.beginSignIn()));
  }

  /** Signs a user in. Failures count only per client, so that nobody can lock a user out. */
  public UserSessions.Started signIn(ApiRequest call, Map<String, @Nullable Object> json)
      throws ApiException {
    BodyReader body = new BodyReader(json, new FieldErrors());
    Optional<Assertion> assertion = body.required(PASSKEY, PasskeyJson::assertion);
    boolean remember = body.optional("remember", each -> ApiTypes.flag(each, false)).orElse(false);
    body.finish();
    spend(call, PasswordAttempts.NO_ACCOUNT);
    return attempt(() -> {
      User user = passkeys.verify(party(), assertion.orElseThrow());
      call.passwordAttempts().refund(PasswordAttempts.NO_ACCOUNT);
      return account.sessions().signIn(user, UserAgent.of(call.header("User-Agent")), remember);
    });
  }

  private static void spend(ApiRequest call, long account) throws ApiException {
    Duration wait = call.passwordAttempts().spend(account);
    if (wait.isPositive()) {
      throw new ApiException(
          Problem.later(
              Problem.TOO_MANY_ATTEMPTS,
              "There were too many attempts. Try again in a minute.",
              wait.toSeconds() + 1));
    }
  }

  /** Requires the password, so that a stolen session cannot be turned into lasting access. */
  public ApiResponse creationOptions(ApiRequest call, Credential caller) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> password = body.required(CURRENT_PASSWORD, ApiTypes::text);
    body.finish();
    try {
      User known = account.users().get(caller.number());
      if (!known.hasPassword()) {
        return Problem.of(
            Problem.FORBIDDEN,
            "Your account uses single sign-on. Add a passkey at your identity provider instead.");
      }
      User user = account.confirm(call, caller, password.orElseThrow());
      // The challenge is stored, so even the right password counts. This keeps a user from
      // evicting sign-in links.
      spend(call, caller.number());
      String challenge = passkeys.beginRegistration(user);
      return UserJson.response(200, PasskeyJson.creationOptions(party(), user, challenge));
    } catch (UserException e) {
      return UserProblems.response(e);
    }
  }

  public ApiResponse add(ApiRequest call, Credential caller) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> name = body.required("name", BodyReader::name);
    Optional<Attestation> credential = body.required(CREDENTIAL, PasskeyJson::attestation);
    body.finish();
    try {
      User user = account.users().get(caller.number());
      Passkey added =
          passkeys.register(party(), user, name.orElseThrow(), credential.orElseThrow());
      return UserJson.response(201, PasskeyJson.of(added));
    } catch (WebAuthnException e) {
      return FieldError.value(CREDENTIAL, e.reason()).response();
    } catch (UserException e) {
      return UserProblems.response(e);
    }
  }

  public ApiResponse rename(ApiRequest call, Credential caller, String id) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.MERGE_PATCH);
    Optional<String> name = body.required("name", BodyReader::name);
    body.finish();
    Passkey renamed = attempt(() -> passkeys.rename(caller.number(), id, name.orElseThrow()));
    return UserJson.response(200, PasskeyJson.of(renamed));
  }

  /** Removes a passkey of the user whose number is in the path. No user has the number 0. */
  public ApiResponse remove(String number, String id) throws ApiException {
    return remove(EntityTags.version(number).orElse(0), id);
  }

  public ApiResponse remove(int number, String id) throws ApiException {
    return attempt(() -> {
      passkeys.remove(number, id);
      return ApiResponse.empty(204).uncached();
    });
  }
}

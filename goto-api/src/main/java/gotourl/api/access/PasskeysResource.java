package gotourl.api.access;

import static gotourl.api.access.UserProblems.attempt;

import gotourl.access.Credential;
import gotourl.access.Passkey;
import gotourl.access.PasskeyService;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.access.UserSessions;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.JsonBody;
import gotourl.api.message.PasswordAttempts;
import gotourl.api.message.PositiveInteger;
import gotourl.api.message.Problem;
import gotourl.json.RequestValues;
import gotourl.link.url.BaseUrl;
import gotourl.visitor.UserAgent;
import gotourl.webauthn.WebAuthnVerifier.RelyingParty;
import gotourl.webauthn.WebAuthnVerifier.WebAuthnException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Signs users in with passkeys, and lets them add, rename and remove their passkeys. */
record PasskeysResource(PasskeyService passkeys, AccountResource account, BaseUrl base) {

  static boolean isSignIn(Map<String, @Nullable Object> body) {
    return body.containsKey(PasskeyJson.ASSERTION.name());
  }

  private RelyingParty party() {
    return new RelyingParty(base.host(), base.origin());
  }

  ApiResponse requestOptions(ApiRequest call) throws ApiException {
    if (call.sessionCookie("").isEmpty()) {
      throw new ApiException(
          Problem.FORBIDDEN, "A sign-in can only be started from a page on this server.");
    }
    return ApiResponse.json(
        200, PasskeyJson.OPTIONS, PasskeyJson.requestOptions(party(), passkeys.beginSignIn()));
  }

  /** Signs a user in. Failures count only per client, so that nobody can lock a user out. */
  UserSessions.Started signIn(ApiRequest call, Map<String, @Nullable Object> json)
      throws ApiException {
    RequestValues body = JsonBody.values(json, PasskeyJson.SIGN_IN);
    boolean remember = body.find(AccountJson.REMEMBER).orElse(false);
    spend(call, PasswordAttempts.NO_ACCOUNT);
    return attempt(() -> {
      User user = passkeys.verify(party(), body.get(PasskeyJson.ASSERTION));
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
  ApiResponse creationOptions(ApiRequest call, Credential caller) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, AccountJson.CONFIRMATION);
    try {
      User known = account.users().get(caller.number());
      if (!known.hasPassword()) {
        return Problem.of(
            Problem.FORBIDDEN,
            "Your account uses single sign-on. Add a passkey at your identity provider instead.");
      }
      User user = account.confirm(call, caller, body);
      // The challenge is stored, so even the right password counts. This keeps a user from
      // evicting sign-in links.
      spend(call, caller.number());
      String challenge = passkeys.beginRegistration(user);
      return ApiResponse.json(
          200, PasskeyJson.OPTIONS, PasskeyJson.creationOptions(party(), user, challenge));
    } catch (UserException e) {
      return UserProblems.response(e);
    }
  }

  ApiResponse add(ApiRequest call, Credential caller) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, PasskeyJson.NEW_PASSKEY);
    try {
      User user = account.users().get(caller.number());
      Passkey added =
          passkeys.register(
              party(), user, body.get(AccountJson.NAME), body.get(PasskeyJson.CREDENTIAL));
      return ApiResponse.json(201, PasskeyJson.PASSKEY, added);
    } catch (WebAuthnException e) {
      return FieldError.value(PasskeyJson.CREDENTIAL.name(), e.reason()).response();
    } catch (UserException e) {
      return UserProblems.response(e);
    }
  }

  ApiResponse rename(ApiRequest call, Credential caller, String id) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.MERGE_PATCH, PasskeyJson.CHANGE);
    Passkey renamed =
        attempt(() -> passkeys.rename(caller.number(), id, body.get(AccountJson.NAME)));
    return ApiResponse.json(200, PasskeyJson.PASSKEY, renamed);
  }

  /** Removes a passkey of the user whose number is in the path. No user has the number 0. */
  ApiResponse remove(String number, String id) throws ApiException {
    return attempt(() -> {
      passkeys.remove(PositiveInteger.parse(number).orElse(0), id);
      return ApiResponse.empty(204).uncached();
    });
  }

  ApiResponse removeOwn(Credential caller, String id) throws ApiException {
    return attempt(() -> {
      passkeys.removeOwn(caller.number(), id);
      return ApiResponse.empty(204).uncached();
    });
  }
}

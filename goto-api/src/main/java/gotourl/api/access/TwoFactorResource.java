package gotourl.api.access;

import static gotourl.api.access.UserProblems.attempt;

import gotourl.access.Credential;
import gotourl.access.TwoFactorService;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.access.UserSessions;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.audit.AuditAction;
import gotourl.audit.AuditLog;
import gotourl.audit.AuditLog.SignInMethod;
import gotourl.json.RequestValues;
import gotourl.link.url.BaseUrl;
import gotourl.visitor.UserAgent;

/** Lets users turn two-factor authentication on and off, and replace their recovery codes. */
record TwoFactorResource(
    TwoFactorService twoFactor,
    AccountResource account,
    SessionResource session,
    AuditLog audit,
    BaseUrl base) {

  /** Begins the setup of a signed-in user, whose current app works until it is finished. */
  ApiResponse beginSetup(ApiRequest call, Credential caller) throws ApiException {
    return setup(confirm(call, caller));
  }

  /** Begins the setup of a user who gets no session until they have a second factor. */
  ApiResponse beginRequiredSetup(ApiRequest call) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, TwoFactorJson.SETUP_REQUEST);
    SessionResource.requireSameSite(call);
    String email = body.get(AccountJson.EMAIL);
    try {
      User user = account.verify(call, email, body.get(AccountJson.PASSWORD));
      return account.users().policy().requiresSetup(user)
          ? setup(user)
          : Problem.of(Problem.FORBIDDEN, "Sign in to set up two-factor authentication.");
    } catch (UserException e) {
      if (e.reason() == UserException.Reason.WRONG_PASSWORD) {
        audit.signInFailed(
            account.users().all().withEmail(email).map(CodeCheck::party).orElse(null),
            SignInMethod.PASSWORD,
            call.clientIp());
      }
      return UserProblems.response(e);
    }
  }

  private ApiResponse setup(User user) {
    return ApiResponse.json(
        200,
        TwoFactorJson.SETUP,
        new TwoFactorJson.SetupView(
            twoFactor.beginSetup(user), base.host(), user.profile().email()));
  }

  /** Finishes a setup, which ends all sessions, and starts a new one for this browser. */
  ApiResponse enable(ApiRequest call) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, TwoFactorJson.CONFIRMATION);
    SessionResource.requireSameSite(call);
    boolean remember =
        body.find(AccountJson.REMEMBER).orElse(UserSessions.isRemembered(call.session()));
    try {
      TwoFactorService.Enabled enabled =
          twoFactor.enable(body.get(TwoFactorJson.SETUP_TOKEN), body.get(AccountJson.CODE));
      User user = enabled.user();
      account.codes().record(call, AuditAction.USER_TWO_FACTOR_ENABLED, user);
      String token =
          account
              .sessions()
              .signIn(user, UserAgent.of(call.header("User-Agent")), remember)
              .token();
      session.endReplacedSession(call);
      audit.signedIn(CodeCheck.party(user), SignInMethod.PASSWORD, call.clientIp());
      ApiResponse.Field cookie = call.sessionCookie(token).orElseThrow();
      return ApiResponse.json(201, TwoFactorJson.RECOVERY_CODES, enabled.recoveryCodes())
          .with(cookie.name(), cookie.value());
    } catch (UserException e) {
      return UserProblems.confirmationResponse(e);
    }
  }

  ApiResponse replaceRecoveryCodes(ApiRequest call, Credential caller) throws ApiException {
    User user = confirm(call, caller);
    return ApiResponse.json(
        201, TwoFactorJson.RECOVERY_CODES, attempt(() -> twoFactor.replaceRecoveryCodes(user)));
  }

  ApiResponse disable(ApiRequest call, Credential caller) throws ApiException {
    User user = confirm(call, caller);
    return attempt(() -> {
      twoFactor.disable(user);
      return ApiResponse.empty(204).uncached();
    });
  }

  private User confirm(ApiRequest call, Credential caller) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, AccountJson.CONFIRMATION);
    if (!attempt(() -> account.users().get(caller.number())).hasPassword()) {
      throw new ApiException(
          Problem.FORBIDDEN,
          "Your account uses single sign-on. Manage two-factor authentication at your identity provider instead.");
    }
    return account.confirm(call, caller, body);
  }
}

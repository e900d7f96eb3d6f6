package gotourl.api.access;

import gotourl.access.Credential;
import gotourl.access.ExternalIdentity;
import gotourl.access.SignOnException;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.Problem;
import gotourl.json.RequestValues;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.oidc.SingleSignOn;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code account/identity}: connects the caller's account to the OpenID Connect provider.
 */
record IdentityResource(AccountResource account, @Nullable SingleSignOn signOn, BaseUrl base) {

  private static final String ACCOUNT_PAGE = "-/#/settings";
  private static final int RETRY_SECONDS = 5;

  /** Asks for the password, so that a stolen session cannot become a permanent way to sign in. */
  ApiResponse connect(ApiRequest call, Credential caller) throws ApiException {
    RequestValues body = ContentTypes.read(call, ContentTypes.JSON, AccountJson.IDENTITY_REQUEST);
    if (signOn == null) {
      return Problem.of(
          Problem.NO_PROVIDER, "Single sign-on is not configured. The server needs -oidc-issuer.");
    }
    try {
      User user = account.users().get(caller.number());
      if (user.identity().filter(ExternalIdentity::isProxy).isPresent()) {
        return Problem.of(Problem.FORBIDDEN, "Your account is already connected to the proxy.");
      }
      User verified = account.confirm(call, caller, body);
      SingleSignOn.Begun begun =
          signOn.beginConnecting(verified, base.path().resolve(ACCOUNT_PAGE));
      ApiResponse.Field cookie = call.flowCookie(begun.flow().cookie()).orElseThrow();
      return ApiResponse.json(200, AccountJson.IDENTITY_REDIRECT, begun.url())
          .with(cookie.name(), cookie.value());
    } catch (UserException e) {
      return UserProblems.response(e);
    } catch (SignOnException e) {
      return Problem.later(
          Problem.PROVIDER_UNAVAILABLE,
          "The identity provider is unavailable or misconfigured. The server's log has the details.",
          RETRY_SECONDS);
    }
  }
}

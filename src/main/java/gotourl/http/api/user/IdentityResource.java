package gotourl.http.api.user;

import gotourl.access.Credential;
import gotourl.access.ExternalIdentity;
import gotourl.access.SignOnException;
import gotourl.access.User;
import gotourl.access.UserException;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.Problem;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.oidc.SingleSignOn;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code account/identity}: connects the caller's account to the OpenID Connect provider.
 */
public record IdentityResource(
    AccountResource account, @Nullable SingleSignOn signOn, BaseUrl base) {

  public static final String REQUEST_SCHEMA =
      """
      {"type": "object", "additionalProperties": false, "required": ["currentPassword"], "properties": {
        "currentPassword": {"type": "string", "description": "The user's current password."}}}
      """;

  public static final String RESPONSE_SCHEMA =
      """
      {"type": "object", "required": ["url"], "properties": {
        "url": {"type": "string", "format": "uri", "description": "The provider's sign-in page, which the same browser must open."}}}
      """;

  private static final String PASSWORD = "currentPassword";
  private static final String ACCOUNT_PAGE = "-/#/settings";
  private static final int RETRY_SECONDS = 5;

  /** Asks for the password, so that a stolen session cannot become a permanent way to sign in. */
  public ApiResponse connect(ApiRequest call, Credential caller) throws ApiException {
    BodyReader body = BodyReader.of(call, ContentTypes.JSON);
    Optional<String> password = body.required(PASSWORD, ApiTypes::text);
    body.finish();
    if (signOn == null) {
      return Problem.of(
          Problem.NO_PROVIDER, "Single sign-on is not configured. The server needs -oidc-issuer.");
    }
    try {
      User user = account.users().get(caller.number());
      if (user.identity().filter(ExternalIdentity::isProxy).isPresent()) {
        return Problem.of(Problem.FORBIDDEN, "Your account is already connected to the proxy.");
      }
      User verified = account.confirm(call, caller, password.orElseThrow());
      SingleSignOn.Begun begun =
          signOn.beginConnecting(verified, base.path().resolve(ACCOUNT_PAGE));
      ApiResponse.Field cookie = call.flowCookie(begun.flow().cookie()).orElseThrow();
      return UserJson.response(200, Map.of("url", begun.url())).with(cookie.name(), cookie.value());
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

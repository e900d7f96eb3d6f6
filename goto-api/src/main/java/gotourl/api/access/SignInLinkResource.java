package gotourl.api.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.SignInTokens;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.link.url.BaseUrl;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Serves {@code sign-in-links}: creates one-time sign-in links. The request must carry an API key
 * with the admin scope. Web pages authenticate with a session instead, so they can never create or
 * display a sign-in link.
 */
final class SignInLinkResource {

  private final SignInTokens tokens;
  private final BaseUrl base;
  private final InstantSource clock;

  SignInLinkResource(SignInTokens tokens, BaseUrl base, InstantSource clock) {
    this.tokens = tokens;
    this.base = base;
    this.clock = clock;
  }

  /**
   * Returns the dashboard URL with the token in its fragment, which browsers never send to a
   * server.
   */
  static String url(BaseUrl base, String token) {
    return base.url() + "/-/#signin=" + token;
  }

  ApiResponse create(RoutedCall call) throws ApiException {
    String secret =
        Optional.of(Presented.keyIn(call.header("Authorization")))
            .filter(key -> !key.isEmpty())
            .filter(_ -> call.caller().proof() == Caller.Proof.SECRET)
            .orElseThrow(() ->
                new ApiException(
                    Problem.FORBIDDEN,
                    "Send an API key with the admin scope in the \"Authorization: "
                        + "Bearer\" header. A session cannot create sign-in links."));
    String token = tokens.issue(SecretHash.ofText(secret));
    Instant expires = clock.instant().plus(SignInTokens.LIFE);
    return ApiResponse.json(
        201, SessionJson.SIGN_IN_LINK, new SessionJson.SignInLink(url(base, token), expires));
  }
}

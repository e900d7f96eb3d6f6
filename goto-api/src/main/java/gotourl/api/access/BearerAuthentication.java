package gotourl.api.access;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.Credential;
import gotourl.access.RemoteUser;
import gotourl.access.RemoteUsers;
import gotourl.access.UserException;
import gotourl.api.access.Callers.Identity;
import gotourl.api.access.Callers.Known;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.Caller.Proof;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Authenticates the requests of the API through {@link Callers}, and explains a refusal as RFC 6750
 * asks. An API key in the URL is always rejected, valid or not, because URLs are copied, bookmarked
 * and logged.
 */
final class BearerAuthentication {

  private static final String NAME = "Bearer";

  /** The query parameters in which clients of this or other servers commonly send API keys. */
  private static final Set<String> NAMES =
      Set.of(
          "access_token",
          "accesstoken",
          "api_key",
          "api-key",
          "apikey",
          "auth",
          "authorization",
          "bearer",
          "credential",
          "key",
          "password",
          "secret",
          "signature",
          "token",
          "x-api-key");

  private final Callers callers;
  private final RemoteUsers users;

  BearerAuthentication(Callers callers, RemoteUsers users) {
    this.users = users;
    this.callers = callers;
  }

  Caller authenticate(ApiRequest call) throws ApiException {
    List<Parameter> parameters = call.parameters();
    if (parameters != null && parameters.stream().anyMatch(BearerAuthentication::isSecret)) {
      throw new ApiException(
          Problem.SECRET_IN_URL,
          "Send the API key in the \"Authorization: Bearer\" header, not in the URL. "
              + "Revoke this key, because URLs are logged and shared.");
    }
    String header = call.header("Authorization");
    String key = Presented.keyIn(header);
    Optional<RemoteUser> user = call.user();
    boolean isMalformed =
        key.isEmpty() && isBearer(header) && !Presented.isProxyToken(header, user);
    Identity identity =
        isMalformed
            ? new Callers.InvalidKey()
            : callers.identify(new Presented(key, call.session(), user));
    boolean isOfProxy =
        identity instanceof Known(Caller caller)
            ? caller.proof() == Proof.PROXY
            : !(identity instanceof Callers.InvalidKey);
    if (isOfProxy && user.isPresent()) {
      return callers.ofProxy(user.get(), credential(await(users.signIn(user.get()))));
    }
    if (identity instanceof Known(Caller caller)) {
      return caller;
    }
    if (header.isEmpty()) {
      throw unauthenticated(
          "Send an API key in the \"Authorization: Bearer\" header.", AccessDenied.SCHEME);
    }
    throw key.isEmpty()
        ? unauthenticated(
            "The Authorization header must have the form \"Bearer API_KEY\".", AccessDenied.SCHEME)
        : unauthenticated(
            "The API key is invalid or has been revoked.", AccessDenied.INVALID_TOKEN);
  }

  private static Credential credential(RemoteUsers.Outcome signIn) throws ApiException {
    return switch (signIn) {
      case RemoteUsers.SignedIn(Credential credential) -> credential;
      case RemoteUsers.NoAccess(String message) ->
          throw new ApiException(Problem.FORBIDDEN, message);
      case RemoteUsers.InvalidName(String message) ->
          throw unauthenticated(message, AccessDenied.SCHEME);
      case RemoteUsers.Unknown(UserException reason) ->
          throw new ApiException(UserProblems.response(reason));
    };
  }

  /**
   * Returns whether the header uses the Bearer scheme. Other schemes are ignored, because a browser
   * behind a password-protected proxy sends them with every request, along with its session cookie.
   */
  private static boolean isBearer(String header) {
    return header.regionMatches(true, 0, NAME, 0, NAME.length());
  }

  private static boolean isSecret(Parameter parameter) {
    return isApiKeyParameter(parameter.name());
  }

  static boolean isApiKeyParameter(String parameter) {
    return NAMES.contains(parameter.toLowerCase(Locale.ROOT));
  }

  private static ApiException unauthenticated(String detail, String challenge) {
    return new ApiException(
        Problem.of(Problem.UNAUTHENTICATED, detail).with("WWW-Authenticate", challenge));
  }
}

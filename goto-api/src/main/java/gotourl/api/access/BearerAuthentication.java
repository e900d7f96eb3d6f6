package gotourl.api.access;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.ApiKey;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Authenticator;
import gotourl.access.Credential;
import gotourl.access.RemoteUser;
import gotourl.access.RemoteUsers;
import gotourl.access.SessionStore;
import gotourl.access.UserException;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Authenticates requests by {@code Authorization: Bearer} (RFC 6750), by a browser session, or by
 * the user header of a trusted proxy, in this order. Some proxies add a bearer token of their own,
 * which is ignored if the proxy also names a user. An API key in the URL is always rejected, valid
 * or not, because URLs are copied, bookmarked and logged.
 */
final class BearerAuthentication {

  /** The maximum length of the Authorization header. API keys are much shorter than this. */
  private static final int MAX_SECRET_CHARS = 512;

  private static final String NAME = "Bearer";

  private static final Pattern HEADER =
      Pattern.compile("bearer +([A-Za-z0-9._~+/-]+=*)", Pattern.CASE_INSENSITIVE);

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

  private final Authenticator credentials;
  private final SessionStore sessions;
  private final RemoteUsers users;

  BearerAuthentication(Authenticator credentials, SessionStore sessions, RemoteUsers users) {
    this.credentials = credentials;
    this.sessions = sessions;
    this.users = users;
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
    Optional<Caller> byKey = secret(header).flatMap(this::authenticateKey);
    if (byKey.isPresent()) {
      return byKey.get();
    }
    Optional<RemoteUser> user = call.user();
    if (!isBearer(header) || isProxyToken(header, user)) {
      String token = call.session();
      Optional<Credential> signedIn = sessions.authenticate(token);
      if (signedIn.isPresent()) {
        return new Caller(signedIn.get(), Proof.SESSION, () -> sessions.find(token));
      }
      if (user.isPresent()) {
        return new Caller(signIn(user.get()), Proof.PROXY, () -> users.find(user.get()));
      }
    }
    if (header.isEmpty()) {
      throw unauthenticated(
          "Send an API key in the \"Authorization: Bearer\" header.", AccessDenied.SCHEME);
    }
    throw secret(header).isEmpty()
        ? unauthenticated(
            "The Authorization header must have the form \"Bearer API_KEY\".", AccessDenied.SCHEME)
        : unauthenticated(
            "The API key is invalid or has been revoked.", AccessDenied.INVALID_TOKEN);
  }

  private Optional<Caller> authenticateKey(String secret) {
    return credentials
        .authenticate(secret)
        .map(found ->
            new Caller(found, Proof.SECRET, () -> credentials.find(SecretHash.ofText(secret))));
  }

  /** Signs in a proxy user. This blocks while a new or changed user is saved. */
  private Credential signIn(RemoteUser user) throws ApiException {
    return switch (await(users.signIn(user))) {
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

  /**
   * Returns whether an Authorization header holds the proxy's own token, which is ignored. A header
   * that contains an API key never counts as such a token, even if the key is wrong or revoked,
   * because the client that sent it does not expect to act as the proxy's user.
   */
  static boolean isProxyToken(String header, Optional<RemoteUser> user) {
    return user.isPresent() && !ApiKey.appearsIn(header);
  }

  /** Returns the API key in an Authorization header, or empty if the header is not "Bearer KEY". */
  static Optional<String> secret(String header) {
    Matcher bearer = HEADER.matcher(header);
    return header.length() <= MAX_SECRET_CHARS && bearer.matches()
        ? Optional.of(bearer.group(1))
        : Optional.empty();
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

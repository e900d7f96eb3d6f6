package gotourl.api.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Authenticator;
import gotourl.access.Credential;
import gotourl.access.SessionStore;
import gotourl.access.SignInTokens;
import gotourl.access.UserService;
import gotourl.access.UserSessions;
import gotourl.api.endpoint.Caller;
import gotourl.api.endpoint.Caller.Proof;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.server.Features;
import gotourl.json.RequestValues;
import gotourl.link.ShortUrls;
import gotourl.link.UnreachableException;
import gotourl.visitor.UserAgent;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves {@code session}: signs a browser in and out, and identifies the caller. */
final class SessionResource {

  private final Authenticator credentials;
  private final SignInTokens tokens;
  private final SessionStore sessions;
  private final UserService users;
  private final AccountResource accounts;
  private final PasskeysResource passkeys;
  private final boolean isInCluster;
  private final Features features;
  private final ShortUrls urls;

  SessionResource(
      Authenticator credentials,
      SignInTokens tokens,
      SessionStore sessions,
      UserService users,
      AccountResource accounts,
      PasskeysResource passkeys,
      boolean isInCluster,
      Features features,
      ShortUrls urls) {
    this.urls = urls;
    this.features = features;
    this.isInCluster = isInCluster;
    this.credentials = credentials;
    this.tokens = tokens;
    this.sessions = sessions;
    this.users = users;
    this.accounts = accounts;
    this.passkeys = passkeys;
  }

  /** Starts a session. The request is authenticated only by its body. */
  ApiResponse begin(ApiRequest call) throws ApiException {
    FieldErrors faults = new FieldErrors();
    Map<String, @Nullable Object> body = ContentTypes.read(call, ContentTypes.JSON, faults);
    faults.throwIfAny();
    body.values().removeIf(Objects::isNull); // The remaining fields select the method.
    if (AccountResource.isUserSignIn(body) || PasskeysResource.isSignIn(body)) {
      return beginForUser(call, body);
    }
    RequestValues proof = proof(body);
    Optional<String> token = proof.find(SessionJson.TOKEN);
    requireSameSite(call); // Fail before the one-time token is consumed.
    Optional<SecretHash> secret =
        token.isPresent()
            ? tokens.redeem(token.get())
            : Optional.of(SecretHash.ofText(proof.get(SessionJson.SECRET)));
    Credential credential =
        secret
            .flatMap(credentials::authenticate)
            .orElseThrow(() ->
                new ApiException(
                    Problem.UNAUTHENTICATED,
                    token.isPresent()
                        ? "This sign-in link has expired or has already been used."
                        : "The API key is invalid or has been revoked."));
    endReplacedSession(call);
    String session = sessions.create(secret.orElseThrow(), UserAgent.of(call.header("User-Agent")));
    return begun(call, session, credential);
  }

  private ApiResponse beginForUser(ApiRequest call, Map<String, @Nullable Object> body)
      throws ApiException {
    requireSameSite(call);
    UserSessions.Started started =
        PasskeysResource.isSignIn(body) ? passkeys.signIn(call, body) : accounts.signIn(call, body);
    endReplacedSession(call);
    return begun(call, started.token(), started.credential());
  }

  /**
   * Ends the session whose cookie a sign-in overwrites. If that cannot be saved, the sign-in goes
   * ahead, because a full disk must not lock out the admin who is about to look into it.
   */
  void endReplacedSession(ApiRequest call) {
    try {
      sessions.end(call.session());
    } catch (UserSessions.NotEndedException e) {
      System.getLogger(SessionResource.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "A sign-in could not end the browser's previous session, which stays in the user's"
                  + " list of sessions");
    }
  }

  private ApiResponse begun(ApiRequest call, String token, Credential credential)
      throws ApiException {
    ApiResponse.Field cookie =
        call.sessionCookie(token).orElseThrow(SessionResource::crossSiteError);
    return identity(call, credential, Proof.SESSION, 201).with(cookie.name(), cookie.value());
  }

  /** Reads a body whose only member is an API key or a sign-in token. */
  private static RequestValues proof(Map<String, @Nullable Object> body) throws ApiException {
    FieldErrors faults = new FieldErrors();
    RequestValues proof = SessionJson.KEY_SIGN_IN.read(body, new RequestValues(), faults);
    String secret = SessionJson.SECRET.name();
    if (body.containsKey(secret) == body.containsKey(SessionJson.TOKEN.name())) {
      faults.add(FieldError.shape(secret, "or token is required, but not both"));
    }
    faults.throwIfAny();
    return proof;
  }

  static void requireSameSite(ApiRequest call) throws ApiException {
    if (call.sessionCookie("").isEmpty()) {
      throw crossSiteError();
    }
  }

  private static ApiException crossSiteError() {
    return new ApiException(
        Problem.FORBIDDEN, "A session can only be started or ended from a page on this server.");
  }

  ApiResponse show(RoutedCall call) {
    return identity(call, latestCredential(call.caller()), call.caller().proof(), 200);
  }

  /**
   * Includes the changes that another server has just made to the user, for example during single
   * sign-on. The dashboard reads the session only once, so it would keep an outdated name or role.
   */
  private Credential latestCredential(Caller caller) {
    if (caller.proof() == Proof.SECRET) {
      return caller.credential();
    }
    try {
      var _ = users.all();
      return caller.current().get().orElse(caller.credential());
    } catch (UnreachableException e) {
      return caller.credential(); // The dashboard must still open during an outage.
    }
  }

  ApiResponse end(ApiRequest call) throws ApiException {
    ApiResponse.Field cookie = call.sessionCookie("").orElseThrow(SessionResource::crossSiteError);
    sessions.signOut(call.session());
    return ApiResponse.empty(204).uncached().with(cookie.name(), cookie.value());
  }

  private ApiResponse identity(ApiRequest call, Credential credential, Proof proof, int status) {
    return ApiResponse.json(
        status,
        SessionJson.SESSION,
        new SessionJson.Identity(
            credential,
            proof,
            urls.base(),
            urls.domains().current().forHost(call.header("Host")),
            features,
            isInCluster));
  }
}

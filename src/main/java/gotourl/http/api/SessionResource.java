package gotourl.http.api;

import gotourl.access.Authenticator;
import gotourl.access.Credential;
import gotourl.access.Secret.SecretHash;
import gotourl.access.SessionStore;
import gotourl.access.SignInTokens;
import gotourl.access.UserSessions;
import gotourl.http.api.Caller.Proof;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.ApiTypes;
import gotourl.http.api.message.ContentTypes;
import gotourl.http.api.message.FieldError;
import gotourl.http.api.message.FieldError.FieldErrors;
import gotourl.http.api.message.InvalidValueException;
import gotourl.http.api.message.Problem;
import gotourl.http.api.message.RequestField.Spec;
import gotourl.http.api.owner.OwnerJson;
import gotourl.http.api.user.AccountResource;
import gotourl.http.api.user.PasskeysResource;
import gotourl.json.JsonWriter;
import gotourl.link.url.BaseUrl;
import gotourl.visitor.UserAgent;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves {@code session}: signs a browser in and out, and identifies the caller. */
final class SessionResource {

  static final String SIGN_IN_SCHEMA =
      """
      {"type": "object", "additionalProperties": false, "description": "Send an API key, a sign-in token, a passkey, or a password with either an email address or an invitation.", "properties": {
        "email": {"type": "string", "description": "The email address of a user."},
        "invitation": {"type": "string", "description": "The one-time token that follows invitation= in an invitation link."},
        "passkey": {"type": "object", "description": "The result of navigator.credentials.get, as WebAuthn's AuthenticationResponseJSON."},
        "password": {"type": "string", "description": "The user's password. With an invitation, it is the new password."},
        "remember": {"type": "boolean", "description": "Whether a user stays signed in for 30 days, even across restarts."},
        "secret": {"type": "string", "description": "An API key."},
        "token": {"type": "string", "description": "The one-time token that follows signin= in a sign-in link."}}}
      """;

  static final String PROOF = "signedInBy";

  static final String PROOF_SCHEMA =
      """
      {"type": "string", "enum": ["secret", "session", "proxy"], "description": "How the caller was authenticated. Users who were authenticated by a proxy must sign out through that proxy."}
      """;

  static final Spec BASE_URL =
      new Spec(
          "baseUrl",
          """
          {"type": "string", "format": "uri", "description": "The start of the default domain's short URLs."}
          """);

  static final Spec USER =
      new Spec(
          "user",
          """
          {"type": "boolean", "description": "Present and true if the caller is a user who has signed in as a person rather than with an API key, and who can therefore call the account routes."}
          """);

  static final String FEATURES = "features";
  static final String CLUSTER = "cluster";

  static final String CLUSTER_SCHEMA =
      """
      {"type": "boolean", "description": "Present and true if the server is part of a cluster, where some queries return 501."}
      """;

  private static final String SECRET = "secret";
  private static final String TOKEN = "token";

  private final Authenticator credentials;
  private final SignInTokens tokens;
  private final SessionStore sessions;
  private final AccountResource accounts;
  private final PasskeysResource passkeys;
  private final boolean isInCluster;
  private final Features features;
  private final BaseUrl base;

  SessionResource(
      Authenticator credentials,
      SignInTokens tokens,
      SessionStore sessions,
      AccountResource accounts,
      PasskeysResource passkeys,
      boolean isInCluster,
      Features features,
      BaseUrl base) {
    this.base = base;
    this.features = features;
    this.isInCluster = isInCluster;
    this.credentials = credentials;
    this.tokens = tokens;
    this.sessions = sessions;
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
    Map.Entry<String, String> proof = proof(body);
    if (call.sessionCookie("").isEmpty()) {
      throw crossSiteError(); // Fail before the one-time token is consumed.
    }
    Optional<SecretHash> secret =
        proof.getKey().equals(TOKEN)
            ? tokens.redeem(proof.getValue())
            : Optional.of(SecretHash.ofText(proof.getValue()));
    Credential credential =
        secret
            .flatMap(credentials::authenticate)
            .orElseThrow(() ->
                new ApiException(
                    Problem.UNAUTHENTICATED,
                    proof.getKey().equals(TOKEN)
                        ? "This sign-in link has expired or has already been used."
                        : "The API key is invalid or has been revoked."));
    endReplacedSession(call);
    String session = sessions.create(secret.orElseThrow(), UserAgent.of(call.header("User-Agent")));
    return begun(call, session, credential);
  }

  private ApiResponse beginForUser(ApiRequest call, Map<String, @Nullable Object> body)
      throws ApiException {
    if (call.sessionCookie("").isEmpty()) {
      throw crossSiteError();
    }
    UserSessions.Started started =
        PasskeysResource.isSignIn(body) ? passkeys.signIn(call, body) : accounts.signIn(call, body);
    endReplacedSession(call);
    return begun(call, started.token(), started.credential());
  }

  /**
   * Ends the session whose cookie a sign-in overwrites. If that cannot be saved, the sign-in goes
   * ahead, because a full disk must not lock out the admin who is about to look into it.
   */
  private void endReplacedSession(ApiRequest call) {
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
    return identity(credential, Proof.SESSION, 201).with(cookie.name(), cookie.value());
  }

  /**
   * Returns the name and value of the body's only member, which is an API key or a sign-in token.
   */
  private static Map.Entry<String, String> proof(Map<String, @Nullable Object> body)
      throws ApiException {
    FieldErrors faults = new FieldErrors();
    String name = SECRET;
    String value = "";
    for (var member : body.entrySet()) {
      if (member.getKey().equals(SECRET) || member.getKey().equals(TOKEN)) {
        name = member.getKey();
        try {
          value = ApiTypes.text(member.getValue());
        } catch (InvalidValueException reason) {
          reason.addTo(name, faults);
        }
      } else {
        faults.add(FieldError.shape(member.getKey(), "is unknown"));
      }
    }
    if (body.containsKey(SECRET) == body.containsKey(TOKEN)) {
      faults.add(FieldError.shape(SECRET, "or token is required, but not both"));
    }
    faults.throwIfAny();
    return Map.entry(name, value);
  }

  private static ApiException crossSiteError() {
    return new ApiException(
        Problem.FORBIDDEN, "A session can only be started or ended from a page on this server.");
  }

  ApiResponse show(RoutedCall call) {
    return identity(call.credential(), call.caller().proof(), 200);
  }

  ApiResponse end(ApiRequest call) throws ApiException {
    ApiResponse.Field cookie = call.sessionCookie("").orElseThrow(SessionResource::crossSiteError);
    sessions.end(call.session());
    return ApiResponse.empty(204).uncached().with(cookie.name(), cookie.value());
  }

  private ApiResponse identity(Credential credential, Proof proof, int status) {
    byte[] body =
        JsonWriter.bytes(out -> {
          out.writeStartObject();
          SecretField.write(out, credential);
          OwnerJson.writeSession(out, credential.ownership());
          out.writeStringProperty(PROOF, proof.name().toLowerCase(Locale.ROOT));
          out.writeStringProperty(BASE_URL.label(), base.url());
          features.write(out.writeName(FEATURES));
          if (credential.isSignedInUser()) {
            out.writeBooleanProperty(USER.label(), true);
          }
          if (isInCluster) {
            out.writeBooleanProperty(CLUSTER, true);
          }
          out.writeEndObject();
        });
    return ApiResponse.json(status, body).uncached();
  }
}

package gotourl.outbound.oidc;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import gotourl.access.ExternalIdentity;
import gotourl.access.ProviderSession;
import gotourl.access.RefusedUserLog;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import java.net.URI;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;

/**
 * The authorization code flow with PKCE. Thread-safe; calls block on the provider.
 *
 * <p>Error messages never quote a token or UserInfo response, and neither the parser's messages
 * about one, because they go to the log.
 */
final class OidcClient {

  private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,50}");

  /** Entra ID's error numbers, which are the only part of a description that is safe to log. */
  private static final Pattern ENTRA_ERROR = Pattern.compile("AADSTS\\d{1,9}");

  private static final int MAX_ERROR_DETAILS = 5;

  private final OidcOptions options;
  private final ClientID clientId;
  private final URI callback;
  private final ProviderHttp http;
  private final CachedDocument<ProviderMetadata> metadata;
  private final TokenVerifier verifier;
  private final RefusedUserLog log;

  OidcClient(OidcOptions options, URI callback, ProviderHttp http, InstantSource clock) {
    this.options = options;
    this.clientId = new ClientID(options.clientId());
    this.callback = callback;
    this.http = http;
    this.metadata = new CachedDocument<>(() -> ProviderMetadata.discover(options, http), clock);
    this.log = new RefusedUserLog(clock);
    this.verifier =
        new TokenVerifier(
            new Issuer(options.issuer()), clientId, new CachedDocument<>(this::fetchKeys, clock));
  }

  private JWKSet fetchKeys() throws SignOnException {
    URI url = metadata.get().endpoint(ProviderMetadata.KEYS);
    try {
      List<Object> keys =
          JSONObjectUtils.getList(JSONObjectUtils.parse(http.get("key set", url)), "keys");
      return new JWKSet(keys.stream().flatMap(key -> usableKey(key).stream()).toList());
    } catch (ParseException e) {
      throw invalid(url + " is not a valid key set");
    }
  }

  /** A key that cannot be used does not affect the others (RFC 7517, section 5). */
  private static Optional<JWK> usableKey(@Nullable Object json) {
    try {
      return json instanceof JSONObject key ? Optional.of(JWK.parse(key)) : Optional.empty();
    } catch (java.text.ParseException | IllegalArgumentException | IllegalStateException unusable) {
      return Optional.empty();
    }
  }

  /** Returns the URL of the provider's sign-in page. */
  String authorizationUrl(SignInFlow flow) throws SignOnException {
    Scope scope = new Scope(options.scopes().toArray(String[]::new));
    scope.add("openid");
    return new AuthenticationRequest.Builder(ResponseType.CODE, scope, clientId, callback)
        .endpointURI(metadata.get().endpoint(ProviderMetadata.AUTHORIZATION))
        .state(new State(flow.state()))
        .nonce(new Nonce(flow.nonce()))
        .codeChallenge(new CodeVerifier(flow.verifier()), CodeChallengeMethod.S256)
        // Otherwise anyone who is still signed in at the provider would be connected unnoticed.
        .prompt(flow.ticket().isEmpty() ? null : new Prompt(Prompt.Type.LOGIN))
        .build()
        .toURI()
        .toASCIIString();
  }

  ProviderLogout logout(URI returnUrl, InstantSource clock) {
    return new ProviderLogout(options, returnUrl, metadata, verifier, clock);
  }

  /** A user whom the provider has authenticated, and their session there. */
  record Redeemed(ClaimReader claims, ProviderSession session, JWT idToken) {}

  /** Redeems the code in a callback's parameters, whose state the caller has checked. */
  Redeemed redeem(SignInFlow flow, Map<String, String> parameters) throws SignOnException {
    ProviderMetadata provider = metadata.get();
    OIDCTokens tokens = requestTokens(provider, codeOf(provider, parameters), flow);
    IDTokenClaimsSet idToken = verifier.verifyId(tokens.getIDToken(), new Nonce(flow.nonce()));
    String subject = Objects.requireNonNullElse(idToken.getStringClaim("sub"), "");
    if (!ExternalIdentity.isPart(subject)) {
      throw invalid("the ID token's subject is malformed or too long");
    }
    var claims =
        new ClaimReader(
            options,
            new ExternalIdentity(options.issuer(), subject),
            idToken.toJSONObject(),
            Map.of());
    return new Redeemed(
        options.readsUserInfo() ? addUserInfo(claims, provider, tokens) : claims,
        ProviderSession.of(
            options.issuer(), idToken.getStringClaim("sid"), idToken.getIssueTime().toInstant()),
        tokens.getIDToken());
  }

  /** A failure refuses only an incomplete ID token, whose missing groups would demote the user. */
  private ClaimReader addUserInfo(ClaimReader claims, ProviderMetadata provider, OIDCTokens tokens)
      throws SignOnException {
    Optional<URI> endpoint = provider.optionalEndpoint(ProviderMetadata.USER_INFO);
    if (endpoint.isEmpty()) {
      return claims;
    }
    Map<String, Object> userInfo;
    try {
      userInfo = userInfo(endpoint.get(), tokens.getAccessToken());
    } catch (SignOnException e) {
      String message = e.getMessage() + "; to use only the ID token, set -oidc-userinfo off";
      if (!claims.isComplete()) {
        throw new SignOnException(e.reason(), message);
      }
      log.log("single sign-on continues without UserInfo: " + message);
      return claims;
    }
    if (!claims.identity().subject().equals(userInfo.get("sub"))) {
      throw invalid("the UserInfo response is about another subject than the ID token");
    }
    return new ClaimReader(options, claims.identity(), claims.idToken(), userInfo);
  }

  private AuthorizationCode codeOf(ProviderMetadata provider, Map<String, String> parameters)
      throws SignOnException {
    String issuer = parameters.get("iss");
    if (issuer == null ? provider.sendsIssuer() : !issuer.equals(options.issuer())) {
      throw invalid("the callback's iss parameter is missing or names another issuer"); // RFC 9207
    }
    String error = parameters.get("error");
    if (error != null) {
      // Keycloak sends this description if a tab has been left open for too long.
      boolean isStale = "authentication_expired".equals(parameters.get("error_description"));
      throw new SignOnException(
          switch (error) {
            case "access_denied" -> Reason.DENIED;
            case "temporarily_unavailable" -> isStale ? Reason.EXPIRED : Reason.UNAVAILABLE;
            default -> Reason.INVALID;
          },
          "the provider refused the authorization request" + quoteError(parameters));
    }
    String code = parameters.getOrDefault("code", "");
    if (code.isBlank()) {
      throw invalid("the callback has no code");
    }
    return new AuthorizationCode(code);
  }

  private OIDCTokens requestTokens(
      ProviderMetadata provider, AuthorizationCode code, SignInFlow flow) throws SignOnException {
    var grant = new AuthorizationCodeGrant(code, callback, new CodeVerifier(flow.verifier()));
    TokenRequest request =
        new TokenRequest.Builder(
                provider.endpoint(ProviderMetadata.TOKEN), authentication(provider), grant)
            .build();
    HTTPResponse response = http.send("token endpoint", request.toHTTPRequest());
    if (response.getStatusCode() != HTTPResponse.SC_OK) {
      Map<String, Object> error = errorOf(response);
      throw new SignOnException(
          "invalid_grant".equals(error.get("error")) ? Reason.EXPIRED : Reason.INVALID,
          "the token endpoint responded with status "
              + response.getStatusCode()
              + quoteError(error));
    }
    OIDCTokens tokens;
    try {
      JSONObject json = response.getBodyAsJSONObject();
      // The parser would also reject the response for a flaw in a field that Goto never uses.
      json.keySet().retainAll(Set.of("access_token", "token_type", "id_token"));
      tokens = OIDCTokenResponse.parse(json).getOIDCTokens();
    } catch (ParseException | IllegalArgumentException e) {
      throw invalid("the token endpoint's response is malformed");
    }
    if (tokens.getIDToken() == null) {
      throw invalid("the token endpoint's response has no ID token");
    }
    return tokens;
  }

  private ClientAuthentication authentication(ProviderMetadata provider) {
    Secret secret = new Secret(options.clientSecret());
    return provider.acceptsBasic()
        ? new ClientSecretBasic(clientId, secret)
        : new ClientSecretPost(clientId, secret);
  }

  private Map<String, Object> userInfo(URI endpoint, AccessToken token) throws SignOnException {
    HTTPResponse response =
        http.send("UserInfo endpoint", new UserInfoRequest(endpoint, token).toHTTPRequest());
    if (response.getStatusCode() != HTTPResponse.SC_OK) {
      throw invalid("the UserInfo endpoint responded with status " + response.getStatusCode());
    }
    try {
      return response.getBodyAsJSONObject();
    } catch (ParseException e) {
      throw invalid("the UserInfo response must be plain JSON, and not be signed or encrypted");
    }
  }

  private static Map<String, Object> errorOf(HTTPResponse response) {
    try {
      return Collections.unmodifiableMap(response.getBodyAsJSONObject());
    } catch (ParseException notJson) {
      return Map.of();
    }
  }

  /** Returns the code and the numbers of an error in parentheses, or an empty string. */
  private static String quoteError(Map<String, ?> error) {
    Stream<String> numbers =
        error.get("error_codes") instanceof List<?> codes
            ? codes.stream().filter(Number.class::isInstance).map(String::valueOf)
            : ENTRA_ERROR
                .matcher(String.valueOf(error.get("error_description")))
                .results()
                .map(MatchResult::group);
    String details =
        Stream.concat(
                Stream.ofNullable(error.get("error"))
                    .map(String::valueOf)
                    .filter(ERROR_CODE.asMatchPredicate()),
                numbers)
            .limit(MAX_ERROR_DETAILS)
            .collect(Collectors.joining(", "));
    return details.isEmpty() ? "" : " (" + details + ")";
  }

  private static SignOnException invalid(String message) {
    return new SignOnException(Reason.INVALID, message);
  }
}

package gotourl.outbound.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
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
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import gotourl.access.ExternalIdentity;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The authorization code flow with PKCE. Thread-safe; calls block on the provider.
 *
 * <p>Error messages never quote a token or UserInfo response, and neither the parser's messages
 * about one, because they go to the log.
 */
final class OidcClient {

  private static final Pattern ERROR_CODE = Pattern.compile("[a-z_]{1,50}");

  private final OidcOptions options;
  private final ClientID clientId;
  private final URI callback;
  private final ProviderHttp http;
  private final CachedDocument<OIDCProviderMetadata> metadata;
  private final IdTokenVerifier idTokens;

  OidcClient(OidcOptions options, URI callback, ProviderHttp http, InstantSource clock) {
    this.options = options;
    this.clientId = new ClientID(options.clientId());
    this.callback = callback;
    this.http = http;
    this.metadata = new CachedDocument<>(this::discover, clock);
    this.idTokens =
        new IdTokenVerifier(
            new Issuer(options.issuer()), clientId, new CachedDocument<>(this::fetchKeys, clock));
  }

  private OIDCProviderMetadata discover() throws SignOnException {
    URI url =
        URI.create(options.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration");
    OIDCProviderMetadata found;
    try {
      found = OIDCProviderMetadata.parse(document("discovery document", url));
    } catch (ParseException | IllegalArgumentException e) {
      throw invalid(url + " is not a valid discovery document: " + e.getMessage());
    }
    if (!found.getIssuer().getValue().equals(options.issuer())) {
      throw invalid(
          "the provider's issuer is \"%s\", but -oidc-issuer is \"%s\"; they must match exactly"
              .formatted(found.getIssuer(), options.issuer()));
    }
    requireSecure("authorization_endpoint", found.getAuthorizationEndpointURI());
    requireSecure("token_endpoint", found.getTokenEndpointURI());
    requireSecure("jwks_uri", found.getJWKSetURI());
    if (found.getUserInfoEndpointURI() != null) {
      requireSecure("userinfo_endpoint", found.getUserInfoEndpointURI());
    }
    return found;
  }

  /** Only a provider on this machine may have plain HTTP endpoints. */
  private void requireSecure(String name, @Nullable URI url) throws SignOnException {
    if (url == null
        || url.getHost() == null
        || !OidcOptions.isSecure(url.toString())
        || (options.issuer().startsWith("https:") && !"https".equals(url.getScheme()))) {
      throw invalid("the provider's " + name + " must be an https URL, but is " + url);
    }
  }

  private JWKSet fetchKeys() throws SignOnException {
    URI url = metadata.get().getJWKSetURI();
    try {
      return JWKSet.parse(document("key set", url));
    } catch (java.text.ParseException e) {
      throw invalid(url + " is not a valid key set");
    }
  }

  private String document(String name, URI url) throws SignOnException {
    HTTPResponse response = http.get(name, url);
    if (response.getStatusCode() != HTTPResponse.SC_OK) {
      throw invalid(url + " responded with status " + response.getStatusCode());
    }
    return Objects.requireNonNullElse(response.getBody(), "");
  }

  /** Returns the URL of the provider's sign-in page. */
  String authorizationUrl(SignInFlow flow) throws SignOnException {
    Scope scope = new Scope(options.scopes().toArray(String[]::new));
    scope.add("openid");
    return new AuthenticationRequest.Builder(ResponseType.CODE, scope, clientId, callback)
        .endpointURI(metadata.get().getAuthorizationEndpointURI())
        .state(new State(flow.state()))
        .nonce(new Nonce(flow.nonce()))
        .codeChallenge(new CodeVerifier(flow.verifier()), CodeChallengeMethod.S256)
        // Otherwise anyone who is still signed in at the provider would be connected unnoticed.
        .prompt(flow.ticket().isEmpty() ? null : new Prompt(Prompt.Type.LOGIN))
        .build()
        .toURI()
        .toASCIIString();
  }

  /** Redeems the code in a callback's parameters, whose state the caller has checked. */
  ClaimReader redeem(SignInFlow flow, Map<String, String> parameters) throws SignOnException {
    OIDCProviderMetadata provider = metadata.get();
    OIDCTokens tokens = requestTokens(provider, codeOf(provider, parameters), flow);
    IDTokenClaimsSet idToken = idTokens.verify(tokens.getIDToken(), new Nonce(flow.nonce()));
    String subject = Objects.requireNonNullElse(idToken.getStringClaim("sub"), "");
    if (!ExternalIdentity.isPart(subject)) {
      throw invalid("the ID token's subject is malformed or too long");
    }
    URI endpoint = provider.getUserInfoEndpointURI();
    return new ClaimReader(
        new ExternalIdentity(options.issuer(), subject),
        idToken.toJSONObject(),
        endpoint == null ? Map.of() : userInfo(endpoint, tokens.getAccessToken(), subject));
  }

  private AuthorizationCode codeOf(OIDCProviderMetadata provider, Map<String, String> parameters)
      throws SignOnException {
    String issuer = parameters.get("iss");
    if (issuer == null
        ? provider.supportsAuthorizationResponseIssuerParam()
        : !issuer.equals(options.issuer())) {
      throw invalid("the callback's iss parameter is missing or names another issuer"); // RFC 9207
    }
    String error = parameters.get("error");
    if (error != null) {
      throw new SignOnException(
          error.equals("access_denied") ? Reason.DENIED : Reason.INVALID,
          "the provider refused the authorization request" + quote(error));
    }
    String code = parameters.getOrDefault("code", "");
    if (code.isBlank()) {
      throw invalid("the callback has no code");
    }
    return new AuthorizationCode(code);
  }

  private OIDCTokens requestTokens(
      OIDCProviderMetadata provider, AuthorizationCode code, SignInFlow flow)
      throws SignOnException {
    var grant = new AuthorizationCodeGrant(code, callback, new CodeVerifier(flow.verifier()));
    TokenRequest request =
        new TokenRequest.Builder(provider.getTokenEndpointURI(), authentication(provider), grant)
            .build();
    HTTPResponse response = http.send("token endpoint", request.toHTTPRequest());
    if (response.getStatusCode() != HTTPResponse.SC_OK) {
      String error = ErrorObject.parse(response).getCode();
      throw new SignOnException(
          "invalid_grant".equals(error) ? Reason.EXPIRED : Reason.INVALID,
          "the token endpoint responded with status " + response.getStatusCode() + quote(error));
    }
    OIDCTokens tokens;
    try {
      tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
    } catch (ParseException | IllegalArgumentException e) {
      throw invalid("the token endpoint's response is malformed");
    }
    if (tokens.getIDToken() == null) {
      throw invalid("the token endpoint's response has no ID token");
    }
    return tokens;
  }

  /** Uses HTTP Basic, which is the default of a registration, unless the provider lacks it. */
  private ClientAuthentication authentication(OIDCProviderMetadata provider) {
    List<ClientAuthenticationMethod> methods = provider.getTokenEndpointAuthMethods();
    Secret secret = new Secret(options.clientSecret());
    return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
        ? new ClientSecretBasic(clientId, secret)
        : new ClientSecretPost(clientId, secret);
  }

  private Map<String, Object> userInfo(URI endpoint, AccessToken token, String subject)
      throws SignOnException {
    HTTPResponse response =
        http.send("UserInfo endpoint", new UserInfoRequest(endpoint, token).toHTTPRequest());
    if (response.getStatusCode() != HTTPResponse.SC_OK) {
      throw invalid("the UserInfo endpoint responded with status " + response.getStatusCode());
    }
    Map<String, Object> claims;
    try {
      claims = response.getBodyAsJSONObject();
    } catch (ParseException e) {
      throw invalid("the UserInfo response must be plain JSON, and not be signed or encrypted");
    }
    if (!subject.equals(claims.get("sub"))) {
      throw invalid("the UserInfo response is about another subject than the ID token");
    }
    return claims;
  }

  private static String quote(@Nullable String error) {
    return error != null && ERROR_CODE.matcher(error).matches() ? " (" + error + ")" : "";
  }

  private static SignOnException invalid(String message) {
    return new SignOnException(Reason.INVALID, message);
  }
}

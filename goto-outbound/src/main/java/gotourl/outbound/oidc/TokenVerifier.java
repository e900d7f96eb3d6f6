package gotourl.outbound.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.LogoutTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import com.nimbusds.openid.connect.sdk.validators.LogoutTokenValidator;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.Set;

/** Validates the tokens that the provider signs. Thread-safe; calls block on the provider. */
record TokenVerifier(Issuer issuer, ClientID clientId, CachedDocument<JWKSet> keys) {

  /** Only public-key algorithms, so that neither a public key nor the secret can sign a token. */
  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(
          JWSAlgorithm.RS256,
          JWSAlgorithm.RS384,
          JWSAlgorithm.RS512,
          JWSAlgorithm.PS256,
          JWSAlgorithm.PS384,
          JWSAlgorithm.PS512,
          JWSAlgorithm.ES256,
          JWSAlgorithm.ES384,
          JWSAlgorithm.ES512);

  /** The difference between the clocks that the library also allows for ID tokens. */
  private static final Duration MAX_SKEW =
      Duration.ofSeconds(IDTokenValidator.DEFAULT_MAX_CLOCK_SKEW);

  private static final String ID = "ID token";
  private static final String LOGOUT = "logout token";

  private interface Validator<T> {
    T validate(JWSVerificationKeySelector<?> keys) throws BadJOSEException, JOSEException;
  }

  /** Validates an ID token (OpenID Connect Core 3.1.3.7). */
  IDTokenClaimsSet verifyId(JWT token, Nonce nonce) throws SignOnException {
    IDTokenClaimsSet claims =
        verify(
            ID,
            token,
            set -> new IDTokenValidator(issuer, clientId, set, null).validate(token, nonce));
    if (claims.getAuthorizedParty() != null
        ? !claims.getAuthorizedParty().getValue().equals(clientId.getValue())
        : claims.getAudience().size() > 1) {
      throw invalid(ID, "it was not issued to this client (azp)");
    }
    return claims;
  }

  /** Validates a logout token (OpenID Connect Back-Channel Logout 2.6). */
  LogoutTokenClaimsSet verifyLogout(String text) throws SignOnException {
    JWT token = parse(text).orElseThrow(() -> invalid(LOGOUT, "it is not a JWT"));
    LogoutTokenClaimsSet claims =
        verify(
            LOGOUT,
            token,
            set ->
                new LogoutTokenValidator(
                        issuer, clientId, /* requireTypedToken= */ false, set, null)
                    .validate(token));
    Instant now = Instant.now(); // The library checks ID tokens with this clock too.
    Date expires = claims.getDateClaim("exp");
    if (expires == null || expires.toInstant().isBefore(now.minus(MAX_SKEW))) {
      throw invalid(LOGOUT, "it has expired or has no expiration time (exp)");
    }
    if (claims.getIssueTime().toInstant().isAfter(now.plus(MAX_SKEW))) {
      throw invalid(LOGOUT, "its issue time (iat) is in the future");
    }
    if (claims.getStringClaim("jti").isBlank()) {
      throw invalid(LOGOUT, "its ID (jti) is empty");
    }
    return claims;
  }

  /** Parses any text from a client, without validating it. */
  static Optional<JWT> parse(String text) {
    try {
      JWT token = JWTParser.parse(text);
      return Optional.ofNullable(token.getJWTClaimsSet()).map(_ -> token);
    } catch (ParseException | RuntimeException malformed) { // The latter is for the JSON "null".
      return Optional.empty();
    }
  }

  private <T> T verify(String kind, JWT token, Validator<T> validator) throws SignOnException {
    if (!(token instanceof SignedJWT signed)
        || !ALGORITHMS.contains(signed.getHeader().getAlgorithm())) {
      throw invalid(kind, "it must be signed with an RSA or ECDSA key, and not be encrypted");
    }
    try {
      return withCurrentKeys(validator);
    } catch (BadJOSEException | JOSEException e) {
      throw invalid(kind, String.valueOf(e.getMessage()));
    }
  }

  private <T> T withCurrentKeys(Validator<T> validator)
      throws SignOnException, BadJOSEException, JOSEException {
    try {
      return validator.validate(selector(keys.get()));
    } catch (BadJWTException wrongClaims) {
      throw wrongClaims;
    } catch (BadJOSEException noKeyFits) {
      return validator.validate(selector(keys.refetch())); // The keys may have been rotated.
    }
  }

  private static JWSVerificationKeySelector<?> selector(JWKSet set) {
    return new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(set));
  }

  private static SignOnException invalid(String kind, String why) {
    return new SignOnException(Reason.INVALID, "the " + kind + " is invalid: " + why);
  }
}

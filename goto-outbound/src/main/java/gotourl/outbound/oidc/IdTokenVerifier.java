package gotourl.outbound.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import gotourl.access.SignOnException;
import gotourl.access.SignOnException.Reason;
import java.util.Set;

/** Validates ID tokens (OpenID Connect Core 3.1.3.7). Thread-safe; calls block on the provider. */
record IdTokenVerifier(Issuer issuer, ClientID clientId, CachedDocument<JWKSet> keys) {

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

  IDTokenClaimsSet verify(JWT token, Nonce nonce) throws SignOnException {
    if (!(token instanceof SignedJWT signed)
        || !ALGORITHMS.contains(signed.getHeader().getAlgorithm())) {
      throw invalid("it must be signed with an RSA or ECDSA key, and not be encrypted");
    }
    try {
      IDTokenClaimsSet claims = validate(signed, nonce);
      boolean namesParty = claims.getAuthorizedParty() != null;
      if (namesParty
          ? !claims.getAuthorizedParty().getValue().equals(clientId.getValue())
          : claims.getAudience().size() > 1) {
        throw invalid("it was not issued to this client (azp)");
      }
      return claims;
    } catch (BadJOSEException | JOSEException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  private IDTokenClaimsSet validate(SignedJWT token, Nonce nonce)
      throws SignOnException, BadJOSEException, JOSEException {
    try {
      return validator(keys.get()).validate(token, nonce);
    } catch (BadJWTException wrongClaims) {
      throw wrongClaims;
    } catch (BadJOSEException noKeyFits) {
      return validator(keys.refetch()).validate(token, nonce); // The keys may have been rotated.
    }
  }

  private IDTokenValidator validator(JWKSet set) {
    return new IDTokenValidator(
        issuer,
        clientId,
        new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(set)),
        null);
  }

  private static SignOnException invalid(String why) {
    return new SignOnException(Reason.INVALID, "the ID token is invalid: " + why);
  }
}

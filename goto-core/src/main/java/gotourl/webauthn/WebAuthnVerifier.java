package gotourl.webauthn;

import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticationRequest;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.RegistrationRequest;
import com.webauthn4j.data.attestation.authenticator.AAGUID;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.authenticator.AuthenticatorData;
import com.webauthn4j.data.attestation.authenticator.COSEKey;
import com.webauthn4j.data.attestation.authenticator.Curve;
import com.webauthn4j.data.attestation.authenticator.EC2COSEKey;
import com.webauthn4j.data.attestation.authenticator.EdDSACOSEKey;
import com.webauthn4j.data.attestation.authenticator.RSACOSEKey;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.client.CollectedClientData;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.util.Base64UrlUtil;
import com.webauthn4j.verifier.exception.BadOriginException;
import com.webauthn4j.verifier.exception.BadRpIdException;
import com.webauthn4j.verifier.exception.BadSignatureException;
import com.webauthn4j.verifier.exception.MaliciousCounterValueException;
import com.webauthn4j.verifier.exception.UserNotVerifiedException;
import gotourl.webauthn.WebAuthnVerifier.AuthenticatorResponse.Assertion;
import gotourl.webauthn.WebAuthnVerifier.AuthenticatorResponse.Attestation;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Verifies registrations and sign-ins (WebAuthn, sections 7.1 and 7.2). Both require user
 * verification, such as a PIN or a fingerprint. Attestation is ignored, so any authenticator works.
 * The caller must check the challenge that a result contains. Thread-safe.
 */
public final class WebAuthnVerifier {

  /** The COSE identifiers of ES256, EdDSA and RS256, in order of preference. */
  public static final List<Integer> ALGORITHMS = List.of(-7, -8, -257);

  private static final int MIN_RSA_BITS = 2048;

  /** The limit on a stored key, which is the same as for an ID. RSA-4096 takes half of it. */
  private static final int MAX_KEY_BYTES = 1023;

  private static final ObjectConverter CONVERTER = new ObjectConverter();
  private static final WebAuthnManager MANAGER =
      WebAuthnManager.createNonStrictWebAuthnManager(CONVERTER);

  private WebAuthnVerifier() {}

  /** A valid response. The challenge, the ID and the COSE key are in base64url. */
  public record Verified(
      String challenge,
      String credentialId,
      String publicKey,
      long signCount,
      boolean isBackupEligible) {}

  /** Verifies a new credential. */
  public static Verified verify(RelyingParty party, Attestation response) throws WebAuthnException {
    try {
      RegistrationData data =
          MANAGER.parse(
              new RegistrationRequest(
                  Base64UrlUtil.decode(response.attestationObject()),
                  Base64UrlUtil.decode(response.clientData())));
      CollectedClientData client = Objects.requireNonNull(data.getCollectedClientData());
      AuthenticatorData<?> authenticator =
          Objects.requireNonNull(data.getAttestationObject()).getAuthenticatorData();
      AttestedCredentialData credential =
          Objects.requireNonNull(authenticator.getAttestedCredentialData());
      if (!isSupported(credential.getCOSEKey())) {
        throw new WebAuthnException("does not have an ES256, EdDSA or RS256 public key");
      }
      MANAGER.verify(
          data, new RegistrationParameters(expected(party, client), algorithms(), true, true));
      Verified verified = verified(client, credential, authenticator);
      if (credential.getCredentialId().length == 0
          || Base64UrlUtil.decode(verified.publicKey()).length > MAX_KEY_BYTES) {
        throw new WebAuthnException("has an empty ID or a public key that is too large");
      }
      return verified;
    } catch (RuntimeException e) {
      throw rejection(e, party);
    }
  }

  /** Verifies a sign-in with the stored key and signature counter of its credential. */
  public static Verified verify(
      RelyingParty party, Assertion response, String publicKey, long signCount)
      throws WebAuthnException {
    try {
      byte[] id = Base64UrlUtil.decode(response.credentialId());
      AuthenticationData data =
          MANAGER.parse(
              new AuthenticationRequest(
                  id,
                  Base64UrlUtil.decode(response.authenticatorData()),
                  Base64UrlUtil.decode(response.clientData()),
                  Base64UrlUtil.decode(response.signature())));
      CollectedClientData client = Objects.requireNonNull(data.getCollectedClientData());
      COSEKey key =
          CONVERTER.getCborMapper().readValue(Base64UrlUtil.decode(publicKey), COSEKey.class);
      AttestedCredentialData credential = new AttestedCredentialData(AAGUID.ZERO, id, key);
      // The backup flags are not compared, because some authenticators change them in an update.
      CredentialRecordImpl stored =
          new CredentialRecordImpl(
              null, true, null, null, signCount, credential, null, null, null, null);
      MANAGER.verify(
          data, new AuthenticationParameters(expected(party, client), stored, null, true, true));
      return verified(client, credential, Objects.requireNonNull(data.getAuthenticatorData()));
    } catch (RuntimeException e) {
      throw rejection(e, party);
    }
  }

  /** The library checks only the algorithm that a key claims, and not the key itself. */
  private static boolean isSupported(COSEKey key) {
    COSEAlgorithmIdentifier algorithm = key.getAlgorithm();
    boolean isConsistent =
        switch (key) {
          case EC2COSEKey ec ->
              COSEAlgorithmIdentifier.ES256.equals(algorithm)
                  && Curve.SECP256R1.equals(ec.getCurve());
          case EdDSACOSEKey _ -> COSEAlgorithmIdentifier.EdDSA.equals(algorithm);
          case RSACOSEKey rsa ->
              COSEAlgorithmIdentifier.RS256.equals(algorithm)
                  && rsa.getPublicKey() instanceof RSAPublicKey decoded
                  && decoded.getModulus().bitLength() >= MIN_RSA_BITS;
          default -> false;
        };
    return isConsistent && !key.hasPrivateKey() && key.getPublicKey() != null;
  }

  private static List<PublicKeyCredentialParameters> algorithms() {
    return ALGORITHMS.stream()
        .map(id ->
            new PublicKeyCredentialParameters(
                PublicKeyCredentialType.PUBLIC_KEY, COSEAlgorithmIdentifier.create(id)))
        .toList();
  }

  private static ServerProperty expected(RelyingParty party, CollectedClientData client) {
    Origin origin = new Origin(party.origin());
    return ServerProperty.builder()
        .rpId(party.id())
        .originPredicate(actual -> isAllowed(actual, origin, party))
        .challenge(client.getChallenge())
        .build();
  }

  private static boolean isAllowed(@Nullable Origin actual, Origin expected, RelyingParty party) {
    return actual != null
        && (party.isLocal() ? party.id().equals(actual.getHost()) : expected.equals(actual));
  }

  private static Verified verified(
      CollectedClientData client,
      AttestedCredentialData credential,
      AuthenticatorData<?> authenticator) {
    return new Verified(
        Base64UrlUtil.encodeToString(client.getChallenge().getValue()),
        Base64UrlUtil.encodeToString(credential.getCredentialId()),
        Base64UrlUtil.encodeToString(
            CONVERTER.getCborMapper().writeValueAsBytes(credential.getCOSEKey())),
        authenticator.getSignCount(),
        authenticator.isFlagBE());
  }

  /** The library reports malformed input with many kinds of unchecked exceptions. */
  private static WebAuthnException rejection(RuntimeException cause, RelyingParty party) {
    String reason =
        switch (cause) {
          case BadOriginException _, BadRpIdException _ -> "was not used at " + party.origin();
          case UserNotVerifiedException _ -> "was not unlocked with a PIN or biometrics";
          case BadSignatureException _ -> "has a wrong signature";
          case MaliciousCounterValueException _ ->
              "has a signature counter that did not increase, so it may have been cloned";
          default -> "is not a valid WebAuthn response";
        };
    return new WebAuthnException(reason, cause);
  }

  /** What a browser sends to finish a ceremony. All values are in base64url, without padding. */
  public static final class AuthenticatorResponse {

    private AuthenticatorResponse() {}

    /** The result of {@code navigator.credentials.create}. */
    public record Attestation(String clientData, String attestationObject) {}

    /** The result of {@code navigator.credentials.get}. */
    public record Assertion(
        String credentialId,
        String userHandle,
        String clientData,
        String authenticatorData,
        String signature) {}
  }

  /**
   * The site that passkeys belong to.
   *
   * @param id the host name, in lower-case ASCII
   * @param origin the scheme, host and port of the pages that may use the passkeys
   */
  public record RelyingParty(String id, String origin) {

    /** Returns whether any port is allowed, since containers and SSH tunnels map it to another. */
    boolean isLocal() {
      return id.equals("localhost");
    }
  }

  /** A response that is malformed or fails a check. The message never quotes the response. */
  public static final class WebAuthnException extends Exception {

    WebAuthnException(String reason) {
      super(reason);
    }

    WebAuthnException(String reason, Throwable cause) {
      super(reason, cause);
    }

    /** Returns what is wrong with the credential, such as "has a wrong signature". */
    public String reason() {
      return Objects.requireNonNull(getMessage());
    }
  }
}

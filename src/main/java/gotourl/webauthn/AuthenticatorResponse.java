package gotourl.webauthn;

/** What a browser sends to finish a ceremony. All values are in base64url, without padding. */
public final class AuthenticatorResponse {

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

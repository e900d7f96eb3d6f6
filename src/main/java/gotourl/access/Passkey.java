package gotourl.access;

import java.time.Instant;
import java.util.Optional;

/**
 * A WebAuthn credential with which a user signs in.
 *
 * @param id the credential ID, in base64url
 * @param publicKey the COSE key, in base64url
 * @param signCount the authenticator's last signature counter, which is 0 if it has none
 * @param isBackupEligible whether the passkey can be synced between devices
 */
public record Passkey(
    String id,
    String name,
    String publicKey,
    long signCount,
    boolean isBackupEligible,
    Instant created,
    Optional<Instant> lastUsed) {

  /** The limit on the ID and on the key: 1,023 bytes, the longest ID that WebAuthn allows. */
  public static final int MAX_ENCODED_LENGTH = 1364;
}

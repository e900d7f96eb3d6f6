package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A WebAuthn credential with which a user signs in.
 *
 * @param id the credential ID, in base64url
 * @param publicKey the COSE key, in base64url
 * @param signCount the authenticator's last signature counter, which is 0 if it has none
 * @param isBackupEligible whether the passkey can be synced between devices
 * @param lastUsed when the last sign-in began; see {@link PasskeyChallenges}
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

  /**
   * The limit on the IDs and keys of all of a user's passkeys. It keeps any user below {@link
   * PackedUser#MAX_BYTES}, so that no sign-in can fail for lack of room.
   */
  public static final int MAX_TOTAL_LENGTH = 26_000;

  /** Returns whether the passkeys of one user are within {@link #MAX_TOTAL_LENGTH}. */
  public static boolean fit(List<Passkey> passkeys) {
    return passkeys.stream().mapToInt(each -> each.id.length() + each.publicKey.length()).sum()
        <= MAX_TOTAL_LENGTH;
  }

  /** Returns the ID in the API. A credential ID can be too long for URLs and tables. */
  public String shortId() {
    return HexFormat.of().formatHex(SecretHash.ofText(id).bytes(), 0, 8);
  }

  Passkey withName(String name) {
    return new Passkey(id, name, publicKey, signCount, isBackupEligible, created, lastUsed);
  }

  Passkey usedAt(Instant time, long signCount, boolean isBackupEligible) {
    return new Passkey(
        id, name, publicKey, signCount, isBackupEligible, created, Optional.of(time));
  }
}

package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A stored credential that has not been revoked.
 *
 * @param isAdminSecret whether this is the server's own admin key, which comes from the data
 *     directory or the settings; true for at most one credential
 * @param expires the expiry time, or {@code null} if the credential never expires
 * @param lastUsed the time of the last use, accurate to a minute, or {@code null} if the credential
 *     was never used
 */
public record StoredCredential(
    Credential credential,
    SecretHash hash,
    boolean isAdminSecret,
    Instant created,
    @Nullable Instant expires,
    @Nullable Instant lastUsed) {

  public boolean isValidAt(Instant now) {
    return expires == null || now.isBefore(expires);
  }

  /** Returns whether this is a {@link CompatibilityApiKey}. */
  public boolean isCompatibilityKey() {
    return hash.equals(hash.forCompatibility());
  }

  /** Returns whether this is the entry of a proxy user; see {@link ProxyUserWriter}. */
  public boolean isRemoteUser() {
    return isRemoteUser(credential.name(), hash);
  }

  static boolean isRemoteUser(String name, SecretHash hash) {
    return hash.equals(SecretHash.ofUser(RemoteUser.normalize(name)))
        || hash.equals(SecretHash.ofUser(name)); // The format of earlier versions.
  }

  /** Returns whether this is the entry of the proxy user who has this identity. */
  public boolean isEntryOf(ExternalIdentity identity) {
    return identity.isProxy()
        && RemoteUser.normalize(credential.name()).equals(identity.subject())
        && isRemoteUser();
  }

  public StoredCredential usedAt(@Nullable Instant time) {
    return new StoredCredential(credential, hash, isAdminSecret, created, expires, time);
  }
}

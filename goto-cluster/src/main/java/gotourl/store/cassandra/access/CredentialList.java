package gotourl.store.cassandra.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.access.StoredCredential;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

final class CredentialList {

  /**
   * A revoked credential.
   *
   * @param barred the hash of a key that must not be reinstated automatically, or {@code null}
   */
  record Revocation(RevokedCredential credential, @Nullable SecretHash barred) {}

  private final NavigableMap<Integer, StoredCredential> valid;
  private final NavigableMap<Integer, Revocation> revoked;
  private final Map<SecretHash, StoredCredential> byHash = new HashMap<>();

  CredentialList(Map<Integer, StoredCredential> valid, Map<Integer, Revocation> revoked) {
    this.valid = Collections.unmodifiableNavigableMap(new TreeMap<>(valid));
    this.revoked = Collections.unmodifiableNavigableMap(new TreeMap<>(revoked));
    valid.values().forEach(stored -> byHash.put(stored.hash(), stored));
  }

  NavigableMap<Integer, StoredCredential> valid() {
    return valid;
  }

  NavigableMap<Integer, Revocation> revocations() {
    return revoked;
  }

  List<RevokedCredential> revoked() {
    return revoked.values().stream().map(Revocation::credential).toList();
  }

  Optional<StoredCredential> find(SecretHash hash) {
    return Optional.ofNullable(byHash.get(hash));
  }

  boolean isBarred(SecretHash hash) {
    return revoked.values().stream()
        .anyMatch(revocation -> Objects.equals(revocation.barred(), hash));
  }
}

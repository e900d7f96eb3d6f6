package gotourl.store.cassandra.migration;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.CredentialStore;
import gotourl.access.Scope;
import gotourl.access.StoredCredential;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Lists a data directory's revoked API keys and its admin secret as revoked keys of the cluster, so
 * that histories can name them as authors. An instance serves one pass.
 */
final class RetiredKeyCopy {

  private record Key(String name, Instant created) {

    static Key of(StoredCredential stored) {
      return new Key(stored.credential().name(), stored.created());
    }
  }

  private final CredentialStore cluster;
  private final Map<Integer, Integer> authors;
  private final NavigableMap<Integer, Key> waiting = new TreeMap<>();
  private final Map<Key, Integer> inCluster = new HashMap<>();

  /**
   * Creates a copier that adds each key's number in the source and the cluster to {@code authors}.
   */
  RetiredKeyCopy(CredentialStore source, CredentialStore cluster, Map<Integer, Integer> authors) {
    this.cluster = cluster;
    this.authors = authors;
    source.revoked().forEach(key -> waiting.put(key.number(), new Key(key.name(), key.created())));
    source.all().stream()
        .filter(StoredCredential::isAdminSecret)
        .forEach(key -> waiting.put(key.credential().number(), Key.of(key)));
    // A proxy user can share the number of a revoked entry, and must keep it.
    waiting
        .keySet()
        .removeIf(number ->
            authors.containsKey(number) || source.users().table().packed(number).isPresent());
    cluster.all().forEach(key -> inCluster.put(Key.of(key), key.credential().number()));
    cluster
        .revoked()
        .forEach(key -> inCluster.put(new Key(key.name(), key.created()), key.number()));
  }

  /** Copies the keys with lower numbers. A key keeps its number only if keys arrive in order. */
  void copyBelow(int number) {
    Map<Integer, Key> due = waiting.headMap(number);
    due.forEach(this::copy);
    due.clear();
  }

  private void copy(int number, Key key) {
    Integer known = inCluster.get(key);
    if (known != null) {
      revoke(number, known);
      return;
    }
    // Until it is revoked, the key is expired and has a secret that nobody knows.
    StoredCredential unusable =
        new StoredCredential(
            new Credential(number, key.name, Set.of(Scope.CREATE), CredentialLimits.NONE),
            SecretHash.ofText(UUID.randomUUID().toString()),
            false,
            key.created,
            key.created,
            null);
    if (ClusterRetry.save(() -> cluster.adopt(unusable))
        instanceof CredentialStore.New(StoredCredential made)) {
      revoke(number, made.credential().number());
    }
  }

  private void revoke(int inSource, int number) {
    var _ = ClusterRetry.save(() -> cluster.revoke(number));
    authors.put(inSource, number);
  }
}

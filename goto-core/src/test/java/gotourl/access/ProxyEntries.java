package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.util.Set;

/** Stores the entries that releases up to 0.8.0 created for proxy users. */
public final class ProxyEntries {

  private ProxyEntries() {}

  /** Stores an entry without a user, and returns its number. */
  public static int add(CredentialStore store, String name) {
    var entry = new NewCredential(name, Set.of(Scope.READ), CredentialLimits.NONE, null);
    var added = store.add(entry, SecretHash.ofUser(name)).toCompletableFuture().join();
    return ((CredentialStore.New) added).stored().credential().number();
  }
}

package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Registers and finds {@linkplain CompatibilityApiKey compatibility keys}. Thread-safe. */
public final class CompatibilityApiKeys {
  private final CredentialStore store;
  private final LastUseTracker uses;
  private final InstantSource clock;

  CompatibilityApiKeys(CredentialStore store, LastUseTracker uses, InstantSource clock) {
    this.store = store;
    this.uses = uses;
    this.clock = clock;
  }

  /** Returns the validation errors of a new compatibility key. */
  public List<NewCredential.Fault> faults(NewCredential request) {
    List<NewCredential.Fault> faults = new ArrayList<>(request.faults(clock.instant()));
    if (request.scopes().contains(Scope.ADMIN)) {
      faults.add(
          new NewCredential.Fault(
              "scopes", "must not include admin in a key for Shlink and YOURLS clients"));
    }
    return faults;
  }

  /**
   * Saves a key that has no {@link #faults}.
   *
   * @param hash the plain SHA-256 hash of the key's value
   */
  public CompletionStage<CredentialStore.Added> register(NewCredential request, SecretHash hash) {
    return store.add(request, hash.forCompatibility());
  }

  /** Returns the valid key whose value has this SHA-256 hash. Never blocks. */
  public Optional<Credential> find(SecretHash hash) {
    return store
        .find(hash.forCompatibility())
        .filter(stored -> stored.isValidAt(clock.instant()))
        .map(StoredCredential::credential)
        // An edited export file could give the key this scope.
        .filter(credential -> !credential.allows(Scope.ADMIN));
  }

  /** Like {@link #find}, but also records a use of the key. */
  public Optional<Credential> authenticate(SecretHash hash) {
    Optional<Credential> credential = find(hash);
    credential.ifPresent(found -> uses.recordUse(found.number(), clock.instant()));
    return credential;
  }

  /** Returns whether a time-limited token of YOURLS was made from this key, and is still valid. */
  public boolean acceptsToken(String value, String timestamp, String token) {
    return CompatibilityApiKey.acceptsToken(value, timestamp, token, clock.instant());
  }
}

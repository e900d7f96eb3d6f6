package gotourl.api.access;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CompatibilityApiKey;
import gotourl.access.CompatibilityApiKeys;
import gotourl.access.Credential;
import gotourl.access.CredentialStore;
import gotourl.access.NewCredential;
import gotourl.access.StoredCredential;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.api.message.Problem;
import gotourl.api.message.StoreFailures;
import gotourl.link.DocumentStore;
import gotourl.link.LinkStore;
import gotourl.link.document.StoredSignatures;
import java.util.Optional;

/** Keeps compatibility keys and the stored values of some of them in step. Changes may block. */
public final class RegisteredApiKeys {

  private final CompatibilityApiKeys keys;
  private final StoredSignatures signatures;

  public RegisteredApiKeys(CompatibilityApiKeys keys, DocumentStore documents) {
    this.keys = keys;
    this.signatures = new StoredSignatures(documents);
  }

  public CompatibilityApiKeys keys() {
    return keys;
  }

  /** Returns the hash of the key that a time-limited token was made from, if the token is valid. */
  public Optional<SecretHash> findByToken(String timestamp, String token) {
    return signatures.values().stream()
        .filter(value -> keys.acceptsToken(value, timestamp, token))
        .map(SecretHash::ofText)
        .findFirst();
  }

  /** Saves a key that has no {@linkplain CompatibilityApiKeys#faults faults}. */
  public CredentialStore.Added register(NewCredential request, ApiKeyRegistration registration)
      throws ApiException {
    Optional<Credential> existing = keys.find(registration.hash());
    if (existing.isPresent()) {
      String reason =
          "is already registered as API key "
              + existing.get().number()
              + ". Revoke that key first.";
      throw new ApiException(FieldError.value(registration.keyField(), reason).response());
    }
    String fingerprint = CompatibilityApiKey.fingerprint(registration.hash());
    if (registration.acceptsTokens()) {
      requireRoom(fingerprint);
      requireSaved(signatures.save(fingerprint, registration.value()));
    } else {
      forget(fingerprint); // An expired key may have left its value behind.
    }
    CredentialStore.Added added = await(keys.register(request, registration.hash()));
    boolean mayExist =
        added instanceof CredentialStore.New
            || (added instanceof CredentialStore.Unsaved unsaved && unsaved.mayBeSaved());
    if (!mayExist) {
      forget(fingerprint);
    }
    return added;
  }

  private void requireRoom(String fingerprint) throws ApiException {
    if (!signatures.contains(fingerprint)
        && signatures.values().size() >= StoredSignatures.MAX_COUNT) {
      throw new ApiException(
          Problem.TOO_MANY_SECRETS,
          "The limit of %d API keys with time-limited tokens has been reached. Revoke one of them first."
              .formatted(StoredSignatures.MAX_COUNT));
    }
  }

  /** Deletes a key's value if it is stored. Call this before the key is revoked. */
  public void forgetValue(StoredCredential stored) throws ApiException {
    if (stored.isCompatibilityKey()) {
      forget(CompatibilityApiKey.fingerprint(stored.hash()));
    }
  }

  private void forget(String fingerprint) throws ApiException {
    if (signatures.contains(fingerprint)) {
      requireSaved(signatures.delete(fingerprint));
    }
  }

  private static void requireSaved(DocumentStore.Outcome outcome) throws ApiException {
    switch (outcome) {
      case DocumentStore.Done _ -> {}
      case DocumentStore.NoRoom _ ->
          throw new ApiException(
              Problem.NO_ROOM, "There is no room for the key's value. Delete a webhook first.");
      case LinkStore.Unsaved unsaved ->
          throw new ApiException(
              StoreFailures.notSaved(unsaved.cause().message(), unsaved.retryAfter()));
    }
  }

  /** Returns whether the key's value is stored, so that its time-limited tokens are accepted. */
  public boolean acceptsTokens(StoredCredential stored) {
    return stored.isCompatibilityKey()
        && signatures.contains(CompatibilityApiKey.fingerprint(stored.hash()));
  }
}

package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Stores credentials, with the hashes of API keys but never the keys themselves. Implementations
 * are thread-safe. Stages may complete on a thread that must not block. A saved change is durable
 * regardless of {@code -sync}.
 */
public interface CredentialStore {

  /**
   * The maximum number of API keys, not counting the server's own admin key. Proxy users can have
   * as many entries again. The limit exists because all credentials are held in memory and written
   * to each checkpoint.
   */
  int MAX_CREDENTIALS = 1_000;

  /**
   * The maximum number of revoked credentials that are remembered; the oldest are dropped first.
   */
  int MAX_REVOKED = 10_000;

  /** Returns the credential with this key hash, even if it has expired. Never blocks. */
  Optional<StoredCredential> find(SecretHash hash);

  /**
   * Returns whether this is the hash of an admin key that was revoked with {@link #revoke}. Only a
   * user may reinstate such a key, never a server restart. Never blocks.
   */
  boolean isBarred(SecretHash hash);

  /** Returns all credentials, ordered by number. */
  List<StoredCredential> all();

  /** Returns up to {@link #MAX_REVOKED} revoked credentials, ordered by number. */
  List<RevokedCredential> revoked();

  /** Adds a credential. If the store is full, the earliest expired credential is replaced. */
  CompletionStage<Added> add(NewCredential newCredential, SecretHash hash);

  /** Replaces the server's own admin key, which is exempt from {@link #MAX_CREDENTIALS}. */
  CompletionStage<Added> replaceAdminSecret(NewCredential newCredential, SecretHash hash);

  /**
   * Adds a credential copied from another store. The credential keeps its number unless the number
   * is below {@link #nextNumber}. It never becomes the server's own admin key.
   */
  CompletionStage<Added> adopt(StoredCredential stored);

  /**
   * Returns the next credential number, which is higher than every number that this store has used.
   */
  int nextNumber();

  /** Ensures that future credentials have at least this number. */
  CompletionStage<Noted> skipNumbers(int next);

  /** Takes the next number for a {@link User}, so that no credential will have it. */
  CompletionStage<Claim> claimNumber();

  UserStore users();

  /** Returns the numbers of a proxy user's entries, one of which the user may share. */
  default List<Integer> entryNumbers(User user) {
    return user.identity().filter(ExternalIdentity::isProxy).stream()
        .flatMap(identity -> all().stream().filter(stored -> stored.isEntryOf(identity)))
        .map(stored -> stored.credential().number())
        .toList();
  }

  CompletionStage<Removed> revoke(int number);

  /** Saves last-used times, keyed by credential number. */
  CompletionStage<Noted> recordUses(Map<Integer, Instant> uses);

  sealed interface Added {}

  /** The credential was not added. */
  sealed interface NotAdded extends Added, Claim, ApiKeyService.CreateOutcome {}

  sealed interface Claim {}

  record Claimed(int number) implements Claim {}

  sealed interface Removed {}

  sealed interface Noted {}

  record New(StoredCredential stored) implements Added {}

  /** The store already has {@link #MAX_CREDENTIALS} unexpired credentials. */
  record Full() implements NotAdded {}

  /** The credential was revoked. */
  record Gone(StoredCredential stored) implements Removed {}

  /** No credential has that number. */
  record Missing() implements Removed {}

  record Written() implements Noted {}

  /**
   * The change failed.
   *
   * @param reason a message for users
   * @param retryAfter when a retry may succeed
   * @param mayBeSaved whether the change may have been saved nevertheless
   */
  record Unsaved(String reason, Duration retryAfter, boolean mayBeSaved)
      implements NotAdded, Removed, Noted, UserStore.Failure {

    /** Creates the outcome of a change that was certainly not saved. */
    public Unsaved(String reason, Duration retryAfter) {
      this(reason, retryAfter, false);
    }
  }

  /** A revoked credential. Its name is retained for link history, but it cannot authenticate. */
  record RevokedCredential(int number, String name, Instant created, Instant revoked) {}
}

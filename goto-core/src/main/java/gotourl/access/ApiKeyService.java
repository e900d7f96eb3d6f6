package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialStore.RevokedCredential;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Creates, lists and revokes API keys, and authenticates clients. Thread-safe. */
public final class ApiKeyService implements Authenticator, AutoCloseable {

  /** The name of the credential for the server's own admin key. */
  private static final String ADMIN_NAME = "admin";

  private final CredentialStore store;
  private final LastUseTracker uses;
  private final UserAuthenticator userAuthenticator;
  private final RemoteUsers remoteUsers;
  private final SignInTokens signInTokens;
  private final InstantSource clock;
  private final RandomGenerator random;

  ApiKeyService(
      CredentialStore store,
      LastUseTracker uses,
      UserAuthenticator userAuthenticator,
      RemoteUsers remoteUsers,
      SignInTokens signInTokens,
      InstantSource clock,
      RandomGenerator random) {
    this.store = store;
    this.uses = uses;
    this.userAuthenticator = userAuthenticator;
    this.remoteUsers = remoteUsers;
    this.signInTokens = signInTokens;
    this.clock = clock;
    this.random = random;
  }

  public sealed interface CreateOutcome permits Created, Refused, CredentialStore.NotAdded {}

  /** A newly created API key. This is the only time its value is available. */
  public record Created(StoredCredential stored, ApiKey secret) implements CreateOutcome {}

  /** The request is invalid, and no API key was created. */
  public record Refused(List<NewCredential.Fault> faults) implements CreateOutcome {}

  @Override
  public Optional<Credential> authenticate(String secret) {
    return ApiKey.parse(secret).flatMap(parsed -> authenticate(parsed.hash()));
  }

  @Override
  public Optional<Credential> authenticate(SecretHash secret) {
    Optional<Credential> credential = findKey(secret);
    credential.ifPresent(found -> uses.recordUse(found.number(), clock.instant()));
    return credential.or(() -> userAuthenticator.find(secret, true));
  }

  @Override
  public Optional<Credential> find(SecretHash secret) {
    return findKey(secret).or(() -> userAuthenticator.find(secret, false));
  }

  private Optional<Credential> findKey(SecretHash secret) {
    return store
        .find(secret)
        .filter(found -> found.isValidAt(clock.instant()))
        .map(StoredCredential::credential);
  }

  public CompatibilityApiKeys compatibilityKeys() {
    return new CompatibilityApiKeys(store, uses, clock);
  }

  public CompletionStage<CreateOutcome> create(NewCredential newCredential) {
    List<NewCredential.Fault> faults = newCredential.faults(clock.instant());
    if (!faults.isEmpty()) {
      return CompletableFuture.completedFuture(new Refused(faults));
    }
    ApiKey secret = ApiKey.random(random);
    return store
        .add(newCredential, secret.hash())
        .thenApply(outcome ->
            switch (outcome) {
              case CredentialStore.New(StoredCredential stored) -> new Created(stored, secret);
              case CredentialStore.NotAdded nothing -> nothing;
            });
  }

  /** Returns all credentials, ordered by number. Proxy users are shown with current scopes. */
  public List<StoredCredential> list() {
    return store.all().stream().map(uses::with).map(remoteUsers::withCurrentScopes).toList();
  }

  /** Returns the credentials that have not expired, ordered by number. */
  public List<Credential> valid() {
    Instant now = clock.instant();
    return list().stream()
        .filter(stored -> stored.isValidAt(now))
        .map(StoredCredential::credential)
        .toList();
  }

  public List<RevokedCredential> revoked() {
    return store.revoked();
  }

  public CompletionStage<CredentialStore.Removed> revoke(int number) {
    return store
        .revoke(number)
        .thenCompose(removed ->
            removed instanceof CredentialStore.Gone gone && gone.stored().isRemoteUser()
                ? remoteUsers.deleteUserOf(gone)
                : CompletableFuture.completedFuture(removed));
  }

  /** Returns true if no valid API key has the admin scope. */
  public boolean hasNoAdmin() {
    return admins().findAny().isEmpty();
  }

  private Stream<StoredCredential> admins() {
    Instant now = clock.instant();
    return store.all().stream()
        .filter(stored -> stored.isValidAt(now) && stored.credential().allows(Scope.ADMIN));
  }

  /** Issues an admin sign-in token, or returns empty if there is no valid admin key. */
  public Optional<String> issueAdminToken() {
    return admins()
        .max(Comparator.comparing(StoredCredential::isAdminSecret))
        .map(stored -> signInTokens.issue(stored.hash()));
  }

  public boolean isAdmin(ApiKey secret) {
    return store
        .find(secret.hash())
        .filter(stored -> stored.isValidAt(clock.instant()))
        .map(stored -> stored.credential().allows(Scope.ADMIN))
        .orElse(false);
  }

  /** Returns whether this is an admin key that a user has revoked. */
  public boolean isBarred(ApiKey secret) {
    return store.isBarred(secret.hash());
  }

  public CompletionStage<CredentialStore.Added> replaceAdminSecret(ApiKey secret) {
    NewCredential newCredential =
        new NewCredential(ADMIN_NAME, Set.of(Scope.ADMIN), CredentialLimits.NONE, null);
    return store.replaceAdminSecret(newCredential, secret.hash());
  }

  /** Saves pending last-used times. The store must still be open. */
  @Override
  public void close() {
    uses.write();
  }
}

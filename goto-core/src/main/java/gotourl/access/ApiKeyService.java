package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.CredentialStore.RevokedCredential;
import gotourl.owner.OwnerDirectory;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Creates, lists and revokes API keys, and authenticates clients. Thread-safe. */
public final class ApiKeyService implements Authenticator, AutoCloseable {

  /** The name of the credential for the server's own admin key. */
  private static final String ADMIN_NAME = "admin";

  private final CredentialStore store;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final LastUseTracker uses;
  private final SignInTokens signInTokens;
  private final Function<Authenticator, SessionStore> sessions;
  private final RemoteUsers remoteUsers;
  private final UserService users;
  private volatile ExternalUserListener listener = (_, _) -> {};
  private final UserCredentials userCredentials = new UserCredentials();
  private final UserAuthenticator userAuthenticator;

  /**
   * Creates a service for a single server, with sessions and sign-in tokens in memory.
   *
   * @param random must be cryptographically secure and thread-safe
   */
  public ApiKeyService(CredentialStore store, InstantSource clock, RandomGenerator random) {
    this(store, clock, random, UserPasswords.MEMORY_KIB);
  }

  ApiKeyService(CredentialStore store, InstantSource clock, RandomGenerator random, int hashKib) {
    this(
        store,
        clock,
        random,
        new MemorySignInTokens(System::nanoTime, random),
        credentials -> new MemorySessions(credentials, clock, System::nanoTime, random),
        hashKib);
  }

  /**
   * Creates a service with custom storage for sessions and sign-in tokens.
   *
   * @param random must be cryptographically secure and thread-safe
   */
  public ApiKeyService(
      CredentialStore store,
      InstantSource clock,
      RandomGenerator random,
      SignInTokens signInTokens,
      Function<Authenticator, SessionStore> sessions) {
    this(store, clock, random, signInTokens, sessions, UserPasswords.MEMORY_KIB);
  }

  private ApiKeyService(
      CredentialStore store,
      InstantSource clock,
      RandomGenerator random,
      SignInTokens signInTokens,
      Function<Authenticator, SessionStore> sessions,
      int hashKib) {
    this.store = store;
    this.clock = clock;
    this.random = random;
    this.uses = new LastUseTracker(store);
    this.signInTokens = signInTokens;
    this.sessions = sessions;
    this.remoteUsers =
        new RemoteUsers(store, userCredentials, uses, this::externalUserSaved, clock, random);
    this.users = new UserService(store, userCredentials::policy, clock, random, hashKib);
    this.userAuthenticator = new UserAuthenticator(store.users(), userCredentials, clock);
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

  public SignInTokens signInTokens() {
    return signInTokens;
  }

  /** Creates the store for browser sessions. Call this only once. */
  public UserSessions sessions(Authenticator credentials) {
    return new UserSessions(
        sessions.apply(credentials),
        store.users(),
        userAuthenticator,
        userCredentials,
        clock,
        random);
  }

  public VisitPasses visitPasses(Authenticator credentials, SessionStore sessions) {
    return new VisitPasses(
        credentials, sessions, signInTokens.separate(), store, remoteUsers, clock);
  }

  public UserService users() {
    return users;
  }

  public CompatibilityApiKeys compatibilityKeys() {
    return new CompatibilityApiKeys(store, uses, clock);
  }

  public PasskeyService passkeys() {
    return new PasskeyService(store.users(), userCredentials::policy, signInTokens, clock, random);
  }

  public TwoFactorService twoFactor() {
    return new TwoFactorService(users, store.users(), random);
  }

  public void setPasswordPolicy(PasswordPolicy policy) {
    userCredentials.setPolicy(policy);
  }

  /** Creates the service for the users of an identity provider. */
  public ProviderUsers providerUsers(SignUpRules rules) {
    return new ProviderUsers(users, store.users(), rules, this::externalUserSaved, clock);
  }

  public void setListener(ExternalUserListener listener) {
    this.listener = listener;
  }

  private void externalUserSaved(Optional<User> before, User after) {
    listener.saved(before, after);
  }

  public OwnerDirectory owners() {
    return new UserDirectory(store.users(), Set.of());
  }

  /** Sets whether members see only the links that they can change. */
  public void showMembersOnlyOwnLinks(boolean isOn) {
    userCredentials.showMembersOnlyOwnLinks(isOn);
  }

  public RemoteUsers remoteUsers() {
    return remoteUsers;
  }

  /** Returns the users that this server knows, without asking a cluster for newer changes. */
  public UserTable knownUsers() {
    return store.users().table();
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

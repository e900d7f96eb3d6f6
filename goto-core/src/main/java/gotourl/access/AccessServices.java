package gotourl.access;

import gotourl.owner.OwnerDirectory;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Assembles the services for API keys, users, sessions, passkeys, two-factor codes and visit
 * passes, which share one store and one set of policies. Thread-safe.
 */
public final class AccessServices {

  private final CredentialStore store;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final SignInTokens signInTokens;
  private final Function<Authenticator, SessionStore> sessions;
  private final RemoteUsers remoteUsers;
  private final UserService users;
  private volatile ExternalUserListener listener = (_, _) -> {};
  private final UserCredentials userCredentials = new UserCredentials();
  private final UserAuthenticator userAuthenticator;
  private final ApiKeyService keys;

  /**
   * Creates the services for a single server, with sessions and sign-in tokens in memory.
   *
   * @param random must be cryptographically secure and thread-safe
   */
  public AccessServices(CredentialStore store, InstantSource clock, RandomGenerator random) {
    this(store, clock, random, UserPasswords.MEMORY_KIB);
  }

  AccessServices(CredentialStore store, InstantSource clock, RandomGenerator random, int hashKib) {
    this(
        store,
        clock,
        random,
        new MemorySignInTokens(System::nanoTime, random),
        credentials -> new MemorySessions(credentials, clock, System::nanoTime, random),
        hashKib);
  }

  /**
   * Creates the services with custom storage for sessions and sign-in tokens.
   *
   * @param random must be cryptographically secure and thread-safe
   */
  public AccessServices(
      CredentialStore store,
      InstantSource clock,
      RandomGenerator random,
      SignInTokens signInTokens,
      Function<Authenticator, SessionStore> sessions) {
    this(store, clock, random, signInTokens, sessions, UserPasswords.MEMORY_KIB);
  }

  private AccessServices(
      CredentialStore store,
      InstantSource clock,
      RandomGenerator random,
      SignInTokens signInTokens,
      Function<Authenticator, SessionStore> sessions,
      int hashKib) {
    this.store = store;
    this.clock = clock;
    this.random = random;
    LastUseTracker uses = new LastUseTracker(store);
    this.signInTokens = signInTokens;
    this.sessions = sessions;
    this.remoteUsers =
        new RemoteUsers(store, userCredentials, uses, this::externalUserSaved, clock, random);
    this.users = new UserService(store, userCredentials::policy, clock, random, hashKib);
    this.userAuthenticator = new UserAuthenticator(store.users(), userCredentials, clock);
    this.keys =
        new ApiKeyService(store, uses, userAuthenticator, remoteUsers, signInTokens, clock, random);
  }

  public ApiKeyService keys() {
    return keys;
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
}

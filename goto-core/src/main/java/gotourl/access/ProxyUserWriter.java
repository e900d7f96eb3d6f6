package gotourl.access;

import static gotourl.concurrent.Blocking.await;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.UserStore.Outcome;
import gotourl.concurrent.Blocking;
import gotourl.owner.Owner;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/**
 * Creates proxy users, and saves changes to their role and groups. Thread-safe. Each save runs on a
 * thread of its own, so that callers on an event loop do not block.
 *
 * <p>The first {@link CredentialStore#MAX_CREDENTIALS} proxy users also have an <i>entry</i>: a
 * credential with the user's number and without an API key. It records when the user was last seen,
 * and keeps their name in the links' histories after they are deleted.
 */
final class ProxyUserWriter {

  /**
   * Placeholder scopes, because a stored credential needs at least one. They must not include
   * admin, or the next startup would assume that an admin key exists.
   */
  private static final Set<Scope> ENTRY_SCOPES = Set.of(Scope.READ);

  private final CredentialStore store;
  private final ExternalUserListener listener;
  private final InstantSource clock;
  private final RandomGenerator random;

  /** The running saves, each of which has a waiting request. A user's requests share one save. */
  private final Map<ExternalIdentity, CompletionStage<Outcome>> pending = new ConcurrentHashMap<>();

  ProxyUserWriter(
      CredentialStore store,
      ExternalUserListener listener,
      InstantSource clock,
      RandomGenerator random) {
    this.listener = listener;
    this.store = store;
    this.clock = clock;
    this.random = random;
  }

  Optional<User> findUser(String name) {
    return store.users().table().withIdentity(ExternalIdentity.ofProxyUser(name));
  }

  /**
   * Finds a user's entry. New entries are stored under the hash of the normalized name. Earlier
   * versions hashed the name without normalizing it, so an exact match takes precedence.
   */
  Optional<StoredCredential> findEntry(String name) {
    ExternalIdentity identity = ExternalIdentity.ofProxyUser(name);
    return store
        .find(SecretHash.ofUser(name))
        .or(() -> store.find(SecretHash.ofUser(identity.subject())))
        .or(() -> store.all().stream().filter(stored -> stored.isEntryOf(identity)).findFirst());
  }

  static boolean matches(User user, Role role, List<String> groups) {
    return user.profile().role() == roleToStore(user, role)
        && user.profile().groups().equals(groups);
  }

  /** A recovered user stays an admin until their password and invitation are revoked. */
  private static Role roleToStore(User user, Role granted) {
    return user.hasPassword() || user.invitation().isPresent()
        ? user.profile().role()
        : user.profile().cap(granted);
  }

  /** Creates or updates the user with this name. */
  CompletionStage<Outcome> save(String name, Role role, List<String> groups) {
    return pending.computeIfAbsent(
        ExternalIdentity.ofProxyUser(name),
        identity ->
            Blocking.start(() -> {
              try {
                return findUser(name)
                    .map(user -> update(user, role, groups))
                    .orElseGet(() -> register(name, role, groups));
              } finally {
                pending.remove(identity);
              }
            }));
  }

  private Outcome update(User user, Role role, List<String> groups) {
    if (matches(user, role, groups)) {
      return new UserStore.Done();
    }
    UserProfile old = user.profile();
    User.Builder next = user.next();
    next.profile =
        new UserProfile(
            old.name(),
            old.email(),
            roleToStore(user, role),
            groups,
            old.isDisabled(),
            old.domains());
    return put(Optional.of(user), next.build());
  }

  /** Obtains a number, from the user's entry if they can have one. */
  private Outcome register(String name, Role role, List<String> groups) {
    Optional<StoredCredential> existing = findEntry(name);
    CredentialStore.Added entry =
        existing.isPresent()
            ? new CredentialStore.New(existing.get())
            : await(
                store.add(
                    new NewCredential(name, ENTRY_SCOPES, CredentialLimits.NONE, null),
                    SecretHash.ofUser(RemoteUser.normalize(name))));
    return switch (entry) {
      case CredentialStore.New(StoredCredential stored) ->
          create(stored.credential().number(), stored.credential().name(), role, groups);
      case CredentialStore.Full _ -> registerWithoutEntry(name, role, groups);
      case CredentialStore.Unsaved unsaved -> unsaved;
    };
  }

  private Outcome registerWithoutEntry(String name, Role role, List<String> groups) {
    if (!store.users().table().hasRoomForUser()) {
      return UserStore.Refused.FULL; // Do not use up a number on every request.
    }
    return switch (await(store.claimNumber())) {
      case CredentialStore.Claimed(int number) -> create(number, name, role, groups);
      case CredentialStore.Full _ -> UserStore.Refused.FULL;
      case CredentialStore.Unsaved unsaved -> unsaved;
    };
  }

  /**
   * Returns the profile of a new proxy user. A name that is an email address becomes their address,
   * unless another user has it. Two users are never merged, but that user's limit on domains is
   * copied, so that signing in through the proxy does not lift it.
   */
  static UserProfile firstProfile(UserTable users, String name, Role role, List<String> groups) {
    if (!UserProfile.isEmail(name)) {
      return new UserProfile(name, "", role, groups, false);
    }
    return users
        .withEmail(name)
        .map(User::profile)
        .map(other -> new UserProfile(name, "", other.cap(role), groups, false, other.domains()))
        .orElseGet(() -> new UserProfile(name, name, role, groups, false));
  }

  private Outcome create(int number, String name, Role role, List<String> groups) {
    User.Builder first =
        User.create(
                number,
                Owner.newUser(random),
                firstProfile(store.users().table(), name, role, groups),
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                UserService.newSessionKey(random))
            .next();
    first.identity = Optional.of(ExternalIdentity.ofProxyUser(name));
    return put(Optional.empty(), first.buildUnsaved());
  }

  private Outcome put(Optional<User> before, User after) {
    Outcome outcome = await(store.users().put(PackedUser.of(after)));
    if (outcome instanceof UserStore.Done) {
      listener.saved(before, after);
    }
    return outcome;
  }
}

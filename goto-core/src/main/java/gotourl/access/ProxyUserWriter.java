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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/**
 * Creates proxy users, and saves changes to their role and groups. Thread-safe. Each save runs on a
 * thread of its own, so that callers on an event loop do not block.
 *
 * <p>Releases up to 0.8.0 also stored an <i>entry</i> for a proxy user: a credential with the
 * user's number, placeholder scopes and no API key. The oldest releases stored only the entry, so
 * its user is created with the entry's number.
 */
final class ProxyUserWriter {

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
   * Finds a user's entry. It is stored under the hash of either the exact or the normalized name,
   * and an exact match takes precedence.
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

  private Outcome register(String name, Role role, List<String> groups) {
    Optional<Credential> entry = findEntry(name).map(StoredCredential::credential);
    if (entry.isPresent()) {
      return create(entry.get().number(), entry.get().name(), role, groups);
    }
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

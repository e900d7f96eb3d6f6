package gotourl.access;

import static java.util.concurrent.CompletableFuture.completedFuture;

import gotourl.access.ApiKey.SecretHash;
import gotourl.concurrent.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * Authenticates the users whom a trusted proxy names. Each becomes a {@link User} at their first
 * sign-in. {@link UserScopes} decides their permissions for each request, so the stored role and
 * groups only serve lists and personal API keys, and are saved only when they change.
 *
 * <p>This class is thread-safe and never blocks.
 *
 * <p>No time of the last sign-in is recorded, because that would make requests write.
 */
public final class RemoteUsers {

  /** The pause in optional saves after one has failed, so that requests do not wait for each. */
  static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  private final CredentialStore store;
  private final UserCredentials credentials;
  private final ProxyUserWriter writer;
  private final LastUseTracker uses;
  private final InstantSource clock;
  private final RefusedUserLog refusals;

  private volatile Instant lastFailure = Instant.EPOCH;

  RemoteUsers(
      CredentialStore store,
      UserCredentials credentials,
      LastUseTracker uses,
      ExternalUserListener listener,
      InstantSource clock,
      RandomGenerator random) {
    this.store = store;
    this.credentials = credentials;
    this.writer = new ProxyUserWriter(store, listener, clock, random);
    this.uses = uses;
    this.clock = clock;
    this.refusals = new RefusedUserLog(clock);
  }

  public sealed interface Outcome {}

  public record SignedIn(Credential credential) implements Outcome {}

  /** The user has no scopes or is disabled. */
  public record NoAccess(String message) implements Outcome {}

  /** The proxy sent an invalid user name. */
  public record InvalidName(String message) implements Outcome {}

  /** This is the user's first sign-in, and they could not be saved. */
  public record Unknown(UserException reason) implements Outcome {}

  /** A request's user, with what the scopes file gives them and what is stored about them. */
  private record Lookup(String name, Grant grant, List<String> groups, Optional<User> user) {

    boolean isDisabled() {
      return user.filter(found -> found.profile().isDisabled()).isPresent();
    }

    boolean hasAccess() {
      return !grant.isEmpty() && !isDisabled();
    }
  }

  public void permit(UserScopes decided) {
    credentials.setProxyScopes(decided);
  }

  /** Returns empty if the name is invalid. */
  private Optional<Lookup> lookUp(RemoteUser user) {
    if (RemoteUser.whyInvalid(user.name()).isPresent()) {
      return Optional.empty();
    }
    UserScopes scopes = credentials.proxyScopes();
    return Optional.of(
        new Lookup(
            user.name(),
            scopes.of(user),
            scopes.groupsToStore(user),
            writer.findUser(user.name())));
  }

  /** Returns the credential of a known user who has access, without updating its last-used time. */
  public Optional<Credential> find(RemoteUser user) {
    return lookUp(user).filter(Lookup::hasAccess).flatMap(this::credential);
  }

  /** A user who has only an entry keeps working while the store cannot save them. */
  private Optional<Credential> credential(Lookup found) {
    if (found.user.isPresent()) {
      return Optional.of(credentials.of(found.user.get(), found.groups, found.grant, true));
    }
    return writer
        .findEntry(found.name)
        .map(StoredCredential::credential)
        .map(entry -> unsaved(entry.number(), entry.name(), found));
  }

  private Credential unsaved(int number, String name, Lookup found) {
    UserProfile profile =
        ProxyUserWriter.firstProfile(store.users().table(), name, found.grant.role(), found.groups);
    return credentials.ofUnsaved(number, profile, found.grant);
  }

  /**
   * Like {@link #find}, but also covers a user who has never signed in, and does not create them.
   * The result may have no number, so it must only be used for reading.
   */
  public Optional<Credential> findToRead(RemoteUser user) {
    return lookUp(user)
        .filter(Lookup::hasAccess)
        .map(found -> credential(found).orElseGet(() -> unsaved(0, found.name, found)));
  }

  /** Like {@link #find}, but also updates the last-used time of the user's entry. */
  public Optional<Credential> authenticate(RemoteUser user) {
    return find(user).map(credential -> recordUse(credential, user.name()));
  }

  /** Returns whether {@link #signIn} has nothing to save or to log for this user. */
  public boolean isUpToDate(RemoteUser user) {
    return lookUp(user).filter(found -> found.hasAccess() && !needsSave(found)).isPresent();
  }

  /** The groups of a user without access are saved too, because that stops their API keys. */
  private boolean needsSave(Lookup found) {
    if (found.user.isPresent()) {
      return !ProxyUserWriter.matches(found.user.get(), found.grant.role(), found.groups)
          && !isPaused();
    }
    return found.hasAccess() && (!isPaused() || writer.findEntry(found.name).isEmpty());
  }

  private boolean isPaused() {
    return !Intervals.hasPassed(PAUSE_AFTER_FAILURE, lastFailure, clock.instant());
  }

  /** Finds, updates or creates a user. Logs why a user is refused. */
  public CompletionStage<Outcome> signIn(RemoteUser user) {
    Lookup found = lookUp(user).orElse(null);
    if (found == null) {
      String message = checkName(user).orElseThrow();
      refusals.log(message);
      return completedFuture(new InvalidName(message));
    }
    if (!needsSave(found)) {
      return completedFuture(outcome(found, new UserStore.Done()));
    }
    return writer
        .save(found.name, found.grant.role(), found.groups)
        .thenApply(saved -> {
          if (saved instanceof CredentialStore.Unsaved || saved == UserStore.Refused.FULL) {
            lastFailure = clock.instant();
          }
          return outcome(lookUp(user).orElseThrow(), saved);
        });
  }

  /** A failed save matters only if it leaves the user unknown. */
  private Outcome outcome(Lookup found, UserStore.Outcome saved) {
    if (!found.hasAccess()) {
      String message =
          found.isDisabled()
              ? "The user \"%s\" is disabled. An administrator can enable them."
                  .formatted(found.name)
              : "The user \"%s\" has no access. An administrator can grant it in the -user-scopes file."
                  .formatted(found.name);
      refusals.log(message);
      return new NoAccess(message);
    }
    Optional<Credential> credential = credential(found);
    if (credential.isPresent()) {
      return new SignedIn(recordUse(credential.get(), found.name));
    }
    return new Unknown(
        switch (saved) {
          case CredentialStore.Unsaved unsaved -> UserException.of(unsaved);
          case UserStore.Refused.FULL -> UserException.of(UserStore.Refused.FULL);
          // Another request has created or deleted the user at the same time.
          case UserStore.Refused _, UserStore.Done _ ->
              new UserException(UserException.Reason.BUSY);
        });
  }

  public static Optional<String> checkName(RemoteUser user) {
    return RemoteUser.whyInvalid(user.name())
        .map(reason ->
            ("The proxy sent the user name \"%s\", which %s. Configure the proxy to send a login"
                    + " name or email address in a single header.")
                .formatted(abbreviate(user.name()), reason));
  }

  private static String abbreviate(String name) {
    return name.codePointCount(0, name.length()) <= NewCredential.MAX_NAME_LENGTH
        ? name
        : name.substring(0, name.offsetByCodePoints(0, NewCredential.MAX_NAME_LENGTH)) + "…";
  }

  /** Records the use of the user's entry, if they have one. */
  private Credential recordUse(Credential credential, String name) {
    store
        .find(SecretHash.ofUser(name))
        .or(() -> store.find(SecretHash.ofUser(RemoteUser.normalize(name))))
        .ifPresent(entry -> uses.recordUse(entry.credential().number(), clock.instant()));
    return credential;
  }

  /**
   * Returns a credential for display. The scopes of a proxy user's entry are computed from the
   * groups in their last request.
   */
  StoredCredential withCurrentScopes(StoredCredential stored) {
    if (!stored.isRemoteUser()) {
      return stored;
    }
    Credential entry = stored.credential();
    Optional<UserProfile> profile = writer.findUser(entry.name()).map(User::profile);
    Set<String> groups = Set.copyOf(profile.map(UserProfile::groups).orElse(List.of()));
    Grant grant =
        profile.filter(UserProfile::isDisabled).isPresent()
            ? Grant.NONE
            : credentials.proxyScopes().of(new RemoteUser(entry.name(), groups));
    return new StoredCredential(
        new Credential(
            entry.number(),
            entry.name(),
            profile.map(grant::cappedFor).orElse(grant).scopes(),
            profile.map(UserProfile::limits).orElse(entry.limits())),
        stored.hash(),
        stored.isAdminSecret(),
        stored.created(),
        stored.expires(),
        stored.lastUsed());
  }

  /**
   * Deletes the user of an entry that has been revoked, which stops their running requests. A
   * disabled or limited user is kept, because their next sign-in would otherwise create one with
   * full access.
   */
  CompletionStage<CredentialStore.Removed> deleteUserOf(CredentialStore.Gone revoked) {
    int number = revoked.stored().credential().number();
    Optional<User> user = store.users().table().find(number);
    if (user.filter(User::isProxyUser)
        .map(User::profile)
        .filter(found -> !found.isDisabled() && !found.isLimited())
        .isEmpty()) {
      return completedFuture(revoked);
    }
    return store
        .users()
        .delete(number)
        .thenApply(
            outcome -> outcome instanceof CredentialStore.Unsaved unsaved ? unsaved : revoked);
  }
}

package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.User.PersonalKey;
import gotourl.access.User.RememberedSession;
import gotourl.concurrent.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Authenticates the API keys and sessions of users, and records their use. Never blocks. */
final class UserAuthenticator {

  /** The interval between saves of a last-used time, each of which rewrites the user. */
  private static final Duration USE_PRECISION = Duration.ofHours(1);

  /** The interval between such saves on this server, which bounds their load on the store. */
  private static final Duration SAVE_PAUSE = Duration.ofMillis(200);

  private final UserStore store;
  private final UserCredentials credentials;
  private final InstantSource clock;

  /** The time of the last save. Guarded by {@code this}. */
  private Instant lastSave = Instant.EPOCH;

  /** Whether a save is running. Saves that queue up in a slow store would delay other writes. */
  private volatile boolean isSaving;

  UserAuthenticator(UserStore store, UserCredentials credentials, InstantSource clock) {
    this.credentials = credentials;
    this.store = store;
    this.clock = clock;
  }

  /** Returns the credential of a personal API key or of a {@link User#sessionKey}. */
  Optional<Credential> find(SecretHash hash, boolean isUse) {
    User user = enabled(hash).orElse(null);
    if (user == null) {
      return Optional.empty();
    }
    if (user.sessionKey().equals(hash)) {
      return session(user);
    }
    if (!credentials.policy().acceptsKeysOf(user)) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    Optional<PersonalKey> key = user.key(hash).filter(found -> found.isValidAt(now));
    if (isUse && key.isPresent() && tryBeginSave(key.get().lastUsed().orElse(Instant.EPOCH), now)) {
      User.Builder next = user.next();
      next.keys.replaceAll(each -> each.hash().equals(hash) ? each.usedAt(now) : each);
      saveUse(next);
    }
    return key.map(found -> credentials.of(user, found))
        .filter(credential -> !credential.scopes().isEmpty());
  }

  /** Returns the credential of a remembered session. */
  Optional<Credential> findSession(SecretHash token, boolean isUse) {
    Instant now = clock.instant();
    Optional<User> user = enabled(token);
    Optional<RememberedSession> session =
        user.flatMap(found ->
            found
                .session(token)
                .filter(each -> each.isValidAt(now) && credentials.policy().accepts(found, each)));
    if (isUse && session.isPresent() && tryBeginSave(session.get().lastUsed(), now)) {
      User.Builder next = user.orElseThrow().next();
      next.sessions.replaceAll(each -> each.token().equals(token) ? each.usedAt(now) : each);
      saveUse(next);
    }
    return session.flatMap(_ -> user).flatMap(this::session);
  }

  private Optional<Credential> session(User user) {
    return Optional.of(user)
        .filter(credentials.policy()::acceptsSessionsOf)
        .map(credentials::of)
        .filter(credential -> !credential.scopes().isEmpty());
  }

  private Optional<User> enabled(SecretHash hash) {
    return store.table().withHash(hash).filter(user -> !user.profile().isDisabled());
  }

  /** Returns true if the caller must now call {@link #saveUse}. */
  private synchronized boolean tryBeginSave(Instant lastUsed, Instant now) {
    if (isSaving
        || !Intervals.hasPassed(USE_PRECISION, lastUsed, now)
        || !Intervals.hasPassed(SAVE_PAUSE, lastSave, now)) {
      return false;
    }
    lastSave = now;
    isSaving = true;
    return true;
  }

  /** A save that fails or is outdated needs no handling, because the next use tries again. */
  private void saveUse(User.Builder next) {
    var _ = store.put(PackedUser.of(next.build())).whenComplete((_, _) -> isSaving = false);
  }
}

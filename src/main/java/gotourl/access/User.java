package gotourl.access;

import gotourl.access.Secret.SecretHash;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A user account, with everything that can authenticate it. It is stored as one record, so that
 * disabling a user ends all of their sessions and API keys in one write.
 *
 * @param number the author number in link histories, which no API key has
 * @param revision starts at 1 and increases with each change; see {@link UserStore#put}
 * @param passwordHash an Argon2id hash, or an empty string until the user has chosen a password
 * @param sessionKey a random value that the user's sessions in the {@link SessionStore} refer to.
 *     Replacing it ends them.
 * @param sessions the sessions with "Stay signed in", oldest first
 */
public record User(
    int number,
    int revision,
    UserProfile profile,
    Instant created,
    Optional<Instant> lastSignIn,
    String passwordHash,
    Optional<Invitation> invitation,
    SecretHash sessionKey,
    List<RememberedSession> sessions,
    List<PersonalKey> keys) {

  /** The limit on personal API keys. With {@link #MAX_SESSIONS}, it keeps a user below 16 KiB. */
  public static final int MAX_KEYS = 20;

  /** The limit on remembered sessions. Another one ends the least recently used. */
  public static final int MAX_SESSIONS = 10;

  /** A one-time token with which the user chooses a password. */
  public record Invitation(SecretHash token, Instant expires) {}

  /** A session that survives restarts. Its last use is accurate to an hour. */
  public record RememberedSession(
      SecretHash token, String browser, String system, Instant started, Instant lastUsed) {

    public static final Duration LIFE = Duration.ofDays(30);

    public String id() {
      return idOf(token);
    }

    boolean isValidAt(Instant now) {
      return now.isBefore(started.plus(LIFE));
    }

    RememberedSession usedAt(Instant time) {
      return new RememberedSession(token, browser, system, started, time);
    }
  }

  /**
   * An API key that acts as the user. Its last use is accurate to an hour.
   *
   * @param scopes the scopes that the user chose, which the current role limits further
   */
  public record PersonalKey(
      SecretHash hash,
      String name,
      Set<Scope> scopes,
      Instant created,
      Optional<Instant> expires,
      Optional<Instant> lastUsed) {

    public PersonalKey {
      scopes = Set.copyOf(scopes);
    }

    public String id() {
      return idOf(hash);
    }

    boolean isValidAt(Instant now) {
      return expires.map(now::isBefore).orElse(true);
    }

    PersonalKey usedAt(Instant time) {
      return new PersonalKey(hash, name, scopes, created, expires, Optional.of(time));
    }
  }

  public User {
    sessions = List.copyOf(sessions);
    keys = List.copyOf(keys);
  }

  /** Returns a prefix of a hash, which identifies a session or key and grants no access. */
  private static String idOf(SecretHash hash) {
    return HexFormat.of().formatHex(hash.bytes(), 0, 8);
  }

  /** Returns the credential of a session that the user started with their password. */
  Credential credential() {
    return new Credential(
        number, profile.name(), profile.role().scopes(), CredentialLimits.NONE, true);
  }

  Credential credential(PersonalKey key) {
    return new Credential(number, profile.name(), profile.role().limit(key.scopes()));
  }

  Optional<PersonalKey> key(SecretHash hash) {
    return keys.stream().filter(key -> key.hash().equals(hash)).findAny();
  }

  Optional<RememberedSession> session(SecretHash token) {
    return sessions.stream().filter(session -> session.token().equals(token)).findAny();
  }

  /** Returns the hashes by which {@link UserTable#withHash} finds this user. */
  Stream<SecretHash> hashes() {
    return Stream.of(
            Stream.of(sessionKey),
            invitation.stream().map(Invitation::token),
            sessions.stream().map(RememberedSession::token),
            keys.stream().map(PersonalKey::hash))
        .flatMap(hashes -> hashes);
  }

  /** Returns this user with the number and revision that they have in another store. */
  public User copyAs(int number, int revision) {
    return new User(
        number,
        revision,
        profile,
        created,
        lastSignIn,
        passwordHash,
        invitation,
        sessionKey,
        sessions,
        keys);
  }

  /** Starts the next revision of this user. */
  public Builder next() {
    return new Builder(this);
  }

  /** Leaves out the password hash, because this text may end up in a log. */
  @Override
  public String toString() {
    return "User[number=" + number + ", revision=" + revision + "]";
  }

  /** The next revision of a user, with the fields that can change. */
  public static final class Builder {
    private final User previous;
    public UserProfile profile;
    public Optional<Instant> lastSignIn;
    public String passwordHash;
    public Optional<Invitation> invitation;
    public SecretHash sessionKey;
    public final List<RememberedSession> sessions;
    public final List<PersonalKey> keys;

    private Builder(User user) {
      previous = user;
      profile = user.profile;
      lastSignIn = user.lastSignIn;
      passwordHash = user.passwordHash;
      invitation = user.invitation;
      sessionKey = user.sessionKey;
      sessions = new ArrayList<>(user.sessions);
      keys = new ArrayList<>(user.keys);
    }

    public User build() {
      return new User(
          previous.number,
          previous.revision + 1,
          profile,
          previous.created,
          lastSignIn,
          passwordHash,
          invitation,
          sessionKey,
          sessions,
          keys);
    }
  }
}

package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.owner.Owner;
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
 * @param id the random ID that the user's links refer to
 * @param revision starts at 1 and increases with each change; see {@link UserStore#put}
 * @param identity who the user is at an identity provider or proxy
 * @param passwordHash an Argon2id hash, or an empty string until the user has chosen a password
 * @param secondFactor the authenticator app, which stays when the password is revoked or reset
 * @param sessionKey a random value that the user's sessions in the {@link SessionStore} refer to.
 *     Replacing it ends them.
 * @param sessions the sessions with "Stay signed in", oldest first
 */
public record User(
    int number,
    Owner id,
    int revision,
    UserProfile profile,
    Optional<ExternalIdentity> identity,
    Instant created,
    Optional<Instant> lastSignIn,
    String passwordHash,
    Optional<SecondFactor> secondFactor,
    Optional<Invitation> invitation,
    SecretHash sessionKey,
    List<RememberedSession> sessions,
    List<PersonalKey> keys,
    List<Passkey> passkeys) {

  /** The limit on personal API keys. With the other limits, it keeps a user below 64 KiB. */
  public static final int MAX_KEYS = 20;

  /** The limit on remembered sessions. Another one ends the least recently used. */
  public static final int MAX_SESSIONS = 10;

  public static final int MAX_PASSKEYS = 10;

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
    passkeys = List.copyOf(passkeys);
    if (!id.isUser()) {
      throw new IllegalArgumentException("not the ID of a user: " + id.text());
    }
  }

  /** Returns the first revision of a user, who has no way to sign in yet. */
  public static User create(
      int number, Owner id, UserProfile profile, Instant created, SecretHash sessionKey) {
    return new User(
        number,
        id,
        1,
        profile,
        Optional.empty(),
        created,
        Optional.empty(),
        "",
        Optional.empty(),
        Optional.empty(),
        sessionKey,
        List.of(),
        List.of(),
        List.of());
  }

  /** Returns a prefix of a hash, which identifies a session or key and grants no access. */
  private static String idOf(SecretHash hash) {
    return HexFormat.of().formatHex(hash.bytes(), 0, 8);
  }

  public boolean hasPassword() {
    return !passwordHash.isEmpty();
  }

  public boolean isProxyUser() {
    return identity.filter(ExternalIdentity::isProxy).isPresent();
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
        id,
        revision,
        profile,
        identity,
        created,
        lastSignIn,
        passwordHash,
        secondFactor,
        invitation,
        sessionKey,
        sessions,
        keys,
        passkeys);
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
    public Optional<ExternalIdentity> identity;
    public Optional<Instant> lastSignIn;
    public String passwordHash;
    public Optional<SecondFactor> secondFactor;
    public Optional<Invitation> invitation;
    public SecretHash sessionKey;
    public final List<RememberedSession> sessions;
    public final List<PersonalKey> keys;
    public final List<Passkey> passkeys;

    private Builder(User user) {
      previous = user;
      profile = user.profile;
      identity = user.identity;
      lastSignIn = user.lastSignIn;
      passwordHash = user.passwordHash;
      secondFactor = user.secondFactor;
      invitation = user.invitation;
      sessionKey = user.sessionKey;
      sessions = new ArrayList<>(user.sessions);
      keys = new ArrayList<>(user.keys);
      passkeys = new ArrayList<>(user.passkeys);
    }

    public User build() {
      return build(previous.revision + 1);
    }

    /** Returns the user without increasing the revision, for a user who is not saved yet. */
    public User buildUnsaved() {
      return build(previous.revision);
    }

    private User build(int revision) {
      return new User(
          previous.number,
          previous.id,
          revision,
          profile,
          identity,
          previous.created,
          lastSignIn,
          passwordHash,
          secondFactor,
          invitation,
          sessionKey,
          sessions,
          keys,
          passkeys);
    }
  }
}

package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.visitor.UserAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Stores the sessions of signed-in browsers. A browser sends a random token instead of the API key
 * that it signed in with. Every request looks up the key again, so revoking a key ends its sessions
 * immediately. Only hashes of the token and the key are stored.
 *
 * <p>Implementations are thread-safe. They may block, because servers can share sessions.
 */
public interface SessionStore {

  Duration MAX_IDLE = Duration.ofHours(1);

  /** The maximum lifetime of a session, which is about one working day. */
  Duration MAX_LIFE = Duration.ofHours(12);

  /** The maximum number of sessions. At the limit, the least recently used one is evicted. */
  int MAX_SESSIONS = 10_000;

  /** The session limit per API key, so that one user cannot evict everyone else's sessions. */
  int MAX_SESSIONS_OF_SECRET = 100;

  int TOKEN_BYTES = 16;

  /**
   * A session as shown to users, without its token.
   *
   * @param id an identifier that grants no access
   * @param browser the user agent at sign-in
   * @param isCurrent whether this is the requesting client's own session
   */
  record SessionInfo(
      String id,
      Credential credential,
      Instant started,
      Instant lastUsed,
      UserAgent browser,
      boolean isCurrent) {}

  /**
   * Starts a session and returns its token (32 hexadecimal digits). The session has permissions
   * only while {@link Authenticator#authenticate} accepts the API key.
   */
  String create(SecretHash secret, UserAgent browser);

  /**
   * Extends a session and returns its credential, or empty if the session is unknown or has ended.
   * The token comes from a request header and may be any text.
   */
  Optional<Credential> authenticate(String token);

  /**
   * Extends the session whose token has this hash, and returns the hash of its API key. Returns
   * empty if the session has ended. The caller must still authenticate the key.
   */
  Optional<SecretHash> use(SecretHash token);

  /** Like {@link #authenticate}, but does not extend the session or record a use of its key. */
  Optional<Credential> find(String token);

  /**
   * Returns the active sessions, most recently used first, without extending them.
   *
   * @param current the requesting client's token, or an empty string
   */
  List<SessionInfo> list(String current);

  void endById(String id);

  /** Ends the sessions that were started with any of these keys. */
  void endStartedWith(Set<SecretHash> secrets);

  void end(String token);

  /** Ends a session at its user's request, and any others that the same browser has started. */
  default void signOut(String token) {
    end(token);
  }

  /** Generates a session or sign-in token from a cryptographically secure random source. */
  static String randomToken(RandomGenerator random) {
    return randomHex(random, TOKEN_BYTES);
  }

  static String randomHex(RandomGenerator random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}

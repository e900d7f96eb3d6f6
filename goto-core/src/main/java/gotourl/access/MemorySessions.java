package gotourl.access;

import gotourl.access.ApiKey.SecretHash;
import gotourl.visitor.UserAgent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The in-memory {@link SessionStore} of a single server. It never blocks, and a session takes about
 * 600 bytes. A restart ends all sessions. Persisting them would cost a write per request, only to
 * spare users one sign-in after an upgrade.
 */
final class MemorySessions implements SessionStore {

  /** A session ID grants no access, so it only needs to be unique. */
  private static final int ID_BYTES = 8;

  private final Authenticator credentials;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private final RandomGenerator random;

  /** The sessions by token hash, least recently used first. Guarded by {@code this}. */
  private final LinkedHashMap<SecretHash, Session> sessions = new LinkedHashMap<>();

  /** The token hashes of each API key, least recently used first. Guarded by {@code this}. */
  private final Map<SecretHash, LinkedHashSet<SecretHash>> bySecret = new HashMap<>();

  /** One session. Guarded by the enclosing store. */
  private static final class Session {

    private final SecretHash secret;
    private final String id;
    private final UserAgent browser;
    private final Instant begun;
    private final long created;
    private Instant lastUsed;
    private long used;

    Session(SecretHash secret, String id, UserAgent browser, Instant time, long now) {
      this.secret = secret;
      this.id = id;
      this.browser = browser;
      this.begun = time;
      this.lastUsed = time;
      this.created = now;
      this.used = now;
    }

    SessionInfo shown(Credential credential, boolean isCurrent) {
      return new SessionInfo(id, credential, begun, lastUsed, browser, isCurrent);
    }

    boolean isOver(long now) {
      return now - used >= MAX_IDLE.toNanos() || now - created >= MAX_LIFE.toNanos();
    }
  }

  /**
   * Creates an empty store.
   *
   * @param clock the wall clock, for displayed times
   * @param nanos a monotonic clock, for timeouts
   * @param random must be cryptographically secure and thread-safe
   */
  MemorySessions(
      Authenticator credentials, InstantSource clock, LongSupplier nanos, RandomGenerator random) {
    this.credentials = credentials;
    this.clock = clock;
    this.nanos = nanos;
    this.random = random;
  }

  @Override
  public String create(SecretHash secret, UserAgent browser) {
    String token = SessionStore.randomToken(random);
    String id = SessionStore.randomHex(random, ID_BYTES);
    synchronized (this) {
      long now = nanos.getAsLong();
      evictIfFull(secret, now);
      SecretHash key = SecretHash.ofText(token);
      sessions.put(key, new Session(secret, id, browser, clock.instant(), now));
      noteLatest(secret, key);
    }
    return token;
  }

  private void noteLatest(SecretHash secret, SecretHash token) {
    bySecret.computeIfAbsent(secret, _ -> new LinkedHashSet<>()).addLast(token);
  }

  /**
   * Removes expired sessions. If the per-key or total limit is still reached, evicts the least
   * recently used session.
   */
  private void evictIfFull(SecretHash secret, long now) {
    while (!sessions.isEmpty() && sessions.firstEntry().getValue().isOver(now)) {
      remove(sessions.firstEntry().getKey());
    }
    LinkedHashSet<SecretHash> ofSecret = bySecret.get(secret);
    if (ofSecret != null && ofSecret.size() >= MAX_SESSIONS_OF_SECRET) {
      remove(ofSecret.getFirst());
    } else if (sessions.size() >= MAX_SESSIONS) {
      remove(sessions.firstEntry().getKey());
    }
  }

  @Override
  public Optional<Credential> authenticate(String token) {
    if (token.length() != 2 * TOKEN_BYTES) {
      return Optional.empty();
    }
    SecretHash hash = SecretHash.ofText(token);
    Optional<Credential> bearer = use(hash).flatMap(credentials::authenticate);
    if (bearer.isEmpty()) {
      remove(hash);
    }
    return bearer;
  }

  @Override
  public synchronized Optional<SecretHash> use(SecretHash token) {
    long now = nanos.getAsLong();
    Session session = sessions.get(token);
    if (session == null || session.isOver(now)) {
      return Optional.empty();
    }
    session.used = now;
    session.lastUsed = clock.instant();
    sessions.putLast(token, session);
    noteLatest(session.secret, token);
    return Optional.of(session.secret);
  }

  @Override
  public synchronized Optional<Credential> find(String token) {
    Session session = sessions.get(SecretHash.ofText(token));
    return session == null || session.isOver(nanos.getAsLong())
        ? Optional.empty()
        : credentials.find(session.secret);
  }

  @Override
  public synchronized List<SessionInfo> list(String current) {
    SecretHash own = SecretHash.ofText(current);
    long now = nanos.getAsLong();
    Map<SecretHash, Optional<Credential>> known = new HashMap<>();
    List<SessionInfo> shown = new ArrayList<>();
    sessions.forEach((token, session) -> {
      if (!session.isOver(now)) {
        known
            .computeIfAbsent(session.secret, credentials::find)
            .map(credential -> session.shown(credential, token.equals(own)))
            .ifPresent(shown::add);
      }
    });
    shown.sort(Comparator.comparing(SessionInfo::lastUsed).reversed());
    return shown;
  }

  @Override
  public synchronized void endById(String id) {
    sessions.entrySet().stream()
        .filter(session -> session.getValue().id.equals(id))
        .map(Map.Entry::getKey)
        .findAny()
        .ifPresent(this::remove);
  }

  @Override
  public synchronized void endStartedWith(Set<SecretHash> secrets) {
    sessions.values().removeIf(session -> secrets.contains(session.secret));
    secrets.forEach(bySecret::remove);
  }

  @Override
  public void end(String token) {
    remove(SecretHash.ofText(token));
  }

  private synchronized void remove(SecretHash token) {
    Session session = sessions.remove(token);
    if (session != null) {
      bySecret.computeIfPresent(
          session.secret, (_, tokens) -> tokens.remove(token) && tokens.isEmpty() ? null : tokens);
    }
  }

  /** The number of sessions, including ended ones that were not removed yet. */
  synchronized int size() {
    return sessions.size();
  }
}

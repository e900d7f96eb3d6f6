package gotourl.store.cassandra.access;

import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.Authenticator;
import gotourl.access.Credential;
import gotourl.access.SessionStore;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.visitor.UserAgent;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's {@link SessionStore}. A session is valid on every server, and its last-used time is
 * accurate to a minute.
 */
final class CassandraSessions implements SessionStore {

  /**
   * How long a session is cached. With this value, a session that was ended on another server is
   * rejected within a second, and an active browser causes at most two reads per second.
   */
  private static final Duration CACHED = Duration.ofMillis(500);

  /** The minimum interval between writes that extend a session. */
  private static final Duration EXTEND_EVERY = Duration.ofMinutes(1);

  /**
   * How far in the future a deletion is timestamped, so that a concurrent extension cannot revive
   * the session, even with clock skew.
   */
  private static final Duration DELETED_AHEAD = Duration.ofDays(1);

  /** The length of a session ID, which is a prefix of the token's hash and grants no access. */
  private static final int ID_CHARS = 16;

  private final CassandraSession session;
  private final Authenticator credentials;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final PreparedQuery write;
  private final PreparedQuery read;
  private final PreparedQuery readAll;
  private final PreparedQuery delete;

  private final Cache<SecretHash, Stored> recent =
      Caffeine.newBuilder().maximumSize(MAX_SESSIONS).expireAfterWrite(CACHED).build();

  private record Stored(
      SecretHash token, SecretHash secret, UserAgent browser, Instant begun, Instant lastUsed) {

    String id() {
      return HexFormat.of().formatHex(token.bytes()).substring(0, ID_CHARS);
    }

    Stored usedAt(Instant time) {
      return new Stored(token, secret, browser, begun, time);
    }
  }

  /** Creates the store. {@code random} must be cryptographically secure and thread-safe. */
  CassandraSessions(
      CassandraSession session,
      Authenticator credentials,
      InstantSource clock,
      RandomGenerator random) {
    this.session = session;
    this.credentials = credentials;
    this.clock = clock;
    this.random = random;
    write =
        session.prepare(
            "INSERT INTO sessions (scope, hash, secret, browser, system, begun, last_used)"
                + " VALUES (0, :hash, :secret, :browser, :system, :begun, :last_used)"
                + " USING TTL :seconds");
    String select =
        "SELECT hash, secret, browser, system, begun, last_used FROM sessions WHERE scope = 0";
    read = session.prepare(select + " AND hash = :hash");
    readAll = session.prepare(select);
    delete =
        session.prepare(
            "DELETE FROM sessions USING TIMESTAMP :micros WHERE scope = 0 AND hash = :hash");
  }

  @Override
  public String create(SecretHash secret, UserAgent browser) {
    evictIfFull(secret);
    String token = SessionStore.randomToken(random);
    Instant now = clock.instant();
    write(new Stored(SecretHash.ofText(token), secret, browser, now, now));
    return token;
  }

  /**
   * Evicts the least recently used session if the session limit per API key or the overall session
   * limit has been reached.
   */
  private void evictIfFull(SecretHash secret) {
    List<Stored> all = all();
    List<Stored> ofSecret = all.stream().filter(each -> each.secret.equals(secret)).toList();
    List<Stored> full =
        ofSecret.size() >= MAX_SESSIONS_OF_SECRET
            ? ofSecret
            : all.size() >= MAX_SESSIONS ? all : List.of();
    full.stream().min(Comparator.comparing(Stored::lastUsed)).ifPresent(each -> end(each.token));
  }

  /** Writes a session whose TTL is the shorter of the idle timeout and its remaining lifetime. */
  private void write(Stored stored) {
    long idle = MAX_IDLE.plus(EXTEND_EVERY).toSeconds();
    long life = stored.lastUsed.until(stored.begun.plus(MAX_LIFE), ChronoUnit.SECONDS);
    session.run(
        write
            .bind()
            .setByteBuffer("hash", ApiKeyHashes.bytes(stored.token))
            .setByteBuffer("secret", ApiKeyHashes.bytes(stored.secret))
            .setString("browser", stored.browser.browser())
            .setString("system", stored.browser.system())
            .setInstant("begun", stored.begun)
            .setInstant("last_used", stored.lastUsed)
            .setInt("seconds", (int) Math.clamp(life, 1, idle)));
    recent.invalidate(stored.token);
  }

  @Override
  public Optional<Credential> authenticate(String token) {
    return hashOf(token).flatMap(this::use).flatMap(credentials::authenticate);
  }

  @Override
  public Optional<SecretHash> use(SecretHash token) {
    Instant now = clock.instant();
    Optional<Stored> stored = findAlive(token, now);
    stored
        .filter(found -> Duration.between(found.lastUsed, now).abs().compareTo(EXTEND_EVERY) > 0)
        .ifPresent(found -> write(found.usedAt(now)));
    return stored.map(Stored::secret);
  }

  @Override
  public Optional<Credential> find(String token) {
    return hashOf(token)
        .flatMap(hash -> findAlive(hash, clock.instant()))
        .flatMap(found -> credentials.find(found.secret));
  }

  private static Optional<SecretHash> hashOf(String token) {
    return token.length() == 2 * TOKEN_BYTES
        ? Optional.of(SecretHash.ofText(token))
        : Optional.empty();
  }

  private Optional<Stored> findAlive(SecretHash token, Instant now) {
    return Optional.ofNullable(recent.get(token, this::read))
        .filter(stored -> isAlive(stored, now));
  }

  private static boolean isAlive(Stored stored, Instant now) {
    return now.isBefore(stored.begun.plus(MAX_LIFE));
  }

  private @Nullable Stored read(SecretHash token) {
    Row row =
        session
            .run(
                read.bind()
                    .setByteBuffer("hash", ApiKeyHashes.bytes(token))
                    .setExecutionProfileName(CassandraSession.LOOKUP))
            .one();
    return row == null ? null : stored(row);
  }

  private static Stored stored(Row row) {
    return new Stored(
        Objects.requireNonNull(ApiKeyHashes.of(row.getByteBuffer("hash"))),
        Objects.requireNonNull(ApiKeyHashes.of(row.getByteBuffer("secret"))),
        new UserAgent(text(row, "browser"), text(row, "system"), "", false),
        Objects.requireNonNull(row.getInstant("begun")),
        Objects.requireNonNull(row.getInstant("last_used")));
  }

  private static String text(Row row, String column) {
    return Objects.requireNonNullElse(row.getString(column), "");
  }

  private List<Stored> all() {
    Instant now = clock.instant();
    List<Stored> all = new ArrayList<>();
    for (Row row : session.readPages(readAll.bind(), ResultSet::all)) {
      Stored stored = stored(row);
      if (isAlive(stored, now)) {
        all.add(stored);
      }
    }
    return all;
  }

  @Override
  public List<SessionInfo> list(String current) {
    SecretHash own = SecretHash.ofText(current);
    List<SessionInfo> shown = new ArrayList<>();
    for (Stored each : all()) {
      credentials
          .find(each.secret)
          .map(credential ->
              new SessionInfo(
                  each.id(),
                  credential,
                  each.begun,
                  each.lastUsed,
                  each.browser,
                  each.token.equals(own)))
          .ifPresent(shown::add);
    }
    shown.sort(Comparator.comparing(SessionInfo::lastUsed).reversed());
    return shown;
  }

  @Override
  public void endById(String id) {
    all().stream()
        .filter(each -> each.id().equals(id))
        .findAny()
        .ifPresent(each -> end(each.token));
  }

  @Override
  public void endStartedWith(Set<SecretHash> secrets) {
    all().stream().filter(each -> secrets.contains(each.secret)).forEach(each -> end(each.token));
  }

  @Override
  public void end(String token) {
    if (token.length() == 2 * TOKEN_BYTES) {
      end(SecretHash.ofText(token));
    }
  }

  private void end(SecretHash token) {
    session.run(
        delete
            .bind()
            .setByteBuffer("hash", ApiKeyHashes.bytes(token))
            .setLong(
                "micros",
                ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant().plus(DELETED_AHEAD))));
    recent.invalidate(token);
  }
}

package gotourl.store.cassandra.access;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.access.ApiKey.SecretHash;
import gotourl.access.SessionStore;
import gotourl.access.SignInTokens;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import gotourl.store.cassandra.session.PreparedQuery;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The cluster's {@link SignInTokens}. A token works once, on any server. The number of tokens is
 * unlimited, because they are not held in memory.
 */
final class CassandraSignInTokens implements SignInTokens {

  /** The row of the signing key. No token can redeem it, because a hash has 32 bytes. */
  private static final ByteBuffer KEY_ROW = ByteBuffer.allocate(1).asReadOnlyBuffer();

  private final CassandraSession session;
  private final RandomGenerator random;
  private final PreparedQuery issue;
  private final PreparedQuery read;
  private final PreparedQuery redeem;
  private final PreparedQuery createKey;

  /** Creates the store. {@code random} must be cryptographically secure and thread-safe. */
  CassandraSignInTokens(CassandraSession session, RandomGenerator random) {
    this.session = session;
    this.random = random;
    // Tokens are redeemed with a compare-and-set, so they must also be issued with one. Plain
    // writes take their timestamps from a different clock.
    issue =
        session.prepare(
            "INSERT INTO sign_in_tokens (hash, secret) VALUES (:hash, :secret)"
                + " IF NOT EXISTS USING TTL "
                + LIFE.toSeconds());
    createKey =
        session.prepare(
            "INSERT INTO sign_in_tokens (hash, secret) VALUES (:hash, :secret) IF NOT EXISTS");
    read = session.prepare("SELECT secret FROM sign_in_tokens WHERE hash = :hash");
    redeem =
        session.prepare(
            "UPDATE sign_in_tokens USING TTL "
                + LIFE.toSeconds()
                + " SET claim = :claim WHERE hash = :hash IF claim = null AND secret = :secret");
  }

  @Override
  public String issue(SecretHash secret) {
    String token = SessionStore.randomToken(random);
    // The insert is only rejected if an earlier attempt succeeded and its response was lost.
    var _ =
        session.compareAndSet(
            issue
                .bind()
                .setByteBuffer("hash", ApiKeyHashes.bytes(SecretHash.ofText(token)))
                .setByteBuffer("secret", ApiKeyHashes.bytes(secret)));
    return token;
  }

  @Override
  public Optional<SecretHash> redeem(String token) {
    ByteBuffer hash = ApiKeyHashes.bytes(SecretHash.ofText(token));
    Row row = session.run(read.bind().setByteBuffer("hash", hash)).one();
    SecretHash secret = row == null ? null : ApiKeyHashes.of(row.getByteBuffer("secret"));
    if (secret == null) {
      return Optional.empty();
    }
    UUID claim = UUID.randomUUID();
    Refusal refusal =
        session.compareAndSet(
            redeem
                .bind()
                .setUuid("claim", claim)
                .setByteBuffer("hash", hash)
                .setByteBuffer("secret", ApiKeyHashes.bytes(secret)));
    return refusal == null || refusal.isOf("claim", claim) ? Optional.of(secret) : Optional.empty();
  }

  @Override
  public SecretHash signingKey() {
    return readKey().orElseGet(this::createKey);
  }

  private Optional<SecretHash> readKey() {
    return Optional.ofNullable(session.run(read.bind().setByteBuffer("hash", KEY_ROW)).one())
        .map(row -> ApiKeyHashes.of(row.getByteBuffer("secret")));
  }

  /** Returns the stored key, which is another server's if that server came first. */
  private SecretHash createKey() {
    SecretHash key = SecretHash.ofText(SessionStore.randomToken(random));
    var _ =
        session.compareAndSet(
            createKey
                .bind()
                .setByteBuffer("hash", KEY_ROW)
                .setByteBuffer("secret", ApiKeyHashes.bytes(key)));
    return readKey()
        .orElseThrow(() ->
            new UnreachableException(
                "the signing key cannot be read yet", CassandraSession.RETRY_AFTER));
  }
}

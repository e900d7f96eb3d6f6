package gotourl.store.cassandra.access;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.acme.ChallengeResponder;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Duration;
import java.util.Optional;

/**
 * Stores ACME challenge responses in the cluster, because the certificate authority may contact any
 * server. Methods may block.
 */
public final class CassandraChallenges implements ChallengeResponder {

  /** The TTL of a response, which is longer than a certificate order takes. */
  private static final Duration LIFE = Duration.ofHours(1);

  private final CassandraSession session;
  private final PreparedQuery write;
  private final PreparedQuery read;

  CassandraChallenges(CassandraSession session) {
    this.session = session;
    write =
        session.prepare(
            "INSERT INTO challenges (name, answer) VALUES (:name, :answer) USING TTL "
                + LIFE.toSeconds());
    read = session.prepare("SELECT answer FROM challenges WHERE name = :name");
  }

  @Override
  public void answer(String token, String text) {
    session.run(write.bind().setString("name", token).setString("answer", text));
  }

  /** Does nothing, because responses expire automatically. */
  @Override
  public void forget(String token) {}

  public Optional<String> find(String token) {
    Row row =
        session
            .run(
                read.bind()
                    .setString("name", token)
                    .setExecutionProfileName(CassandraSession.LOOKUP))
            .one();
    return Optional.ofNullable(row == null ? null : row.getString("answer"));
  }
}

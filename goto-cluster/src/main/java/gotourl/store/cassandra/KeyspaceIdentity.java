package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.Rows;
import gotourl.visitor.ShareSalt;
import org.jspecify.annotations.Nullable;

/** The permanent properties of a keyspace that redirects depend on. */
final class KeyspaceIdentity {

  private static final SimpleStatement READ =
      SimpleStatement.newInstance(
          "SELECT secret, folds_case FROM sequences WHERE scope = 0 LIMIT 1");

  private final CassandraSession session;

  // No link is served until the real values are known, so the initial ones have no effect.
  private volatile boolean foldsCase;
  private volatile ShareSalt shareSalt = ShareSalt.random();

  KeyspaceIdentity(CassandraSession session) {
    this.session = session;
  }

  /** Returns whether the default domain's codes are case-insensitive. */
  boolean foldsCase() {
    return foldsCase;
  }

  /** Returns the salt for percentage splits, which is the same on all servers. */
  ShareSalt shareSalt() {
    return shareSalt;
  }

  void assume(boolean folds, ShareSalt salt) {
    foldsCase = folds;
    shareSalt = salt;
  }

  /** Reads the properties. Returns false if the keyspace has not been initialised. */
  boolean tryLoad() {
    return tryAssume(session.run(READ).one());
  }

  boolean tryLoadFromOneNode() {
    return tryAssume(
        session.run(READ.setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE)).one());
  }

  private boolean tryAssume(@Nullable Row row) {
    if (row == null || row.isNull("secret")) {
      return false;
    }
    assume(row.getBoolean("folds_case"), ShareSalt.derive(Rows.bytes(row, "secret")));
    return true;
  }
}

package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.cql.Statement;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Deletes index rows that readers verify anyway, so that a failure only leaves a stale row. */
public final class CleanUp {

  private static final Logger LOG = System.getLogger(CassandraSession.class.getName());

  private CleanUp() {}

  /** Starts a deletion without waiting. The link is already saved, so this method never fails. */
  public static void start(CassandraSession session, Supplier<Statement<?>> deletion) {
    start(() -> session.start(deletion.get()));
  }

  /** Does the same for a deletion that the supplier itself starts. */
  public static void start(Supplier<CompletionStage<?>> deletion) {
    try {
      var _ =
          deletion
              .get()
              .whenComplete((_, failure) -> {
                if (failure != null) {
                  log(failure);
                }
              });
    } catch (UnreachableException e) {
      log(e);
    }
  }

  private static void log(Throwable failure) {
    LOG.log(Level.DEBUG, "cannot delete a stale index row: " + failure);
  }
}

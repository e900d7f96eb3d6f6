package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import gotourl.link.UnreachableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A statement that is prepared in the background, because startup needs about a hundred statements
 * and preparing each one takes a round trip. Only the first use of the statement can block.
 */
public final class PreparedQuery {

  private static final Executor THREADS =
      preparation -> Thread.ofVirtual().name("goto-prepare").start(preparation);

  private final SessionGate gate;
  private final Supplier<PreparedStatement> preparation;
  private volatile CompletableFuture<PreparedStatement> prepared;

  PreparedQuery(SessionGate gate, Supplier<PreparedStatement> preparation) {
    this.gate = gate;
    this.preparation = preparation;
    this.prepared =
        gate.whenPreparing().thenApplyAsync(_ -> preparation.get(), THREADS).toCompletableFuture();
  }

  public BoundStatement bind(Object... values) {
    return await().bind(values);
  }

  /** Waits for the statement. Throws {@link UnreachableException} if the cluster is unreachable. */
  public PreparedStatement await() {
    if (!gate.hasReached(SessionGate.Stage.PREPARING)) {
      throw SessionGate.notJoined();
    }
    if (prepared.isCompletedExceptionally()) {
      prepared = CompletableFuture.supplyAsync(preparation, THREADS);
    }
    try {
      return prepared.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof UnreachableException unreachable ? unreachable : e;
    }
  }
}

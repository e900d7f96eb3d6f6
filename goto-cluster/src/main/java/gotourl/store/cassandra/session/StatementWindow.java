package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Runs many idempotent statements with limited concurrency and waits for all of them. */
public record StatementWindow(CassandraSession session) {

  /** The limit on concurrent statements, which keeps nodes busy without delaying other requests. */
  private static final int MAX_STARTED = 128;

  public <T> void run(Iterable<T> all, Function<T, Statement<?>> statement) {
    run(all, statement, (_, _) -> {});
  }

  /** Runs one statement per item and passes the rows to {@code result}, in item order. */
  public <T> void run(
      Iterable<T> all, Function<T, Statement<?>> statement, BiConsumer<T, List<Row>> result) {
    Queue<Runnable> started = new ArrayDeque<>();
    for (T each : all) {
      if (started.size() == MAX_STARTED) {
        started.remove().run();
      }
      CompletionStage<AsyncResultSet> stage = session.start(statement.apply(each));
      started.add(() -> result.accept(each, CassandraSession.awaitRows(stage)));
    }
    started.forEach(Runnable::run);
  }
}

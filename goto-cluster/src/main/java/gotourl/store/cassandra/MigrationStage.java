package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records how far the migration of a data directory has come. The <i>switch</i> is the moment at
 * which a server uses the keyspace although the migration is complete. From then on the directory
 * is outdated, and copying it again would undo changes. All methods make blocking queries.
 */
public final class MigrationStage {

  private static final String COPYING = "copying";
  private static final String COMPLETE = "complete";
  private static final String SWITCHED = "switched";

  private final CassandraStore store;
  private volatile boolean mayAwaitSwitch = true;

  public MigrationStage(CassandraStore store) {
    this.store = store;
  }

  /** Begins, resumes or repeats a migration. Returns false after the switch. */
  public boolean tryBegin() {
    while (true) {
      Row row = read();
      if (isSwitched(row)) {
        return false;
      }
      if (tryChange(stage(row), COPYING)) {
        return true;
      }
    }
  }

  /** Records that everything has been copied from a directory whose server has stopped. */
  public void complete() {
    boolean _ = tryChange(COPYING, COMPLETE);
  }

  /** Records the switch if the migration is complete. Each server calls this when it starts. */
  public void noteServer() {
    Row row = read();
    mayAwaitSwitch = !isSwitched(row);
    if (COMPLETE.equals(stage(row))) {
      boolean _ = tryChange(COMPLETE, SWITCHED);
    }
  }

  /** Repeats {@link #noteServer} during a migration, and makes no query at other times. */
  public void noteRunningServer() {
    if (mayAwaitSwitch && store.replica().end() > 0) {
      noteServer();
    }
  }

  public boolean isSwitched() {
    return isSwitched(read());
  }

  /** Releases up to 0.8.0 recorded no stage, so any use of a keyspace that they filled counts. */
  private boolean isSwitched(Row row) {
    return stage(row) == null
        ? store.replica().end() > 0 && !row.isNull("used")
        : SWITCHED.equals(stage(row));
  }

  private static @Nullable String stage(Row row) {
    return row.getString("migration_stage");
  }

  private Row read() {
    String query = "SELECT migration_stage, used FROM sequences WHERE scope = 0 LIMIT 1";
    return Objects.requireNonNull(
        store.session().run(SimpleStatement.newInstance(query)).one(), "the keyspace was emptied");
  }

  private boolean tryChange(@Nullable String seen, String next) {
    String change =
        "UPDATE sequences SET migration_stage = ? WHERE scope = 0 IF migration_stage = ?";
    return store.session().compareAndSet(SimpleStatement.newInstance(change, next, seen)) == null;
  }
}

package gotourl.store.cassandra.access;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.access.CredentialStore;
import gotourl.access.PackedUser;
import gotourl.access.UserStore;
import gotourl.access.UserTable;
import gotourl.store.cassandra.session.CachedTable;
import gotourl.store.cassandra.session.CachedTable.Change;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.SessionGate.Stage;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** The cluster's {@link UserStore}. Every server caches all users in a {@link CachedTable}. */
final class CassandraUsers implements UserStore {

  private final CassandraSession session;
  private final ClusterExecutor calls;
  private final CachedTable<UserTable> table;
  private final PreparedQuery write;
  private final PreparedQuery remove;

  /** When the last successful refresh began. Guarded by {@code this}. */
  private long refreshedNanos = System.nanoTime();

  CassandraUsers(CassandraSession session, ClusterExecutor calls) {
    this.session = session;
    this.calls = calls;
    table =
        new CachedTable<>(
            session,
            "users",
            "packed",
            rows -> patch(UserTable.EMPTY, Set.of(), rows),
            CassandraUsers::patch);
    write = session.prepare("INSERT INTO users (scope, id, packed) VALUES (0, :id, :packed)");
    remove = session.prepare("DELETE FROM users WHERE scope = 0 AND id = :id");
  }

  private static UserTable patch(UserTable before, Set<Integer> numbers, List<Row> rows) {
    UserTable after = before;
    for (int number : numbers) {
      after = after.without(number);
    }
    for (Row row : rows) {
      after = after.with(PackedUser.read(Objects.requireNonNull(row.getByteBuffer("packed"))));
    }
    return after;
  }

  /** Loads the changes of other servers. Callers that wait at the same time share one read. */
  void refresh() {
    long called = System.nanoTime();
    synchronized (this) {
      if (refreshedNanos - called <= 0) {
        long begin = System.nanoTime();
        table.refresh();
        refreshedNanos = begin;
      }
    }
  }

  /** Throws until the server has joined, so that a valid session is never reported as invalid. */
  @Override
  public UserTable table() {
    session.gate().require(Stage.JOINED);
    return table.now();
  }

  @Override
  public UserTable latest() {
    session.gate().require(Stage.JOINED);
    refresh();
    return table.now();
  }

  @Override
  public CompletionStage<Outcome> put(PackedUser user, Predicate<UserTable> keepsAdmin) {
    return change(users ->
        users
            .refusal(user, keepsAdmin)
            .map(refusal -> refused(refusal, users))
            .orElseGet(() ->
                saved(
                    users.with(user),
                    write
                        .bind()
                        .setInt("id", user.number())
                        .setByteBuffer("packed", user.bytes()))));
  }

  @Override
  public CompletionStage<Outcome> delete(int number, Predicate<UserTable> keepsAdmin) {
    return change(users ->
        users
            .deletionRefusal(number, keepsAdmin)
            .map(refusal -> refused(refusal, users))
            .orElseGet(() -> saved(users.without(number), remove.bind().setInt("id", number))));
  }

  private static Change<UserTable, Outcome> refused(Refused refusal, UserTable unchanged) {
    return new Change<>(refusal, unchanged, List.of(), 0);
  }

  private static Change<UserTable, Outcome> saved(UserTable changed, BoundStatement statement) {
    return new Change<>(new Done(), changed, List.of(statement), 0);
  }

  private CompletionStage<Outcome> change(Function<UserTable, Change<UserTable, Outcome>> decide) {
    return calls.save(
        () -> table.change(seen -> decide.apply(seen.state())),
        unsaved ->
            new CredentialStore.Unsaved(
                unsaved.cause().message(), unsaved.retryAfter(), unsaved.mayBeSaved()));
  }
}

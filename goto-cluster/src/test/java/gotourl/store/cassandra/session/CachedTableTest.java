package gotourl.store.cassandra.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.TestKeyspace;
import gotourl.store.cassandra.session.CachedTable.Change;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class CachedTableTest {

  @SuppressWarnings("NullAway.Init")
  private static TestKeyspace keyspace;

  @BeforeAll
  static void connect() throws Exception {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  @BeforeEach
  void clear() {
    keyspace.clear("tags");
  }

  /** One server's cached view of the tags table. The view counts the rows that it reads. */
  private static final class View {

    private final PreparedQuery insert =
        keyspace.session.prepare("INSERT INTO tags (scope, id, name) VALUES (0, :id, :name)");
    private final PreparedQuery delete =
        keyspace.session.prepare("DELETE FROM tags WHERE scope = 0 AND id = :id");
    private final CachedTable<Map<Integer, String>> table;
    private int rowsRead;

    View() {
      this(keyspace.session);
    }

    View(CassandraSession session) {
      table =
          new CachedTable<>(
              session, "tags", "name", rows -> patch(Map.of(), Set.of(), rows), this::patch);
    }

    private Map<Integer, String> patch(
        Map<Integer, String> names, Set<Integer> ids, List<Row> rows) {
      Map<Integer, String> next = new HashMap<>(names);
      next.keySet().removeAll(ids);
      rows.forEach(row -> next.put(row.getInt("id"), row.getString("name")));
      rowsRead += rows.size();
      return next;
    }

    int add(int count) {
      return table.change(seen -> {
        Map<Integer, String> next = new HashMap<>(seen.state());
        List<BoundStatement> rows = new ArrayList<>();
        for (int id = seen.nextId(); id < seen.nextId() + count; id++) {
          next.put(id, "tag" + id);
          rows.add(insert.bind(id, "tag" + id));
        }
        return new Change<>(seen.nextId(), next, rows, count);
      });
    }

    int remove(int id) {
      return table.change(seen -> {
        Map<Integer, String> next = new HashMap<>(seen.state());
        next.remove(id);
        return new Change<>(id, next, List.of(delete.bind(id)), 0);
      });
    }

    /** Refreshes the view, and returns how many rows it read. */
    int refresh() {
      rowsRead = 0;
      table.refresh();
      return rowsRead;
    }
  }

  /**
   * Renames a tag as servers with schema version 1 do: the table gets a new revision, but no record
   * of which row has changed.
   */
  private static void renameTheOldWay(long revision, int id, String name) {
    var refusal =
        keyspace.session.compareAndSet(
            BatchStatement.newInstance(
                DefaultBatchType.UNLOGGED,
                SimpleStatement.newInstance(
                    "UPDATE tags SET revision = ?, writer = ? WHERE scope = 0 IF revision = ?",
                    revision + 1,
                    UUID.randomUUID(),
                    revision),
                SimpleStatement.newInstance(
                    "INSERT INTO tags (scope, id, name) VALUES (0, ?, ?)", id, name)));
    assertThat(refusal == null || refusal.isRepeated()).isTrue();
  }

  /**
   * Returns a view whose first write times out. The write is still applied if {@code isApplied} is
   * true. {@code meanwhile} runs just before the timeout is reported.
   */
  private static View losingAResponse(boolean isApplied, Runnable meanwhile) {
    CqlSession cql = keyspace.session.cql();
    AtomicBoolean isLost = new AtomicBoolean();
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals("execute")
              && arguments[0] instanceof BatchStatement batch
              && !isLost.getAndSet(true)) {
            if (isApplied) {
              var _ = keyspace.session.compareAndSet(batch);
            }
            meanwhile.run();
            throw new DriverTimeoutException("the response was lost");
          }
          try {
            return method.invoke(cql, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return new View(
        new CassandraSession(
            (CqlSession)
                Proxy.newProxyInstance(
                    CqlSession.class.getClassLoader(),
                    new Class<?>[] {CqlSession.class},
                    handler)));
  }

  @Test
  void aChangeWithoutAResponseIsAppliedOnceAlthoughOthersFollow() {
    View other = new View();
    Runnable twoChanges = () -> other.remove(other.add(1));

    assertThat(losingAResponse(true, twoChanges).add(1)).isEqualTo(1);
    assertThat(losingAResponse(false, twoChanges).add(1)).isEqualTo(4);
    other.refresh();
    assertThat(other.table.now()).containsOnlyKeys(1, 4);
  }

  @Test
  void aChangeWithoutAResponseHasAnUnknownOutcomeIfAnOlderServerFollows() {
    View writer = losingAResponse(true, () -> renameTheOldWay(1, 1, "renamed"));

    assertThatThrownBy(() -> writer.add(1)).isInstanceOf(UnreachableException.class);
    writer.refresh();
    assertThat(writer.table.now()).containsOnlyKeys(1);
  }

  @Test
  void aRefreshReadsOnlyTheChangedRows() {
    View writer = new View();
    View reader = new View();
    writer.add(100);
    assertThat(reader.refresh()).isEqualTo(100);

    writer.add(2);
    writer.remove(7);
    writer.remove(101);

    assertThat(reader.refresh()).isEqualTo(1);
    assertThat(reader.table.now()).hasSize(100).isEqualTo(writer.table.now());
    assertThat(reader.refresh()).isZero();
  }

  @Test
  void aChangeByAnOlderServerIsSeenEvenIfARejectedChangeRecordedTheSameRevision() {
    View writer = new View();
    View reader = new View();
    writer.add(3);
    reader.refresh();

    renameTheOldWay(1, 2, "renamed");
    assertThat(writer.add(1)).isEqualTo(4);

    assertThat(reader.refresh()).isEqualTo(4);
    assertThat(reader.table.now()).containsEntry(2, "renamed").isEqualTo(writer.table.now());
  }

  @Test
  void aTableOfSeveralPagesIsReadOnceWhileItKeepsChanging() {
    View writer = new View();
    writer.add(5_100);
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<Void> changing =
        CompletableFuture.runAsync(() -> {
          while (!isDone.get()) {
            writer.add(1);
            CassandraSession.pause(8);
          }
        });

    View reader = new View();
    try {
      assertThat(reader.refresh()).isGreaterThanOrEqualTo(5_100).isLessThan(10_200);
    } finally {
      isDone.set(true);
      changing.join();
    }
    reader.refresh();

    assertThat(reader.table.now()).isEqualTo(writer.table.now());
  }
}

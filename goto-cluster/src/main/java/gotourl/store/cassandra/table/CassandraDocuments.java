package gotourl.store.cassandra.table;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.DocumentStore;
import gotourl.store.cassandra.session.CachedTable;
import gotourl.store.cassandra.session.CachedTable.Change;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.SessionGate;
import gotourl.store.cassandra.session.SessionGate.Stage;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The cluster's {@link DocumentStore}, which every server caches in a {@link CachedTable}. */
public final class CassandraDocuments implements DocumentStore {

  private final SessionGate gate;
  private final ClusterExecutor calls;
  private final CachedTable<NavigableMap<String, String>> table;
  private final PreparedQuery insert;
  private final PreparedQuery remove;

  public CassandraDocuments(CassandraSession session, ClusterExecutor calls) {
    this.gate = session.gate();
    this.calls = calls;
    table = new CachedTable<>(session, "documents", "body", CassandraDocuments::read);
    insert = session.prepare("INSERT INTO documents (scope, id, body) VALUES (0, :id, :body)");
    remove = session.prepare("DELETE FROM documents WHERE scope = 0 AND id = :id");
  }

  private static NavigableMap<String, String> read(List<Row> rows) {
    NavigableMap<String, String> bodies = new TreeMap<>();
    for (Row row : rows) {
      bodies.put(String.valueOf(row.getString("id")), String.valueOf(row.getString("body")));
    }
    return bodies;
  }

  public void refresh() {
    table.refresh();
  }

  @Override
  public NavigableMap<String, String> all() {
    gate.require(Stage.JOINED);
    return Collections.unmodifiableNavigableMap(table.now());
  }

  @Override
  public CompletionStage<Outcome> put(String name, String body) {
    DocumentStore.requireValid(name, body);
    return change(bodies -> {
      if (!DocumentStore.hasRoom(bodies, name, body)) {
        return new Change<>(new NoRoom(), bodies, List.of(), 0);
      }
      bodies.put(name, body);
      var statement = insert.bind().setString("id", name).setString("body", body);
      return new Change<>(new Done(), bodies, List.of(statement), 0);
    });
  }

  @Override
  public CompletionStage<Outcome> delete(String name) {
    return change(bodies ->
        bodies.remove(name) == null
            ? new Change<>(new Done(), bodies, List.of(), 0)
            : new Change<>(new Done(), bodies, List.of(remove.bind().setString("id", name)), 0));
  }

  /** Runs a change, which gets its own copy of the documents. */
  private CompletionStage<Outcome> change(
      Function<NavigableMap<String, String>, Change<NavigableMap<String, String>, Outcome>>
          decide) {
    return calls.save(
        () -> table.change(seen -> decide.apply(new TreeMap<>(seen.state()))), unsaved -> unsaved);
  }
}

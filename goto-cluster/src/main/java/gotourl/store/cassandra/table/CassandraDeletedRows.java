package gotourl.store.cassandra.table;

import gotourl.link.DeletedRow;
import gotourl.link.DeletedRowStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.PreparedQuery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The cluster's {@link DeletedRowStore}, with one partition for each hash. */
public final class CassandraDeletedRows implements DeletedRowStore {

  private final CassandraSession session;
  private final ClusterExecutor calls;
  private final PreparedQuery read;
  private final PreparedQuery insert;
  private final PreparedQuery delete;

  public CassandraDeletedRows(CassandraSession session, ClusterExecutor calls) {
    this.session = session;
    this.calls = calls;
    read = session.prepare("SELECT created FROM deleted_rows WHERE hash = ?");
    insert = session.prepare("INSERT INTO deleted_rows (hash, created) VALUES (?, ?)");
    delete = session.prepare("DELETE FROM deleted_rows WHERE hash = ? AND created = ?");
  }

  @Override
  public CompletionStage<List<DeletedRow>> find(long hash) {
    return calls.read(() ->
        session.run(read.bind(hash)).all().stream()
            .map(row -> new DeletedRow(hash, row.getLong("created")))
            .toList());
  }

  @Override
  public CompletionStage<Optional<Unsaved>> add(DeletedRow row) {
    return save(() -> insert(row));
  }

  @Override
  public CompletionStage<Optional<Unsaved>> remove(DeletedRow row) {
    return save(() -> session.run(delete.bind(row.hash(), row.created())));
  }

  /** Works like {@link #add}, but blocks. */
  public void insert(DeletedRow row) {
    session.run(insert.bind(row.hash(), row.created()));
  }

  /** A failure must not say that the outcome is unknown, because the link is then not deleted. */
  private CompletionStage<Optional<Unsaved>> save(Runnable write) {
    return calls.saveAtomically(
        () -> {
          write.run();
          return Optional.empty();
        },
        Optional::of);
  }
}

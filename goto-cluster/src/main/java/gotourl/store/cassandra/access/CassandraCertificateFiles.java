package gotourl.store.cassandra.access;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.acme.FileStore;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CachedTable;
import gotourl.store.cassandra.session.CachedTable.Change;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.Lease;
import gotourl.store.cassandra.session.PreparedQuery;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The cluster's {@link FileStore}. One server orders certificates, and all servers cache them. */
final class CassandraCertificateFiles implements FileStore {

  private static final Logger LOG = System.getLogger(CassandraCertificateFiles.class.getName());

  /** How soon another server can take over ordering certificates after a failure. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  /** How often the lease is renewed. The lease is long enough to survive a failed renewal. */
  private static final Duration EXTEND_EVERY = Duration.ofSeconds(5);

  private final CachedTable<Map<String, StoredFile>> table;
  private final PreparedQuery write;
  private final PreparedQuery delete;
  private final Lease ordering;
  private volatile boolean mayOrder = true;
  private volatile boolean isLocked;
  private long extended;

  private record StoredFile(int id, String text) {}

  CassandraCertificateFiles(CassandraSession session) {
    table =
        new CachedTable<>(
            session, "certificate_files", "name, content", CassandraCertificateFiles::files);
    write =
        session.prepare(
            "INSERT INTO certificate_files (scope, id, name, content)"
                + " VALUES (0, :id, :name, :content)");
    delete = session.prepare("DELETE FROM certificate_files WHERE scope = 0 AND id = :id");
    ordering = new Lease(session, "certificates", LEASE);
  }

  private static Map<String, StoredFile> files(List<Row> rows) {
    return rows.stream()
        .collect(
            Collectors.toUnmodifiableMap(
                row -> Objects.requireNonNull(row.getString("name")),
                row ->
                    new StoredFile(
                        row.getInt("id"), Objects.requireNonNull(row.getString("content"))),
                // A paged read can see a file both before it was deleted and after it was added.
                (_, later) -> later));
  }

  /** Loads changes made by other servers and renews the lease if this server holds it. */
  void refresh() {
    table.refresh();
    if (isLocked && System.nanoTime() - extended > EXTEND_EVERY.toNanos()) {
      extended = System.nanoTime();
      ordering.extend();
    }
  }

  /** Returns the certificates with their keys, but not the ACME account or open orders. */
  Map<String, String> certificates() {
    Map<String, String> texts = new TreeMap<>();
    table
        .now()
        .forEach((name, file) -> {
          if (FileStore.isCertificate(name)) {
            texts.put(name, file.text);
          }
        });
    return texts;
  }

  /** Uses these files until they are loaded from the cluster. */
  void assume(Map<String, String> texts) {
    Map<String, StoredFile> files = new TreeMap<>();
    texts.forEach((name, text) -> files.put(name, new StoredFile(0, text)));
    table.assume(0, files);
  }

  void assumeFromOneNode() {
    table.assumeFromOneNode();
  }

  @Override
  public List<String> names() {
    return List.copyOf(table.now().keySet());
  }

  @Override
  public Optional<String> read(String name) {
    return Optional.ofNullable(table.now().get(name)).map(StoredFile::text);
  }

  @Override
  public void write(String name, String text) throws IOException {
    change(name, Optional.of(text));
  }

  @Override
  public void delete(String name) throws IOException {
    change(name, Optional.empty());
  }

  private void change(String name, Optional<String> text) throws IOException {
    try {
      boolean _ = table.change(seen -> change(seen, name, text));
    } catch (UnreachableException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private Change<Map<String, StoredFile>, Boolean> change(
      CachedTable.Snapshot<Map<String, StoredFile>> seen, String name, Optional<String> text) {
    Map<String, StoredFile> files = new TreeMap<>(seen.state());
    StoredFile before = files.remove(name);
    int id = before == null ? seen.nextId() : before.id;
    text.ifPresent(content -> files.put(name, new StoredFile(id, content)));
    BoundStatement statement =
        text.isPresent()
            ? write.bind().setInt("id", id).setString("name", name).setString("content", text.get())
            : delete.bind().setInt("id", id);
    return before == null && text.isEmpty()
        ? new Change<>(false, seen.state(), List.of(), 0)
        : new Change<>(true, Map.copyOf(files), List.of(statement), before == null ? 1 : 0);
  }

  @Override
  public long revision() {
    return table.revision();
  }

  void allowOrders(boolean isAllowed) {
    mayOrder = isAllowed;
  }

  @Override
  public boolean tryLock() {
    if (!mayOrder) {
      return false;
    }
    try {
      isLocked = ordering.tryAcquire();
      if (isLocked) {
        table.refresh();
      }
      return isLocked;
    } catch (UnreachableException e) {
      LOG.log(Level.DEBUG, "cannot acquire the lease for ordering certificates", e);
      unlock();
      return false;
    }
  }

  @Override
  public void unlock() {
    isLocked = false;
    try {
      ordering.release();
    } catch (UnreachableException e) {
      LOG.log(
          Level.DEBUG,
          "cannot release the lease for ordering certificates; it will expire instead",
          e);
    }
  }
}

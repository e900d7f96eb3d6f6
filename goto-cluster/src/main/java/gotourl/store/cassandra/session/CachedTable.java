package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession.Refusal;
import gotourl.store.cassandra.session.TableChanges.Head;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A small table that every server caches in full. The table is a single partition with a revision
 * number. Servers poll the revision to detect changes. Each change is a compare-and-set on the
 * revision, so changes are always based on the latest state.
 *
 * <p>The rows are read after the revision, so the cache has every change up to its revision and
 * possibly later ones. That is why a read never has to start over. If there were later changes, the
 * next poll sees a higher revision, and a compare-and-set on the cached revision is rejected.
 *
 * @param <T> the immutable state
 */
public final class CachedTable<T> {

  /** How long a change may wait for its turn, and how long it is retried after conflicts. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(30);

  /** The state at one revision. {@code nextId} is above every ID that was ever used. */
  public record Snapshot<T>(long revision, int nextId, T state) {}

  /**
   * A change to the table and its outcome.
   *
   * @param statements the writes for the changed rows
   * @param ids how many new IDs the change uses, starting at {@link Snapshot#nextId}
   */
  public record Change<T, O>(O outcome, T state, List<BoundStatement> statements, int ids) {

    private boolean isNone() {
      return statements.isEmpty() && ids == 0;
    }
  }

  /** Applies changed rows to the state of a table that has integer IDs. */
  public interface Patcher<T> {

    /** Returns the state with the rows for these IDs replaced. An ID without a row was deleted. */
    T patch(T state, Set<Integer> ids, List<Row> rows);
  }

  private record Incremental<T>(Patcher<T> patcher, PreparedQuery readRows) {}

  private enum Source {
    NONE,
    /** A single node or a local file, which may be out of date. */
    FALLBACK,
    QUORUM
  }

  private record Cached<T>(Head head, T state, Source source) {

    boolean isLoaded() {
      return source == Source.QUORUM;
    }
  }

  private final CassandraSession session;
  private final String table;
  private final Function<List<Row>, T> reader;
  private final @Nullable Incremental<T> incremental;
  private final TableChanges changes;
  private final PreparedQuery readHead;
  private final PreparedQuery readRows;
  private final PreparedQuery begin;
  private final PreparedQuery advance;

  /** Serialises this server's changes, so that they do not conflict with each other. */
  private final Lock changing = new ReentrantLock(true);

  /** Writes are guarded by {@code this}, so that an older read cannot replace a newer one. */
  private volatile Cached<T> now;

  /** Creates a table that is read in full after each change. It is empty until it is refreshed. */
  public CachedTable(
      CassandraSession session, String table, String columns, Function<List<Row>, T> reader) {
    this(session, table, columns, reader, null);
  }

  /**
   * Creates a table. With a {@code patcher}, a refresh reads only the rows that have changed.
   *
   * @param columns the columns to read besides {@code id}, separated by commas
   */
  public CachedTable(
      CassandraSession session,
      String table,
      String columns,
      Function<List<Row>, T> reader,
      @Nullable Patcher<T> patcher) {
    this.session = session;
    this.table = table;
    this.reader = reader;
    String all = " FROM " + table + " WHERE scope = 0";
    String selectHead = "SELECT revision, writer, next_id";
    String selectRows = selectHead + ", id, " + columns + all;
    incremental =
        patcher == null
            ? null
            : new Incremental<>(patcher, session.prepare(selectRows + " AND id IN ?"));
    changes = new TableChanges(session, table);
    readHead = session.prepare(selectHead + all + " LIMIT 1");
    readRows = session.prepare(selectRows);
    String set = "UPDATE " + table + " SET revision = :next, writer = :writer, next_id = :next_id";
    begin = session.prepare(set + " WHERE scope = 0 IF revision = null");
    advance = session.prepare(set + " WHERE scope = 0 IF revision = :revision");
    now = new Cached<>(Head.EMPTY, reader.apply(List.of()), Source.NONE);
  }

  /** Returns the cached state. Never blocks. */
  public T now() {
    return now.state;
  }

  /** Returns the cached revision, which increases with every change on any server. Never blocks. */
  public long revision() {
    return now.head.revision();
  }

  /** Returns the next unused ID, according to the cached state. Never blocks. */
  public int nextId() {
    return now.head.nextId();
  }

  /** Returns whether the state was read from anywhere, even if it may be out of date. */
  public boolean isKnown() {
    return now.source != Source.NONE;
  }

  /** Returns whether the state was read from a quorum. */
  public boolean isLoaded() {
    return now.isLoaded();
  }

  /** Uses this state until the first {@link #refresh}, unless a newer one is known. */
  public synchronized void assume(long revision, T state) {
    if (!now.isLoaded() && revision >= now.head.revision()) {
      now = new Cached<>(new Head(revision, null, Head.EMPTY.nextId()), state, Source.FALLBACK);
    }
  }

  /** Reads the table from a single node, and {@linkplain #assume assumes} that state. */
  public void assumeFromOneNode() {
    List<Row> rows =
        session.readPages(
            readRows.bind().setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE), ResultSet::all);
    assume(
        Head.of(rows.isEmpty() ? null : rows.getFirst()).revision(), reader.apply(withIds(rows)));
  }

  /** Loads the changes that other servers have made. */
  public synchronized void refresh() {
    Head head =
        Head.of(
            session.run(readHead.bind().setExecutionProfileName(CassandraSession.LOOKUP)).one());
    if (!now.isLoaded() || !head.equals(now.head)) {
      T state = readChanges(head).orElseGet(() -> reader.apply(rows(readRows.bind())));
      now = new Cached<>(head, state, Source.QUORUM);
    }
  }

  private Optional<T> readChanges(Head head) {
    Incremental<T> steps = incremental;
    Cached<T> seen = now;
    if (steps == null || !seen.isLoaded()) {
      return Optional.empty();
    }
    return changes
        .between(seen.head, head)
        .map(ids ->
            steps.patcher.patch(seen.state, ids, rows(steps.readRows.bind(List.copyOf(ids)))));
  }

  /**
   * Reads at serial consistency. A poll can see the revision of a change that has reached only one
   * replica, and a quorum read could then permanently miss the rows of that change.
   */
  private List<Row> rows(BoundStatement read) {
    return withIds(session.readAllSerial(read));
  }

  /** Drops the row that a partition with only static columns returns. */
  private static List<Row> withIds(List<Row> rows) {
    return rows.stream().filter(row -> !row.isNull("id")).toList();
  }

  /**
   * Changes the table. The first attempt uses the cached state. After a conflict, the change is
   * retried with the latest state.
   *
   * @param decide computes the change for a state, and may be called several times
   */
  public <O> O change(Function<Snapshot<T>, Change<T, O>> decide) {
    awaitTurn();
    try {
      long start = System.nanoTime();
      for (int attempt = 1; System.nanoTime() - start < CHANGE_TIMEOUT.toNanos(); attempt++) {
        boolean isNewest = attempt > 1 || !now.isLoaded();
        if (isNewest) {
          refresh();
        }
        Cached<T> seen = now;
        Change<T, O> change =
            decide.apply(new Snapshot<>(seen.head.revision(), seen.head.nextId(), seen.state));
        if (change.isNone() ? isNewest : save(seen.head, change)) {
          return change.outcome;
        }
        if (isNewest) {
          CassandraSession.pause(attempt);
        }
      }
      throw tooBusy();
    } finally {
      changing.unlock();
    }
  }

  private void awaitTurn() {
    try {
      if (!changing.tryLock(CHANGE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw tooBusy();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw tooBusy();
    }
  }

  private UnreachableException tooBusy() {
    return new UnreachableException(
        "too many changes to the table " + table + " are in progress",
        CassandraSession.RETRY_AFTER);
  }

  private boolean save(Head seen, Change<T, ?> change) {
    Head next = new Head(seen.revision() + 1, UUID.randomUUID(), seen.nextId() + change.ids);
    Set<Integer> ids =
        incremental == null
            ? Set.of()
            : change.statements.stream().map(row -> row.getInt("id")).collect(Collectors.toSet());
    changes.record(seen, next, ids);
    BoundStatement head =
        (seen.revision() == 0 ? begin.bind() : advance.bind().setLong("revision", seen.revision()))
            .setLong("next", next.revision())
            .setUuid("writer", next.writer())
            .setInt("next_id", next.nextId());
    BatchStatement batch =
        BatchStatement.newInstance(DefaultBatchType.UNLOGGED).add(head).addAll(change.statements);
    Refusal refusal = session.compareAndSet(batch);
    if (refusal != null && !(refusal.isRepeated() && wasApplied(seen, next))) {
      return false;
    }
    publish(new Cached<>(next, change.state, Source.QUORUM));
    return true;
  }

  /**
   * Returns whether the write from {@code seen} to {@code next} was applied without a response.
   *
   * @throws UnreachableException if later writes have left no record that tells
   */
  private boolean wasApplied(Head seen, Head next) {
    Head latest = Head.of(session.readSerial(readHead.bind()).one());
    if (latest.revision() <= next.revision()) {
      return latest.equals(next);
    }
    if (changes.between(next, latest).isPresent()) {
      return true;
    }
    if (changes.between(seen, latest).isPresent()) {
      return false;
    }
    throw new UnreachableException(
        "a change to the table " + table + " was not confirmed", CassandraSession.RETRY_AFTER);
  }

  private synchronized void publish(Cached<T> saved) {
    if (saved.head.revision() > now.head.revision()) {
      now = saved;
    }
  }
}

package gotourl.store.cassandra.session;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.SessionGate.Stage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a cluster that runs statements and retries compare-and-sets with an unknown
 * outcome. It is meant for virtual threads, because all methods except {@link #start} block.
 */
public final class CassandraSession implements AutoCloseable {

  /** The execution profile for lookups, which quickly tries another node if one is slow. */
  public static final String LOOKUP = "lookup";

  /** The timeout for schema changes, during which nodes respond slowly. */
  static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(60);

  /** How long a schema change waits for nodes in other datacenters, which may be down. */
  private static final Duration REMOTE_SCHEMA_TIMEOUT = Duration.ofSeconds(10);

  /** How long to retry a statement preparation or a compare-and-set with an unknown outcome. */
  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(10);

  private static final int MIN_PAUSE_MILLIS = 5;
  private static final int MAX_PAUSE_MILLIS = 100;

  /** Selects the time on the clock of the node that gets the query. */
  public static final SimpleStatement NODE_TIME =
      SimpleStatement.newInstance("SELECT currentTimestamp() FROM system.local WHERE key = 'local'")
          .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE);

  public static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final SessionGate gate;

  /** The driver's session, or {@code null} until a node has been reached. */
  private volatile @Nullable CqlSession cql;

  private volatile ReplicaPlacement placement = ReplicaPlacement.HOME;
  private volatile boolean isClosed;

  CassandraSession(CqlSession cql) {
    this.cql = cql;
    gate = new SessionGate(Stage.JOINED);
  }

  private CassandraSession() {
    gate = new SessionGate(Stage.CLOSED);
  }

  /** Creates a session that is unreachable until it is connected and its gate is opened. */
  public static CassandraSession unconnected() {
    return new CassandraSession();
  }

  /** Connects to the keyspace in {@code address}. */
  public static CassandraSession open(ClusterAddress address) throws ClusterException {
    return open(address, address.keyspace(), false);
  }

  /**
   * Connects with long timeouts, for schema changes.
   *
   * @param keyspace the keyspace, or {@code null} if it may not exist yet
   */
  public static CassandraSession openForSchemaChanges(
      ClusterAddress address, @Nullable String keyspace) throws ClusterException {
    return open(address, keyspace, true);
  }

  private static CassandraSession open(
      ClusterAddress address, @Nullable String keyspace, boolean changesSchema)
      throws ClusterException {
    CassandraSession session;
    try {
      session = new CassandraSession(ClusterConnector.connect(address, keyspace, changesSchema));
    } catch (UnreachableException e) {
      // This has no cause, so that commands report a wrong address at once instead of retrying.
      ClusterException failure = new ClusterException(address + ": " + e.getMessage());
      failure.addSuppressed(e);
      throw failure;
    }
    try {
      session.refreshPlacement();
      return session;
    } catch (UnreachableException e) {
      session.close();
      throw new ClusterException(address + ": " + e.getMessage(), e);
    }
  }

  /**
   * Connects to the keyspace in {@code address}, unless the session is connected already.
   *
   * @throws ClusterException if the settings are wrong
   * @throws UnreachableException if a later attempt may succeed
   */
  public void connect(ClusterAddress address) throws ClusterException {
    if (cql == null) {
      cql = ClusterConnector.connect(address, address.keyspace(), false);
      if (isClosed) {
        close();
      }
    }
  }

  public SessionGate gate() {
    return gate;
  }

  public CqlSession cql() {
    CqlSession connected = cql;
    if (connected == null || isClosed) {
      throw SessionGate.notJoined();
    }
    return connected;
  }

  public ReplicaPlacement placement() {
    return placement;
  }

  /** Reads the keyspace's replication settings, which any single node can provide. */
  public void refreshPlacement() {
    Optional<CqlIdentifier> keyspace = cql().getKeyspace();
    List<Node> local = nodes();
    if (keyspace.isEmpty() || local.isEmpty()) {
      return;
    }
    SimpleStatement read =
        SimpleStatement.newInstance(
            "SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = ?",
            keyspace.get().asInternal());
    Row row = run(read.setConsistencyLevel(DefaultConsistencyLevel.LOCAL_ONE)).one();
    if (row != null) {
      placement =
          ReplicaPlacement.of(
              String.valueOf(local.getFirst().getDatacenter()),
              Objects.requireNonNull(row.getMap("replication", String.class, String.class)));
    }
  }

  /** Checks that a statement may run, and applies the {@link ReplicaPlacement}. */
  private Statement<?> admit(Statement<?> statement) {
    boolean isLookup =
        LOOKUP.equals(statement.getExecutionProfileName())
            || statement.getConsistencyLevel() == DefaultConsistencyLevel.LOCAL_ONE;
    gate.require(isLookup ? Stage.LOOKUPS : Stage.WRITES);
    return placement.isHome() || statement.getConsistencyLevel() != null
        ? statement
        : statement.setConsistencyLevel(DefaultConsistencyLevel.EACH_QUORUM);
  }

  private ResultSet execute(Statement<?> statement) {
    return cql().execute(admit(statement));
  }

  /**
   * Prepares a statement in the background. A query must name its columns, because a node shares
   * prepared statements between its clients by their text. If an old server prepares {@code SELECT
   * *} while an upgrade adds a column, the node can keep that statement without the column, and
   * upgraded servers would then fail to read the table.
   */
  public PreparedQuery prepare(String statement) {
    if (statement.startsWith("SELECT *")) {
      throw new IllegalArgumentException("a prepared query must name its columns: " + statement);
    }
    return new PreparedQuery(gate, () -> retry(SETTLE_TIMEOUT, () -> prepareOnce(statement)));
  }

  private PreparedStatement prepareOnce(String statement) {
    try {
      return cql().prepare(statement);
    } catch (NoNodeAvailableException e) {
      // A retry would only keep a redirect from falling back to the cache.
      throw unreachable(e);
    }
  }

  private static <T> T retry(Duration timeout, Supplier<T> call) {
    long begin = System.nanoTime();
    for (int attempt = 1; ; attempt++) {
      try {
        return call.get();
      } catch (DriverException e) {
        pauseOrGiveUp(e, begin, timeout, attempt);
      }
    }
  }

  /** Runs an idempotent statement. */
  public ResultSet run(Statement<?> statement) {
    try {
      return execute(statement);
    } catch (DriverException e) {
      throw unreachable(e);
    }
  }

  /** Runs a query and fetches further pages as the reader consumes the rows. */
  public <T> T readPages(Statement<?> statement, Function<ResultSet, T> reader) {
    try {
      return reader.apply(execute(statement));
    } catch (DriverException e) {
      throw unreachable(e);
    }
  }

  /**
   * Reads at serial consistency, which includes compare-and-sets in progress. Such a read can time
   * out under contention, so it is retried.
   */
  public ResultSet readSerial(BoundStatement read) {
    return retry(
        SETTLE_TIMEOUT, () -> execute(read.setConsistencyLevel(DefaultConsistencyLevel.SERIAL)));
  }

  /** Like {@link #readSerial}, but fetches all pages. */
  public List<Row> readAllSerial(BoundStatement read) {
    return retry(
        SETTLE_TIMEOUT,
        () -> execute(read.setConsistencyLevel(DefaultConsistencyLevel.SERIAL)).all());
  }

  /**
   * Runs idempotent schema changes. They all go to one node, so that schema agreement is only
   * needed once, at the end. All local nodes must agree. A node in another datacenter that does not
   * agree in time fetches the schema by itself when it returns.
   */
  public void define(List<String> statements) {
    Node node =
        nodes().stream()
            .max(Comparator.comparingInt(Node::getOpenConnections))
            .orElseThrow(SessionGate::notJoined);
    for (String statement : statements) {
      SimpleStatement definition = schemaStatement(statement).setNode(node).setIdempotent(false);
      // A node that is creating tables can miss heartbeats and lose its connections.
      var _ = retry(SCHEMA_TIMEOUT, () -> execute(definition));
    }
    long begin = System.nanoTime();
    for (int attempt = 1; !hasSchemaAgreement(node, begin); attempt++) {
      if (System.nanoTime() - begin > SCHEMA_TIMEOUT.toNanos()) {
        throw new UnreachableException(
            "timed out waiting for all nodes to agree on the new schema", RETRY_AFTER);
      }
      pause(attempt);
    }
  }

  public static SimpleStatement schemaStatement(String statement, Object... values) {
    return SimpleStatement.newInstance(statement, values).setTimeout(SCHEMA_TIMEOUT);
  }

  private boolean hasSchemaAgreement(Node node, long begin) {
    boolean awaitsRemote = System.nanoTime() - begin < REMOTE_SCHEMA_TIMEOUT.toNanos();
    Set<UUID> versions = new HashSet<>();
    for (String table : List.of("system.local", "system.peers")) {
      SimpleStatement read =
          schemaStatement("SELECT data_center, schema_version FROM " + table).setNode(node);
      for (Row row : retry(SCHEMA_TIMEOUT, () -> execute(read))) {
        if (awaitsRemote || Objects.equals(row.getString("data_center"), node.getDatacenter())) {
          versions.add(row.getUuid("schema_version"));
        }
      }
    }
    return versions.size() == 1;
  }

  /** Returns the nodes of the local datacenter, which are unknown until a node is reached. */
  public List<Node> nodes() {
    CqlSession connected = cql;
    return connected == null
        ? List.of()
        : connected.getMetadata().getNodes().values().stream()
            .filter(node -> node.getDistance() == NodeDistance.LOCAL)
            .toList();
  }

  /** Starts reading a node's clock, which has whole milliseconds. */
  public CompletionStage<Instant> readTime(Node node) {
    return start(NODE_TIME.setNode(node).setIdempotent(false))
        .thenApply(rows -> Objects.requireNonNull(rows.one()).getInstant(0));
  }

  /** Returns a node's address and port, for use in messages. */
  public static String address(Node node) {
    return node.getEndPoint().toString().replaceFirst("^.*/", "");
  }

  /** Starts a statement. The stage completes on a driver thread. */
  public CompletionStage<AsyncResultSet> start(Statement<?> statement) {
    return cql().executeAsync(admit(statement));
  }

  public static <T> T await(CompletionStage<T> started) {
    try {
      return started.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof DriverException failure ? unreachable(failure) : e;
    }
  }

  /** Waits for all pages of the result of {@link #start}. */
  public static List<Row> awaitRows(CompletionStage<AsyncResultSet> started) {
    List<Row> rows = new ArrayList<>();
    AsyncResultSet page = await(started);
    page.currentPage().forEach(rows::add);
    while (page.hasMorePages()) {
      page = await(page.fetchNextPage());
      page.currentPage().forEach(rows::add);
    }
    return rows;
  }

  /**
   * Runs a compare-and-set until it is applied or rejected. Retrying after a timeout is safe,
   * because the condition prevents it from being applied twice.
   *
   * @return {@code null} if it was applied
   */
  public @Nullable Refusal compareAndSet(Statement<?> statement) {
    long begin = System.nanoTime();
    for (int attempt = 1; ; attempt++) {
      try {
        // The driver must not retry by itself. Otherwise this method would not know that an earlier
        // attempt may have been applied.
        ResultSet result = execute(statement.setIdempotent(false));
        return result.wasApplied() ? null : new Refusal(result.one(), attempt > 1);
      } catch (DriverException e) {
        pauseOrGiveUp(e, begin, SETTLE_TIMEOUT, attempt);
      }
    }
  }

  private static void pauseOrGiveUp(
      DriverException failure, long begin, Duration timeout, int attempt) {
    UnreachableException unreachable = unreachable(failure);
    if (System.nanoTime() - begin > timeout.toNanos()) {
      throw unreachable;
    }
    pause(attempt);
  }

  /**
   * A rejected compare-and-set.
   *
   * @param now the current values of the condition's columns, or {@code null} if there is no row
   * @param isRepeated whether an earlier attempt may have been applied
   */
  public record Refusal(@Nullable Row now, boolean isRepeated) {

    /**
     * Returns whether the column holds this write's ID, meaning that an earlier attempt succeeded.
     */
    public boolean isOf(String column, UUID claim) {
      return isRepeated && now != null && claim.equals(now.getUuid(column));
    }
  }

  /** Sleeps before a retry, using exponential backoff with jitter. */
  public static void pause(int attempt) {
    int most = Math.min(MAX_PAUSE_MILLIS, MIN_PAUSE_MILLIS << Math.min(attempt, 8));
    try {
      Thread.sleep(ThreadLocalRandom.current().nextInt(MIN_PAUSE_MILLIS, most + 1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Wraps a cluster failure. An invalid query is a bug, so that exception is rethrown. */
  private static UnreachableException unreachable(DriverException failure) {
    if (DriverFailures.isInvalidQuery(failure)) {
      throw failure;
    }
    return new UnreachableException(
        "the cluster is not responding: " + DriverFailures.reason(failure), RETRY_AFTER, failure);
  }

  @Override
  public void close() {
    isClosed = true;
    CqlSession connected = cql;
    if (connected != null) {
      connected.close();
    }
  }
}

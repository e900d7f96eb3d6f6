package gotourl.support;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.code.CodeGenerator;
import gotourl.store.cassandra.Schema;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * A pool of test keyspaces. Creating one takes seconds, so they are emptied and reused. Call {@link
 * #release} after each test.
 */
public final class CassandraKeyspaces {

  /** The pool size. While one keyspace is being emptied, the next test uses the other. */
  private static final int KEYSPACES = 2;

  /**
   * The tables that Goto writes with explicit timestamps. In them, the deletion markers
   * (tombstones) of an earlier test could hide new rows, so they are truncated even if they look
   * empty.
   */
  private static final Set<String> TIMED =
      Set.of(
          "numbers",
          "creation_order",
          "reusable_links",
          "similar_codes",
          "tallies",
          "click_blocks",
          "click_months",
          "click_payloads");

  private static final Set<ClusterAddress> USED = new HashSet<>();

  /** The unused keyspaces, oldest first, each with a future that completes once it is empty. */
  private static final Map<ClusterAddress, CompletableFuture<Void>> FREE = new LinkedHashMap<>();

  private CassandraKeyspaces() {}

  /** Returns an empty keyspace that no other test uses. */
  public static synchronized ClusterAddress empty(boolean foldsCase) throws ClusterException {
    Iterator<Map.Entry<ClusterAddress, CompletableFuture<Void>>> free = FREE.entrySet().iterator();
    ClusterAddress address;
    if (free.hasNext() && USED.size() + FREE.size() >= KEYSPACES) {
      Map.Entry<ClusterAddress, CompletableFuture<Void>> first = free.next();
      first.getValue().join();
      address = first.getKey();
      free.remove();
    } else {
      address = create();
    }
    USED.add(address);
    identify(address, foldsCase);
    return address;
  }

  /** Returns all keyspaces to the pool, and empties them in the background. */
  public static synchronized void release() {
    Set.copyOf(USED).forEach(CassandraKeyspaces::release);
  }

  /** Returns one keyspace, while other servers of the test may still write to theirs. */
  static synchronized void release(ClusterAddress address) {
    if (USED.remove(address)) {
      FREE.put(address, CompletableFuture.runAsync(() -> truncate(address)));
    }
  }

  /** Runs a statement directly on a keyspace, bypassing any server. */
  public static void run(ClusterAddress address, String statement) {
    Session.OPEN.execute(SimpleStatement.newInstance(statement).setKeyspace(address.keyspace()));
  }

  private static ClusterAddress create() throws ClusterException {
    // A developer can set this variable to reuse the keyspaces of an earlier run.
    String named = System.getenv("GOTO_TEST_KEYSPACE");
    String name =
        named == null ? CassandraNodes.newKeyspace() : named + "_" + (USED.size() + FREE.size());
    String hosts =
        CassandraNodes.shared().stream()
            .map(node -> node.getHostString() + ":" + node.getPort())
            .collect(Collectors.joining(","));
    // The timeout is long because the nodes share two cores with the tests.
    ClusterAddress address =
        ClusterAddress.parse("cassandra://" + hosts + "/" + name + "?timeout=60s");
    Schema.init(address, false);
    // Durable writes are turned off for speed. With them, each TRUNCATE would first flush the table
    // to disk.
    Session.OPEN.execute("ALTER KEYSPACE " + name + " WITH durable_writes = false");
    if (named != null) {
      truncate(address);
    }
    return address;
  }

  /**
   * Empties a keyspace. TRUNCATE is slow, so tables that are already empty are skipped, unless they
   * are listed in {@code TIMED}.
   */
  private static void truncate(ClusterAddress address) {
    Map<String, CompletableFuture<AsyncResultSet>> firstRows = new HashMap<>();
    for (Row table :
        Session.OPEN.execute(
            "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ?",
            address.keyspace())) {
      String name = address.keyspace() + "." + table.getString("table_name");
      if (!name.endsWith(".schema_version")) {
        firstRows.put(name, start("SELECT * FROM " + name + " LIMIT 1"));
      }
    }
    List<CompletableFuture<AsyncResultSet>> truncations = new ArrayList<>();
    firstRows.forEach((name, first) -> {
      boolean isTimed = TIMED.contains(name.substring(name.indexOf('.') + 1));
      if (first.join().one() != null || isTimed) {
        truncations.add(start("TRUNCATE " + name));
      }
    });
    truncations.forEach(CompletableFuture::join);
  }

  private static CompletableFuture<AsyncResultSet> start(String statement) {
    return Session.OPEN.executeAsync(statement).toCompletableFuture();
  }

  /**
   * Stores a new secret for the code generator in the keyspace. {@code Schema.init} could do this
   * too, but it is slower because it connects to the cluster twice.
   */
  private static void identify(ClusterAddress address, boolean foldsCase) {
    byte[] secret = new byte[CodeGenerator.SECRET_BYTES];
    ThreadLocalRandom.current().nextBytes(secret);
    Session.OPEN.execute(
        ("INSERT INTO %s.sequences (scope, secret, folds_case, sharded_from, z_current, keeps_examples)"
                + " VALUES (0, ?, ?, 0, true, true)")
            .formatted(address.keyspace()),
        ByteBuffer.wrap(secret),
        foldsCase);
  }

  /** The pool's connection to the shared nodes. It stays open until the JVM exits. */
  private static final class Session {

    static final CqlSession OPEN =
        CqlSession.builder()
            .addContactPoints(CassandraNodes.shared())
            .withLocalDatacenter("dc1")
            .withConfigLoader(
                DriverConfigLoader.programmaticBuilder()
                    .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(60))
                    .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                    .withBoolean(DefaultDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true)
                    .build())
            .build();
  }
}

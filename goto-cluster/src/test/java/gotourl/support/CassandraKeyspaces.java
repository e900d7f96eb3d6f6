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
 * Keyspaces for tests. To make one takes seconds, so that they are emptied and used again. Call
 * {@link #release} after each test.
 */
public final class CassandraKeyspaces {

  /** While one is emptied, the next test uses another. */
  private static final int KEYSPACES = 2;

  /** Writes to them have times of their own, so that deletions from an earlier test would win. */
  private static final Set<String> TIMED =
      Set.of(
          "numbers",
          "reusable_links",
          "similar_codes",
          "tallies",
          "click_blocks",
          "click_months",
          "click_payloads");

  private static final Set<ClusterAddress> USED = new HashSet<>();

  /** Those that no test uses, and when they are empty; the one that has waited longest first. */
  private static final Map<ClusterAddress, CompletableFuture<Void>> FREE = new LinkedHashMap<>();

  private CassandraKeyspaces() {}

  /** One without links, which no other test uses. */
  public static synchronized ClusterAddress empty(boolean foldsCase) throws ClusterException {
    Iterator<Map.Entry<ClusterAddress, CompletableFuture<Void>>> free = FREE.entrySet().iterator();
    ClusterAddress address;
    if (free.hasNext() && USED.size() + FREE.size() >= KEYSPACES) {
      Map.Entry<ClusterAddress, CompletableFuture<Void>> first = free.next();
      first.getValue().join();
      address = first.getKey();
      free.remove();
    } else {
      address = make();
    }
    USED.add(address);
    identify(address, foldsCase);
    return address;
  }

  /** All keyspaces may be used by other tests. */
  public static synchronized void release() {
    for (ClusterAddress address : USED) {
      FREE.put(address, CompletableFuture.runAsync(() -> truncate(address)));
    }
    USED.clear();
  }

  /** Changes tables behind the back of servers. */
  public static void run(ClusterAddress address, String statement) {
    Session.OPEN.execute(SimpleStatement.newInstance(statement).setKeyspace(address.keyspace()));
  }

  private static ClusterAddress make() throws ClusterException {
    // Developers may name one that is there from an earlier run.
    String named = System.getenv("GOTO_TEST_KEYSPACE");
    String name =
        named == null ? CassandraNodes.newKeyspace() : named + "_" + (USED.size() + FREE.size());
    String hosts =
        CassandraNodes.shared().stream()
            .map(node -> node.getHostString() + ":" + node.getPort())
            .collect(Collectors.joining(","));
    // The nodes share two cores with the tests.
    ClusterAddress address =
        ClusterAddress.parse("cassandra://" + hosts + "/" + name + "?timeout=60s");
    Schema.init(address, false);
    // A table with a commit log would be written to the disk before it is emptied.
    Session.OPEN.execute("ALTER KEYSPACE " + name + " WITH durable_writes = false");
    if (named != null) {
      truncate(address);
    }
    return address;
  }

  /** Empties the tables that have rows, since each takes a while. */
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

  /** As {@link Schema#init} does, which has to connect twice. */
  private static void identify(ClusterAddress address, boolean foldsCase) {
    byte[] secret = new byte[CodeGenerator.SECRET_BYTES];
    ThreadLocalRandom.current().nextBytes(secret);
    Session.OPEN.execute(
        "INSERT INTO %s.sequences (scope, secret, folds_case, sharded_from) VALUES (0, ?, ?, 0)"
            .formatted(address.keyspace()),
        ByteBuffer.wrap(secret),
        foldsCase);
  }

  /** The tests' own session with the shared nodes. It ends with the Java machine. */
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

package gotourl.bench.cluster;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.internal.core.loadbalancing.DcInferringLoadBalancingPolicy;
import gotourl.store.cassandra.session.ClusterAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** Direct access to the keyspace of a server, in a way that suits every schema version. */
final class BenchKeyspace implements AutoCloseable {

  private static final int MAX_IN_FLIGHT = 128;

  /** The number of links in a partition of the table {@code numbers}. */
  private static final int BUCKET = 1 << 16;

  /** The number of rows of that table in a batch. It divides {@link #BUCKET}. */
  private static final int BATCH_ROWS = 64;

  /** The number of the first link, which is above those that the server has handed out. */
  private static final long FIRST_NUMBER = 16L * BUCKET;

  private final String name;
  private final CqlSession cql;
  private final Queue<CompletableFuture<AsyncResultSet>> running = new ArrayDeque<>();

  BenchKeyspace(ClusterAddress address) {
    name = address.keyspace();
    cql =
        CqlSession.builder()
            .withKeyspace(name)
            .withConfigLoader(
                DriverConfigLoader.programmaticBuilder()
                    .withStringList(DefaultDriverOption.CONTACT_POINTS, address.contacts())
                    .withClass(
                        DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS,
                        DcInferringLoadBalancingPolicy.class)
                    .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "ALL")
                    .withBoolean(DefaultDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true)
                    .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(30))
                    .build())
            .build();
  }

  /** Writes links with one existing tag each. Creating them through a server would take minutes. */
  void fill(int links, IntFunction<String> tagOfLink) {
    Map<String, Integer> tags = new HashMap<>();
    for (Row row : cql.execute("SELECT id, name FROM tags WHERE scope = 0")) {
      tags.put(row.getString("name"), row.getInt("id"));
    }
    PreparedStatement version =
        cql.prepare(
            "INSERT INTO links (domain, code, head, claim, number, version, target, tags, created,"
                + " changed) VALUES (0, ?, ?, ?, ?, 1, ?, ?, ?, ?)");
    PreparedStatement entry =
        cql.prepare("INSERT INTO numbers (bucket, number, domain, code) VALUES (?, ?, 0, ?)");
    Instant now = Instant.now();
    BatchStatement entries = BatchStatement.newInstance(DefaultBatchType.UNLOGGED);
    for (int link = 0; link < links; link++) {
      String code = ZipfVisitors.code(link);
      long number = FIRST_NUMBER + link;
      UUID claim = UUID.randomUUID();
      Set<Integer> tag = Set.of(Objects.requireNonNull(tags.get(tagOfLink.apply(link))));
      String target = "https://example.com/" + code;
      start(version.bind(code, claim, claim, number, target, tag, now, now));
      entries = entries.add(entry.bind(number / BUCKET, number, code));
      if (entries.size() == BATCH_ROWS || link == links - 1) {
        start(entries);
        entries = entries.clear();
      }
    }
    running.forEach(CompletableFuture::join);
  }

  private void start(Statement<?> statement) {
    if (running.size() == MAX_IN_FLIGHT) {
      running.remove().join();
    }
    running.add(cql.executeAsync(statement).toCompletableFuture());
  }

  /** Returns the counts in a table of {@code system_views} by table, added up over all nodes. */
  Map<String, Long> counts(String view) {
    Map<String, Long> counts = new TreeMap<>();
    for (Node node : cql.getMetadata().getNodes().values()) {
      SimpleStatement read =
          SimpleStatement.newInstance(
                  "SELECT table_name, count FROM system_views." + view + " WHERE keyspace_name = ?",
                  name)
              .setNode(node);
      for (Row row : cql.execute(read)) {
        counts.merge(row.getString("table_name"), row.getLong("count"), Long::sum);
      }
    }
    return counts;
  }

  int replicas() {
    return cql.getMetadata().getKeyspace(name).orElseThrow().getReplication().entrySet().stream()
        .filter(option -> !option.getKey().equals("class"))
        .mapToInt(option -> Integer.parseInt(option.getValue()))
        .sum();
  }

  @Override
  public void close() {
    cql.close();
  }
}

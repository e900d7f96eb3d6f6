package gotourl.store.cassandra.table;

import static gotourl.support.Shortening.shortenUrl;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.internal.core.loadbalancing.DcInferringLoadBalancingPolicy;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.service.Shortener;
import gotourl.link.url.BaseUrl;
import gotourl.link.url.UrlPolicy;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.ReuseTable;
import gotourl.store.cassandra.list.LinkDirectory;
import gotourl.store.cassandra.list.LinkHints;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.PreparedQuery;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Measures what an add and a look-up cost a cluster while it has more and more links: how many
 * reads and writes its nodes make for one, and how long it takes.
 *
 * <pre>
 *   ClusterBench URL LINKS...
 * </pre>
 *
 * Most links are written past the store, since only their number matters; what is measured is not.
 */
public final class ClusterBench {

  private static final int MEASURED = Integer.getInteger("measured", 1_000);
  private static final int WARMUP = 2_000;
  private static final int MAX_IN_FLIGHT = 256;

  /** The index rows that are written together, in one batch for each of the 16 shards. */
  private static final int MAX_ENTRIES = 320;

  private static final int LOOKUPS_A_SECOND = 500;
  private static final int PACED_SECONDS = Integer.getInteger("seconds", 10);
  private static final int PACED_ROUNDS = 5;

  /** Letters that no compression of the nodes finds twice. */
  private static final int TARGET_LETTERS = 40;

  private final CqlSession nodes;
  private final ClusterAddress address;
  private final CassandraStore store;
  private final CassandraSession session;
  private final Shortener shortener;
  private final Random random = new Random(1);
  private int filled;

  private ClusterBench(ClusterAddress address) throws ClusterException {
    this.address = address;
    session = CassandraSession.open(address);
    nodes =
        CqlSession.builder()
            .withConfigLoader(
                DriverConfigLoader.programmaticBuilder()
                    .withStringList(DefaultDriverOption.CONTACT_POINTS, address.contacts())
                    .withClass(
                        DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS,
                        DcInferringLoadBalancingPolicy.class)
                    .withBoolean(DefaultDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true)
                    .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(30))
                    .build())
            .build();
    // Nothing is remembered for long, so each look-up asks the cluster.
    store =
        CassandraStore.open(
            new CassandraStore.Options(
                address, Duration.ofMillis(1), 1 << 20, Duration.ofDays(1), 2, 1));
    BaseUrl base = BaseUrl.parse("localhost");
    shortener =
        new Shortener(
            store,
            new UrlPolicy(new UrlPolicy.Options(base, Set.of())),
            new Shortener.Options(7, false));
  }

  public static void main(String[] args) throws Exception {
    ClusterBench bench = new ClusterBench(ClusterAddress.parse(args[0]));
    bench.run(WARMUP, i -> bench.add());
    bench.fill(WARMUP);
    bench.run(WARMUP, i -> bench.find());
    System.out.println(
        "| links | reads an add | writes an add | ms an add | reads a look-up | ms a look-up |"
            + " at 500 a second: p50 | p99 |");
    System.out.println("|--:|--:|--:|--:|--:|--:|--:|--:|");
    for (String links : Arrays.asList(args).subList(1, args.length)) {
      bench.fill(Integer.parseInt(links));
      System.out.println(bench.measure());
    }
    System.exit(0);
  }

  private String measure() throws InterruptedException {
    long[] before = operations();
    double add = run(MEASURED, i -> add());
    long[] added = operations();
    double find = run(MEASURED, i -> find());
    long[] found = operations();
    awaitCompactions();
    List<double[]> rounds = new ArrayList<>();
    for (int round = 0; round < PACED_ROUNDS; round++) {
      rounds.add(pacedFinds());
    }
    rounds.sort(Comparator.comparingDouble(millis -> millis[millis.length * 99 / 100]));
    double[] paced = rounds.get(PACED_ROUNDS / 2);
    return "| %,d | %.1f | %.1f | %.1f | %.1f | %.1f | %.1f | %.1f |"
        .formatted(
            filled,
            (added[0] - before[0]) / (double) MEASURED,
            (added[1] - before[1]) / (double) MEASURED,
            add,
            (found[0] - added[0]) / (double) MEASURED,
            find,
            paced[paced.length / 2],
            paced[paced.length * 99 / 100]);
  }

  private CompletionStage<?> add() {
    return shortenUrl(shortener, target());
  }

  private CompletionStage<?> find() {
    return store.find(key(random.nextInt(filled)));
  }

  /** Runs calls, four at a time, and returns their median in milliseconds. */
  private double run(int count, IntFunction<CompletionStage<?>> call) {
    double[] millis = new double[count];
    Deque<CompletionStage<?>> running = new ArrayDeque<>();
    for (int i = 0; i < count; i++) {
      int place = i;
      long begin = System.nanoTime();
      running.add(call.apply(i).thenRun(() -> millis[place] = (System.nanoTime() - begin) / 1e6));
      if (running.size() == 4) {
        running.remove().toCompletableFuture().join();
      }
    }
    running.forEach(each -> each.toCompletableFuture().join());
    Arrays.sort(millis);
    return millis[count / 2];
  }

  /** Looks up random links at a steady pace; each time counts from when the call was due. */
  private double[] pacedFinds() throws InterruptedException {
    int count = LOOKUPS_A_SECOND * PACED_SECONDS;
    double[] millis = new double[count];
    AtomicInteger left = new AtomicInteger(count);
    long begin = System.nanoTime();
    for (int i = 0; i < count; i++) {
      int place = i;
      long due = begin + i * (1_000_000_000L / LOOKUPS_A_SECOND);
      while (System.nanoTime() - due < 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      var _ =
          find()
              .whenComplete((_, _) -> {
                millis[place] = (System.nanoTime() - due) / 1e6;
                left.decrementAndGet();
              });
    }
    while (left.get() > 0) {
      Thread.sleep(10);
    }
    Arrays.sort(millis);
    return millis;
  }

  private String target() {
    StringBuilder target = new StringBuilder("https://example.com/");
    for (int i = 0; i < TARGET_LETTERS; i++) {
      target.append(Character.forDigit(random.nextInt(36), 36));
    }
    return target.toString();
  }

  private static LinkKey key(int link) {
    return LinkKey.ofStored(DomainKey.ofDefault(false), "f" + Integer.toString(link, 36));
  }

  /** Writes links as the store has them, until there are so many. */
  private void fill(int links) {
    LinkRowCodec rows = new LinkRowCodec(session.prepare(LinkColumns.INSERT), () -> TagList.EMPTY);
    PreparedQuery head =
        session.prepare("UPDATE links SET head = :head WHERE domain = 0 AND code = :code");
    LinkDirectory directory =
        new LinkDirectory(
            session,
            new CassandraSequences(session, store.secret(), false),
            new LinkHints(session, InstantSource.system()));
    Deque<CompletionStage<AsyncResultSet>> running = new ArrayDeque<>();
    Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
    LinkStore.Range numbers =
        (LinkStore.Range) store.claim(LinkStore.NUMBERS, 0, 1).toCompletableFuture().join();
    long first = numbers.first();
    ReuseTable reusable = new ReuseTable(session, () -> 0);
    List<BoundStatement> entries = new ArrayList<>();
    while (filled < links) {
      UUID claim = UUID.randomUUID();
      Link link = new Link(first + filled, 1, key(filled), target(), now, now);
      running.add(
          start(
              List.of(
                  rows.insert(link, claim, 0),
                  head.bind().setUuid("head", claim).setString("code", link.key().code()))));
      running.add(reusable.insertAsync(link));
      entries.add(directory.entry(link));
      filled++;
      if (entries.size() == MAX_ENTRIES || filled == links) {
        entries.stream()
            .collect(Collectors.groupingBy(entry -> entry.getLong("bucket")))
            .values()
            .forEach(ofBucket -> running.add(start(List.copyOf(ofBucket))));
        entries.clear();
      }
      while (running.size() > MAX_IN_FLIGHT || (filled == links && !running.isEmpty())) {
        CassandraSession.await(running.remove());
      }
    }
    long end = first + filled;
    while (store.nextNumber() < end) {
      int count = (int) Math.min(LinkStore.MAX_CLAIM, end - store.nextNumber());
      store.claim(LinkStore.NUMBERS, 0, count).toCompletableFuture().join();
    }
  }

  private CompletionStage<AsyncResultSet> start(List<BatchableStatement<?>> statements) {
    return session.start(
        BatchStatement.newInstance(DefaultBatchType.UNLOGGED, List.copyOf(statements)));
  }

  /** Waits until the nodes have put in order what {@link #fill} has written. */
  private void awaitCompactions() throws InterruptedException {
    for (Node node : nodes.getMetadata().getNodes().values()) {
      SimpleStatement tasks =
          SimpleStatement.newInstance("SELECT task_id FROM system_views.sstable_tasks")
              .setNode(node);
      while (nodes.execute(tasks).one() != null) {
        Thread.sleep(500);
      }
    }
  }

  /** All reads and writes of rows that the nodes have made for this keyspace, replicas included. */
  private long[] operations() throws InterruptedException {
    Thread.sleep(1_000); // What follows an add has ended.
    Map<String, Long> counts = new HashMap<>();
    for (Node node : nodes.getMetadata().getNodes().values()) {
      for (String kind : new String[] {"local_read_latency", "local_write_latency"}) {
        for (Row row :
            nodes.execute(
                SimpleStatement.newInstance("SELECT keyspace_name, count FROM system_views." + kind)
                    .setNode(node))) {
          if (address.keyspace().equals(row.getString("keyspace_name"))) {
            counts.merge(kind, row.getLong("count"), Long::sum);
          }
        }
      }
    }
    return new long[] {
      counts.getOrDefault("local_read_latency", 0L), counts.getOrDefault("local_write_latency", 0L)
    };
  }
}

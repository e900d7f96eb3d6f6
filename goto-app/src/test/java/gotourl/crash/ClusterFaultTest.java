package gotourl.crash;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gotourl.crash.ClusterLoad.Done;
import gotourl.crash.ClusterLoad.Kind;
import gotourl.crash.ClusterLoad.Known;
import gotourl.crash.FailoverClient.Server;
import gotourl.store.cassandra.Schema;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.support.CassandraNodes;
import gotourl.support.CassandraPeers;
import gotourl.support.Eventually;
import gotourl.support.GotoProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs two Goto servers on three Cassandra nodes under load, while one node or server at a time
 * fails. Redirects of cached links must never fail, and only very few other requests may fail. No
 * acknowledged write may be lost. If a hundred concurrent requests claim the same code, at most one
 * may succeed.
 */
@Tag("process")
@Tag("cluster")
@Tag("three-nodes")
@Tag("long")
@TestMethodOrder(OrderAnnotation.class)
class ClusterFaultTest {

  private static final int CACHED_LINKS = 20;
  private static final int UNCACHED_LINKS = 300;
  private static final Duration WATCHED = Duration.ofSeconds(10);

  /** The number of codes that clients compete for during each fault. */
  private static final int CODES_PER_FAULT = 15;

  private static final int CLAIMS = 100;

  private static final double MAX_ERRORS = 0.01;
  private static final Duration MAX_ERRORS_FOR = Duration.ofSeconds(5);

  /**
   * A killed server may lose the clicks of at most this period. {@code ClickKillTest} uses the same
   * limit for a single server.
   */
  private static final Duration MAX_CLICKS_LOST = Duration.ofSeconds(1);

  /**
   * How long to wait for further clicks to be counted. This is twice as long as a server waits
   * before it writes its clicks to the cluster.
   */
  private static final Duration CLICKS_SHARED = Duration.ofSeconds(10);

  @TempDir static Path dir;

  private static CassandraNodes nodes;
  private static ClusterLoad load;
  private static final List<Server> SERVERS = List.of(new Server(), new Server());
  private static final GotoProcess[] PROCESSES = new GotoProcess[2];
  private static final AtomicInteger CODES = new AtomicInteger();

  /**
   * The number of requests that a server handled just before it was killed. Their clicks may be
   * lost.
   */
  private static long lastMoments;

  private interface Fault {
    void happen() throws Exception;
  }

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(CassandraNodes.canStandApart(), "only root can make networks for the nodes");
    nodes = CassandraNodes.startApart(dir.resolve("nodes"));
    CassandraPeers.await(nodes);
    assertThat(Schema.init(store(), false).replicas()).isEqualTo(3);
    join(0);
    join(1);
    load =
        new ClusterLoad(SERVERS, Files.readString(dir.resolve("0/goto-data/admin-secret")).strip());
    load.prepare(CACHED_LINKS, UNCACHED_LINKS);
  }

  private static ClusterAddress store() {
    String hosts =
        nodes.addresses().stream().map(InetSocketAddress::getHostString).collect(joining(","));
    // The keyspace name "default" is a reserved word in CQL. Such names must work too.
    return ClusterAddress.parse("cassandra://" + hosts + "/default");
  }

  private static GotoProcess launch(String name) throws IOException {
    return GotoProcess.start(
        nodes.beside(),
        Files.createDirectories(dir.resolve(name)),
        "-http",
        nodes.addressBeside() + ":0",
        "-store",
        store().toString());
  }

  /** Starts a server, and waits until it has joined the cluster. */
  private static void join(int server) throws Exception {
    PROCESSES[server] = launch(Integer.toString(server));
    SERVERS.get(server).setAddress(PROCESSES[server].address());
    SERVERS.get(server).awaitJoined();
  }

  @AfterAll
  static void stop() throws IOException {
    for (GotoProcess process : PROCESSES) {
      if (process != null) {
        process.close();
      }
    }
    if (nodes != null) {
      nodes.close();
    }
  }

  /** Causes a fault under load, recovers from it, and checks the errors that clients have seen. */
  private static void underLoad(String name, Fault fault, Duration watched, Fault recovery)
      throws Exception {
    load.start();
    try {
      Thread.sleep(2_000);
      long begin = System.nanoTime();
      fault.happen();
      for (int i = 0; i < CODES_PER_FAULT; i++) {
        load.race("wanted-" + CODES.getAndIncrement(), CLAIMS);
      }
      Thread.sleep(Math.max(0, watched.minusNanos(System.nanoTime() - begin).toMillis()));
      recovery.happen();
      Thread.sleep(2_000);
      System.out.printf("ClusterFaultTest: %s%n%s", name, load.report(begin));
      assertFewErrors(load.done.stream().filter(each -> each.begin() >= begin).toList());
    } finally {
      load.stop();
    }
    assertThat(load.wrong).isEmpty();
  }

  private static void assertFewErrors(List<Done> all) {
    List<Done> errors = all.stream().filter(each -> !each.error().isEmpty()).toList();
    assertThat(errors).noneMatch(each -> each.kind() == Kind.CACHED);
    long others = all.stream().filter(each -> each.kind() != Kind.CACHED).count();
    assertThat(errors.size())
        .as("%s", errors)
        .isLessThanOrEqualTo((int) Math.ceil(others * MAX_ERRORS));
    if (!errors.isEmpty()) {
      long first = errors.stream().mapToLong(Done::begin).min().orElseThrow();
      long last = errors.stream().mapToLong(Done::begin).max().orElseThrow();
      assertThat(Duration.ofNanos(last - first)).isLessThan(MAX_ERRORS_FOR);
    }
  }

  @Test
  @Order(1)
  void aNodeIsKilled() throws Exception {
    underLoad("a node is killed", () -> nodes.kill(3), WATCHED, () -> nodes.restart(3));
  }

  @Test
  @Order(2)
  void aServerIsKilled() throws Exception {
    underLoad(
        "a server is killed",
        () -> {
          PROCESSES[1].signal("KILL").exitCode();
          long killed = System.nanoTime();
          SERVERS.get(1).markStopped();
          lastMoments =
              load.done.stream()
                  .filter(each -> each.server() == 1)
                  .filter(each -> killed - each.begin() < MAX_CLICKS_LOST.toNanos())
                  .count();
        },
        WATCHED,
        () -> join(1));
  }

  @Test
  @Order(3)
  void aNodeHangsForTwentySeconds() throws Exception {
    underLoad("a node hangs", () -> nodes.freeze(2), Duration.ofSeconds(20), () -> nodes.thaw(2));
  }

  @Test
  @Order(4)
  void aNodeIsCutOff() throws Exception {
    underLoad("a node is cut off", () -> nodes.cutOff(1), WATCHED, () -> nodes.rejoin(1));
  }

  @Test
  @Order(5)
  void clicksCountOnce() throws Exception {
    long followed = load.links.values().stream().mapToLong(link -> link.clicks.get()).sum();
    // Waits until all clicks are counted, or until the total stops changing.
    AtomicLong total = new AtomicLong();
    AtomicLong changed = new AtomicLong(System.nanoTime());
    Map<String, Long> counted =
        Eventually.await(
            Duration.ofMinutes(5),
            load::counted,
            now -> {
              if (total.getAndSet(sum(now)) != sum(now)) {
                changed.set(System.nanoTime());
              }
              return sum(now) >= followed
                  || System.nanoTime() - changed.get() > CLICKS_SHARED.toNanos();
            });
    System.out.printf(
        "ClusterFaultTest: %d clicks followed, %d counted, %d may be lost%n",
        followed, sum(counted), lastMoments);
    assertThat(sum(counted)).isGreaterThanOrEqualTo(followed - lastMoments);
    for (Map.Entry<String, Known> each : load.links.entrySet()) {
      Known link = each.getValue();
      assertThat(counted.getOrDefault(each.getKey(), 0L))
          .as(each.getKey())
          .isLessThanOrEqualTo(link.clicks.get() + link.unclear.get());
    }
  }

  private static long sum(Map<String, Long> counted) {
    return counted.values().stream().mapToLong(Long::longValue).sum();
  }

  @Test
  @Order(6)
  void restartedServersHaveEverythingThatWasAcknowledged() throws Exception {
    for (int server = 0; server < PROCESSES.length; server++) {
      assertThat(PROCESSES[server].terminate().exitCode()).isZero();
      join(server);
    }
    load.checkLinks();
    System.out.printf("ClusterFaultTest: %d links checked%n", load.links.size());
    assertThat(load.wrong).isEmpty();
  }

  @Test
  @Order(7)
  void aServerJoinsWhileANodeHangs() throws Exception {
    load.start();
    try {
      long ordinary = millisToAddServer("ordinary");
      nodes.freeze(3);
      try {
        System.out.printf(
            "ClusterFaultTest: a new server joined in %d ms, and in %d ms beside a hanging node%n",
            ordinary, millisToAddServer("beside-hanging-node"));
      } finally {
        nodes.thaw(3);
      }
    } finally {
      load.stop();
    }
    assertThat(load.wrong).isEmpty();
  }

  /** Starts another server, and returns the time until it has joined. The server is then killed. */
  private static long millisToAddServer(String name) throws Exception {
    long begin = System.nanoTime();
    try (GotoProcess process = launch(name)) {
      Server server = new Server();
      server.setAddress(process.address());
      server.awaitJoined();
      return Duration.ofNanos(System.nanoTime() - begin).toMillis();
    }
  }
}

package gotourl.support;

import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Three Cassandra nodes of one test's own, which it may kill and freeze. They take gigabytes and
 * many seconds, so that tests which let them live use the {@link #shared} ones, each with a
 * keyspace of its own. Either kind of test has the tag "cluster".
 */
public final class CassandraNodes implements AutoCloseable {

  private static final int PORT = 9042;
  private static final String SCRIPT =
      Path.of("goto-cluster/src/test/cassandra/cluster").toAbsolutePath().toString();

  private final Path directory;

  private CassandraNodes(Path directory) {
    this.directory = directory;
  }

  /**
   * The nodes that all tests of a run use. The environment may name them, as
   * GOTO_TEST_CLUSTER=host1,host2,host3; otherwise the profile "cluster" has started them.
   */
  public static List<InetSocketAddress> shared() {
    String named = System.getenv("GOTO_TEST_CLUSTER");
    return named == null || named.isEmpty()
        ? addressesIn(Path.of("target", "cluster"))
        : addresses(named);
  }

  /** A name that no other test has, here or on another machine. */
  public static String newKeyspace() {
    return "test_" + UUID.randomUUID().toString().replace('-', '_');
  }

  /**
   * Returns when all answer. They end with this Java machine at the latest.
   *
   * @param directory an empty one
   */
  public static CassandraNodes start(Path directory) throws IOException {
    run("start", directory, Long.toString(ProcessHandle.current().pid()));
    return new CassandraNodes(directory);
  }

  /** Starts nodes in the given datacenters, such as "dc1 dc1 dc2". */
  public static CassandraNodes startInDatacenters(Path directory, String datacenters)
      throws IOException {
    String owner = Long.toString(ProcessHandle.current().pid());
    ProcessBuilder builder = new ProcessBuilder(SCRIPT, "start", directory.toString(), owner);
    builder.environment().put("NODE_DCS", datacenters);
    builder.environment().put("COMMITLOG", "legacy"); // A killed node must keep its system tables.
    run(builder);
    return new CassandraNodes(directory);
  }

  /**
   * The same with a network of their own, from which a node can be {@link #cutOff}. Only for root,
   * and not in every container: see {@link #canStandApart}.
   */
  public static CassandraNodes startApart(Path directory) throws IOException {
    run("start-apart", directory, Long.toString(ProcessHandle.current().pid()));
    return new CassandraNodes(directory);
  }

  /** Whether this machine lets us make network namespaces. */
  public static boolean canStandApart() {
    try {
      return new ProcessBuilder("unshare", "--net", "ip", "link")
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException e) {
      return false; // One of the commands is missing.
    }
  }

  /** The beginning of the command line of a program that runs in the network of the nodes. */
  public List<String> beside() {
    return List.of(SCRIPT, "run", directory.toString());
  }

  /** The address of such a program, for the nodes and for this machine. */
  public String addressBeside() {
    return addresses().getFirst().getHostString().replaceFirst("[0-9]+$", "4");
  }

  /** Where they listen; node 1 comes first. */
  public List<InetSocketAddress> addresses() {
    return addressesIn(directory);
  }

  /**
   * Waits until each node tells clients of all three, so that a new keyspace gets three replicas.
   */
  public void awaitPeers() throws ClusterException, InterruptedException {
    for (InetSocketAddress node : addresses()) {
      ClusterAddress address =
          ClusterAddress.parse("cassandra://" + node.getHostString() + "/none");
      for (int attempt = 1; countNodes(address) < addresses().size(); attempt++) {
        if (attempt == 60) {
          throw new AssertionError(node + " does not know all other nodes");
        }
        Thread.sleep(1_000);
      }
    }
  }

  private static int countNodes(ClusterAddress address) throws ClusterException {
    try (CassandraSession session = CassandraSession.openForSchemaChanges(address, null)) {
      return session.nodes().size();
    }
  }

  /** Ends a node without a warning. */
  public void kill(int node) throws IOException {
    run("kill", directory, Integer.toString(node));
  }

  /** Starts a killed node with the data that it had, and returns when the others know. */
  public void restart(int node) throws IOException {
    run("start-node", directory, Integer.toString(node));
  }

  /** Kills all nodes at once, and starts them again with the data that they had. */
  public void crash() throws IOException {
    run("", "crash", directory, List.of());
  }

  /** Crashes all nodes, and starts them with the commit log settings of cassandra_latest.yaml. */
  public void useUnsafeSettings() throws IOException {
    run("auto", "crash", directory, List.of());
  }

  /** Lets a node hang: its connections stay open and nothing answers. */
  public void freeze(int node) throws IOException {
    run("freeze", directory, Integer.toString(node));
  }

  /** Lets a frozen node go on. */
  public void thaw(int node) throws IOException {
    run("thaw", directory, Integer.toString(node));
  }

  /** Takes a node apart from the network: nothing reaches it, and nobody is told. */
  public void cutOff(int node) throws IOException {
    run("cut", directory, Integer.toString(node));
  }

  /** Brings back a node that was cut off. */
  public void rejoin(int node) throws IOException {
    run("join", directory, Integer.toString(node));
  }

  @Override
  public void close() throws IOException {
    run("stop", directory);
  }

  private static List<InetSocketAddress> addressesIn(Path directory) {
    try {
      return addresses(Files.readString(directory.resolve("READY")).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(
          "no Cassandra runs: use ./mvnw verify -Pcluster, or set GOTO_TEST_CLUSTER", e);
    }
  }

  private static List<InetSocketAddress> addresses(String hosts) {
    return Stream.of(hosts.split(",")).map(host -> new InetSocketAddress(host, PORT)).toList();
  }

  /** The script sets limits to its own patience. */
  private static void run(String command, Path directory, String... more) throws IOException {
    run("group", command, directory, List.of(more));
  }

  private static void run(String commitLog, String command, Path directory, List<String> more)
      throws IOException {
    List<String> words =
        Stream.concat(Stream.of(SCRIPT, command, directory.toString()), more.stream()).toList();
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("COMMITLOG", commitLog);
    run(builder);
  }

  private static void run(ProcessBuilder builder) throws IOException {
    builder.environment().remove("NODES"); // It applies only to the shared nodes.
    Process process = builder.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new AssertionError(said);
    }
  }
}

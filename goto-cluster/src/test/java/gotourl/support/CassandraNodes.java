package gotourl.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Three Cassandra nodes that belong to one test, which may kill or freeze them. They take gigabytes
 * of memory and start slowly, so tests without node faults use the {@link #shared} nodes instead.
 * All tests that use Cassandra have the tag "cluster". Those that need more than one node also have
 * the tag "three-nodes".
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
   * Returns the nodes that all tests share. The Maven profile "cluster" starts them, unless
   * GOTO_TEST_CLUSTER=host1,host2,host3 names existing ones.
   */
  public static List<InetSocketAddress> shared() {
    String named = System.getenv("GOTO_TEST_CLUSTER");
    return named == null || named.isEmpty()
        ? addressesIn(Path.of("target", "cluster"))
        : addresses(named);
  }

  /** Returns the shared nodes if the build has started them. The caller must not close them. */
  public static Optional<CassandraNodes> sharedIfLocal() {
    Path directory = Path.of("target", "cluster").toAbsolutePath();
    return Optional.of(new CassandraNodes(directory))
        .filter(nodes ->
            Files.exists(directory.resolve("READY")) && nodes.addresses().equals(shared()));
  }

  /** Returns a unique keyspace name. */
  public static String newKeyspace() {
    return "test_" + UUID.randomUUID().toString().replace('-', '_');
  }

  /**
   * Starts nodes in an empty directory, and waits until all respond. They stop when this JVM exits,
   * if they have not been closed before.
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
    // With COMMITLOG set, the script keeps Cassandra's normal flushing of its system tables. A node
    // needs those tables when it is restarted after a kill.
    builder.environment().put("COMMITLOG", "legacy");
    run(builder);
    return new CassandraNodes(directory);
  }

  /**
   * Starts nodes in separate network namespaces, so that they can be {@linkplain #cutOff cut off}.
   * This needs root, and does not work in every container. See {@link #canStandApart}.
   */
  public static CassandraNodes startApart(Path directory) throws IOException {
    run("start-apart", directory, Long.toString(ProcessHandle.current().pid()));
    return new CassandraNodes(directory);
  }

  /** Returns whether this process may create network namespaces. */
  public static boolean canStandApart() {
    try {
      return new ProcessBuilder("unshare", "--net", "ip", "link")
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException e) {
      return false; // The unshare command is not installed.
    }
  }

  /** Returns the command prefix that runs a program in the nodes' network. */
  public List<String> beside() {
    return List.of(SCRIPT, "run", directory.toString());
  }

  /** Returns the IP address of a program that was started with {@link #beside}. */
  public String addressBeside() {
    return addresses().getFirst().getHostString().replaceFirst("[0-9]+$", "4");
  }

  /** Returns the addresses of the nodes, starting with node 1. */
  public List<InetSocketAddress> addresses() {
    return addressesIn(directory);
  }

  /** Returns the directory of a node's keyspaces. */
  public Path data(int node) {
    return directory.resolve("node" + node).resolve("data");
  }

  public void nodetool(int node, String... words) throws IOException {
    run(
        "nodetool",
        directory,
        Stream.concat(Stream.of(Integer.toString(node)), Stream.of(words)).toArray(String[]::new));
  }

  /** Kills a node with SIGKILL. */
  public void kill(int node) throws IOException {
    run("kill", directory, Integer.toString(node));
  }

  /** Restarts a killed node with its data, and waits until the other nodes see it. */
  public void restart(int node) throws IOException {
    run("start-node", directory, Integer.toString(node));
  }

  /** Kills all nodes at once, and starts them again with the data that they had. */
  public void crash() throws IOException {
    run("", "crash", directory, List.of());
  }

  /**
   * Kills all nodes, and restarts them with commit log settings that can lose acknowledged writes.
   * These are the settings in the file cassandra_latest.yaml that Cassandra ships.
   */
  public void useUnsafeSettings() throws IOException {
    run("auto", "crash", directory, List.of());
  }

  /** Suspends a node. Its connections stay open, but it does not respond. */
  public void freeze(int node) throws IOException {
    run("freeze", directory, Integer.toString(node));
  }

  /** Resumes a frozen node. */
  public void thaw(int node) throws IOException {
    run("thaw", directory, Integer.toString(node));
  }

  /** Disconnects a node from the network. Its packets are dropped without any error. */
  public void cutOff(int node) throws IOException {
    run("cut", directory, Integer.toString(node));
  }

  /** Reconnects a node that was cut off. */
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

  /** Runs a command of the cluster script, which has its own timeouts. */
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
    // A developer may set NODES to run fewer shared nodes. The variable is removed here, because a
    // test that starts its own cluster always needs three nodes.
    builder.environment().remove("NODES");
    Process process = builder.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new AssertionError(said);
    }
  }
}

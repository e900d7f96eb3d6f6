package gotourl.store.cassandra;

import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import gotourl.metrics.Metric;
import gotourl.metrics.Metrics;
import gotourl.store.cassandra.session.CassandraSession;
import java.time.Duration;
import java.util.List;

record ClusterMonitor(
    CassandraSession session,
    LinkCache cache,
    LinkReader reader,
    Refresher refresher,
    QuorumProbe probe,
    ClockWatch<?> clocks) {

  ClusterStatus status() {
    List<Node> nodes = session.nodes();
    return new ClusterStatus(
        nodes.size(),
        nodes.stream().filter(node -> !isUp(node)).map(CassandraSession::address).sorted().toList(),
        probe.silence(),
        refresher.overdue(ClusterStatus.MAX_SILENCE),
        reader.fromOneNode(),
        reader.fromMemory());
  }

  /** A node that has not been contacted yet has an unknown state and counts as up. */
  private static boolean isUp(Node node) {
    return node.getState() == NodeState.UP || node.getState() == NodeState.UNKNOWN;
  }

  void measure(Metrics metrics) {
    metrics.read(Metric.CLUSTER_NODES, "up", () -> count(true));
    metrics.read(Metric.CLUSTER_NODES, "down", () -> count(false));
    metrics.read(Metric.CLUSTER_SILENCE_SECONDS, () -> probe.silence().toNanos() / 1e9);
    metrics.read(
        Metric.CLUSTER_CLOCK_OFFSET_SECONDS,
        () -> clocks.offset().orElse(Duration.ZERO).toMillis() / 1e3);
    metrics.read(
        Metric.CLUSTER_LOOKUPS,
        "quorum",
        () -> reader.reads() - reader.fromOneNode() - reader.fromMemory());
    metrics.read(Metric.CLUSTER_LOOKUPS, "one_node", reader::fromOneNode);
    metrics.read(Metric.CLUSTER_LOOKUPS, "memory", reader::fromMemory);
    metrics.read(Metric.CLUSTER_CACHED_KEYS, cache::size);
  }

  private long count(boolean up) {
    return session.nodes().stream().filter(node -> isUp(node) == up).count();
  }
}

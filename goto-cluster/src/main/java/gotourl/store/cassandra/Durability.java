package gotourl.store.cassandra;

import gotourl.store.cassandra.CommitLog.Safety;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * What an acknowledged link survives.
 *
 * @param isSafe whether it survives a crash or power failure of all nodes
 * @param message the guarantee, and how to improve it if it is not safe
 */
public record Durability(boolean isSafe, String message) {

  /** The limit on nodes that a message names. */
  private static final int MAX_NAMED = 5;

  private static final String ADVICE = "; set commitlog_sync: group in cassandra.yaml";

  /**
   * Derives the guarantee from the node with the weakest settings.
   *
   * @param replicas the replication factor in the local datacenter
   * @param durableWrites whether the keyspace uses the commit log at all
   * @param logs the settings of the nodes that have responded, by address
   * @param silent the addresses of the other nodes
   */
  static Durability of(
      int replicas, boolean durableWrites, Map<String, CommitLog> logs, List<String> silent) {
    if (!durableWrites) {
      return new Durability(
          false,
          "acknowledged links can be lost: the keyspace has durable_writes = false, so a node that "
              + "is killed loses all writes since its last flush; run ALTER KEYSPACE with "
              + "durable_writes = true");
    }
    CommitLog weakest =
        logs.values().stream()
            .min(Comparator.comparing(CommitLog::safety).thenComparing(CommitLog::settings))
            .orElse(CommitLog.UNKNOWN);
    List<String> nodes =
        logs.keySet().stream().filter(node -> weakest.equals(logs.get(node))).toList();
    List<String> parts = new ArrayList<>();
    if (!logs.isEmpty() && (silent.isEmpty() || weakest.safety() != Safety.SYNCED)) {
      parts.add(describe(weakest, name(nodes), replicas));
    }
    if (!silent.isEmpty()) {
      parts.add(
          "the commit log settings are unknown for nodes that have not responded: " + name(silent));
    }
    return new Durability(
        weakest.safety() == Safety.SYNCED && silent.isEmpty(), String.join("; ", parts));
  }

  private static String describe(CommitLog log, String nodes, int replicas) {
    String unsafe = "acknowledged links can be lost: with " + log.settings() + " on " + nodes;
    return switch (log.safety()) {
      case SYNCED ->
          "acknowledged links survive kill -9 or a power failure of all nodes (%s), %s"
              .formatted(log.settings(), disks(replicas));
      case MAPPED ->
          unsafe
              + ", a node loses up to 100ms of writes if it is killed and up to %s in a power failure"
                  .formatted(log.period())
              + whenLost(replicas)
              + ADVICE;
      case BUFFERED ->
          unsafe
              + ", a node loses up to %s of writes if it is killed or loses power"
                  .formatted(log.period())
              + whenLost(replicas)
              + ADVICE;
      case UNKNOWN ->
          "cannot tell what an acknowledged link survives, because the commit log settings of "
              + nodes
              + " are not readable; grant the user SELECT on system_views.settings";
    };
  }

  private static int quorum(int replicas) {
    return replicas / 2 + 1;
  }

  /** A link is only known to be on a quorum of its replicas, and one of these must remain. */
  private static String disks(int replicas) {
    int disks = quorum(replicas) - 1;
    return (disks == 0
            ? "but not the loss of a disk"
            : "and the loss of " + (disks == 1 ? "one node's disk" : disks + " nodes' disks"))
        + " (replication factor "
        + replicas
        + ")";
  }

  private static String whenLost(int replicas) {
    return quorum(replicas) == 1
        ? ", and there is no other replica"
        : ", and a link is gone if that happens to %d of its %d replicas"
            .formatted(quorum(replicas), replicas);
  }

  static String name(List<String> nodes) {
    String named = String.join(", ", nodes.stream().sorted().limit(MAX_NAMED).toList());
    return nodes.size() > MAX_NAMED
        ? named + " and " + (nodes.size() - MAX_NAMED) + " more"
        : named;
  }
}

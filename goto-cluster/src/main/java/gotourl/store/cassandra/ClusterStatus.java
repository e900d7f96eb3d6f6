package gotourl.store.cassandra;

import java.time.Duration;
import java.util.List;

/**
 * The health of the cluster as seen from this server.
 *
 * @param nodes the number of nodes in the local datacenter
 * @param down the addresses of unreachable nodes
 * @param silence the time since a quorum last responded
 * @param overdue the kinds of shared data that have not been refreshed for several seconds
 * @param fromOneNode the number of lookups served by a single node because there was no quorum
 * @param fromMemory the number of lookups served from stale cache entries
 */
public record ClusterStatus(
    int nodes,
    List<String> down,
    Duration silence,
    List<String> overdue,
    long fromOneNode,
    long fromMemory) {

  /**
   * How long polls may fail before the quorum is considered lost. This is several times longer than
   * the poll interval and the time needed to detect an unresponsive node.
   */
  static final Duration MAX_SILENCE = Duration.ofSeconds(5);

  public ClusterStatus {
    down = List.copyOf(down);
    overdue = List.copyOf(overdue);
  }

  /** Returns whether the quorum is lost, so that writes and lookups of unknown codes fail. */
  public boolean isSilent() {
    return silence.compareTo(MAX_SILENCE) > 0;
  }
}

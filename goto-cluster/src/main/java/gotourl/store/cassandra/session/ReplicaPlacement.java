package gotourl.store.cassandra.session;

import java.util.Map;

/**
 * How many of the keyspace's replicas are in this server's datacenter.
 *
 * <p>The datacenter with a majority of the replicas is the home datacenter. Its servers use {@code
 * LOCAL_QUORUM}, so an acknowledged write may be on only two of three replicas there. With five
 * replicas in total, a {@code QUORUM} read could ask the other three and miss it. Servers outside
 * the home datacenter therefore use {@code EACH_QUORUM}, which overlaps every local quorum. At most
 * one datacenter has a majority, so the reads and writes of any two servers overlap.
 */
public record ReplicaPlacement(String datacenter, int local, int total) {

  /** The placement that applies until it is known, and to keyspaces that ignore datacenters. */
  static final ReplicaPlacement HOME = new ReplicaPlacement("", 1, 1);

  /** Interprets the replication settings of a keyspace. */
  static ReplicaPlacement of(String datacenter, Map<String, String> replication) {
    if (!replication.getOrDefault("class", "").endsWith("NetworkTopologyStrategy")) {
      return HOME;
    }
    int total =
        replication.entrySet().stream()
            .filter(each -> !each.getKey().equals("class"))
            .mapToInt(each -> replicas(each.getValue()))
            .sum();
    return new ReplicaPlacement(
        datacenter, replicas(replication.getOrDefault(datacenter, "0")), total);
  }

  /** Parses a replication factor, which has the form "3/1" if some replicas are transient. */
  private static int replicas(String factor) {
    return Integer.parseInt(factor.split("/", 2)[0]);
  }

  public boolean isHome() {
    return 2 * local > total;
  }
}

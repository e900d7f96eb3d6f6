package gotourl.store.cassandra;

import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.LostResponses;
import gotourl.store.cassandra.session.TestSessions;
import java.time.Duration;

/** Opens Cassandra stores for tests. */
public final class TestStores {

  public static final int SCHEMA_VERSION = Schema.VERSION;

  private TestStores() {}

  /** Opens a store with a server's default settings. */
  public static CassandraStore open(ClusterAddress address) throws ClusterException {
    return CassandraStore.open(TestSessions.open(address), options(address, 1));
  }

  /** Opens a store whose searches read only the newest {@code window} links in full. */
  public static CassandraStore open(ClusterAddress address, int window) throws ClusterException {
    return CassandraStore.open(TestSessions.open(address), options(address, 1), window);
  }

  /** Opens a store whose link writes time out when the test requests it through {@code faults}. */
  public static CassandraStore open(ClusterAddress address, LostResponses faults)
      throws ClusterException {
    return CassandraStore.open(faults.open(address), options(address, 1));
  }

  /**
   * Returns the options for a test store. For links with a visit limit, the store reserves {@code
   * visitLease} visits at a time.
   */
  public static CassandraStore.Options options(ClusterAddress address, int visitLease) {
    return new CassandraStore.Options(
        address, Duration.ofSeconds(5), 1 << 24, Duration.ofDays(90), 100, visitLease);
  }
}

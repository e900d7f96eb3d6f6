package gotourl.store.cassandra;

import gotourl.store.cassandra.click.CassandraClicks;
import gotourl.store.cassandra.session.ClusterException;
import java.time.InstantSource;

/** The tables of clicks, for tests of other packages. */
public final class CassandraClickTables implements AutoCloseable {

  private final TestKeyspace keyspace;

  /** Connects as a server does, to empty tables. */
  public CassandraClickTables() {
    try {
      keyspace = new TestKeyspace();
    } catch (ClusterException e) {
      throw new AssertionError(e);
    }
  }

  /** What one server sees. */
  public CassandraClicks clicks(int fullDays, InstantSource clock) {
    return CassandraClicks.of(keyspace.session, fullDays, clock, () -> true);
  }

  @Override
  public void close() {
    keyspace.close();
  }
}

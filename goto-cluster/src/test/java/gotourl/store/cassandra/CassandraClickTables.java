package gotourl.store.cassandra;

import gotourl.store.cassandra.click.CassandraClicks;
import gotourl.store.cassandra.session.ClusterException;
import java.time.InstantSource;

/** Gives tests in other packages access to the click tables of an empty keyspace. */
public final class CassandraClickTables implements AutoCloseable {

  private final TestKeyspace keyspace;

  public CassandraClickTables() {
    try {
      keyspace = new TestKeyspace();
    } catch (ClusterException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the click tables as one server uses them. */
  public CassandraClicks clicks(int fullDays, InstantSource clock) {
    return CassandraClicks.of(keyspace.session, fullDays, clock, clock);
  }

  @Override
  public void close() {
    keyspace.close();
  }
}

package gotourl.store.cassandra.click;

import gotourl.store.cassandra.CassandraClickTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

@Tag("cluster")
class ClusterResetCassandraTest extends ClusterResetContract {

  private final CassandraClickTables tables = new CassandraClickTables();

  private CassandraClicks server() {
    return tables.clicks(ClusterServer.FULL_DAYS, () -> now);
  }

  @Override
  BlockStore blocks() {
    return server().blocks();
  }

  @Override
  SumStore sums() {
    return server().sums();
  }

  @Override
  void cleanUp() {
    server().cleanUp(now);
  }

  @AfterEach
  void disconnect() {
    tables.close();
  }
}

package gotourl.server;

import gotourl.support.CassandraKeyspaces;
import gotourl.support.CassandraNodes;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Sends the requests to two servers of a cluster in turn. */
@Tag("cluster")
class ClusterRepeatedRequestsTest extends RepeatedRequestsTest {

  ClusterRepeatedRequestsTest() throws Exception {}

  @Override
  List<String> stores() throws Exception {
    InetSocketAddress node = CassandraNodes.shared().getFirst();
    String store =
        "cassandra://%s:%d/%s?timeout=60s"
            .formatted(
                node.getHostString(), node.getPort(), CassandraKeyspaces.empty(false).keyspace());
    return List.of(store, store);
  }

  @Override
  @AfterAll
  void stop() throws Exception {
    super.stop();
    CassandraKeyspaces.release();
  }
}

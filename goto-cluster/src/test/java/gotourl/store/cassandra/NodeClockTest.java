package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class NodeClockTest {

  @Test
  void eachNodeReportsItsTime() throws ClusterException {
    Instant recently = Instant.now().minus(Duration.ofHours(1));
    try (TestKeyspace keyspace = new TestKeyspace()) {
      assertThat(keyspace.session.nodes())
          .map(node -> CassandraSession.await(keyspace.session.readTime(node)))
          .isNotEmpty()
          .allMatch(recently::isBefore);
    }
  }
}

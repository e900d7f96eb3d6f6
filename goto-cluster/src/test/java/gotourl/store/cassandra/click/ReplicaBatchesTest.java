package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.store.cassandra.TestKeyspace;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.PreparedQuery;
import gotourl.store.cassandra.session.Rows;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class ReplicaBatchesTest {

  private static final List<Integer> ITEMS = IntStream.range(0, 100).boxed().toList();

  @Test
  void batchesAreAsFullAsTheyCanBeWithoutAWarning() throws ClusterException {
    try (TestKeyspace keyspace = new TestKeyspace()) {
      CassandraSession session = keyspace.session;
      ReplicaBatches batches = new ReplicaBatches(session);
      PreparedQuery insert =
          session.prepare("INSERT INTO visitor_salts (day, salt) VALUES (:day, :salt)");
      Function<Integer, List<BoundStatement>> small =
          item -> List.of(insert.bind(item, ByteBuffer.allocate(10)));
      Function<Integer, List<BoundStatement>> mixed =
          item -> List.of(insert.bind(item, ByteBuffer.allocate(item % 10 * 70 * (item / 10))));

      assertThat(batches.pack(ITEMS, small)).hasSize(ITEMS.size() / ReplicaBatches.MAX_PARTITIONS);
      for (BatchStatement batch : batches.pack(ITEMS, mixed)) {
        assertThat(session.run(batch).getExecutionInfo().getWarnings()).isEmpty();
      }
      batches.run(ITEMS, small);
      assertThat(session.run(SimpleStatement.newInstance("SELECT salt FROM visitor_salts")).all())
          .hasSize(ITEMS.size())
          .allSatisfy(row -> assertThat(Rows.bytes(row, "salt")).hasSize(10));
    }
  }
}

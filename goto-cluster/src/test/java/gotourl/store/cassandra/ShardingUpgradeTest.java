package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ListRequest.Order;
import gotourl.store.cassandra.list.Buckets;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the upgrade from consecutive to sharded {@link Buckets}. */
@Tag("cluster")
@SuppressWarnings("NullAway.Init") // The fields are set by open().
class ShardingUpgradeTest {

  private ClusterAddress address;
  private CassandraSession session;
  private CassandraStore store;

  @BeforeEach
  void open() throws Exception {
    address = CassandraKeyspaces.empty(false);
    session = TestSessions.open(address);
    CassandraKeyspaces.run(
        address, "DELETE sharded_from, z_current FROM sequences WHERE scope = 0");
    store =
        CassandraStore.openUnchecked(
            TestSessions.open(address), TestStores.options(address, 1), false);
  }

  @AfterEach
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static Link saved(CompletionStage<?> stage) {
    return ((Saved) stage.toCompletableFuture().join()).link();
  }

  private List<Link> addTen(String prefix) {
    return IntStream.range(0, 10)
        .mapToObj(i -> store.add(key(prefix + "-" + i), TagCounts.tagged("http://a/", "x")))
        .toList()
        .stream()
        .map(ShardingUpgradeTest::saved)
        .toList();
  }

  @Test
  void listsHaveTheLinksFromBeforeAndAfterTheUpgrade() throws Exception {
    List<Link> links = new ArrayList<>(addTen("before"));
    store.close();
    CassandraSequences upgrader = new CassandraSequences(session);
    upgrader.markCurrent();
    store = TestStores.open(address);
    links.addAll(addTen("after"));
    links.sort(Comparator.comparingLong(Link::number));

    assertThat(session.run(SimpleStatement.newInstance("SELECT bucket, number FROM numbers")))
        .hasSameSizeAs(links)
        .allMatch(row ->
            row.getLong("number") < upgrader.shardedFrom()
                ? row.getLong("bucket") == 0
                : row.getLong("bucket") < 0);
    LinkFilter tagged = LinkFilter.of(new LinkFilter.Tagged(Set.of(TagCounts.name("x")), false));
    for (LinkFilter filter : List.of(LinkFilter.ALL, tagged)) {
      assertThat(Listings.all(store, Order.OLDEST, filter, 17)).isEqualTo(links);
      assertThat(Listings.all(store, Order.NEWEST, filter, 17)).isEqualTo(links.reversed());
    }
  }

  @Test
  void aDataDirectoryCanBeCopiedIntoAnUpgradedKeyspaceWithoutLinks() throws Exception {
    new CassandraSequences(session).markCurrent();

    assertThat(store.replica().tryReserveNumbers(100_000)).isTrue();
  }

  @Test
  void copiedLinksKeepTheirNumbersOnBothSidesOfTheUpgrade() throws Exception {
    session.run(
        SimpleStatement.newInstance("UPDATE sequences SET sharded_from = 100 WHERE scope = 0"));
    LinkReplica replica = store.replica();
    assertThat(replica.tryReserveNumbers(2L * Buckets.RANGE)).isTrue();
    List<Long> numbers = List.of(0L, 99L, 100L, 101L, Buckets.RANGE - 1L, (long) Buckets.RANGE);
    for (long number : numbers) {
      Instant then = Instant.EPOCH;
      saved(replica.copy(new Link(number, 1, key("k" + number), "http://a/", then, then), 0));
    }
    assertThat(replica.numbers()).isEqualTo(numbers);
    assertThat(Listings.newest(store)).extracting(Link::number).isEqualTo(numbers.reversed());
  }
}

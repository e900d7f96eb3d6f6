package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ListRequest.Order;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
        address, "DELETE sharded_from, x_indexed FROM sequences WHERE scope = 0");
    store = TestStores.open(address);
  }

  @AfterEach
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static Link saved(CompletionStage<?> stage) {
    return ((Saved) stage.toCompletableFuture().join()).link();
  }

  private static void upgradeAndSkipToShards(CassandraSequences sequences) {
    sequences.completeUpgrade();
    sequences.claim(LinkStore.NUMBERS, 0, CassandraSequences.UPGRADE_GAP);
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
  void noLinkIsLostIfTheUpgradeIsCompletedWhileAServerAddsLinks() throws Exception {
    List<Link> links = new ArrayList<>(addTen("before"));
    CassandraSequences upgrader = new CassandraSequences(session);
    CompletableFuture<Void> upgrade =
        CompletableFuture.runAsync(
            () -> upgradeAndSkipToShards(upgrader), Thread::startVirtualThread);
    while (!upgrade.isDone() || links.getLast().number() < upgrader.shardedFrom() + 30) {
      links.addAll(addTen("k" + links.size()));
      assertThat(upgrade).isNotCompletedExceptionally();
    }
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
  void aServerOfAnEarlierVersionCannotClaimNumbersAfterTheUpgrade() throws Exception {
    CassandraSequences sequences = new CassandraSequences(session);
    assertThat(passesConditionOfReleasedClaims()).isTrue();

    sequences.completeUpgrade();
    assertThat(passesConditionOfReleasedClaims()).isFalse();

    sequences.forkAtNextClaim();
    sequences.claim(1, 0, 1);
    assertThat(passesConditionOfReleasedClaims()).isFalse();
  }

  private boolean passesConditionOfReleasedClaims() {
    return session.compareAndSet(
            SimpleStatement.newInstance(
                "UPDATE sequences SET folds_case = false WHERE scope = 0 IF forks = null"))
        == null;
  }

  @Test
  void aDataDirectoryCanBeCopiedIntoAnUpgradedKeyspaceWithoutLinks() throws Exception {
    new CassandraSequences(session).completeUpgrade();

    assertThat(store.replica().tryReserveNumbers(100_000)).isTrue();
  }

  @Test
  void aServerThatMissedTheUpgradeFindsTheRightBucket() throws Exception {
    Link old = saved(store.add(key("old"), "http://a/"));
    CassandraSequences stale = new CassandraSequences(session);
    CassandraSequences claiming = new CassandraSequences(session);
    CassandraSequences unloaded = new CassandraSequences(session, store.secret(), false);
    upgradeAndSkipToShards(new CassandraSequences(session));
    try (CassandraStore other = TestStores.open(address)) {
      Link fresh = saved(other.add(key("new"), "http://b/"));
      for (CassandraSequences sequences : List.of(stale, unloaded)) {
        LinkDirectory directory =
            new LinkDirectory(session, sequences, new LinkHints(session, InstantSource.system()));
        assertThat(sequences.isUpgraded()).isFalse();
        assertThat(directory.find(fresh.number())).contains(fresh.key());
        assertThat(directory.find(old.number())).contains(old.key());
      }
    }
    assertThat(claiming.claim(LinkStore.NUMBERS, 0, 1).first())
        .isGreaterThan(claiming.shardedFrom());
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

package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.Cursor;
import gotourl.link.Link;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.PendingPage;
import gotourl.store.cassandra.list.CreatedLists;
import gotourl.store.cassandra.list.LinkLists;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.StatementLog;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class CreatedListsTest {

  private static final Instant DAY = Instant.parse("2020-01-01T00:00:00Z");

  @AfterEach
  void release() {
    CassandraKeyspaces.release();
  }

  /** Half of the links have the same time, and the others get older as their numbers rise. */
  private static Link link(int i) {
    Instant created = i % 2 == 0 ? DAY : DAY.minus(Duration.ofDays(i - 20));
    var content = TagCounts.tagged("http://a/", "t" + i % 3);
    return new Link(i * 100L, 1, key("k" + i), content, created, created);
  }

  @Test
  void theIndexCompletesAPageOfTheLastAddedLinks() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    StatementLog log = new StatementLog();
    try (var store = CassandraStore.open(log.open(address), TestStores.options(address, 1))) {
      assertThat(store.replica().tryReserveNumbers(60_000)).isTrue();
      var content = TagCounts.tagged("http://a/", "t");
      for (int i = 0; i < 100; i++) {
        Instant created = DAY.plusSeconds(i == 0 ? 98 : i);
        Link link = new Link(i == 0 ? 0 : 59_900 + i, 1, key("k" + i), content, created, created);
        assertThat(store.replica().copy(link, 0).toCompletableFuture().join())
            .isInstanceOf(Saved.class);
      }
      LinkFilter tagged = LinkFilter.of(new LinkFilter.Tagged(Set.of(TagCounts.name("t")), false));
      var first = new ListRequest(Cursor.start(Order.CREATED), 4, tagged);

      assertThat(Listings.page(store, first).links())
          .extracting(link -> link.key().code())
          .containsExactly("k99", "k98", "k0", "k97");
      assertThat(log.during(() -> Listings.page(store, first)))
          .filteredOn(sent -> sent.table().equals("numbers"))
          .hasSizeLessThan(60);
    }
  }

  @Test
  void aLargeClusterThatRunsOutOfTimeAsksForARetry() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    try (var store =
        CassandraStore.open(new StatementLog().open(address), TestStores.options(address, 1))) {
      LinkLists lists =
          assertThat(store)
              .extracting("lists", InstanceOfAssertFactories.type(LinkLists.class))
              .actual();
      CreatedLists large = new CreatedLists(lists);
      PendingPage ended = new PendingPage();
      ended.cancel(true); // This ends the search in the same way as its time limit.

      assertThat(large.list(ListRequest.first(Order.CREATED, 3), ended))
          .isEqualTo(new Unlisted(Unlisted.Reason.TIMEOUT, Duration.ofSeconds(1)));
    }
  }

  @Test
  void pagesFollowTheCreationTimesAndReadOnlyNearbyLinks() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    StatementLog log = new StatementLog();
    try (var store = CassandraStore.open(log.open(address), TestStores.options(address, 1))) {
      assertThat(store.replica().tryReserveNumbers(12_000)).isTrue();
      List<Link> links =
          IntStream.range(0, 120).mapToObj(i -> store.replica().copy(link(i), 0)).toList().stream()
              .map(copy -> ((Saved) copy.toCompletableFuture().join()).link())
              .sorted(Listings.BY_CREATION)
              .toList();

      assertThat(log.during(() -> Listings.page(store, ListRequest.first(Order.CREATED, 3))))
          .filteredOn(sent -> sent.table().equals("links"))
          .hasSizeLessThan(40);
      for (LinkFilter filter :
          List.of(
              LinkFilter.ALL,
              LinkFilter.of(new LinkFilter.Tagged(Set.of(TagCounts.name("t1")), false)),
              LinkFilter.of(new LinkFilter.CreatedBetween(DAY, Instant.MAX)),
              LinkFilter.of(new LinkFilter.CreatedBetween(Instant.MIN, DAY)))) {
        assertThat(Listings.all(store, Order.CREATED, filter, 11))
            .isEqualTo(links.stream().filter(filter::passes).toList());
      }
    }
  }
}

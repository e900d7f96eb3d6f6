package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.cql.Row;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Total;
import gotourl.link.ListRequest;
import gotourl.link.ListRequest.Order;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.Fallbacks;
import gotourl.store.cassandra.IndexRebuild.Rebuilt;
import gotourl.store.cassandra.list.Buckets;
import gotourl.store.cassandra.list.Labels;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.StatementWindow;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the repair of a keyspace whose tables are from different moments. */
@Tag("cluster")
class IndexRebuildTest {

  private static final LinkContent TAGGED = TagCounts.tagged("http://a/", "x");
  private static final LinkContent TRASHED =
      TAGGED.withSettings(TAGGED.settings().withTrashed(true));
  private static final LinkFilter LIVE = LinkFilter.of(new LinkFilter.NotInTrash());
  private static final LinkFilter WITH_TAG =
      LinkFilter.of(new LinkFilter.Tagged(Set.of(TagCounts.name("x")), false));

  private final ClusterAddress address = CassandraKeyspaces.empty(false);
  private final CassandraSession session = TestSessions.open(address);
  private final CounterTables counters = new CounterTables(session);
  private CassandraStore store = TestStores.open(address, 1);

  IndexRebuildTest() throws ClusterException {}

  @AfterEach
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static Link saved(CompletionStage<?> stage) {
    return ((Saved) stage.toCompletableFuture().join()).link();
  }

  /** Copies a table, and returns the step that restores it. */
  private Runnable snapshot(String table) {
    List<Row> rows = session.cql().execute("SELECT JSON * FROM " + table).all();
    return () -> {
      truncate(table);
      rows.forEach(
          row -> session.cql().execute("INSERT INTO " + table + " JSON ?", row.getString(0)));
    };
  }

  private void truncate(String... tables) {
    Stream.of(tables).forEach(table -> CassandraKeyspaces.run(address, "TRUNCATE " + table));
  }

  private Rebuilt rebuild(LongConsumer progress) throws Exception {
    try (var command = CassandraStore.openWithoutCounters(TestStores.options(address, 1))) {
      return command.rebuild().run(progress, _ -> {});
    }
  }

  private void restart() throws ClusterException {
    store.close();
    store = TestStores.open(address, 1);
  }

  private void assertLinks(LinkFilter filter, Link... links) {
    for (Order order : Order.values()) {
      assertThat(Listings.all(store, order, filter, 100))
          .extracting(Link::key)
          .containsExactlyInAnyOrderElementsOf(Stream.of(links).map(Link::key).toList());
    }
    assertThat(Listings.page(store, ListRequest.count(filter)).total())
        .contains(new Total(links.length, true));
  }

  private void assertLookups(Link link) {
    LinkKey upper = key(link.key().code().toUpperCase(Locale.ROOT));
    assertThat(store.findSimilar(upper).toCompletableFuture().join())
        .map(Link::key)
        .contains(link.key());
    assertThat(writer().reusable().candidates(ReuseTable.hash(link))).contains(link.number());
  }

  private VersionWriter writer() {
    return assertThat(store)
        .extracting("writer", InstanceOfAssertFactories.type(VersionWriter.class))
        .actual();
  }

  @Test
  void newerIndexesHideNeitherTheLinksNorTheirLaterEdits() throws Exception {
    Link edited = saved(store.add(key("edited"), "http://b/"));
    Link trashed = saved(store.add(key("trashed"), TAGGED));
    Link purged = saved(store.add(key("purged"), TAGGED));
    Link renamed = saved(store.add(key("renamed"), TAGGED));
    Runnable links = snapshot("links");
    saved(store.replace(edited.key(), 1, TAGGED));
    saved(store.replace(edited.key(), 2, edited.content()));
    saved(store.replace(trashed.key(), 1, TRASHED));
    store.remove(purged.key(), 1).toCompletableFuture().join();
    writer().directory().erase(purged.number());
    writer().spellings().erase(purged.key(), purged.number());
    writer().reusable().erase(ReuseTable.hash(purged), purged.number());
    saved(store.move(renamed.key(), 1, key("lost"), TAGGED, true));
    store.close();
    links.run();

    assertThat(rebuild(_ -> {})).isEqualTo(new Rebuilt(4, true, false, List.of()));

    restart();
    assertLinks(LIVE, edited, trashed, purged, renamed);
    assertLookups(purged);
    assertThat(session.cql().execute("SELECT number FROM numbers").all()).hasSize(4);
    assertThat(session.cql().execute("SELECT number FROM creation_order").all()).hasSize(4);
    saved(store.replace(edited.key(), 1, TAGGED));
    assertLinks(WITH_TAG, edited, trashed, purged, renamed);
  }

  @Test
  void olderTablesLoseNoLinkAndAssignNoNumberAgain() throws Exception {
    Link first = saved(store.add(key("first"), TAGGED));
    List<Runnable> older = List.of(snapshot("tags"), snapshot("sequences"));
    store.claim(LinkStore.NUMBERS, 500_000, 1).toCompletableFuture().join();
    restart();
    Link moved = saved(store.move(first.key(), 1, key("moved"), TAGGED, true));
    store.remove(first.key(), LinkStore.ANY_VERSION).toCompletableFuture().join();
    DomainKey domain = addDomain("lost.example");
    Link late =
        saved(
            store.add(
                LinkKey.ofStored(domain, "late"),
                TagCounts.tagged("http://b/", "lost").withAuthor(7)));
    store.close();
    older.forEach(Runnable::run);
    truncate("numbers", "creation_order", "creation_periods", "similar_codes", "reusable_links");
    truncate("tallies", "domains", "deleted_codes");

    assertThat(rebuild(_ -> {})).isEqualTo(new Rebuilt(2, true, false, List.of("lost-1.invalid")));

    assertThat(counters.listed()).isEqualTo(counters.scan());
    restart();
    assertLinks(LIVE, moved, late);
    assertLookups(moved);
    assertThat(store.findHeir(first.number()).toCompletableFuture().join())
        .hasValue(moved.number());
    assertThat(store.domains().current().isPrivate(domain.number())).isTrue();
    assertThat(addDomain("new.example").number()).isGreaterThan(domain.number());
    Link added = saved(store.add(key("new"), TagCounts.tagged("http://c/", "new")));
    assertThat(added.number()).isGreaterThan(late.number());
    assertThat(added.metadata().tags().ids()).isNotEqualTo(late.metadata().tags().ids());
    assertThat(session.cql().execute("SELECT next_id FROM credentials").all())
        .extracting(row -> row.getInt(0))
        .containsExactly(8);
  }

  private DomainKey addDomain(String name) {
    store
        .domains()
        .create(name, false, Fallbacks.NONE, DomainOptions.NONE)
        .toCompletableFuture()
        .join();
    return store.domains().current().named(name).orElseThrow().domain();
  }

  @Test
  void anIntentFromTheSnapshotIsNotCountedAgain() throws Exception {
    Link link = saved(store.add(key("a"), TAGGED));
    UUID claim = Objects.requireNonNull(writer().links().read(link.key()).claim());
    store.close();
    CassandraSession.await(
        counters.insertAsync(
            0,
            new CounterTables.Intent(
                UUID.randomUUID(), 0, link.key(), claim, null, Map.of(Labels.ALL, 1))));

    rebuild(_ -> {});

    assertThat(counters.intentsExcept(0, CounterTables.NO_RUN)).isEmpty();
    restart();
    assertThat(store.size()).isEqualTo(1);
  }

  @Test
  void itResumesUnlessTheKeyspaceWasRestoredAgain() throws Exception {
    long page = IndexRebuild.PAGE_LINKS;
    Link[] all =
        LongStream.rangeClosed(0, page)
            .mapToObj(i -> saved(store.add(key("k" + i), TAGGED)))
            .toArray(Link[]::new);
    store.close();
    LongConsumer interrupt =
        _ -> {
          throw new CancellationException();
        };
    List<Long> reported = new ArrayList<>();

    assertThatThrownBy(() -> rebuild(interrupt)).isInstanceOf(CancellationException.class);
    snapshot("links").run();
    rebuild(reported::add);
    assertThat(reported).containsExactly(page, page + 1);

    reported.clear();
    truncate("numbers", "tallies");
    assertThatThrownBy(() -> rebuild(interrupt)).isInstanceOf(CancellationException.class);
    rebuild(reported::add);
    assertThat(reported).containsExactly(page + 1);
    restart();
    assertLinks(WITH_TAG, all);
  }

  @Test
  void theCountersStayRightIfAServerAddsALinkMeanwhile() throws Exception {
    List<Link> links = new ArrayList<>(List.of(saved(store.add(key("a"), TAGGED))));
    restart();
    assertThat(rebuild(_ -> {})).isEqualTo(new Rebuilt(1, true, false, List.of()));

    assertThat(rebuild(_ -> links.add(saved(store.add(key("b"), TAGGED)))))
        .isEqualTo(new Rebuilt(1, false, false, List.of()));

    links.add(saved(store.add(key("c"), TagCounts.tagged("http://c/", "x", "y"))));
    restart();
    assertLinks(WITH_TAG, links.toArray(Link[]::new));
  }

  @Test
  void itFinishesAfterMoreDeletionsThanAQueryMayScan() throws Exception {
    Link kept = saved(store.add(key("kept"), TAGGED));
    store.close();
    List<Long> deleted = LongStream.range(1_000, 121_000).boxed().toList();
    var window = new StatementWindow(session);
    var dropNumber = session.prepare("DELETE FROM numbers WHERE bucket = ? AND number = ?");
    window.run(deleted, number -> dropNumber.bind(Buckets.SHARDED.of(number), number));
    var dropLink =
        session.prepare("DELETE FROM links WHERE domain = 0 AND code = ? AND number = ?");
    window.run(deleted, number -> dropLink.bind("gone" + number, number));

    assertThat(rebuild(_ -> {})).isEqualTo(new Rebuilt(1, true, false, List.of()));

    restart();
    assertLookups(kept);
  }

  @Test
  void aLinkThatTheUpgradeHasMissedIsCounted() throws Exception {
    Link missed = saved(store.add(key("missed"), TAGGED));
    store.close();
    EarlierVersions.uncountLinks(session);
    truncate("numbers");
    restart();
    Link found = saved(store.add(key("found"), TAGGED));
    store.close();

    assertThat(rebuild(_ -> {})).isEqualTo(new Rebuilt(2, true, true, List.of()));
    restart();
    store.upgrade().repeat(_ -> {});

    assertLinks(WITH_TAG, missed, found);
  }
}

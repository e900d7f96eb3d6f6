package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Total;
import gotourl.link.ListRequest;
import gotourl.link.TagStore;
import gotourl.link.TextFilter;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.CounterTables.Sums;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.LostResponses;
import gotourl.store.cassandra.session.StatementLog;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the links of an earlier version get today's labels and counters. */
@Tag("cluster")
class DataUpgradeTest {

  private static final LinkContent TAGGED = TagCounts.tagged("http://a/", "x");
  private static final LinkContent TRASHED =
      TAGGED.withSettings(TAGGED.settings().withTrashed(true));
  private static final LinkContent ARCHIVED =
      TAGGED.withMetadata(TAGGED.metadata().withArchived(true));
  private static final LinkFilter WITH_TAG =
      LinkFilter.of(new LinkFilter.Tagged(Set.of(TagCounts.name("x")), false));

  private final ClusterAddress address = CassandraKeyspaces.empty(false);
  private final LostResponses faults = new LostResponses();
  private final CassandraStore store;

  DataUpgradeTest() throws ClusterException {
    CassandraKeyspaces.run(address, "DELETE x_indexed, z_current FROM sequences WHERE scope = 0");
    CassandraKeyspaces.run(address, "DELETE z_indexed_until FROM schema_version WHERE id = 0");
    store = TestStores.open(address, faults);
  }

  @AfterEach
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private Link add(String code, LinkContent content) {
    return ((Saved) join(store.add(key(code), content))).link();
  }

  private DataUpgrade.Outcome upgrade() {
    return store.upgrade().run(_ -> {});
  }

  @Test
  void totalsComeFromCountersAfterAnUpgradeWithConcurrentEdits() throws Exception {
    for (int i = 0; i < 16; i++) {
      add("old-" + i, i % 3 == 0 ? ARCHIVED : TAGGED);
    }
    try (CassandraStore upgrader = TestStores.open(address)) {
      var upgrade =
          CompletableFuture.supplyAsync(
              () -> upgrader.upgrade().run(_ -> {}), Thread::startVirtualThread);
      for (int i = 0; i < 12; i += 3) {
        add("new-" + i, LinkContent.to("http://b/"));
        join(store.replace(key("old-" + i), 1, TRASHED));
        join(store.move(key("old-" + (i + 1)), 1, key("moved-" + i), TAGGED, true));
        join(store.remove(key("old-" + (i + 2)), 1));
      }
      assertThat(upgrade.join()).isInstanceOf(DataUpgrade.Completed.class);
    }
    assertThat(join(store.replace(key("old-12"), 1, TRASHED))).isInstanceOf(Saved.class);
    join(store.remove(key("old-12"), LinkStore.ANY_VERSION));
    List<Link> links = Listings.newest(store);
    store.close();

    StatementLog log = new StatementLog();
    try (var next = CassandraStore.open(log.open(address), TestStores.options(address, 1))) {
      assertThat(log.during(() -> assertTotals(next, links)))
          .noneMatch(sent -> sent.table().equals("numbers"));
    }
  }

  private static void assertTotals(LinkStore store, List<Link> links) {
    for (LinkFilter.Condition list :
        List.of(
            new LinkFilter.NotInTrash(),
            new LinkFilter.InState(Set.of(LinkState.BINNED), new LinkStates(Instant.EPOCH, _ -> 0)),
            new LinkFilter.Archived(true),
            new LinkFilter.Archived(false),
            new LinkFilter.OfDomain(0),
            new LinkFilter.OfDomain(1))) {
      for (LinkFilter codes :
          List.of(LinkFilter.ALL, LinkFilter.PRIMARY_CODES, LinkFilter.OTHER_CODES)) {
        LinkFilter filter = LinkFilter.of(list).and(codes);
        for (LinkFilter each : List.of(filter, filter.and(WITH_TAG))) {
          assertThat(Listings.page(store, ListRequest.count(each)).total())
              .as("%s", each)
              .contains(new Total(links.stream().filter(each::passes).count(), true));
          assertThat(store.minCount(each)).isEqualTo(links.stream().filter(each::passes).count());
        }
        assertThat(store.tags().counted(filter).orElseThrow())
            .extracting(TagStore.Tag::links)
            .containsExactly(links.stream().filter(filter.and(WITH_TAG)::passes).count());
      }
    }
  }

  @Test
  void anInterruptedUpgradeCountsEachLinkOnce() throws Exception {
    List<Link> links = List.of(add("a", TAGGED), add("b", ARCHIVED), add("c", TRASHED));
    CassandraKeyspaces.run(address, "TRUNCATE creation_order");
    faults.afterApplying("a");

    assertThatThrownBy(this::upgrade).isInstanceOf(UnreachableException.class);
    assertThat(store.needsUpgrade()).isTrue();
    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(3));
    store.close();
    new IntentResolver(new CounterTables(faults.open(address)), partition())
        .sweep(CounterTables.Head.unused(0), Instant.now());

    try (CassandraStore next = TestStores.open(address)) {
      assertTotals(next, links);
      assertThat(Listings.all(next, ListRequest.Order.CREATED, LinkFilter.ALL, 2))
          .isEqualTo(links.reversed());
    }
  }

  private LinkPartition partition() throws ClusterException {
    return new LinkPartition(faults.open(address), Duration.ZERO, 0, () -> TagList.EMPTY);
  }

  @Test
  void theUpgradeWaitsForAnEarlierServerAndRestoresTheLabelsThatItRemoved() {
    long number = add("a", TAGGED).number();
    join(store.replace(key("a"), 1, ARCHIVED));
    CassandraKeyspaces.run(
        address,
        "DELETE labels FROM numbers USING TIMESTAMP 5 WHERE bucket = %d AND number = %d"
            .formatted(Buckets.SHARDED.of(number), number));
    CounterTables tables = new CounterTables(store.session());
    Sums held = tables.read(9).next(UUID.randomUUID(), Instant.now().plusSeconds(600), Map.of());
    assertThat(tables.save(tables.read(9), held, List.of())).isTrue();
    tables.announce(held.head());

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Postponed(1));
    Sums released = held.next(UUID.randomUUID(), CounterTables.RELEASED, Map.of());
    assertThat(tables.save(held, released, List.of())).isTrue();

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(1));
    assertThat(Listings.all(store, ListRequest.Order.NEWEST, WITH_TAG, 9)).hasSize(1);
  }

  @Test
  void aKeyspaceOfSchema7KeepsItsTotalsWhileTheUpgradeWaits() throws Exception {
    CassandraKeyspaces.run(address, "UPDATE sequences SET x_indexed = true WHERE scope = 0");
    List<Link> links = List.of(add("a", TAGGED), add("b", ARCHIVED));
    CounterTables tables = new CounterTables(store.session());
    UUID run = new UUID((7L << 32) | 0x8000, 1);
    Sums held = tables.read(9).next(run, Instant.now().plusSeconds(600), Map.of());
    assertThat(tables.save(tables.read(9), held, List.of())).isTrue();

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Postponed(1));
    assertThat(store.needsUpgrade()).isTrue();
    assertTotals(store, links);

    assertThat(tables.save(held, held.next(run, CounterTables.RELEASED, Map.of()), List.of()))
        .isTrue();
    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(2));
    assertThat(new CassandraSequences(store.session()).isCurrent()).isTrue();
    assertTotals(store, links);
  }

  @Test
  void theUpgradeCorrectsTheLabelsThatRelease060HasLeft() throws Exception {
    CassandraKeyspaces.run(address, "UPDATE sequences SET x_indexed = true WHERE scope = 0");
    Link archived = add("archived", ARCHIVED);
    Link live = add("live", LinkContent.to("http://a/?utm_medium=paid_social"));
    Link newest = add("newest", TAGGED);
    String update =
        "UPDATE numbers USING TIMESTAMP 3 SET labels = {%s} WHERE bucket = %d AND number = %d";
    // The release has taken the link out of the archive, and has failed to remove the label.
    CassandraKeyspaces.run(
        address,
        update.formatted(
            "'archived', 'is:archived'", Buckets.SHARDED.of(live.number()), live.number()));
    CassandraKeyspaces.run(
        address,
        update.formatted("'archived'", Buckets.SHARDED.of(archived.number()), archived.number()));
    LinkFilter unarchived = LinkFilter.of(new LinkFilter.Archived(false));
    assertThat(Listings.all(store, ListRequest.Order.NEWEST, unarchived, 9))
        .containsExactly(newest, live);

    upgrade();

    StatementLog log = new StatementLog();
    try (var next = CassandraStore.open(log.open(address), TestStores.options(address, 1), 1)) {
      assertThat(
              log.during(() ->
                  assertThat(Listings.all(next, ListRequest.Order.NEWEST, unarchived, 9))
                      .containsExactly(newest, live)))
          .filteredOn(sent -> sent.table().equals("links"))
          .hasSize(2);
      LinkFilter search =
          LinkFilter.of(((TextFilter.Valid) TextFilter.parse("paid_social")).text());
      assertThat(Listings.all(next, ListRequest.Order.NEWEST, search, 9)).containsExactly(live);
    }
  }

  @Test
  void aFailedWriteNeverHidesALink() {
    upgrade();
    add("a", TAGGED);
    add("b", TRASHED);
    faults.beforeApplying("a");
    faults.afterApplying("b");
    List.of(store.replace(key("a"), 1, TRASHED), store.replace(key("b"), 1, TAGGED))
        .forEach(write -> assertThat(join(write)).isInstanceOf(LinkStore.Unsaved.class));

    for (ListRequest.Order order : ListRequest.Order.values()) {
      assertThat(Listings.all(store, order, LinkFilter.of(new LinkFilter.NotInTrash()), 9))
          .hasSize(2);
    }
  }

  @Test
  void anAddThatWasDelayedUntilAfterTheUpgradeHasToStartAgain() throws Exception {
    CassandraSession session = store.session();
    CassandraSequences sequences = new CassandraSequences(session);
    long number = sequences.claim(LinkStore.NUMBERS, 0, 1).first();
    Link link = new Link(number, 1, key("late"), "http://a/", Instant.EPOCH, Instant.EPOCH);
    LinkHints hints = new LinkHints(session, InstantSource.system());
    session.run(new LinkDirectory(session, sequences, hints).entry(link));

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(0));

    assertThat(partition().add(LinkKeyState.UNUSED, link, 0, UUID.randomUUID())).isFalse();
  }
}

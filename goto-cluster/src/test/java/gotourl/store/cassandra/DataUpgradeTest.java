package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkSettings;
import gotourl.link.LinkState;
import gotourl.link.LinkState.LinkStates;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Total;
import gotourl.link.ListRequest;
import gotourl.link.TagStore;
import gotourl.link.TextFilter;
import gotourl.link.UnreachableException;
import gotourl.link.rule.Condition;
import gotourl.link.rule.Rule;
import gotourl.link.rule.Rules;
import gotourl.store.cassandra.list.Buckets;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.LostResponses;
import gotourl.store.cassandra.session.StatementLog;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.TagList;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Listings;
import gotourl.support.TagCounts;
import gotourl.visitor.LanguageRange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the keyspace of an earlier version is completed after its tables have changed. */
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
  private final CassandraSession session = TestSessions.open(address);
  private CassandraStore store;

  DataUpgradeTest() throws ClusterException {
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

  /** Deletes marks of completed upgrades, and opens the store as {@code goto cluster init} does. */
  private void unmark(String marks) throws ClusterException {
    store.close();
    CassandraKeyspaces.run(address, "DELETE " + marks + " FROM sequences WHERE scope = 0");
    store =
        CassandraStore.openUnchecked(faults.open(address), TestStores.options(address, 1), false);
  }

  private void returnToSchema6() throws ClusterException {
    store.close();
    EarlierVersions.uncountLinks(session);
    unmark("z_current, keeps_examples");
  }

  private DataUpgrade.Outcome upgrade() throws ClusterException {
    return store.upgrade().run(_ -> {});
  }

  @Test
  void aKeyspaceIsRefusedUntilItsLinksAreUpgradedAndThenHasTotalsFromCounters() throws Exception {
    add("a", TAGGED);
    add("b", ARCHIVED);
    add("c", TRASHED);
    join(store.move(key("a"), 1, key("moved"), TAGGED, true));
    List<Link> links = Listings.newest(store);
    returnToSchema6();
    assertThatThrownBy(() -> TestStores.open(address))
        .isInstanceOf(ClusterException.class)
        .hasMessageContainingAll("unfinished upgrade", "goto cluster init");

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(4));
    assertThat(upgrade()).isEqualTo(new DataUpgrade.NotNeeded());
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
  void aConditionThatTheLatestReleaseLacksIsRefusedWhileOneOfItsServersRuns() {
    Rule rule =
        new Rule(
            "http://b/",
            List.of(new Condition.InFirstLanguage(List.of(LanguageRange.parse("de")))));
    LinkContent content =
        TAGGED.withSettings(LinkSettings.NONE.withRules(new Rules(List.of(rule))));
    EarlierVersions.startServer(session, 9);
    add("a", TAGGED);

    assertThat(
            List.<Object>of(
                join(store.add(key("b"), content)), join(store.replace(key("a"), 1, content))))
        .allMatch(
            outcome -> ((LinkStore.Unsaved) outcome).cause() == LinkStore.Unsaved.Cause.UPGRADING);

    EarlierVersions.stopServer(session);
    assertThat(join(store.add(key("b"), content))).isInstanceOf(Saved.class);
  }

  @Test
  void anInterruptedUpgradeCountsEachLinkOnce() throws Exception {
    List<Link> links = List.of(add("a", TAGGED), add("b", ARCHIVED), add("c", TRASHED));
    CassandraKeyspaces.run(address, "TRUNCATE creation_order");
    returnToSchema6();
    faults.afterApplying("a");

    assertThatThrownBy(this::upgrade).isInstanceOf(UnreachableException.class);
    assertThatThrownBy(() -> TestStores.open(address)).isInstanceOf(ClusterException.class);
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
  void theUpgradeRestoresTheLabelsThatAnEarlierVersionHasRemoved() throws Exception {
    long number = add("a", TAGGED).number();
    join(store.replace(key("a"), 1, ARCHIVED));
    CassandraKeyspaces.run(
        address,
        "DELETE labels FROM numbers USING TIMESTAMP 5 WHERE bucket = %d AND number = %d"
            .formatted(Buckets.SHARDED.of(number), number));
    returnToSchema6();

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(1));
    assertThat(Listings.all(store, ListRequest.Order.NEWEST, WITH_TAG, 9)).hasSize(1);
  }

  @Test
  void theUpgradeOfLinksStartsOverIfAnEarlierServerAppears() throws Exception {
    List<Link> links = List.of(add("a", TAGGED), add("b", ARCHIVED));
    unmark("z_current, keeps_examples");

    assertThatThrownBy(() -> store.upgrade().run(_ -> EarlierVersions.startServer(session, 7)))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("stop it");
    EarlierVersions.stopServer(session);

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(2));
    assertTotals(store, links);
  }

  @Test
  void theUpgradeCorrectsTheLabelsThatRelease060HasLeft() throws Exception {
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
    unmark("z_current, keeps_examples");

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
  void aKeyspaceIsRefusedUntilTheLastStepIsComplete() throws Exception {
    unmark("keeps_examples");
    assertThatThrownBy(() -> TestStores.open(address)).hasMessageContaining("unfinished upgrade");

    assertThat(upgrade()).isEqualTo(new DataUpgrade.Completed(0));

    TestStores.open(address).close();
  }

  @Test
  void laterRunsKeepTheTimeSinceWhichPrivateClicksAreKeptApart() throws Exception {
    add("a", TAGGED);
    unmark("keeps_examples");
    upgrade();
    store.upgrade().repeat(_ -> {});
    assertThat(store.upgrade().completedAt()).isEqualTo(Instant.MIN);

    returnToSchema6();
    upgrade();
    Instant completed = store.upgrade().completedAt();
    unmark("keeps_examples");
    upgrade();
    store.upgrade().repeat(_ -> {});
    assertThat(store.upgrade().completedAt()).isEqualTo(completed).isAfter(Instant.EPOCH);
  }
}

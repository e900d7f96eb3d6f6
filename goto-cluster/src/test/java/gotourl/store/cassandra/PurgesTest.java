package gotourl.store.cassandra;

import static gotourl.support.Keys.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.click.Click;
import gotourl.click.ClickStore;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.list.SpellingIndex;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.ClusterExecutor;
import gotourl.store.cassandra.session.LostResponses;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.store.cassandra.table.CassandraTags;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.NumberBlocks;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import gotourl.support.MemoryClicks;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a purge (the permanent deletion of a link and its clicks) completes after any failure,
 * and never deletes the clicks of another link.
 */
@Tag("cluster")
class PurgesTest {

  private final ClusterAddress address = CassandraKeyspaces.empty(false);
  private final MemoryClicks clicks = new MemoryClicks();
  private final SimDisk disk = new SimDisk(1);
  private final LostResponses faults = new LostResponses();
  private CassandraStore store = open();

  PurgesTest() throws ClusterException {}

  private CassandraStore open() throws ClusterException {
    CassandraStore opened = TestStores.open(address, faults);
    opened.purgeClicksIn(clicks, disk);
    return opened;
  }

  private void crashAndResume() throws ClusterException {
    store.close();
    disk.crash();
    store = open();
    store.resumePurges();
  }

  @AfterEach
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private Link clicked(Link link) {
    clicks.add(new Click(link.number(), Instant.EPOCH, 0, false, "", "", "", "", "", "", "", 1));
    return link;
  }

  private Link add(String code) {
    return clicked(((Saved) join(store.add(key(code), "http://a/"))).link());
  }

  private Link move(Link link, String code) {
    return clicked(
        ((Saved) join(store.move(link.key(), link.version(), key(code), link.content(), true)))
            .link());
  }

  private long clicksOf(Link link) {
    return clicks.count(link.number()).total();
  }

  private void failToDeleteClicks() {
    store.purgeClicksIn(
        (ClickStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClickStore.class},
                (_, _, _) -> {
                  throw new UnreachableException("no answer", Duration.ZERO);
                }),
        disk);
  }

  private LinkPartition partition() throws ClusterException {
    CassandraTags tags = new CassandraTags(TestSessions.open(address), new ClusterExecutor());
    return new LinkPartition(TestSessions.open(address), Duration.ofDays(1), 1, tags::now);
  }

  /** Performs only the first step of a purge, which records it on disk. The link is not deleted. */
  private PendingPurge begin(Link link, Link... previousCodes) throws Exception {
    UUID head = Objects.requireNonNull(partition().readSerial(link.key()).head());
    PendingPurge purge = PendingPurge.of(head, link, List.of(previousCodes), false);
    purge.write(disk);
    return purge;
  }

  private boolean remove(Link link, PendingPurge purge) throws ClusterException {
    return partition().remove(new LinkKeyState(link, null, purge.head(), 0), link, purge.claim());
  }

  @Test
  void aPurgeDeletesTheClicksOfALinkAndOfItsPreviousCodes() throws IOException {
    Link previous = add("a");
    Link link = move(previous, "b");
    Link other = add("c");
    assertThat(join(store.purge(other.key(), 7))).isInstanceOf(Stale.class);
    assertThat(join(store.purge(link.key(), link.version()))).isEqualTo(new Deleted(link));
    assertThat(List.of(clicksOf(previous), clicksOf(link), clicksOf(other)))
        .containsExactly(0L, 0L, 1L);
    assertThat(join(store.find(previous.key()))).isEmpty();
    assertThat(disk.list()).isEmpty();
  }

  @Test
  void theClicksAndVersionsOfADeletedPreviousCodeAreErasedOnlyWithTheLink() {
    Link previous = add("a");
    Link link = move(previous, "b");

    join(store.purge(previous.key()));
    assertThat(clicksOf(previous)).isOne();

    join(store.purge(link.key()));
    assertThat(clicksOf(previous)).isZero();
    assertThat(join(store.findHeir(previous.number()))).isEmpty();
    assertThat(((LinkStore.Page) store.deletedHistory(previous.number()).join()).links()).isEmpty();
  }

  @Test
  void aFailedDeletionOfClicksIsRetriedAfterACrashAndSparesANewLinkWithTheCode() throws Exception {
    Link link = add("ä");
    failToDeleteClicks();
    assertThat(join(store.purge(link.key(), LinkStore.ANY_VERSION))).isEqualTo(new Deleted(link));
    store.resumePurges();
    assertThat(clicksOf(link)).isOne();
    Link next = add("ä");

    crashAndResume();
    assertThat(clicksOf(link)).isZero();
    assertThat(clicksOf(next)).isOne();
    assertThat(join(store.find(next.key()))).contains(next);
    assertThat(disk.list()).isEmpty();
  }

  @Test
  void aCrashAfterTheRemovalLeavesNoPreviousCode() throws Exception {
    Link previous = add("a");
    Link link = move(previous, "b");
    assertThat(remove(link, begin(link, join(store.find(previous.key())).orElseThrow()))).isTrue();

    crashAndResume();
    assertThat(join(store.find(previous.key()))).isEmpty();
    assertThat(clicksOf(previous) + clicksOf(link)).isZero();
    awaitNoIndexRows();
  }

  @Test
  void aDeletionWithoutAResponseIsCompletedAfterACrashAndKeepsTheClicks() throws Exception {
    Link previous = add("a");
    Link link = move(previous, "b");
    faults.afterApplying("b");
    assertThat(((Unsaved) join(store.remove(link.key(), link.version()))).mayBeSaved()).isTrue();

    crashAndResume();
    assertThat(join(store.find(previous.key()))).isEmpty();
    assertThat(List.of(clicksOf(previous), clicksOf(link))).containsOnly(1L);
    assertThat(disk.list()).isEmpty();
    awaitNoIndexRows();
  }

  @Test
  void settlingADeletionCompletesIt() throws Exception {
    Link first = add("a");
    Link link = move(move(first, "b"), "c");
    faults.afterApplying("a");
    CompletionStage<LinkStore.Removed> ofAlias = store.remove(first.key(), LinkStore.ANY_VERSION);
    assertThat(join(((Unsaved) join(ofAlias)).write().orElseThrow().settle())).isTrue();
    assertThat(join(store.find(link.key())).orElseThrow().metadata().previousCodes())
        .containsExactly("b");

    faults.afterApplying("c");
    Unsaved ofLink = (Unsaved) join(store.remove(link.key(), LinkStore.ANY_VERSION));
    assertThat(join(ofLink.write().orElseThrow().settle())).isTrue();
    assertThat(join(store.find(key("b")))).isEmpty();
    awaitNoIndexRows();
  }

  @Test
  void deletingALinkDeletesItsIndexRowsAndThoseOfFailedAdds() throws Exception {
    Link link = move(add("Old"), "New");
    CassandraStore other = TestStores.open(address);
    assertThat(join(other.add(link.key(), "http://b/"))).isInstanceOf(LinkStore.Taken.class);
    other.close();
    join(store.replace(link.key(), link.version(), link.content().withTarget("http://c/")));
    Link removed = add("Other");
    assertThat(indexRows()).contains("similar_codes", "reusable_links", "numbers");

    join(store.purge(link.key()));
    join(store.remove(removed.key(), 1));

    awaitNoIndexRows();
  }

  @Test
  void aLateDeletionSparesTheSpellingOfANewLinkWithTheSameCode() throws Exception {
    Link first = add("Docs");
    join(store.remove(first.key(), 1));
    Link second = add("Docs");
    CassandraKeyspaces.run(
        address,
        "DELETE FROM similar_codes USING TIMESTAMP %d WHERE domain = 0 AND folded = 'docs' AND code = 'Docs'"
            .formatted(Instant.now().plusSeconds(60).toEpochMilli() * 1_000));

    assertThat(join(store.findSimilar(key("docs")))).contains(second);
    join(store.purge(second.key()));
    awaitNoIndexRows();
  }

  @Test
  void ignoringSeparatorsFindsACodeThatWasJustPurgedAndCreatedAgain() throws Exception {
    join(store.purge(add("a-b").key()));
    awaitNoIndexRows();
    Link second = add("a-b");

    join(
        store
            .domains()
            .update(0, old -> old.withOptions(old.options().withIgnoresSeparators(true))));

    assertThat(join(store.findSimilar(key("ab")))).contains(second);
    join(store.purge(second.key()));
    awaitNoIndexRows();
  }

  @Test
  void theUpgradeDeletesTheSpellingsOfLinksThatOlderServersDeleted() throws Exception {
    add("Kept");
    for (String code : List.of("'kept', 'Kept'", "'gone', 'Gone'")) {
      CassandraKeyspaces.run(
          address,
          "INSERT INTO similar_codes (domain, folded, code) VALUES (0, %s) USING TIMESTAMP 1"
              .formatted(code));
    }
    CassandraSession session = TestSessions.open(address);
    CassandraSequences sequences = new CassandraSequences(session);

    new SpellingIndex(
            session,
            partition(),
            sequences,
            new NumberBlocks(sequences, () -> 1, System::nanoTime),
            _ -> false)
        .deleteOrphans();

    assertThat(session.run(SimpleStatement.newInstance("SELECT code FROM similar_codes")))
        .extracting(row -> row.getString("code"))
        .containsExactly("Kept");
  }

  /**
   * Waits until the index tables are empty. After an edit or an ordinary deletion, the store
   * deletes index rows in the background.
   */
  private void awaitNoIndexRows() {
    Eventually.untilAsserted(() -> assertThat(indexRows()).isEmpty());
  }

  /** Returns the index tables that have rows. */
  private List<String> indexRows() throws ClusterException {
    CassandraSession session = TestSessions.open(address);
    return Stream.of("similar_codes", "reusable_links", "numbers")
        .filter(table ->
            session.run(SimpleStatement.newInstance("SELECT * FROM " + table)).one() != null)
        .toList();
  }

  @Test
  void aCrashBeforeTheRemovalChangesNothing() throws Exception {
    Link kept = add("a");
    PendingPurge late = begin(kept);
    Link removed = add("b");
    var _ = begin(removed);
    assertThat(join(store.remove(removed.key(), 1))).isInstanceOf(Deleted.class);

    crashAndResume();
    assertThat(remove(kept, late)).as("a write that arrives late").isFalse();
    assertThat(join(store.find(kept.key()))).contains(kept);
    assertThat(List.of(clicksOf(kept), clicksOf(removed))).containsOnly(1L);
    assertThat(disk.list()).isEmpty();
  }

  @Test
  void aPurgeCompletesWhenTheClusterHasForgottenTheRemoval() throws Exception {
    Link link = add("a");
    assertThat(remove(link, begin(link))).isTrue();
    CassandraKeyspaces.run(
        address, "DELETE FROM links WHERE domain = " + link.key().domain() + " AND code = 'a'");

    crashAndResume();
    assertThat(clicksOf(link)).isZero();
  }

  @Test
  void aPurgeThatCannotBeRecordedIsRefused() throws Exception {
    Link link = add("a");
    disk.capacity(0);
    assertThat(join(store.purge(link.key(), 1)))
        .isInstanceOfSatisfying(
            Unsaved.class, unsaved -> assertThat(unsaved.cause()).isEqualTo(Unsaved.Cause.DISK));
    store.resumePurges();
    assertThat(join(store.find(link.key()))).contains(link);
    assertThat(clicksOf(link)).isOne();
    assertThat(disk.list()).isEmpty();
  }

  @Test
  void aDamagedFileIsKeptAndDoesNotBlockOtherPurges() throws Exception {
    String damaged = UUID.randomUUID().toString();
    disk.plant(damaged, "?".getBytes(UTF_8));
    Link link = add("a");
    assertThat(remove(link, begin(link))).isTrue();
    store.resumePurges();
    assertThat(clicksOf(link)).isZero();
    assertThat(disk.list()).containsExactly(damaged);
  }
}

package gotourl.store.cassandra.list;

import static gotourl.support.Keys.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkFilter.Overdue;
import gotourl.link.LinkSettings;
import gotourl.link.LinkStore.Saved;
import gotourl.link.ListRequest.Order;
import gotourl.link.service.TrashCleanup;
import gotourl.store.cassandra.CassandraStore;
import gotourl.store.cassandra.TestStores;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.StatementLog;
import gotourl.store.cassandra.session.StatementLog.Sent;
import gotourl.store.cassandra.session.TestSessions;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Eventually;
import gotourl.support.Listings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the hints, which are the index rows that let the cleanup find overdue links and let
 * robots.txt list crawlable links. The tests cover both reading and maintaining the hints.
 */
@Tag("cluster")
@SuppressWarnings("NullAway.Init") // The fields are set by open().
class HintedListsTest {

  private static final Instant NOON = Instant.parse("2020-06-15T12:00:00Z");
  private static final LinkSettings TRASHED = LinkSettings.NONE.withTrashed(true);
  private static final LinkSettings CRAWLABLE = LinkSettings.NONE.withCrawlable(true);
  private static final LinkFilter DUE_AT_NOON = LinkFilter.of(new Overdue(NOON, NOON));

  private final StatementLog log = new StatementLog();
  private ClusterAddress address;
  private CassandraSession session;
  private CassandraStore store;

  @BeforeEach
  void open() throws Exception {
    address = CassandraKeyspaces.empty(false);
    session = TestSessions.open(address);
    store = CassandraStore.open(log.open(address), TestStores.options(address, 1));
    assertThat(store.replica().tryReserveNumbers(10L * Buckets.RANGE)).isTrue();
  }

  @AfterEach
  void close() {
    store.close();
    CassandraKeyspaces.release();
  }

  private static Link link(long number, LinkSettings settings, Instant changed) {
    LinkContent content = LinkContent.to("http://a/").withSettings(settings);
    return new Link(number, 1, key("k" + number), content, Instant.EPOCH, changed);
  }

  private static LinkSettings expiring(Instant time) {
    return LinkSettings.NONE.withValidUntil(Optional.of(time));
  }

  private static Instant daysBeforeNoon(long days) {
    return NOON.minus(days, ChronoUnit.DAYS);
  }

  private static Link saved(CompletionStage<?> stage) {
    return ((Saved) stage.toCompletableFuture().join()).link();
  }

  private List<Link> copy(List<Link> links) {
    links.stream().map(link -> store.replica().copy(link, 0)).toList().forEach(each -> saved(each));
    return links;
  }

  private Link edit(Link link, LinkSettings settings) {
    return saved(store.replace(link.key(), link.version(), link.content().withSettings(settings)));
  }

  private List<Link> overdue(Order order) {
    return Listings.all(store, order, DUE_AT_NOON, 30);
  }

  private LinkDirectory directory(InstantSource clock) throws Exception {
    return new LinkDirectory(
        session, new CassandraSequences(session), new LinkHints(session, clock));
  }

  private List<String> hintedLists() {
    return session
        .run(SimpleStatement.newInstance("SELECT list FROM link_hints"))
        .map(row -> String.valueOf(row.getString("list")))
        .all();
  }

  @Test
  void overdueLinksAreListedWithoutScanning() {
    List<Link> due = new ArrayList<>();
    LongStream.range(0, 70).forEach(i -> due.add(link(i, TRASHED, daysBeforeNoon(1 + i % 3))));
    due.add(link(Buckets.RANGE - 1, expiring(daysBeforeNoon(400)), daysBeforeNoon(9)));
    due.add(link(Buckets.RANGE, TRASHED, NOON.minusMillis(1)));
    due.add(link(9L * Buckets.RANGE, expiring(NOON.minusMillis(1)), daysBeforeNoon(9)));
    copy(due);
    copy(
        List.of(
            link(100, TRASHED, NOON),
            link(101, expiring(NOON), daysBeforeNoon(9)),
            link(102, expiring(daysBeforeNoon(9)), NOON),
            link(103, LinkSettings.NONE, daysBeforeNoon(9))));

    List<Sent> sent = log.during(() -> assertThat(overdue(Order.OLDEST)).isEqualTo(due));
    assertThat(sent)
        .filteredOn(each -> each.table().equals("numbers"))
        .allMatch(each -> each.cql().endsWith("bucket = :bucket AND number = :number"));
    assertThat(sent.stream().filter(each -> each.table().equals("link_hints")).map(Sent::partition))
        .as("each partition is read once for all pages")
        .doesNotHaveDuplicates();
    assertThat(overdue(Order.NEWEST)).isEqualTo(due.reversed());
  }

  @Test
  void theCleanupFollowsEdits() throws Exception {
    List<Link> links =
        copy(
            List.of(
                link(1, LinkSettings.NONE, NOON),
                link(2, LinkSettings.NONE, NOON),
                link(3, TRASHED, NOON)));
    edit(links.get(0), TRASHED);
    edit(links.get(1), expiring(NOON));
    Link restored = edit(links.get(2), LinkSettings.NONE);
    Duration day = Duration.ofDays(1);
    InstantSource later = InstantSource.offset(InstantSource.system(), day.multipliedBy(2));
    TrashCleanup cleanup =
        new TrashCleanup(store, store, new TrashCleanup.Options(day, day), later, _ -> {});
    assertThat(cleanup.round()).isEqualTo(new TrashCleanup.Round(1, 1, true));
    assertThat(cleanup.round()).isEqualTo(new TrashCleanup.Round(1, 0, true));
    assertThat(Listings.newest(store)).containsExactly(restored);
  }

  @Test
  void crawlableLinksAreListedWithoutScanning() {
    List<Link> links =
        copy(
            List.of(
                link(0, CRAWLABLE, NOON),
                link(1, CRAWLABLE, NOON),
                link(5L * Buckets.RANGE, LinkSettings.NONE, NOON)));
    edit(links.get(1), LinkSettings.NONE);
    Link newest = edit(links.get(2), CRAWLABLE);
    assertThat(
            log.during(() -> assertThat(store.crawlable(0)).containsExactly(newest, links.get(0))))
        .noneMatch(each -> each.cql().contains("CONTAINS"));
  }

  @Test
  void staleHintsAreDeletedUnlessTheirLinkMayStillBeWritten() throws Exception {
    Link kept = copy(List.of(link(1, LinkSettings.NONE, NOON))).getFirst();
    LinkDirectory longAgo =
        directory(InstantSource.offset(InstantSource.system(), LinkHints.GRACE.multipliedBy(-2)));
    longAgo.prepare(kept, link(1, TRASHED, daysBeforeNoon(1)));
    CassandraSession.await(longAgo.insertAsync(link(2, TRASHED, daysBeforeNoon(2))));
    Link inProgress = link(3, expiring(daysBeforeNoon(3)), daysBeforeNoon(3));
    CassandraSession.await(directory(InstantSource.system()).insertAsync(inProgress));

    for (int level = 0; level < 3; level++) {
      assertThat(hintedLists()).contains(LinkHints.TRASHED);
      assertThat(overdue(Order.OLDEST)).isEmpty();
    }
    assertThat(hintedLists()).hasSize(3).allMatch(list -> list.startsWith(LinkHints.EXPIRED));
  }

  @Test
  void reindexingAddsWhatIsMissingAndUndoesNothing() throws Exception {
    List<Link> links =
        copy(
            List.of(
                link(1, TRASHED, daysBeforeNoon(1)),
                link(2, TRASHED, daysBeforeNoon(1)),
                link(3, TRASHED, daysBeforeNoon(1))));
    CassandraKeyspaces.run(address, "TRUNCATE link_hints");
    CassandraKeyspaces.run(address, "TRUNCATE numbers");
    for (Link link : links) {
      session.run(
          SimpleStatement.newInstance(
              "INSERT INTO numbers (bucket, number, domain, code) VALUES (?, ?, 0, ?)"
                  + " USING TIMESTAMP 2",
              Buckets.SHARDED.of(link.number()),
              link.number(),
              link.key().code()));
    }
    assertThat(overdue(Order.OLDEST)).isEmpty();
    Link restored = edit(links.get(1), LinkSettings.NONE);
    store.remove(links.get(2).key(), 1).toCompletableFuture().join();

    LinkDirectory directory = directory(InstantSource.system());
    for (int run = 0; run < 2; run++) {
      links.forEach(link -> directory.reindex(link).forEach(CassandraSession::await));
    }
    assertThat(overdue(Order.OLDEST)).containsExactly(links.getFirst());
    // The third link was deleted above, but the store removes its index entry in the background.
    // The test therefore waits until only the entries of the first two links are left.
    List<Set<String>> expected = List.of(Labels.of(links.getFirst()), Labels.of(restored));
    Eventually.untilAsserted(() -> assertThat(labels(directory)).isEqualTo(expected));
  }

  private static List<Set<String>> labels(LinkDirectory directory) {
    return directory.findAll(List.of(1L, 2L, 3L)).stream()
        .map(LinkDirectory.Entry::labels)
        .toList();
  }
}

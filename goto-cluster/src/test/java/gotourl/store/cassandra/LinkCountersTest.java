package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.UnreachableException;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.store.cassandra.CounterTables.Head;
import gotourl.store.cassandra.list.Labels;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.table.LinkKeyState;
import gotourl.store.cassandra.table.LinkPartition;
import gotourl.store.cassandra.table.TagList;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the link counts that several servers maintain together. To simulate a killed server, a test
 * stops calling {@code refresh} on it.
 */
@Tag("cluster")
class LinkCountersTest {

  private static final String TAG = Labels.tag(1);

  private final TestKeyspace keyspace = new TestKeyspace();
  private final LinkPartition links =
      new LinkPartition(keyspace.session, Duration.ofDays(1), 10, () -> TagList.EMPTY);
  private final CounterTables tables = new CounterTables(keyspace.session);
  private final Set<String> obsolete = new HashSet<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private int added;

  LinkCountersTest() throws ClusterException {}

  @AfterEach
  void close() {
    keyspace.close();
  }

  private LinkCounters counters() {
    return new LinkCounters(keyspace.session, links, () -> true, obsolete::contains, () -> now);
  }

  private LinkCounters server() {
    LinkCounters counters = counters();
    counters.refresh();
    return counters;
  }

  /**
   * Adds a link and counts it on the given server. {@code around} receives the database write as a
   * callback, so that a test can run the write, skip it, or throw an exception.
   */
  private boolean add(LinkCounters server, Predicate<BooleanSupplier> around) {
    LinkKey key = LinkKey.ofStored(new DomainKey(0, false), "k" + ++added);
    Link link = new Link(added, 1, key, LinkContent.to("http://a/"), now, now);
    UUID claim = UUID.randomUUID();
    return server.count(
        key,
        claim,
        null,
        Set.of(),
        Set.of(Labels.ALL, TAG),
        () -> around.test(() -> links.add(LinkKeyState.UNUSED, link, 0, claim)));
  }

  private void add(LinkCounters server) {
    assertThat(add(server, BooleanSupplier::getAsBoolean)).isTrue();
  }

  private void addWithTimeout(LinkCounters server, boolean isApplied) {
    assertThatThrownBy(() ->
            add(
                server,
                write -> {
                  boolean _ = isApplied && write.getAsBoolean();
                  throw new UnreachableException("timed out", Duration.ZERO);
                }))
        .isInstanceOf(UnreachableException.class);
  }

  /**
   * Advances the clock by two lease durations while refreshing only the given servers, so that the
   * leases of all other servers expire.
   */
  private void outlastLease(LinkCounters... servers) {
    for (int i = 0; i < 8; i++) {
      now = now.plus(LinkCounters.LEASE.dividedBy(4));
      List.of(servers).forEach(LinkCounters::refresh);
    }
  }

  @Test
  void runningServersCountWhatAKilledServerLeftUnsaved() {
    LinkCounters killed = server();
    LinkCounters one = server();
    LinkCounters other = server();
    add(killed);
    addWithTimeout(killed, true);
    addWithTimeout(killed, false);
    add(one);

    outlastLease(one, other);

    assertThat(List.of(one.count(TAG), other.count(TAG))).containsOnly(3L);
    assertThat(one.servers()).isEqualTo(2);
    assertThat(tables.intentsExcept(0, CounterTables.NO_RUN)).isEmpty();
  }

  @Test
  void aBacklogIsCountedInSeveralSteps() {
    LinkCounters killed = server();
    LinkCounters running = server();
    for (int i = 0; i < 130; i++) {
      add(killed);
    }

    outlastLease(running);

    assertThat(running.count(Labels.ALL)).isEqualTo(130);
  }

  @Test
  void aServerCountsWhatWasLeftInTheSlotThatItTakes() {
    add(server());
    now = now.plus(LinkCounters.LEASE);
    LinkCounters next = server();

    outlastLease(next);

    assertThat(tables.listed()).extracting(Head::slot).containsExactly(0);
    assertThat(next.count(TAG)).isEqualTo(1);
  }

  @Test
  void anUnknownOutcomeAtShutdownIsCountedByAnotherServer() {
    LinkCounters stopped = server();
    LinkCounters running = server();
    addWithTimeout(stopped, true);
    add(stopped);
    stopped.close();

    outlastLease(running);

    assertThat(running.count(TAG)).isEqualTo(2);
  }

  @Test
  void aStalledServerLosesItsSlotButEachOfItsWritesCountsOnce() {
    LinkCounters stalled = server();
    LinkCounters running = server();
    add(stalled);
    outlastLease(running);
    // The stalled server does not know yet that its lease has expired, so it writes to a counter
    // slot that has been released.
    add(stalled);

    outlastLease(stalled, running);
    add(stalled);
    outlastLease(stalled, running);

    assertThat(List.of(stalled.count(TAG), running.count(TAG))).containsOnly(3L);
  }

  @Test
  void theSumsOfAnotherServerAreReadAgainOnlyIfTheyMayHaveChanged() {
    LinkCounters writer = server();
    LinkCounters reader = server();
    add(writer);
    outlastLease(writer, reader);
    // Only a server that reads the sums again can see this count.
    keyspace.session.run(
        SimpleStatement.newInstance("UPDATE tallies SET sums['probe'] = 1 WHERE slot = 0"));

    outlastLease(writer, reader);
    assertThat(reader.count("probe")).isZero();

    add(writer);
    outlastLease(writer, reader);
    assertThat(reader.count("probe")).isOne();
  }

  @Test
  void aRejectedWriteLeavesNoIntent() {
    assertThat(add(server(), _ -> false)).isFalse();

    assertThat(tables.intentsExcept(0, CounterTables.NO_RUN)).isEmpty();
  }

  @Test
  void serversKeepTheirSlotsThroughAnOutageThatOutlastsTheLeases() {
    LinkCounters one = server();
    LinkCounters other = server();
    List<UUID> holders = tables.listed().stream().map(Head::holder).toList();

    now = now.plus(LinkCounters.LEASE.multipliedBy(3));
    outlastLease(one, other);

    assertThat(tables.listed()).extracting(Head::holder).isEqualTo(holders);
  }

  @Test
  void theCountOfADeletedTagLeavesTheSlot() {
    LinkCounters server = server();
    add(server);
    now = now.plusSeconds(1);
    server.refresh();
    assertThat(tables.read(0).counts()).containsOnlyKeys(Labels.ALL, TAG);

    obsolete.add(TAG);
    server.close();

    assertThat(tables.read(0).counts()).containsOnlyKeys(Labels.ALL);
  }

  @Test
  void aServerWithoutASlotCannotWrite() {
    assertThatThrownBy(() -> add(counters())).hasMessageContaining("has not joined");
  }
}

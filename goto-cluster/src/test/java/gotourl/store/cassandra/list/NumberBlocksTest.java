package gotourl.store.cassandra.list;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkStore;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.ClusterAddress;
import gotourl.store.cassandra.session.StatementLog;
import gotourl.store.cassandra.session.StatementLog.Sent;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.store.cassandra.table.NumberBlocks;
import gotourl.support.CassandraKeyspaces;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how servers claim blocks of link numbers, using a simulated clock. The servers share one
 * {@code CassandraSequences}, so each server sees the claims of the others immediately.
 */
@Tag("cluster")
class NumberBlocksTest {

  private static final StatementLog LOG = new StatementLog();
  private static final int TICKS_PER_SECOND = 10;

  private static CassandraSession session;
  private static CassandraSequences sequences;

  private final BitSet assigned = new BitSet();
  private long nanos;

  @BeforeAll
  static void connect() throws Exception {
    ClusterAddress address = CassandraKeyspaces.empty(false);
    session = LOG.open(address);
    sequences = new CassandraSequences(session);
  }

  @AfterAll
  static void release() {
    CassandraKeyspaces.release();
  }

  private NumberBlocks server(int servers) {
    return new NumberBlocks(sequences, () -> servers, () -> nanos);
  }

  private void run(List<NumberBlocks> servers, int linksPerSecond, int seconds) {
    for (int tick = 0; tick < seconds * TICKS_PER_SECOND; tick++) {
      for (int link = 0; link < linksPerSecond / TICKS_PER_SECOND; link++) {
        nanos += Duration.ofSeconds(1).toNanos() / linksPerSecond;
        for (NumberBlocks server : servers) {
          int number = Math.toIntExact(server.next());
          if (assigned.get(number)) {
            throw new AssertionError(number + " was assigned twice");
          }
          assigned.set(number);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"3, 20000", "10, 10", "25, 100"})
  void claimsStayAtTenPerSecondAndNumbersStayDense(int count, int linksPerSecond) {
    List<NumberBlocks> servers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      servers.add(server(count));
    }
    run(servers, linksPerSecond, 3);
    long first = sequences.next(LinkStore.NUMBERS);
    int seconds = 5;
    List<Sent> sent = LOG.during(() -> run(servers, linksPerSecond, seconds));
    assertThat(sent).filteredOn(Sent::isWrite).hasSizeBetween(count, 11 * seconds);
    assertThat(sequences.next(LinkStore.NUMBERS) - first)
        .isLessThan(2L * count * linksPerSecond * seconds);
  }

  @Test
  void anOvertakenBlockIsUsedOnlyForItsLifetime() {
    NumberBlocks one = server(30);
    long first = one.next();
    long overtaking = server(30).next();
    nanos += Duration.ofSeconds(3).toNanos();
    assertThat(one.next()).isEqualTo(first + 1);
    nanos++;
    assertThat(one.next()).isGreaterThan(overtaking);
  }

  @Test
  void slowClaimsLeadToFewerClaims() {
    long slow = Duration.ofSeconds(5).toNanos();
    long start = sequences.next(LinkStore.NUMBERS);
    // To simulate slow claims, the clock jumps by five seconds whenever a new block was claimed.
    List<Long> ends = new ArrayList<>(List.of(start));
    NumberBlocks blocks =
        new NumberBlocks(
            sequences,
            () -> 1,
            () -> {
              if (sequences.next(LinkStore.NUMBERS) != ends.getLast()) {
                ends.add(sequences.next(LinkStore.NUMBERS));
                nanos += slow;
              }
              return nanos;
            });
    List<Sent> sent = LOG.during(() -> run(List.of(blocks), 10, 20));
    assertThat(sent).filteredOn(Sent::isWrite).hasSizeLessThan(5);
  }

  @Test
  void serversThatRarelyAddLinksUseAllShardsAndLeaveSmallGaps() {
    List<NumberBlocks> servers = List.of(server(2), server(2));
    List<Long> numbers = new ArrayList<>();
    for (int i = 0; i < 8 + Buckets.SHARDS; i++) {
      nanos += Duration.ofMinutes(1).toNanos();
      numbers.add(servers.get(i % 2).next());
    }
    List<Long> settled = numbers.subList(8, numbers.size());
    assertThat(settled.stream().map(Buckets.SHARDED::of)).doesNotHaveDuplicates();
    assertThat(settled.getLast() - settled.getFirst()).isLessThan(3L * Buckets.SHARDS);
  }

  @Test
  void theEndOfNumbersIncludesBlocksThatWereNotPolledYet() throws Exception {
    long end = new CassandraSequences(session).claim(LinkStore.NUMBERS, 0, 100_000).end();
    assertThat(server(1).readEnd()).isEqualTo(end);
  }

  @Test
  void firstDoesNotWaitForAClaim() throws Exception {
    CompletableFuture<Void> claiming = new CompletableFuture<>();
    CompletableFuture<Long> resume = new CompletableFuture<>();
    NumberBlocks blocks =
        new NumberBlocks(
            sequences,
            () -> 1,
            () -> {
              claiming.complete(null);
              return resume.join();
            });
    CompletableFuture<Long> next =
        CompletableFuture.supplyAsync(blocks::next, Thread::startVirtualThread);
    claiming.join();
    try {
      long first =
          CompletableFuture.supplyAsync(blocks::first, Thread::startVirtualThread)
              .get(1, TimeUnit.MINUTES);
      assertThat(first).isEqualTo(sequences.next(LinkStore.NUMBERS));
    } finally {
      resume.complete(0L);
    }
    assertThat(next.join()).isLessThan(blocks.first());
  }
}

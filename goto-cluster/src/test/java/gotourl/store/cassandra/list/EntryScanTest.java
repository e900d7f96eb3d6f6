package gotourl.store.cassandra.list;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.link.ListRequest.Order;
import gotourl.store.cassandra.list.LinkDirectory.Entry;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.store.cassandra.session.StatementLog;
import gotourl.store.cassandra.table.CassandraSequences;
import gotourl.support.CassandraKeyspaces;
import gotourl.support.Seed;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link EntryScan}, which reads the {@link LinkDirectory}, an index of links by number and
 * by label (such as a tag or an owner). A scan must return all entries with a given label in order,
 * regardless of how many there are and which buckets (partitions) they are in.
 */
@Tag("cluster")
@Tag("long")
class EntryScanTest {

  /**
   * The upper limit of the link numbers. The test entries form five groups of numbers below this
   * limit. They cover both layouts of {@link Buckets}: the old one, which keeps consecutive numbers
   * in one partition, and the sharded one, which spreads them over several.
   */
  private static final long END = Buckets.RANGE + 700;

  private static final Buckets BUCKETS = new Buckets(200_700);

  /**
   * The first link number of a group of test entries whose numbers are {@code Buckets.SHARDS}
   * apart, so that all of them fall into the same partition.
   */
  private static final long ONE_SHARD = 400_000;

  private static final StatementLog LOG = new StatementLog();
  private static final NavigableMap<Long, Set<String>> ENTRIES = new TreeMap<>();
  private static LinkDirectory directory;

  @BeforeAll
  static void fill() throws Exception {
    CassandraSession session = LOG.open(CassandraKeyspaces.empty(false));
    session.run(
        SimpleStatement.newInstance(
            "UPDATE sequences SET sharded_from = ? WHERE scope = 0", BUCKETS.shardedFrom()));
    directory =
        new LinkDirectory(
            session,
            new CassandraSequences(session),
            new LinkHints(session, InstantSource.system()));
    Random random = new Random(Seed.next("EntryScanTest"));
    for (long from : new long[] {0, 65_000, 200_000, ONE_SHARD, END - 1_500}) {
      int step = from == ONE_SHARD ? Buckets.SHARDS : 1;
      for (long number = from; number < from + 1_500L * step; number += step) {
        Set<String> labels = new HashSet<>(Set.of("all"));
        if (random.nextBoolean()) {
          labels.add("half");
        }
        if (from <= 65_000) {
          labels.add("old");
        }
        if (from == ONE_SHARD || (from == 200_000 && number % 50 == 0)) {
          labels.add("clustered");
        }
        if (random.nextInt(200) == 0) {
          labels.add("rare");
        }
        ENTRIES.put(number, labels);
      }
    }
    List<CompletionStage<AsyncResultSet>> started = new ArrayList<>();
    ENTRIES.forEach((number, labels) -> {
      started.add(
          session.start(
              SimpleStatement.newInstance(
                  "INSERT INTO numbers (bucket, number, domain, code, labels)"
                      + " VALUES (?, ?, 0, ?, ?)",
                  BUCKETS.of(number),
                  number,
                  "k" + number,
                  labels)));
      if (started.size() == 200) {
        started.forEach(CassandraSession::await);
        started.clear();
      }
    });
    started.forEach(CassandraSession::await);
  }

  @AfterAll
  static void disconnect() {
    CassandraKeyspaces.release();
  }

  private static List<Long> scan(
      Order order,
      @Nullable Set<String> labels,
      LabelFrequencies frequencies,
      long first,
      long end) {
    EntryScan scan = new EntryScan(directory, frequencies, order, labels, 100, first, end);
    List<Long> found = new ArrayList<>();
    while (!scan.isAtEnd()) {
      scan.next().stream().map(Entry::number).forEach(found::add);
    }
    return found;
  }

  @Test
  void allEntriesWithALabelAreFoundInOrder() {
    LabelFrequencies frequencies = new LabelFrequencies();
    for (Set<String> labels :
        List.of(
            Set.of("all"),
            Set.of("half"),
            Set.of("rare"),
            Set.of("none"),
            Set.of("old", "rare"),
            Set.of("clustered", "rare"))) {
      for (long[] range : new long[][] {{0, END}, {500, END - 300}}) {
        List<Long> expected =
            ENTRIES.subMap(range[0], range[1]).entrySet().stream()
                .filter(entry -> entry.getValue().stream().anyMatch(labels::contains))
                .map(Map.Entry::getKey)
                .toList();
        assertThat(scan(Order.OLDEST, labels, frequencies, range[0], range[1]))
            .as("%s, oldest first", labels)
            .isEqualTo(expected);
        assertThat(scan(Order.NEWEST, labels, frequencies, range[0], range[1]))
            .as("%s, newest first", labels)
            .isEqualTo(expected.stream().sorted(Comparator.reverseOrder()).toList());
      }
    }
    assertThat(frequencies.hasFrequent(Set.of("old"))).isTrue();
    assertThat(frequencies.areRare(Set.of("rare", "none"))).isTrue();
  }

  /**
   * Listing one user's links can mean scanning for many labels at once, but a scan limits how many
   * queries it runs concurrently. The ten labels in this test exceed that limit, so the scan has to
   * split its queries into several steps and must still find every entry.
   */
  @Test
  void ownersWithManyLabelsAreQueriedInSeveralSteps() {
    for (String label : List.of("rare", "clustered")) {
      Set<String> labels = new HashSet<>(Set.of(label));
      IntStream.range(0, 9).forEach(i -> labels.add("none " + i));
      List<Long> expected =
          ENTRIES.descendingMap().entrySet().stream()
              .filter(entry -> entry.getValue().contains(label))
              .map(Map.Entry::getKey)
              .toList();

      assertThat(scan(Order.NEWEST, labels, new LabelFrequencies(), 0, END)).isEqualTo(expected);
    }
  }

  @Test
  void allEntriesAreFoundInOrder() {
    LabelFrequencies frequencies = new LabelFrequencies();
    assertThat(scan(Order.OLDEST, null, frequencies, 0, END))
        .isEqualTo(List.copyOf(ENTRIES.keySet()));
    assertThat(scan(Order.NEWEST, null, frequencies, 0, END))
        .isEqualTo(List.copyOf(ENTRIES.descendingKeySet()));
  }

  @Test
  void aPageTakesOneShortQueryPerShard() {
    EntryScan scan =
        new EntryScan(
            directory, new LabelFrequencies(), Order.NEWEST, null, 100, Buckets.RANGE, END);
    assertThat(LOG.during(() -> assertThat(scan.next()).hasSizeBetween(100, 150)))
        .hasSize(Buckets.SHARDS);
  }

  @Test
  void entriesInOneShardAreNotReadInSmallSteps() {
    LabelFrequencies frequencies = new LabelFrequencies();
    assertThat(
            LOG.during(() -> scan(Order.OLDEST, null, frequencies, ONE_SHARD, ONE_SHARD + 24_000)))
        .hasSizeLessThan(30 * Buckets.SHARDS);
  }
}

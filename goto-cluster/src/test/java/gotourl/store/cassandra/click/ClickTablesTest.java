package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.ClickStore.Count;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.io.Varint;
import gotourl.store.cassandra.TestKeyspace;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.click.BlockStore.Quarter;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.cassandra.click.SumStore.SumKey;
import gotourl.store.cassandra.session.ClusterException;
import gotourl.store.cassandra.session.Rows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks what the click tables contain. All tests share a keyspace, but each test uses its own
 * links and link groups.
 */
@Tag("cluster")
class ClickTablesTest {

  private static final int FULL_DAYS = 400;
  private static final int ALL_HOURS = (1 << 24) - 1;
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  @SuppressWarnings("NullAway.Init") // Set by connect().
  private static TestKeyspace keyspace;

  private final long link = ThreadLocalRandom.current().nextLong(1L << 39, 1L << 40);
  private final LinkNumbers links = LinkNumbers.of(link);
  private final String group = "tag " + link;
  private final UUID journal = UUID.randomUUID();
  private final Instant start =
      Instant.now().truncatedTo(ChronoUnit.DAYS).plus(12, ChronoUnit.HOURS);
  private final long today = ClickTimes.day(start);
  private Instant now = start;
  private final CassandraClicks shared = server();
  private final BlockStore blocks = shared.blocks();

  @BeforeAll
  static void connect() throws ClusterException {
    keyspace = new TestKeyspace();
  }

  @AfterAll
  static void disconnect() {
    keyspace.close();
  }

  private CassandraClicks server() {
    return CassandraClicks.of(keyspace.session, FULL_DAYS, () -> now, () -> now);
  }

  private static List<Row> run(String statement, Object... values) {
    return keyspace.session.run(SimpleStatement.newInstance(statement, values)).all();
  }

  private Block block(Instant time, long position, int clicks, int bytes) {
    byte[] content = new byte[bytes / 2];
    Arrays.fill(content, (byte) clicks);
    BlockKey key = new BlockKey(link, ClickTimes.quarter(time), journal, position);
    return new Block(key, time, new Count(clicks, 0), time, content, content);
  }

  private Block large(Instant time, long position, int clicks) {
    return block(time, position, clicks, 2 * CassandraBlocks.MAX_INLINE_BYTES);
  }

  private void assertStored(Block... expected) {
    assertThat(blocks.blocks(link, 0, Integer.MAX_VALUE, false))
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("recorded")
        .containsExactly(expected);
  }

  private List<Row> rows(String table, Instant time) {
    return run(
        "SELECT * FROM " + table + " WHERE link = ? AND month = ?", link, ClickTimes.month(time));
  }

  private List<Row> payloads(Instant time) {
    return run(
        "SELECT ttl(details) FROM click_payloads WHERE link = ? AND quarter = ?",
        link,
        (int) ClickTimes.quarter(time));
  }

  @Test
  void largeBlocksLeaveTheMonthlyPartition() {
    writeInline(large(now, 0, 2));
    blocks.write(List.of(large(now, 1, 2), block(now, 3, 1, 100), large(now, 4, 4)));
    assertStored(large(now, 0, 2), large(now, 1, 2), block(now, 3, 1, 100), large(now, 4, 4));
    assertThat(payloads(now)).hasSize(2).allMatch(row -> row.getInt(0) > 0, "details expire");

    Block merged = large(now.plusMillis(1), 0, 5);
    blocks.replace(merged, 3);
    assertStored(merged, large(now, 4, 4));
    assertThat(payloads(now)).hasSize(2);
    assertThat(rows("click_blocks", now))
        .allMatch(row -> row.isNull("kept") && row.isNull("details"));
  }

  @Test
  void largeInlineBlocksAreNotKeptBeforeTheirTurn() {
    Instant earlier = now.minus(DAY.multipliedBy(40));
    blocks.write(List.of(block(earlier, 0, 2, 100), block(now, 1, 2, 100)));
    writeInline(block(now.plusMillis(1), 1, 2, 100_000));
    Iterable<Block> reading = blocks.blocks(links, 0, Integer.MAX_VALUE).firstEntry().getValue();
    blocks.write(List.of(block(now, 2, 2, 100)));
    assertThat(reading).extracting(block -> block.key().position()).containsExactly(0L, 1L, 2L);
  }

  /**
   * Writes so many blocks that {@code BlockCounter} caches their counts instead of reading each
   * block. Returns the number of blocks written.
   */
  private int makeBusy(Instant time) {
    int count = BlockCounter.FEW_BLOCKS + 1;
    blocks.write(IntStream.range(0, count).mapToObj(i -> block(time, i, 1, 10)).toList());
    return count;
  }

  private long total() {
    return blocks.totals(links).values().stream().mapToLong(each -> each.count().total()).sum();
  }

  @Test
  void endedDaysOfABusyLinkAreCountedOnceUntilALateClickArrives() {
    Instant yesterday = now.minus(DAY);
    now = yesterday;
    int busy = makeBusy(yesterday);
    now = start;
    blocks.write(List.of(block(now, 1_000, 5, 10)));
    assertThat(total()).isEqualTo(busy + 5);

    long quarter = ClickTimes.quarter(yesterday);
    run(
        "UPDATE click_blocks USING TIMESTAMP ? SET clicks = 101"
            + " WHERE link = ? AND month = ? AND quarter = ? AND journal = ? AND position = 0",
        ClickTimes.micros(now),
        link,
        ClickTimes.month(yesterday),
        (int) quarter,
        journal);
    assertThat(total()).as("the blocks are not read again").isEqualTo(busy + 5);
    List<BlockStore.Quarter> quarters = new ArrayList<>();
    blocks.forEachQuarter(links, quarter, quarter + 1, quarters::add);
    assertThat(quarters).containsExactly(new Quarter(link, quarter, new Count(busy, 0)));

    blocks.write(List.of(block(yesterday, 2_000, 7, 10)));
    for (int i = 0; i < 3; i++) {
      assertThat(total()).isEqualTo(busy + 112);
      now = now.plus(Duration.ofMinutes(2));
    }
  }

  private long totalByQuarter(long from) {
    List<Quarter> quarters = new ArrayList<>();
    blocks.forEachQuarter(links, from, Integer.MAX_VALUE, quarters::add);
    return quarters.stream().mapToLong(each -> each.count().total()).sum();
  }

  @Test
  void todaysEndedIntervalsAreCountedOnce() {
    int busy = makeBusy(now);
    now = now.plus(HOUR);
    assertThat(List.of(total(), totalByQuarter(0))).containsOnly((long) busy);
    run(
        "UPDATE click_blocks USING TIMESTAMP ? SET clicks = 101"
            + " WHERE link = ? AND month = ? AND quarter = ? AND journal = ? AND position = 0",
        ClickTimes.micros(now),
        link,
        ClickTimes.month(start),
        (int) ClickTimes.quarter(start),
        journal);
    assertThat(List.of(total(), totalByQuarter(0))).containsOnly((long) busy);
  }

  @Test
  void countsStayExactWhileTimePassesAndBlocksArriveLate() {
    Random random = new Random(1);
    List<Block> all = new ArrayList<>();
    for (int step = 0; step < 80; step++) {
      now = now.plusSeconds(1 + random.nextInt(1 << random.nextInt(4, 21)));
      int maxDelay = 1 << random.nextInt(2, 22);
      int before = all.size();
      for (int i = random.nextInt(3) * 70; i > 0; i--) {
        all.add(block(now.minusSeconds(random.nextInt(maxDelay)), all.size(), 1, 10));
      }
      blocks.write(all.subList(before, all.size()));
      long from = ClickTimes.quarter(now) - random.nextInt(1 << random.nextInt(13));

      assertThat(total()).isEqualTo(all.size());
      assertThat(totalByQuarter(from))
          .isEqualTo(all.stream().filter(each -> each.key().quarter() >= from).count());
    }
  }

  @Test
  void manyServersSplitAMonthSoThatNoPartitionOverflows() {
    long first = ClickTimes.firstDay(ClickTimes.month(start) - 8); // No other test uses this month.
    byte[] empty = new DaySum().values();
    List<Block> all = new ArrayList<>();
    for (long day = first; day < first + 5; day++) {
      now = ClickTimes.start(ClickTimes.firstQuarter(day));
      for (int server = 0; server < MonthSplits.MAX_SERVER_DAYS / 2; server++) {
        SumKey key = new SumKey(GroupSums.LINKS.label(), day, new UUID(1, server));
        shared.sums().write(List.of(new Sum(key, 1, empty, new byte[0])));
      }
      all.add(large(now, day, 2));
      server().blocks().write(all); // This repeats the earlier uploads.
      cleanUpAfter(HOUR);
    }
    String partitions =
        "SELECT count(*) FROM click_blocks WHERE link = ? GROUP BY link, month ALLOW FILTERING";
    assertThat(run(partitions, link))
        .map(row -> row.getLong(0))
        .containsExactlyInAnyOrder(2L, 2L, 1L);
    assertStored(all.toArray(Block[]::new));
    assertThat(total()).isEqualTo(10);
    assertThat(blocks.blocksOfJournal(link, all.getLast().key().quarter(), journal)).hasSize(1);

    blocks.delete(links, blocks.beginDeletion());
    blocks.write(all);
    assertThat(run(partitions, link)).isEmpty();
  }

  private Block visits(Instant time, long position) {
    return LinkBlock.of(
        new BlockKey(link, ClickTimes.quarter(time), journal, position),
        now,
        IntStream.rangeClosed(1, 50)
            .mapToObj(i -> Click.at(link, time).visitor(i).build())
            .toList());
  }

  private long reportedClicks(BlockStore store) {
    Periods week = Periods.one(start.minus(DAY.multipliedBy(7)), start);
    var ranges = List.of(DaySummaryTest.range(ClickFilter.of(links), week, Set.of()));
    return ClusterStatisticsScan.statistics(ranges, today, store, links, QueryBudget.DEFAULT)
        .getFirst()
        .clicks();
  }

  @Test
  void aSummaryIsCachedRightAfterAnImportAndFollowsLateClicksAndDeletions() {
    Instant yesterday = now.minus(DAY);
    for (int uploads = 1; uploads <= 2; uploads++) {
      long clicks = 50L * uploads;
      blocks.write(List.of(visits(yesterday, uploads)));
      now = now.plusSeconds(1);
      assertThat(reportedClicks(blocks)).isEqualTo(clicks);
      assertThat(blocks.summaries(link, List.of(today - 1), true).values())
          .singleElement()
          .matches(each -> DaySummary.isCurrent(each, clicks) && each.visitorIds().length > 0);
    }
    var _ =
        blocks.summarize(
            link,
            today - 1,
            _ -> {
              var summary = DaySummarizer.of(blocks, link, today - 1, QueryBudget.DEFAULT);
              blocks.delete(links, blocks.beginDeletion());
              now = now.plus(HOUR);
              return summary;
            });
    assertThat(rows("click_days", yesterday)).isEmpty();
  }

  @Test
  void aSummaryExpiresWithItsBlocksEvenIfTheRetentionWasRaised() {
    Instant yesterday = now.minus(DAY);
    blocks.write(List.of(visits(yesterday, 0)));
    CassandraClicks raised =
        CassandraClicks.of(keyspace.session, 2 * FULL_DAYS, () -> now, () -> now);
    assertThat(reportedClicks(raised.blocks())).isEqualTo(50);
    String read = "SELECT ttl(summary) FROM click_days WHERE link = ? AND month = ? AND day < 0";
    assertThat(run(read, link, ClickTimes.month(yesterday)).getFirst().getInt(0))
        .isBetween(1, payloads(yesterday).getFirst().getInt(0));
  }

  @Test
  void aDeletionLeavesNoRowOfTheLink() {
    Instant old = now.minus(DAY.multipliedBy(100));
    int busy = makeBusy(old);
    blocks.write(List.of(large(old, 1_000, 2), large(now, 1_001, 2)));
    now = now.plus(Duration.ofMinutes(2));
    assertThat(total()).isEqualTo(busy + 4);
    assertThat(rows("click_days", old)).isNotEmpty();
    Instant unsent = now.plus(HOUR);
    now = unsent.plusSeconds(1);
    BlockStore other = server().blocks();
    other.delete(links, other.beginDeletion());
    blocks.write(List.of(large(unsent, 1_002, 2)));
    for (Instant time : List.of(old, start, unsent)) {
      assertThat(payloads(time)).isEmpty();
      for (String table : List.of("click_blocks", "click_days", "click_months")) {
        assertThat(rows(table, time)).as(table).isEmpty();
      }
    }
    now = now.plusSeconds(1);
    blocks.write(List.of(large(now, 1_003, 3)));
    assertStored(large(now, 1_003, 3));
  }

  @Test
  void aBacklogThatIsUploadedAfterItsDeletionLeavesNoPayloads() {
    now = start.plus(HOUR.multipliedBy(3));
    blocks.delete(links, blocks.beginDeletion());
    Instant later = now.plusSeconds(1);
    now = now.plus(HOUR.multipliedBy(3));
    blocks.write(List.of(large(start, 0, 2), large(later, 2, 2)));
    assertThat(payloads(start)).isEmpty();
    assertStored(large(later, 2, 2));
  }

  @Test
  void aBlockThatAReleasedServerWroteSurvivesAnotherUpload() {
    Block released = large(now.plusSeconds(2), 0, 3);
    writeInline(released);
    blocks.write(List.of(large(now, 0, 2)));
    assertStored(released);
  }

  /** Writes a block as schema version 1 did, which had no payloads. */
  private void writeInline(Block block) {
    run(
        "UPDATE click_blocks USING TIMESTAMP ?"
            + " SET clicks = ?, bots = 0, last = ?, kept = ?, details = ?"
            + " WHERE link = ? AND month = ? AND quarter = ? AND journal = ? AND position = ?",
        ClickTimes.micros(block.recorded()),
        (int) block.count().total(),
        block.last(),
        ByteBuffer.wrap(block.kept()),
        ByteBuffer.wrap(block.details()),
        link,
        ClickTimes.month(block.last()),
        (int) block.key().quarter(),
        journal,
        block.key().position());
  }

  /**
   * Writes the aggregates of one click journal, both for today and for all time. They count one
   * click from each of the given referrer pages.
   */
  private void writeSums(CassandraClicks server, UUID of, long clicked, String... pages) {
    DaySum day = new DaySum();
    DaySum allTime = new DaySum();
    for (String page : pages) {
      Click click = Click.at(clicked, start).referrerPage(page).visitor(page.hashCode()).build();
      day.add(click, false, Map.of());
      allTime.count(click);
    }
    server
        .sums()
        .write(
            List.of(
                new Sum(new SumKey(group, today, of), pages.length, day.values(), day.details()),
                new Sum(
                    new SumKey(group, SumStore.ALL_TIME, of),
                    pages.length,
                    allTime.values(),
                    new byte[0])));
  }

  private Map<String, Long> count(long day, Dimension dimension) {
    Map<String, Long> counts = new HashMap<>();
    for (Sum sum : shared.sums().sums(group, day, day + 1)) {
      DaySum.read(sum.values(), sum.details())
          .forEachValue(
              dimension,
              (value, hourly) ->
                  counts.merge(value, hourly.inHours(ALL_HOURS, Audience.ALL), Long::sum));
    }
    return counts;
  }

  private List<Row> sumRows(long day) {
    return run(
        "SELECT sums, details, visitors, ttl(details) AS remaining FROM click_sums"
            + " WHERE label = ? AND month = ? AND day = ?",
        group,
        ClickTimes.month(day),
        (int) day);
  }

  private static String text(Row row, String column) {
    return new String(Rows.bytes(row, column), ISO_8859_1);
  }

  private void assertClicks(Map<String, Long> pages) {
    assertThat(count(today, Dimension.REFERRER_PAGE)).isEqualTo(pages);
    long allTime = 0;
    for (Sum sum : shared.sums().sums(group, SumStore.ALL_TIME, SumStore.ALL_TIME + 1)) {
      allTime += DaySum.read(sum.values(), sum.details()).counted().total();
    }
    assertThat(allTime).isEqualTo(pages.values().stream().mapToLong(Long::longValue).sum());
  }

  private void cleanUpAfter(Duration time) {
    now = now.plus(time);
    shared.cleanUp(now);
  }

  @Test
  void finishedJournalsAreFoldedExactlyOnce() {
    UUID second = UUID.randomUUID();
    UUID dead = UUID.randomUUID();
    writeSums(shared, journal, link, "a", "b");
    writeSums(shared, second, link, "a");
    writeSums(shared, dead, link, "c");
    shared.sums().finish(journal);
    shared.sums().finish(second);
    Map<String, Long> pages = Map.of("a", 2L, "b", 1L, "c", 1L);
    for (int run = 0; run < 2; run++) {
      cleanUpAfter(Duration.ofMinutes(1));
      assertThat(sumRows(today)).as("a reader may still need the journals' rows").hasSize(4);
      assertClicks(pages);
    }
    cleanUpAfter(HOUR);
    assertThat(sumRows(today)).hasSize(2).allMatch(row -> row.getInt("remaining") > 0);
    assertClicks(pages);

    now = now.plus(DAY.multipliedBy(20));
    writeSums(server(), journal, link, "a", "b", "from a restored data directory");
    writeSums(shared, dead, link, "c", "a");
    shared.sums().finish(dead);
    for (int run = 0; run < 2; run++) {
      cleanUpAfter(HOUR);
      assertClicks(Map.of("a", 3L, "b", 1L, "c", 1L));
    }
    assertThat(sumRows(today)).hasSize(1);
    assertThat(sumRows(SumStore.ALL_TIME)).hasSize(1);
  }

  @Test
  void anEndedDayHasOneRowWhileItsServersKeepRunning() throws IOException {
    List<ClusterServer> servers =
        Stream.of(1, 2).map(i -> new ClusterServer(i, blocks, shared.sums(), () -> now)).toList();
    SumRows rows = new SumRows(keyspace.session, new ClickRetention(1, () -> now, () -> now));
    String all = GroupSums.LINKS.label();
    for (int day = 0; day < 3; day++) {
      for (ClusterServer server : servers) {
        server.redirect(Click.withoutDetails(link, now));
        server.clicks().share();
        server.redirect(Click.withoutDetails(link, now));
      }
      now = start.plus(DAY.multipliedBy(day + 1));
      for (ClusterServer server : servers) {
        server.clicks().share();
      }
      for (int run = 0; run < 3; run++) {
        cleanUpAfter(HOUR);
        assertThat(servers.getFirst().clicks().count().total()).isEqualTo(4L * (day + 1));
      }

      assertThat(rows.read(all, today + day, today + day + 1))
          .extracting(row -> row.decode().clicks().total())
          .containsExactly(4L);
      assertThat(rows.read(all, SumStore.ALL_TIME, SumStore.ALL_TIME + 1)).hasSize(1);
    }
    assertThat(new SumDirectory(keyspace.session).unfolded()).isEmpty();
  }

  @Test
  void aClockThatIsFarAheadNeitherRemovesFreshDeletionsNorDelaysFolding() {
    Instant real = Instant.now();
    writeSums(shared, journal, link + 1, "a");
    shared.sums().finish(journal);
    shared.sums().erase(List.of(new ClickDeletion(link, real, Set.of(), Set.of(), false)));

    now = real.plus(DAY.multipliedBy(1_000));
    shared.cleanUp();
    assertThat(shared.sums().deletions().byLink()).containsKey(link);

    now = real;
    cleanUpAfter(HOUR.multipliedBy(2));
    assertThat(sumRows(today)).hasSize(1);
  }

  @Test
  void erasedPagesLeaveTheTable() {
    UUID finished = UUID.randomUUID();
    writeSums(shared, journal, link, "private");
    writeSums(shared, finished, link, "private");
    writeSums(shared, UUID.randomUUID(), link + 1, "public");
    shared.sums().finish(finished);
    cleanUpAfter(HOUR);
    server().sums().erase(List.of(new ClickDeletion(link, now, Set.of(today), Set.of(), false)));
    assertThat(count(today, Dimension.REFERRER_PAGE)).isEqualTo(Map.of("public", 1L));

    cleanUpAfter(Duration.ofMinutes(1));
    assertThat(sumRows(today))
        .hasSize(4)
        .noneMatch(row -> text(row, "details").contains("private"))
        .allMatch(row -> row.getInt("remaining") > 0);
    assertThat(shared.sums().deletions().byLink()).containsKey(link);
    cleanUpAfter(HOUR);
    assertThat(shared.sums().deletions().byLink()).isEmpty();
    assertThat(count(today, Dimension.LINK)).containsOnlyKeys(Long.toString(link + 1));
    writeSums(shared, journal, link + 1, "public", "public");
    assertThat(count(today, Dimension.REFERRER_PAGE)).isEqualTo(Map.of("public", 3L));
  }

  @Test
  void aLongSeriesOfDeletionsIsSpreadOverPartitions() {
    List<ClickDeletion> deletions =
        IntStream.range(0, 30)
            .mapToObj(i ->
                new ClickDeletion(
                    link + i, now.plus(Duration.ofMinutes(i)), Set.of(), Set.of(), false))
            .toList();
    shared.sums().erase(deletions);
    assertThat(run("SELECT link FROM click_deletions WHERE period = ? ", start))
        .filteredOn(row -> row.getLong(0) >= link && row.getLong(0) < link + 30)
        .hasSize(5);
    assertThat(server().sums().deletions().byLink().values()).containsAll(deletions);

    cleanUpAfter(ClickDeletion.MAX_BACKLOG.plus(Duration.ofMinutes(12)));
    assertThat(server().sums().deletions().byLink().values())
        .containsExactlyInAnyOrderElementsOf(deletions.subList(12, 30));
    cleanUpAfter(HOUR);
    assertThat(server().sums().deletions().byLink()).isEmpty();
    assertThat(run("SELECT link FROM click_deletions WHERE period = ?", start)).isEmpty();
  }

  @Test
  void oneCleanupAppliesMoreDeletionsThanFitIntoMemory() {
    writeSums(shared, journal, link, "private");
    Set<Integer> many = Set.copyOf(IntStream.range(0, 20_000).boxed().toList());
    for (int i = 1; i <= 10; i++) {
      ClickDeletion earlier = new ClickDeletion(link + i, now.minus(DAY), Set.of(), many, false);
      shared.sums().erase(List.of(earlier));
    }
    shared.sums().erase(List.of(new ClickDeletion(link, now, Set.of(today), Set.of(), false)));
    assertThat(shared.sums().deletions().byLink()).doesNotContainKey(link);
    cleanUpAfter(HOUR.multipliedBy(2));
    assertThat(text(sumRows(today).getFirst(), "details")).doesNotContain("private");
    assertThat(shared.sums().deletions().byLink()).isEmpty();
  }

  @Test
  void theUpgradeMakesTheReferrerPagesOfSchema1Expire() {
    Sum old =
        ReleasedKeyspace.SCHEMA_1.sums().stream()
            .filter(sum -> new String(sum.values(), ISO_8859_1).contains("t.co/abc"))
            .findFirst()
            .orElseThrow();
    long expired = today - 500;
    String key = " WHERE label = ? AND month = ? AND day = ? AND journal = ?";
    for (long day : List.of(today, expired)) {
      run(
          "UPDATE click_sums USING TIMESTAMP 5 SET end = 5, sums = ?" + key,
          ByteBuffer.wrap(old.values()),
          group,
          ClickTimes.month(day),
          (int) day,
          journal);
    }
    run(
        "UPDATE click_sums USING TIMESTAMP 5 AND TTL 9000 SET visitors = ?" + key,
        ByteBuffer.wrap(old.details()),
        group,
        ClickTimes.month(today),
        (int) today,
        journal);
    List<Map<String, Long>> before =
        Stream.of(Dimension.values()).map(each -> count(today, each)).toList();
    for (int run = 0; run < 2; run++) {
      shared.upgrade();
      assertThat(Stream.of(Dimension.values()).map(each -> count(today, each))).isEqualTo(before);
      Row current = sumRows(today).getFirst();
      assertThat(text(current, "sums") + text(current, "visitors")).doesNotContain("t.co/abc");
      assertThat(text(current, "details")).contains("t.co/abc");
      assertThat(current.getInt("remaining")).isBetween(1, 9_000);
      Row aged = sumRows(expired).getFirst();
      assertThat(text(aged, "sums") + text(aged, "details"))
          .contains("t.co")
          .doesNotContain("t.co/abc");
    }
    assertThat(new SumDirectory(keyspace.session).groups(expired)).contains(group);
  }

  /** Writes an aggregate in which schema version 8 has noted a reset click of {@link #link}. */
  private Sum writeSumWithReset(UUID of, String page) {
    DaySum day = new DaySum();
    day.add(Click.at(link + 1, start).referrerPage(page).build(), false, Map.of());
    ByteBuffer values = ByteBuffer.allocate(day.values().length + 2 * Varint.MAX_LONG_BYTES);
    values.put(day.values());
    Varint.writeZigzag(values, Long.MIN_VALUE + 1 + 24 * link + 12);
    Varint.write(values, 1);
    SumKey key = new SumKey(group, today, of);
    byte[] withReset = Arrays.copyOf(values.array(), values.position());
    shared.sums().write(List.of(new Sum(key, 1, withReset, day.details())));
    return new Sum(key, 1, day.values(), day.details());
  }

  @Test
  void theUpgradeRemovesResetsFromTheAggregatesAndThenTheirRecords() {
    Sum expected = writeSumWithReset(journal, "a");
    Instant partition = Instant.ofEpochMilli(-1 - link % 64);
    run(
        "INSERT INTO click_deletions (period, time, link, days) VALUES (?, ?, ?, ?)",
        partition,
        Instant.ofEpochMilli(link),
        start.plus(DAY.multipliedBy(30)).toEpochMilli(),
        Set.of(((24 * today + 12) << 28) | 1, (1L << 52) | 1));

    shared.removeResets();

    Row row = sumRows(today).getFirst();
    assertThat(Rows.bytes(row, "sums")).isEqualTo(expected.values());
    assertThat(row.getInt("remaining")).isPositive();
    assertThat(count(today, Dimension.REFERRER_PAGE)).containsOnlyKeys("a");
    assertThat(run("SELECT link FROM click_deletions WHERE period = ?", partition)).isEmpty();
  }

  /** Such a purge has already removed the record that would lead the upgrade to this day. */
  @Test
  void aPurgeThatSchema8HasLoggedRemovesTheLinksResets() {
    Sum expected = writeSumWithReset(journal, "a");
    shared.sums().erase(List.of(new ClickDeletion(link, now, Set.of(today), Set.of(), false)));

    cleanUpAfter(HOUR.multipliedBy(2));

    assertThat(Rows.bytes(sumRows(today).getFirst(), "sums")).isEqualTo(expected.values());
  }

  @Test
  void aDelayedWriteOfTheUpgradeUndoesNeitherAnErasureNorAnUpload() {
    SumRows rows = new SumRows(keyspace.session, new ClickRetention(1, () -> now, () -> now));
    writeSumWithReset(journal, "private");
    SumRows.Stored seen = rows.read(group, today, today + 1).iterator().next();
    shared.sums().erase(List.of(new ClickDeletion(link + 1, now, Set.of(today), Set.of(), false)));
    cleanUpAfter(HOUR.multipliedBy(2));

    rows.rewriteUnlessChanged(seen.with(seen.decode()));
    assertThat(count(today, Dimension.REFERRER_PAGE)).isEmpty();
    assertThat(count(today, Dimension.LINK)).isEmpty();

    writeSums(shared, journal, link + 2, "a", "b");
    rows.rewriteUnlessChanged(seen.with(seen.decode()));
    assertThat(count(today, Dimension.REFERRER_PAGE)).containsOnlyKeys("a", "b");
  }

  private byte[] salt(CassandraClicks server) {
    server.salts().refresh();
    return Objects.requireNonNull(server.salts().of(LocalDate.ofInstant(now, ZoneOffset.UTC)));
  }

  @Test
  void serversAgreeOnASaltThatNoCompareAndSetContains() {
    now = now.plus(DAY);
    assertThat(salt(server())).isEqualTo(salt(server()));
    assertThat(run("SELECT salt FROM visitor_salts WHERE day = ?", (int) today + 1))
        .singleElement()
        .matches(row -> row.isNull("salt"));
  }

  @Test
  void theSaltOfSchema1LastsUntilTheEndOfItsDay() {
    now = now.plus(DAY.multipliedBy(2));
    run("UPDATE visitor_salts SET salt = 0x0102 WHERE day = ?", (int) today + 2);
    assertThat(salt(server())).containsExactly(1, 2);
  }

  @Test
  void aProposalThatWasNeverChosenDoesNotBlockTheSalt() {
    now = now.plus(DAY.multipliedBy(5));
    run(
        "UPDATE visitor_salts SET proposals[?] = 0x01 WHERE day = ?",
        UUID.randomUUID(),
        (int) today + 5);
    assertThat(salt(server())).hasSize(16).isEqualTo(salt(server()));
  }
}

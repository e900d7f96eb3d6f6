package gotourl.store.cassandra.click;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickStore.Count;
import gotourl.click.ClickStore.Total;
import gotourl.click.LinkNumbers;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.click.SumStore.Sum;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The behavior that every {@link BlockStore} and {@link SumStore} must have. */
public abstract class BlockStoreContract {

  private static final int FULL_DAYS = 400;
  private static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");
  private static final UUID ONE = new UUID(1, 1);
  private static final UUID OTHER = new UUID(2, 2);

  private Instant now = NOW;

  /** Opens an empty block store that keeps the details of clicks for {@code fullDays} days. */
  protected abstract BlockStore blocks(int fullDays, InstantSource clock);

  /** Opens an empty store for aggregates that keeps their details for {@code fullDays} days. */
  protected abstract SumStore sums(int fullDays, InstantSource clock);

  /**
   * Lets time pass for the store under test. An implementation must really sleep if its store
   * expires data by the system clock, as Cassandra does, instead of by the test's clock.
   */
  protected abstract void pass(Duration time);

  private BlockStore blocks() {
    return blocks(FULL_DAYS, () -> now);
  }

  private static Block block(long link, Instant time, UUID journal, long position, int clicks) {
    return new Block(
        new BlockKey(link, time.getEpochSecond() / Click.QUARTER_HOUR, journal, position),
        time,
        new Count(clicks, 1),
        time,
        "kept".getBytes(UTF_8),
        "details".getBytes(UTF_8));
  }

  private static Instant quarter(Block block) {
    return Instant.ofEpochSecond(block.key().quarter() * Click.QUARTER_HOUR);
  }

  private static List<BlockKey> all(BlockStore store, long link, boolean isNewestFirst) {
    List<BlockKey> places = new ArrayList<>();
    store
        .blocks(link, 0, Integer.MAX_VALUE, isNewestFirst)
        .forEach(block -> places.add(block.key()));
    return places;
  }

  private static Total total(int clicks, int bots, Instant last) {
    return new Total(new Count(clicks, bots), last);
  }

  @Test
  void aBlockThatIsWrittenAgainCountsOnce() {
    BlockStore store = blocks();
    Block block = block(7, NOW, ONE, 0, 3);
    store.write(List.of(block, block(7, NOW, OTHER, 0, 4)));
    store.write(List.of(block));
    assertThat(store.totals(LinkNumbers.of(7, 8))).isEqualTo(Map.of(7L, total(7, 2, NOW)));
    assertThat(store.clicked(LinkNumbers.of(7, 8))).isEqualTo(LinkNumbers.of(7));
  }

  @Test
  void blocksAreOrderedByTimeInBothDirections() {
    BlockStore store = blocks();
    Instant before = NOW.minus(Duration.ofDays(70));
    List<Block> inOrder =
        List.of(
            block(7, before, ONE, 5, 1),
            block(7, NOW, ONE, 8, 1),
            block(7, NOW, ONE, 9, 1),
            block(7, NOW, OTHER, 0, 1));
    store.write(inOrder.reversed());
    List<BlockKey> places = inOrder.stream().map(Block::key).toList();
    assertThat(all(store, 7, false)).isEqualTo(places);
    assertThat(all(store, 7, true)).isEqualTo(places.reversed());
    assertThat(store.blocksOfJournal(7, ClickTimes.quarter(NOW), ONE))
        .extracting(Block::key)
        .isEqualTo(places.subList(1, 3));
    long quarter = inOrder.getFirst().key().quarter();
    assertThat(store.blocks(7, quarter, quarter + 1, false)).hasSize(1);
    assertThat(store.blocks(7, quarter + 1, quarter + 1, false)).isEmpty();
    List<BlockStore.Quarter> quarters = new ArrayList<>();
    store.forEachQuarter(LinkNumbers.of(7), quarter, quarter + 1, quarters::add);
    assertThat(quarters).containsExactly(new BlockStore.Quarter(7, quarter, new Count(1, 1)));
  }

  @Test
  void detailsAreDroppedWhenTheyExpire() {
    Block block = block(7, NOW.plusSeconds(5), ONE, 0, 3);
    // The clock is set to three seconds before the details of this block expire.
    now = Instant.parse("2027-01-02T00:00:00Z").minusSeconds(3);
    BlockStore store = blocks(1, () -> now);
    store.write(List.of(block));
    assertThat(store.blocks(7, 0, Integer.MAX_VALUE, false))
        .allSatisfy(each -> assertThat(each.details()).asString(UTF_8).isEqualTo("details"));
    assertThat(store.totals(LinkNumbers.of(7)))
        .isEqualTo(Map.of(7L, total(3, 1, NOW.plusSeconds(5))));
    now = now.plusSeconds(4);
    pass(Duration.ofSeconds(4));
    assertThat(store.blocks(7, 0, Integer.MAX_VALUE, false))
        .hasSize(1)
        .allSatisfy(each -> {
          assertThat(each.kept()).asString(UTF_8).isEqualTo("kept");
          assertThat(each.details()).isEmpty();
        });
    assertThat(store.totals(LinkNumbers.of(7))).isEqualTo(Map.of(7L, total(3, 1, quarter(block))));
  }

  @Test
  void aDeletionCoversEarlierClicksThatArriveLate() {
    now = Instant.now();
    BlockStore store = blocks();
    store.write(List.of(block(7, now.minusSeconds(9), ONE, 0, 3)));
    store.delete(LinkNumbers.of(7), store.beginDeletion());
    store.write(List.of(block(7, now.minusSeconds(1), OTHER, 0, 4)));
    assertThat(store.totals(LinkNumbers.of(7))).isEmpty();
    assertThat(store.blocks(7, 0, Integer.MAX_VALUE, false)).isEmpty();
    Instant later = now.plusSeconds(60);
    store.write(List.of(block(7, later, ONE, 9, 5)));
    assertThat(store.totals(LinkNumbers.of(7)).get(7L))
        .extracting(Total::count)
        .isEqualTo(new Count(5, 1));
  }

  /**
   * Clicks are uploaded a few seconds after they are recorded, so a deletion can reach the store
   * before the clicks that it deletes.
   */
  @Test
  void theFirstClicksOfALinkCanBeDeletedBeforeTheyAreWritten() {
    BlockStore store = blocks();
    Block earlier = block(7, NOW, ONE, 0, 3);
    now = NOW.plusSeconds(1);
    store.delete(LinkNumbers.of(7), store.beginDeletion());
    store.write(List.of(earlier));
    assertThat(store.totals(LinkNumbers.of(7))).isEmpty();
  }

  /**
   * A store may cache the total of an old month, and must invalidate it when clicks arrive late.
   */
  @Test
  void theTotalOfAnOldMonthIncludesLateClicks() {
    now = Instant.now();
    BlockStore store = blocks();
    Instant before = Instant.parse("2026-03-05T10:00:00Z");
    for (int i = 1; i <= 3; i++) {
      store.write(List.of(block(7, before, ONE, i, 2)));
      assertThat(store.totals(LinkNumbers.of(7))).isEqualTo(Map.of(7L, total(2 * i, i, before)));
      assertThat(store.totals(LinkNumbers.of(7))).isEqualTo(Map.of(7L, total(2 * i, i, before)));
    }
    store.delete(LinkNumbers.of(7), store.beginDeletion());
    assertThat(store.totals(LinkNumbers.of(7))).isEmpty();
  }

  @Test
  void aTotalThatWasReadDuringADeletionLosesTheDeletedClicks() {
    now = Instant.now();
    BlockStore store = blocks();
    Instant before = Instant.parse("2026-03-05T10:00:00Z");
    store.write(List.of(block(7, before, ONE, 1, 2)));
    Instant time = store.beginDeletion();
    now = now.plus(ClickTimes.MAX_SKEW.multipliedBy(2));
    assertThat(store.totals(LinkNumbers.of(7))).containsOnlyKeys(7L);

    store.delete(LinkNumbers.of(7), time);

    assertThat(store.totals(LinkNumbers.of(7))).isEmpty();
  }

  @Test
  void countingClicksAlsoReturnsEachLinksBlocks() {
    BlockStore store = blocks();
    Block older = block(7, NOW.minus(Duration.ofDays(70)), ONE, 1, 2);
    Block newer = block(7, NOW, ONE, 2, 3);
    store.write(List.of(newer, older, block(8, NOW, ONE, 3, 4), block(10, NOW, ONE, 4, 5)));
    List<Long> counts = new ArrayList<>();

    var blocks =
        store.countAndList(
            LinkNumbers.of(7, 8, 9),
            0,
            Integer.MAX_VALUE,
            each -> counts.add(each.count().total()));

    assertThat(counts).containsExactlyInAnyOrder(2L, 3L, 4L);
    assertThat(blocks.apply(7)).extracting(Block::key).containsExactly(older.key(), newer.key());
    assertThat(blocks.apply(9)).isEmpty();
  }

  @Test
  void aMergedBlockReplacesItsPartsEvenIfTheyAreWrittenAgain() {
    BlockStore store = blocks();
    List<Block> parts =
        List.of(
            block(7, NOW, ONE, 3, 1),
            block(7, NOW, ONE, 5, 2),
            block(7, NOW, ONE, 8, 3),
            block(7, NOW, ONE, 9, 4),
            block(7, NOW, OTHER, 5, 5));
    store.write(parts);
    store.replace(block(7, NOW.plusMillis(1), ONE, 3, 6), 8);
    assertThat(store.totals(LinkNumbers.of(7)).get(7L))
        .extracting(Total::count)
        .isEqualTo(new Count(15, 3));
    store.write(parts);
    assertThat(store.totals(LinkNumbers.of(7)).get(7L))
        .extracting(Total::count)
        .isEqualTo(new Count(15, 3));
  }

  private static Sum sum(long day, UUID journal, long end, String values) {
    return new Sum(
        new SumStore.SumKey("group", day, journal),
        end,
        values.getBytes(UTF_8),
        "visitors".getBytes(UTF_8));
  }

  @Test
  void theAggregateWithMoreClicksWinsForTheSameKey() {
    SumStore store = sums(FULL_DAYS, () -> now);
    long today = NOW.getEpochSecond() / 86_400;
    store.write(
        List.of(
            sum(today, ONE, 8, "eight"),
            sum(today, OTHER, 3, "three"),
            sum(today - 40, ONE, 1, "one"),
            sum(SumStore.ALL_TIME, ONE, 9, "nine")));
    store.write(List.of(sum(today, ONE, 5, "five")));
    assertThat(store.sums("group", today - 50, today + 1))
        .extracting(each -> new String(each.values(), UTF_8))
        .containsExactly("one", "eight", "three");
    assertThat(store.sums("group", SumStore.ALL_TIME, SumStore.ALL_TIME + 1)).hasSize(1);
    assertThat(store.sums("other", 0, today + 1)).isEmpty();
    SumStore.SumKey there = new SumStore.SumKey("group", today, ONE);
    SumStore.SumKey nowhere = new SumStore.SumKey("group", today + 1, ONE);
    assertThat(store.read(List.of(there, nowhere))).containsOnlyKeys(there);
    assertThat(store.read(List.of(there)).get(there)).extracting(Sum::end).isEqualTo(8L);
  }
}

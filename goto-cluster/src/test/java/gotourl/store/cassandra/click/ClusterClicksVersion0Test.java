package gotourl.store.cassandra.click;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Click.Campaign;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.click.LinkNumbers;
import gotourl.click.Orphan;
import gotourl.click.Periods;
import gotourl.click.Statistics;
import gotourl.click.Statistics.Value;
import gotourl.click.StatisticsQuery;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.click.SumStore.Sum;
import gotourl.store.clicks.JournalContent.JournalClick;
import gotourl.support.MemoryClicks;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a server can read the click blocks and aggregates that an earlier release wrote, and
 * can add clicks to them. The data comes from a {@code ReleasedKeyspace} and is loaded into memory,
 * so the tests do not need Cassandra.
 */
class ClusterClicksVersion0Test {

  private static final Instant MIDNIGHT = Instant.parse("2025-03-31T00:00:00Z");
  private static final Instant END = MIDNIGHT.plus(Duration.ofDays(2));

  private Instant now = END;
  private final MemoryBlocks blocks = new MemoryBlocks(ClusterServer.FULL_DAYS, () -> now);
  private final ClusterServer server = new ClusterServer(1, blocks, blocks.sums(), () -> now);
  private final MemoryClicks expected = new MemoryClicks();

  /** The stored block that holds the three clicks on the link "docs" between 08:00 and 08:15. */
  private final Block block =
      ReleasedKeyspace.SCHEMA_1.blocks().stream()
          .filter(each -> each.count().total() == 3)
          .findFirst()
          .orElseThrow();

  @BeforeEach
  void load() {
    blocks.write(ReleasedKeyspace.SCHEMA_1.blocks());
    blocks.sums().write(ReleasedKeyspace.SCHEMA_1.sums());
    ReleasedKeyspace.SCHEMA_1.blocks().forEach(each -> LinkBlock.read(each, expected::add));
  }

  private static List<Click> clicks(Block block) {
    List<Click> clicks = new ArrayList<>();
    LinkBlock.read(block, clicks::add);
    return clicks;
  }

  private static Click newClick(int visitor) {
    return Click.at(0, MIDNIGHT.plus(Duration.ofHours(8)))
        .storedRule("a1b2c3")
        .campaign(new Campaign("poster", "print", "spring"))
        .isQr(true)
        .city("Passau")
        .visitor(visitor)
        .build();
  }

  private static StatisticsQuery query(ClickFilter filter, Instant from) {
    Set<Dimension> by = EnumSet.allOf(Dimension.class);
    by.removeIf(Dimension::isPlace); // Aggregates count places only by name.
    return new StatisticsQuery(filter, Periods.one(from, END), by, 20);
  }

  private void assertExact() {
    for (ClickFilter filter : List.of(ClickFilter.ALL, ClickFilter.of(LinkNumbers.of(0, 1)))) {
      for (Audience audience : Audience.values()) {
        StatisticsQuery query = query(filter.by(audience), MIDNIGHT);
        assertThat(server.clicks().statistics(query)).isEqualTo(expected.statistics(query));
      }
    }
  }

  @Test
  void blocksKeepAllTheirValues() {
    assertThat(clicks(block))
        .hasSize(3)
        .startsWith(
            new Click(
                0,
                Instant.parse("2025-03-31T08:00:01Z"),
                0,
                false,
                "t.co",
                "t.co/abc",
                "DE",
                "de",
                "firefox",
                "linux",
                "desktop",
                11))
        .endsWith(Click.withoutDetails(0, Instant.parse("2025-03-31T08:02:03Z")));
  }

  @Test
  void oldClicksGetASourceAndAChannelAndCountAsUnknownInOtherNewDimensions() {
    assertExact();
  }

  @Test
  void newClicksOfTheSameDayAddUpWithOldOnes() throws IOException {
    expected.add(newClick(11), newClick(99));
    server.record(newClick(11), newClick(99));
    server.clicks().share();
    assertExact();
  }

  @Test
  void theRestOfAnOldJournalExtendsItsAggregates() {
    Sum old = ReleasedKeyspace.SCHEMA_1.sums().getFirst();
    expected.add(newClick(99));
    JournalClick rest = new JournalClick(old.end(), newClick(99), "", true);
    new GroupSums(blocks.sums())
        .add(old.key().journal(), old.end() + 1, Map.of(GroupSums.LINKS, List.of(rest)));
    StatisticsQuery query = query(ClickFilter.ALL, MIDNIGHT);
    assertThat(server.clicks().statistics(query)).isEqualTo(expected.statistics(query));
  }

  @Test
  void blocksOfBothVersionsAreMerged() {
    BlockKey key = block.key();
    List<Block> added =
        IntStream.range(100, 100 + BlockMerger.MIN_BLOCKS)
            .mapToObj(i ->
                LinkBlock.of(
                    new BlockKey(key.link(), key.quarter(), key.journal(), i),
                    now,
                    List.of(newClick(i))))
            .toList();
    blocks.write(added);
    List<Click> all = clicks(block);
    added.forEach(each -> all.addAll(clicks(each)));
    BlockMerger merger = new BlockMerger(blocks, () -> now);
    merger.written(added);
    merger.merge();
    assertThat(blocks.blocks(key.link(), key.quarter(), key.quarter() + 1, false))
        .singleElement()
        .satisfies(merged -> assertThat(clicks(merged)).isEqualTo(all));
  }

  @Test
  void aBlockThatWasUploadedInBothVersionsIsReadableWhicheverPartsWin() {
    Block again = LinkBlock.of(block.key(), block.recorded(), clicks(block));
    assertThat(clicks(withParts(block.kept(), again.details()))).isEqualTo(clicks(block));
    assertThat(clicks(withParts(again.kept(), block.details()))).isEqualTo(clicks(block));
  }

  private Block withParts(byte[] kept, byte[] details) {
    return new Block(block.key(), block.recorded(), block.count(), block.last(), kept, details);
  }

  @Test
  void aDeletionErasesOnlyItsLinksPagesFromOldAggregates() {
    Set<String> own = new HashSet<>();
    Set<String> others = new HashSet<>();
    for (Block each : ReleasedKeyspace.SCHEMA_1.blocks()) {
      if (!Orphan.isOrphan(each.key().link())) {
        clicks(each).forEach(click -> (click.link() == 0 ? own : others).add(click.referrerPage()));
      }
    }
    own.removeAll(others);
    others.add("");
    assertThat(own).contains("t.co/abc");
    server.clicks().purge(ClickFilter.of(LinkNumbers.of(0)));
    Statistics statistics = server.clicks().statistics(query(ClickFilter.ALL, MIDNIGHT));
    assertThat(requireNonNull(statistics.by().get(Dimension.REFERRER_PAGE)).values())
        .extracting(Value::value)
        .containsExactlyInAnyOrderElementsOf(others);
  }

  @Test
  void oldAggregatesDoNotKnowWhichVisitorsReturned() {
    Instant noon = MIDNIGHT.plus(Duration.ofHours(12));
    assertThat(server.clicks().statistics(query(ClickFilter.ALL, noon)).areVisitorsEstimated())
        .isTrue();
    StatisticsQuery ofLink = query(ClickFilter.of(LinkNumbers.of(0)), noon);
    assertThat(server.clicks().statistics(ofLink)).isEqualTo(expected.statistics(ofLink));
  }

  @Test
  void oldAggregatesStopReportingPagesWhenTheirDetailsExpire() {
    now = END.plus(Duration.ofDays(ClusterServer.FULL_DAYS + 31));
    Statistics statistics = server.clicks().statistics(query(ClickFilter.ALL, MIDNIGHT));
    assertThat(requireNonNull(statistics.by().get(Dimension.REFERRER_PAGE)).values())
        .containsExactly(new Value("", 8));
    assertThat(statistics.areVisitorsEstimated()).isTrue();
  }
}

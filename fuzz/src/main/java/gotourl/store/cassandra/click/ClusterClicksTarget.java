package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickFilter;
import gotourl.click.ClickFilter.Audience;
import gotourl.click.Dimension;
import gotourl.click.Periods;
import gotourl.click.QueryBudget;
import gotourl.click.StatisticsQuery;
import gotourl.fuzz.CombinedTarget;
import gotourl.fuzz.FuzzTarget;
import gotourl.fuzz.InputParts;
import gotourl.io.MalformedRecordException;
import gotourl.store.cassandra.click.BlockStore.Block;
import gotourl.store.cassandra.click.BlockStore.BlockKey;
import gotourl.store.cassandra.click.BlockStore.Summary;
import gotourl.store.clicks.query.Breakdowns;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;

/** A cluster's blocks, aggregates and summaries. Each has a permanent part and one that expires. */
public final class ClusterClicksTarget extends CombinedTarget {
  private static final BlockKey KEY = new BlockKey(1, 0, new UUID(0, 0), 0);

  public ClusterClicksTarget(List<Click> clicks) {
    super(new OfBlock(block(clicks)), new OfSum(clicks), new OfSummary(block(clicks)));
  }

  private static Block block(List<Click> clicks) {
    return LinkBlock.of(KEY, Instant.EPOCH, clicks);
  }

  private static <T> Optional<T> decode(byte[] input, BiFunction<byte[], byte[], T> decoder) {
    List<byte[]> parts = InputParts.split(input);
    try {
      return Optional.of(
          decoder.apply(parts.getFirst(), parts.size() > 1 ? parts.get(1) : new byte[0]));
    } catch (MalformedRecordException e) {
      return Optional.empty();
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("upgrade Goto");
      return Optional.empty();
    }
  }

  private record OfBlock(Block seed) implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
      return List.of(seed.kept(), InputParts.join(List.of(seed.kept(), seed.details())));
    }

    @Override
    public void check(byte[] input) {
      decode(
              input,
              (kept, details) ->
                  read(new Block(KEY, Instant.EPOCH, seed.count(), Instant.EPOCH, kept, details)))
          .filter(clicks ->
              !clicks.isEmpty()
                  && clicks.stream().allMatch(click -> click.target() <= Character.MAX_VALUE))
          .ifPresent(clicks -> assertThat(read(block(clicks))).isEqualTo(clicks));
    }

    private static List<Click> read(Block block) {
      List<Click> clicks = new ArrayList<>();
      LinkBlock.read(block, clicks::add);
      return clicks;
    }
  }

  private record OfSum(List<Click> clicks) implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
      DaySum sum = new DaySum();
      clicks.forEach(click -> sum.add(click, false, Map.of()));
      byte[] version0 = {0, 1, 0, 1, 0, 1, 0, 1, 0, 1, 0, 0, 0, 0, 0, 0, 0};
      return List.of(
          sum.values(),
          InputParts.join(List.of(sum.values(), sum.details())),
          InputParts.join(List.of(version0, new byte[] {7, 0})));
    }

    @Override
    public void check(byte[] input) {
      Optional<DaySum> cities =
          decode(input, (values, details) -> DaySum.read(values, details, Set.of(Dimension.CITY)));
      decode(input, DaySum::read)
          .ifPresent(sum -> {
            assertThat(counts(cities.orElseThrow(), Dimension.CITY))
                .isEqualTo(counts(sum, Dimension.CITY));
            DaySum again = DaySum.read(sum.values(), sum.details());
            assertThat(again.values()).isEqualTo(sum.values());
            assertThat(again.details()).isEqualTo(sum.details());
            assertThat(new DaySum().tryAdd(sum)).isTrue();
          });
    }

    private static Map<String, Long> counts(DaySum sum, Dimension dimension) {
      Map<String, Long> counts = new HashMap<>();
      sum.forEachValue(dimension, (value, hours) -> counts.put(value, hours.total()));
      return counts;
    }
  }

  private record OfSummary(Block block) implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
      // The summarizer only asks the store for the blocks of the day.
      BlockStore store =
          (BlockStore)
              Proxy.newProxyInstance(
                  BlockStore.class.getClassLoader(),
                  new Class<?>[] {BlockStore.class},
                  (_, _, _) -> List.of(block));
      return List.of(DaySummarizer.of(store, 1, 0, QueryBudget.DEFAULT).counts());
    }

    @Override
    public void check(byte[] input) {
      var _ = decode(input, (counts, ids) -> tryReport(new Summary(counts, ids)));
    }

    private boolean tryReport(Summary stored) {
      if (!DaySummary.isCurrent(stored, block.count().total())) {
        return false;
      }
      DaySummary summary = new DaySummary(0, stored);
      Periods day = Periods.one(Instant.EPOCH, Instant.EPOCH.plus(Duration.ofDays(1)));
      summary.forEachCount(
          (time, _, _, _) -> assertThat(time).isBetween(day.from(), day.until() - 1));
      Set<Dimension> by = EnumSet.allOf(Dimension.class);
      by.removeIf(dimension -> !summary.has(Set.of(dimension)));
      try (Breakdowns values =
          new Breakdowns(new StatisticsQuery(ClickFilter.ALL, day, by, 5), 1 << 20)) {
        summary.addValues(Audience.ALL, values);
      }
      return true;
    }
  }
}

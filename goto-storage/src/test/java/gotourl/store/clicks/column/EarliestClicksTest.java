package gotourl.store.clicks.column;

import static gotourl.store.clicks.column.ClickBlock.BATCH_ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.support.Seed;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EarliestClicksTest {

  private final Random random = new Random(Seed.next("EarliestClicksTest"));

  /**
   * The hash table is given the smallest possible size. The larger inputs then do not fit, which
   * tests the fallback of scanning the clicks in several passes.
   */
  @Test
  void findsTheSameValuesAsAMap() throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      EarliestClicks table = new EarliestClicks(0, arena, () -> {});
      for (int clicks : new int[] {0, 1, 5_000, 150_000, 30_000}) {
        check(table, random.longs(clicks, 0, clicks + 1).toArray());
        check(table, random.longs(clicks).map(key -> key << 1).toArray());
      }
    }
  }

  private void check(EarliestClicks table, long[] keys) throws IOException {
    long[] values = random.longs(keys.length, 0, 100_000).toArray();
    LongStream.Builder first = LongStream.builder();
    LongStream.Builder second = LongStream.builder();

    table.find(
        keys.length,
        () -> {
          for (int from = 0; from < keys.length; from += BATCH_ROWS) {
            int until = Math.min(keys.length, from + BATCH_ROWS);
            table.offer(
                Arrays.copyOfRange(keys, from, until),
                Arrays.copyOfRange(values, from, until),
                until - from);
          }
        },
        (found, count) -> Arrays.stream(found, 0, count).forEach(first),
        (found, count) -> Arrays.stream(found, 0, count).forEach(second));

    Map<Long, Long> smallest = new HashMap<>();
    for (int i = 0; i < keys.length; i++) {
      smallest.merge(keys[i], values[i], Math::min);
    }
    assertThat(first.build().sorted().toArray()).isEqualTo(values(smallest, false));
    assertThat(second.build().sorted().toArray()).isEqualTo(values(smallest, true));
  }

  private static long[] values(Map<Long, Long> smallest, boolean areSecond) {
    return smallest.entrySet().stream()
        .filter(each ->
            areSecond
                == (smallest.getOrDefault(each.getKey() ^ 1, Long.MAX_VALUE) < each.getValue()))
        .mapToLong(Map.Entry::getValue)
        .sorted()
        .toArray();
  }
}

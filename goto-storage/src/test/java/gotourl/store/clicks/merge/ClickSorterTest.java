package gotourl.store.clicks.merge;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.store.clicks.column.ClickReader;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.store.clicks.column.RecentClicks;
import gotourl.support.Seed;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClickSorterTest {

  private static final Instant START = Instant.parse("2026-01-31T23:59:00Z");

  private final Random random = new Random(Seed.next("ClickSorterTest"));

  @Test
  void sortsLikeAStableComparisonSort() throws IOException {
    ClickSorter sorter = new ClickSorter(() -> {});
    for (int round = 0; round < Seed.rounds(30, 1_000); round++) {
      List<Click> clicks = clicks(round == 0 ? 0 : random.nextInt(10_000));
      RecentClicks block = new RecentClicks(0);
      clicks.forEach(block::add);

      Map<MonthFileId, List<Click>> sorted = new HashMap<>();
      sorter.sort(block.view()).forEach((fileId, each) -> sorted.put(fileId, read(each)));

      assertThat(sorted)
          .isEqualTo(
              clicks.stream()
                  .sorted(Comparator.comparingLong(Click::link))
                  .collect(
                      groupingBy(
                          click -> MonthFileId.of(click.link(), click.time().getEpochSecond()))));
    }
  }

  /** Returns clicks with link numbers of up to 47 bits, whose times span up to 16 months. */
  private List<Click> clicks(int count) {
    long links = 1L << random.nextInt(48);
    long least = random.nextBoolean() ? 0 : -links;
    int seconds = 40 << random.nextInt(21);
    return IntStream.range(0, count)
        .mapToObj(row ->
            Click.at(random.nextLong(least, links), START.plusSeconds(random.nextInt(seconds)))
                .visitor(row + 1)
                .build())
        .toList();
  }

  private static List<Click> read(SortedClicks clicks) {
    ClickReader reader = new ClickReader(clicks, new Batch());
    return IntStream.range(0, clicks.rows())
        .mapToObj(row -> reader.click(row, clicks.links().at(row)))
        .toList();
  }
}

package gotourl.store.clicks.column;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.store.clicks.column.ClickBlock.Batch;
import gotourl.support.Seed;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClickReaderTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final int ROWS = 300;

  @Test
  void runsOfRowsCanBeReadInAnyOrder() {
    Random random = new Random(Seed.next("ClickReaderTest"));
    List<Click> clicks =
        IntStream.range(0, ROWS)
            .mapToObj(row ->
                Click.at(1, START.plusSeconds(row)).visitor(row + 1).city("City " + row).build())
            .toList();
    RecentClicks block = new RecentClicks(0);
    clicks.forEach(block::add);
    ClickReader reader = new ClickReader(block.view(), new Batch());

    for (int run = 0; run < 200; run++) {
      int from = random.nextInt(ROWS);
      int until = Math.min(ROWS, from + (1 << random.nextInt(8)));

      assertThat(IntStream.range(from, until).mapToObj(row -> reader.click(row, 1)))
          .isEqualTo(clicks.subList(from, until));
    }
  }
}

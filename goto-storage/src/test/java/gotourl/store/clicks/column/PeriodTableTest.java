package gotourl.store.clicks.column;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Periods;
import gotourl.support.Seed;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeriodTableTest {

  @Test
  void everyEntryGetsThePeriodOfItsTime() {
    Random random = new Random(Seed.next("PeriodTableTest"));
    for (int round = 0; round < Seed.rounds(300, 30_000); round++) {
      // The boundaries of the periods are random numbers from 100 to 299. Duplicates among them
      // create empty periods. The times range from 0 to 399, so some fall outside all periods.
      Periods periods =
          new Periods(random.longs(2 + random.nextInt(40), 100, 300).sorted().toArray());
      int entries = random.nextInt(random.nextBoolean() ? 10 : 3_000);
      long[] seconds = random.longs(entries, 0, 1 + random.nextInt(400)).sorted().toArray();

      int[] found = IntStream.range(0, entries).toArray();
      new PeriodTable(periods, entries, entry -> seconds[entry]).toPeriods(found, entries);

      assertThat(found).isEqualTo(Arrays.stream(seconds).mapToInt(periods::of).toArray());
    }
  }
}

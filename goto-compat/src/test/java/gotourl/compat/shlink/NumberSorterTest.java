package gotourl.compat.shlink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberSorterTest {
  @Test
  void aKeySortsBeforeLongerKeysThatStartWithIt() {
    try (NumberSorter sorter = new NumberSorter(false, NumberSorter.RUN_BYTES)) {
      sorter.add(NumberSorter.entry(new byte[] {1, 0}, 1));
      sorter.add(NumberSorter.entry(new byte[] {1}, Long.MAX_VALUE));
      sorter.add(NumberSorter.entry(new byte[] {}, 3));

      assertThat(sorter.finish().read(0, 3)).containsExactly(3, Long.MAX_VALUE, 1);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "false, 5000", "true, 5000", "true, 1000000"})
  void sortsByKeyAndThenByNumberWithAnyNumberOfRuns(boolean isDescending, int runBytes) {
    int[] keys = new Random(1).ints(2_000, 0, 256).toArray();
    Comparator<Long> ascending =
        Comparator.<Long>comparingInt(number -> keys[number.intValue()])
            .thenComparing(Comparator.naturalOrder());
    long[] expected =
        LongStream.range(0, keys.length)
            .boxed()
            .sorted(isDescending ? ascending.reversed() : ascending)
            .mapToLong(Long::longValue)
            .toArray();

    try (NumberSorter sorter = new NumberSorter(isDescending, runBytes)) {
      for (int number = 0; number < keys.length; number++) {
        sorter.add(NumberSorter.entry(new byte[] {(byte) keys[number]}, number));
      }
      try (SortedNumbers sorted = sorter.finish()) {
        assertThat(sorted.size()).isEqualTo(keys.length);
        assertThat(sorted.read(0, keys.length)).isEqualTo(expected);
        assertThat(sorted.read(1_990, 3)).isEqualTo(Arrays.copyOfRange(expected, 1_990, 1_993));
      }
    }
  }
}

package gotourl.cli.stats;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.stats.ColumnChart.Characters;
import gotourl.cli.stats.ColumnChart.Column;
import gotourl.support.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnChartTest {

  private static final int[] STEPS = {1, 7};

  private static List<String> draw(int width, long... values) {
    List<Column> columns = new ArrayList<>();
    for (long value : values) {
      columns.add(new Column(value, (columns.size() + 1) + " Dec"));
    }
    return new ColumnChart(columns, width, STEPS, Characters.BLOCKS).lines();
  }

  @Test
  void aSingleClickIsAFullHeightColumn() {
    List<String> lines = draw(12, 0, 1, 0);
    assertThat(lines).hasSize(10);
    assertThat(lines.getFirst()).isEqualTo("1 ┤   ██");
    assertThat(lines.get(7)).isEqualTo("  │   ██");
    assertThat(lines.get(8)).isEqualTo("0 ┼─────────");
    assertThat(lines.getLast()).isEqualTo("   1 Dec");
  }

  @Test
  void oneClickAmongMillionsIsVisible() {
    assertThat(draw(20, 1, 0, 3_000_000).get(7)).isEqualTo("     │▁▁▁     ███");
  }

  /**
   * If there are more values than the chart has room for, adjacent values are added up into one
   * column, so that no click is left out.
   */
  @Test
  void moreColumnsThanCharactersAreAddedUp() {
    long[] values = new long[40];
    values[0] = 1;
    values[1] = 2;
    assertThat(draw(23, values).getFirst()).isEqualTo("3 ┤█");
    assertThat(draw(23, values).get(8)).isEqualTo("0 ┼" + "─".repeat(20));
  }

  @ParameterizedTest
  @CsvSource({
    "0,0",
    "7,7",
    "950,950",
    "9999,'9,999'",
    "10000,10k",
    "12000,12k",
    "999499,999k",
    "999500,1M",
    "1200000,1.2M",
    "15000000,15M",
    "5000000000000,5T"
  })
  void axisLabelsAreAbbreviated(long count, String text) {
    assertThat(ColumnChart.brief(count)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"0,1", "1,1", "9,9", "11,12", "100,100", "101,120", "2101,2400", "9000001,10000000"})
  void theAxisMaximumIsARoundNumber(long highest, long top) {
    assertThat(ColumnChart.top(highest)).isEqualTo(top);
  }

  @Test
  void everyChartFitsItsWidth() {
    Random random = new Random(Seed.next("ColumnChartTest"));
    for (int round = 0; round < 500; round++) {
      int count = 1 + random.nextInt(400);
      int width = 30 + random.nextInt(150);
      long max = 1 + random.nextLong(random.nextBoolean() ? 20 : 1L << 40);
      long[] values = random.longs(count, 0, max + 1).toArray();
      values[random.nextInt(count)] = max;
      List<String> lines = draw(width, values);
      assertThat(lines).allMatch(line -> line.length() <= width, "fits " + width);
      assertThat(lines.get(7)).as("the lowest line").contains("█");
    }
  }
}

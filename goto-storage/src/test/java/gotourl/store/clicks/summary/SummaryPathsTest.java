package gotourl.store.clicks.summary;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.Dimension;
import gotourl.store.clicks.ClickBuffer;
import gotourl.store.clicks.column.Month;
import gotourl.store.clicks.column.MonthFileId;
import gotourl.support.Seed;
import gotourl.support.SimDisk;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a summary is the same whether or not the clicks are first sorted by time. */
class SummaryPathsTest {

  private static final MonthFileId VOLUME = new MonthFileId(YearMonth.of(2026, 3), false);
  private static final int MONTH_SECONDS = 31 * 24 * 60 * 60;
  private static final int AMPLE_BYTES = 1 << 20;

  private final Random random = new Random(Seed.next("SummaryPathsTest"));
  private final ClickBuffer buffer = new ClickBuffer(new SimDisk(0, true), 0);

  @AfterEach
  void close() {
    buffer.close();
  }

  /**
   * Returns a month with three blocks of clicks. All clicks fall within the last {@code seconds}
   * seconds of the month.
   */
  private Month month(int seconds) throws IOException {
    for (int block = 0; block < 3; block++) {
      String country = block == 2 ? "CH" : "DE";
      buffer.addAll(Stream.generate(() -> click(seconds, country)).limit(15_000).toList());
    }
    return new Month(VOLUME, List.copyOf(buffer.snapshot().markedBlocks().keySet()), () -> {});
  }

  private Click click(int seconds, String country) {
    Instant time = Instant.ofEpochSecond(VOLUME.end() - 1 - random.nextInt(seconds));
    return Click.at(random.nextInt(300), time)
        .visitor(random.nextInt(5_000))
        .isBot(random.nextInt(5) == 0)
        .referrer(random.nextInt(30) + ".example")
        .country(country)
        .build();
  }

  private static TimeSort sort(Month month, QuarterCounts counts) {
    return new TimeSort(month, counts.clicksBySlot(), Arena.ofAuto());
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 200_000, MONTH_SECONDS})
  void theLastClicksAreTheSame(int seconds) throws IOException {
    Month month = month(seconds);
    QuarterCounts scanned = QuarterCounts.of(month);
    QuarterCounts sorted = QuarterCounts.of(month);

    scanned.countLastClicksOfMonth();
    sorted.countLastClicksByDay(sort(month, sorted));

    assertThat(scanned.encode())
        .isEqualTo(sorted.encode())
        .isNotEqualTo(QuarterCounts.of(month).encode());
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 200_000, MONTH_SECONDS})
  void theDimensionsAreTheSame(int seconds) throws IOException {
    Month month = month(seconds);
    QuarterCounts counts = QuarterCounts.of(month);
    TimeSort sort = sort(month, counts);
    for (Dimension dimension : Dimension.values()) {
      DimensionTally any = new DimensionTally(month, counts.clicksBySlot(), dimension, AMPLE_BYTES);
      DimensionTally sorted =
          new DimensionTally(month, counts.clicksBySlot(), dimension, AMPLE_BYTES);

      assertThat(any.tryCount(sort)).isTrue();
      assertThat(sorted.tryCountSorted(sort)).isTrue();

      assertThat(List.of(any.values(), any.days(), any.quarters()))
          .as("%s", dimension)
          .isEqualTo(List.of(sorted.values(), sorted.days(), sorted.quarters()));
    }
  }

  @Test
  void everyMinuteOfAMonthIsInItsInterval() {
    for (int minute = 0; minute < MONTH_SECONDS / 60; minute++) {
      assertThat(Month.quarter(minute)).isEqualTo(minute / 15);
    }
  }
}

package gotourl.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntervalsTest {

  @ParameterizedTest
  @CsvSource({"0, false", "59, false", "60, true", "-59, false", "-60, true"})
  void anIntervalPassesInEitherDirection(int seconds, boolean expected) {
    Instant now = Instant.EPOCH.plusSeconds(seconds);

    assertThat(Intervals.hasPassed(Duration.ofMinutes(1), Instant.EPOCH, now)).isEqualTo(expected);
  }
}

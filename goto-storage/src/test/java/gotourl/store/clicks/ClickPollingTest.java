package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how long the recording thread waits between two polls of the ring buffers. */
class ClickPollingTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an idle server notices the next click soon, 25, 0, 5",
    "single clicks are not delayed, 5, 1, 5",
    "a small crowd waits no longer than the limit, 5, 2, 25",
    "a large crowd is read in batches of 50, 5, 25, 10",
    "a sudden flood is read at full speed, 25, 1250, 5"
  })
  void thePauseFollowsTheRateOfClicks(String load, int lastMillis, int clicks, int nextMillis) {
    long next = ClickRecording.nextPause(Duration.ofMillis(lastMillis).toNanos(), clicks);
    assertThat(Duration.ofNanos(next)).as(load).hasMillis(nextMillis);
  }
}

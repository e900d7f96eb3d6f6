package gotourl.store.clicks;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.Click;
import gotourl.click.ClickRings;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how long the recording thread waits between two polls of the ring buffers. */
class ClickPollingTest {

  private final SimClickDisks disks = new SimClickDisks(1);
  private final ClickRings rings = new ClickRings();
  private final ClickJournal journal = new ClickJournal(disks.journal());
  private final ClickIntake intake =
      new ClickIntake(
          rings,
          entry -> Click.withoutDetails(entry.link(), Instant.EPOCH),
          ClickIntake.Listener.NONE,
          0,
          journal,
          () -> 0);
  private final ClickRecording recording = new ClickRecording(intake, journal);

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

  @Test
  void anIdleRecorderSleepsUntilItHasReadAClick() {
    assertThat(pauseAfter(20)).hasMillis(5);
    assertThat(pauseAfter(1)).hasMillis(500);
    assertThat(pauseAfter(100)).hasMillis(500);

    rings.newRing().count(1, 0);

    assertThat(pauseAfter(2)).hasMillis(5);
    assertThat(intake.unsaved()).isZero();
  }

  @Test
  void aRecorderWithUnsavedClicksStaysAwake() {
    disks.fail();
    rings.newRing().count(1, 0);

    assertThat(pauseAfter(100)).hasMillis(5);
  }

  private Duration pauseAfter(int polls) {
    for (int i = 1; i < polls; i++) {
      var _ = recording.poll();
    }
    return Duration.ofNanos(recording.poll());
  }
}

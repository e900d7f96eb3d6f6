package gotourl.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostPacerTest {

  private static final Duration SPACING = Duration.ofSeconds(5);

  private Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private final HostPacer pacer = new HostPacer(() -> now);

  @Test
  void spacesOutTheTurnsOfEachHost() {
    assertThat(pacer.tryTakeTurn("a", SPACING)).isZero();
    assertThat(pacer.tryTakeTurn("b", SPACING)).isZero();
    now = now.plusSeconds(2);
    assertThat(pacer.tryTakeTurn("a", SPACING)).hasSeconds(3);
    now = now.plusSeconds(3);
    assertThat(pacer.tryTakeTurn("a", SPACING)).isZero();
    now = now.minusSeconds(3_600);
    assertThat(pacer.tryTakeTurn("a", SPACING)).isZero();
  }

  @Test
  void aPauseEndsWhenTheClockIsSetBack() {
    pacer.pause("a", "120");
    now = now.minusSeconds(3_600);
    assertThat(pacer.isPaused("a")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "120, 120",
    "'Sun, 1 Mar 2026 13:00:00 GMT', 3600",
    "999999999999999999, 86400",
    "soon, 600",
    "'', 600"
  })
  void honorsRetryAfter(String header, int seconds) {
    pacer.pause("a", header);
    assertThat(pacer.isPaused("a")).isTrue();
    assertThat(pacer.tryTakeTurn("a", SPACING)).hasSeconds(seconds);
    now = now.plusSeconds(seconds);
    assertThat(pacer.isPaused("a")).isFalse();
  }
}

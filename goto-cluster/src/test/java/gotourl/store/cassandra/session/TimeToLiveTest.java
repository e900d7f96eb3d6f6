package gotourl.store.cassandra.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TimeToLiveTest {

  private static final Instant NOW = Instant.parse("2026-12-24T00:00:00Z");

  @Test
  void aTtlBeyondCassandrasMaximumMeansNoExpiry() {
    assertThat(TimeToLive.seconds(Duration.ofDays(90), NOW)).isEqualTo(90 * 86_400);
    assertThat(TimeToLive.seconds(Duration.ofDays(4_040), NOW)).isEqualTo(4_040 * 86_400);
    assertThat(TimeToLive.seconds(Duration.ofDays(4_045), NOW)).isEqualTo(TimeToLive.NO_EXPIRY);
    assertThat(TimeToLive.seconds(Duration.ofDays(36_500), NOW)).isEqualTo(TimeToLive.NO_EXPIRY);
    assertThat(TimeToLive.seconds(Duration.ofDays(36_500), Instant.EPOCH))
        .isEqualTo(TimeToLive.NO_EXPIRY);
    assertThat(TimeToLive.seconds(Duration.ZERO, NOW)).as("0 would be for good").isEqualTo(1);
  }
}

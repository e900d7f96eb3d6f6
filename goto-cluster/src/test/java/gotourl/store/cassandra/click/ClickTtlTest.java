package gotourl.store.cassandra.click;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClickTtlTest {
  @Test
  void aClockJumpNeitherExpiresEarlierClicksNorProlongsNewOnes() {
    Instant trusted = Instant.parse("2026-12-31T00:00:00Z");
    Instant now = Instant.parse("2028-12-31T00:00:00Z");
    ClickRetention retention = new ClickRetention(9, () -> now, () -> trusted);

    assertThat(Duration.ofSeconds(retention.remainingTtl(trusted))).hasDays(10);
    assertThat(Duration.ofSeconds(retention.remainingTtl(now))).hasDays(10);
    assertThat(retention.remainingTtl(Instant.EPOCH)).isEqualTo(ClickRetention.EXPIRED);
  }
}

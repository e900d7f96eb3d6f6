package gotourl.http.tls;

import static gotourl.http.tls.SessionTicketKeys.ROTATION;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SessionTicketKeysTest {

  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");

  @Test
  void keepsRotatingAfterTheClockIsSetBack() {
    SessionTicketKeys keys = new SessionTicketKeys();
    assertThat(keys.rotateIfDue(NOW)).isFalse();
    assertThat(keys.rotateIfDue(NOW.plus(ROTATION).minusSeconds(1))).isFalse();
    assertThat(keys.rotateIfDue(NOW.plus(ROTATION))).isTrue();

    Instant earlier = NOW.minus(Duration.ofDays(30));
    assertThat(keys.rotateIfDue(earlier)).isTrue();
    assertThat(keys.rotateIfDue(earlier.plusSeconds(1))).isFalse();
    assertThat(keys.rotateIfDue(earlier.plus(ROTATION))).isTrue();
  }
}

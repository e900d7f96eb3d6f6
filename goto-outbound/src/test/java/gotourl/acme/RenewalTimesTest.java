package gotourl.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RenewalTimesTest {

  private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
  private static final String NAME = "go.example";

  private final RenewalTimes times = new RenewalTimes(new Random(1));
  private final StoredCertificate certificate =
      new StoredCertificate(
          "",
          "",
          TestCertificates.of(NAME, TestCertificates.newKey(), NOW, NOW.plus(Duration.ofDays(90))));

  @Test
  void fetchesRenewalInformationAgainAfterTheClockIsSetBack() {
    times.fail(NAME, certificate, NOW);
    assertThat(times.isToBeAsked(NAME, certificate, NOW)).isFalse();
    assertThat(times.isToBeAsked("other.example", certificate, NOW)).isFalse();
    assertThat(times.isToBeAsked(NAME, certificate, NOW.minus(Duration.ofDays(2)))).isTrue();
  }
}

package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkSettingsTest {

  @Test
  void onlyRedirectStatusCodesAreAllowed() {
    for (int status = -1; status < 600; status++) {
      boolean is =
          status == 0
              || status == 301
              || status == 302
              || status == 303
              || status == 307
              || status == 308;
      assertThat(LinkSettings.isStatus(status)).as("%s", status).isEqualTo(is);
    }
    assertThatThrownBy(() -> settings(Optional.empty(), 304, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void theCacheDurationIsAtMostOneYear() {
    assertThat(settings(Optional.empty(), 301, LinkSettings.MAX_CACHE_SECONDS).cacheSeconds())
        .isEqualTo(31_536_000);
    for (int seconds : new int[] {-1, LinkSettings.MAX_CACHE_SECONDS + 1}) {
      assertThatThrownBy(() -> settings(Optional.empty(), 301, seconds))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void timesHaveFourDigitYearsAndMillisecondPrecision() {
    assertThat(settings(Optional.of(LinkSettings.MAX_TIME), 0, 0).validUntil())
        .contains(LinkSettings.MAX_TIME);
    for (Instant time :
        new Instant[] {
          Instant.EPOCH.minusMillis(1),
          LinkSettings.MAX_TIME.plusMillis(1),
          Instant.MIN,
          Instant.MAX,
          Instant.EPOCH.plusNanos(1)
        }) {
      assertThatThrownBy(() -> settings(Optional.of(time), 0, 0))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  private static LinkSettings settings(Optional<Instant> until, int status, int cacheSeconds) {
    return LinkSettings.NONE
        .withValidUntil(until)
        .withRedirectStatus(status)
        .withCacheSeconds(cacheSeconds);
  }
}

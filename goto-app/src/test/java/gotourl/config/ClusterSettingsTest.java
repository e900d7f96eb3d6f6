package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSettingsTest {

  private static final String CLUSTER = "cassandra://a/links";

  @ParameterizedTest
  @ValueSource(strings = {"0s", "3601s", "61m", "2h", "5", "s", "5d", "-1s", "1.5s"})
  void aDurationOutOfRangeIsAnError(String ttl) {
    assertThat(load(Setting.CACHE_TTL, ttl))
        .isInstanceOfSatisfying(
            Configuration.Invalid.class,
            invalid ->
                assertThat(invalid.errors())
                    .containsExactly(
                        "-cache-ttl: \""
                            + ttl
                            + "\" must be a duration from 1s to 1h, such as 30s or 5m"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1s", "3600s", "60m", "1h"})
  void aDurationMayBeInSecondsMinutesOrHours(String ttl) {
    assertThat(load(Setting.CACHE_TTL, ttl)).isInstanceOf(Configuration.Valid.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0%", "76%", "1000", "m", "256k", "2g "})
  void aSizeIsAShareOfTheHeapOrHasAUnit(String size) {
    assertThat(load(Setting.CACHE_SIZE, size)).isInstanceOf(Configuration.Invalid.class);
  }

  private static Configuration.Loaded load(Setting setting, String value) {
    return Configuration.load(Map.of(Setting.STORE, CLUSTER, setting, value), Map.of());
  }
}

package gotourl.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AcmeResponseTest {

  private static final Instant NOW = Instant.parse("2026-11-06T08:00:00Z");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "120",
        "Fri, 06 Nov 2026 08:02:00 GMT",
        "Friday, 06-Nov-26 08:02:00 GMT",
        "Fri Nov  6 08:02:00 2026"
      })
  void readsSecondsAndEveryDateFormat(String value) {
    assertThat(response(Map.of("Retry-After", List.of(value))).retryAfter())
        .isEqualTo(NOW.plusSeconds(120));
  }

  @ParameterizedTest
  @ValueSource(strings = {"120", "Fri, 06 Nov 2026 05:02:00 GMT"})
  void waitsEquallyLongIfTheClocksDiffer(String value) {
    Map<String, List<String>> headers =
        Map.of("Retry-After", List.of(value), "Date", List.of("Fri, 06 Nov 2026 05:00:00 GMT"));
    assertThat(response(headers).retryAfter()).isEqualTo(NOW.plusSeconds(120));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "0",
        "-5",
        "soon",
        "Fri, 06 Nov 2026 07:00:00 GMT",
        "Fri, 36 Nov 2026 09:00:00 GMT"
      })
  void ignoresAMalformedOrPastValue(String value) {
    assertThat(response(Map.of("Retry-After", List.of(value))).retryAfter()).isNull();
  }

  @Test
  void limitsTheWaitToAWeek() {
    assertThat(
            response(Map.of("Retry-After", List.of("Fri, 31 Dec 9999 23:59:59 GMT"))).retryAfter())
        .isEqualTo(NOW.plus(AcmeResponse.MAX_RETRY_AFTER));
  }

  private static AcmeResponse response(Map<String, List<String>> headers) {
    return AcmeResponse.of(503, HttpHeaders.of(headers, (name, value) -> true), NOW);
  }
}

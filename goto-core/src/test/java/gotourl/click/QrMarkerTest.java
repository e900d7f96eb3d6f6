package gotourl.click;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QrMarkerTest {

  @ParameterizedTest
  @CsvSource({
    "qr=1, ''",
    "qr=1&a=b, a=b",
    "a=%20&qr=1, a=%20",
    "a&qr=1&&b=, a&&b=",
    "qr=1&qr=2&qr=1, qr=2",
    "qr=10&qr=1, qr=10"
  })
  void theMarkerIsFoundAndRemovedAnywhereInTheQuery(String query, String rest) {
    assertThat(QrMarker.isIn(query)).isTrue();
    assertThat(QrMarker.removeFrom(query)).isEqualTo(rest);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "qr", "qr=", "qr=0", "qr=10", "QR=1", "myqr=1", "next=/a?qr=1"})
  void similarParametersAreOrdinary(String query) {
    assertThat(QrMarker.isIn(query)).isFalse();
    assertThat(QrMarker.removeFrom(query)).isEqualTo(query);
  }
}

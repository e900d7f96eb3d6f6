package gotourl.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class JsonIntegerTest {

  @Test
  void aNumberWithoutAFractionIsAnIntegerHoweverItIsWritten() {
    for (String number : new String[] {"100", "100.0", "1E+2", "1e2", "0.1e3", "10000e-2"}) {
      assertThat(JsonInteger.parse(number)).as(number).isEqualTo(OptionalLong.of(100));
    }
    for (String zero : new String[] {"0", "-0", "0.0", "0e999999999", "-0.00E-5"}) {
      assertThat(JsonInteger.parse(zero)).as(zero).isEqualTo(OptionalLong.of(0));
    }
    assertThat(JsonInteger.parse("-7.0")).isEqualTo(OptionalLong.of(-7));
    assertThat(JsonInteger.parse("9223372036854775807.0"))
        .isEqualTo(OptionalLong.of(Long.MAX_VALUE));
  }

  @Test
  void fractionsAndOutOfRangeNumbersAreRejected() {
    for (String number :
        new String[] {
          "1.5",
          "1e-1",
          "100.000000000000000000000000000000000000000001",
          "9223372036854775808",
          "1e19",
          "1e999999999",
          "1e-999999999",
          "1e99999999999",
          "9".repeat(64)
        }) {
      assertThat(JsonInteger.parse(number)).as(number).isEmpty();
    }
  }
}

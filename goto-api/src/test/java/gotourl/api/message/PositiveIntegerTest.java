package gotourl.api.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositiveIntegerTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 30, Integer.MAX_VALUE})
  void parsesTheCanonicalForm(int number) {
    assertThat(PositiveInteger.parse(Integer.toString(number))).hasValue(number);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "03", "+3", "-3", " 3", "2147483648", "99999999999999999999"})
  void rejectsOtherFormsAndNumbersOutOfRange(String text) {
    assertThat(PositiveInteger.parse(text)).isEmpty();
  }
}

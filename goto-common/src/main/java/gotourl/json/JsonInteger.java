package gotourl.json;

import java.math.BigDecimal;
import java.util.OptionalLong;

/**
 * Parses integers as JSON Schema 2020-12 defines them: any number without a fractional part. {@code
 * 100}, {@code 100.0} and {@code 1E+2} are equal.
 */
public final class JsonInteger {

  private static final int MAX_DIGITS = 19;

  private JsonInteger() {}

  /**
   * Parses a JSON number.
   *
   * @return empty if the number has a fraction or does not fit into a long
   */
  public static OptionalLong parse(String number) {
    try {
      BigDecimal value = new BigDecimal(number).stripTrailingZeros();
      // Check the magnitude first, so that a huge exponent is never expanded.
      boolean isInteger = value.scale() <= 0;
      boolean isShort = (long) value.precision() - value.scale() <= MAX_DIGITS;
      return isInteger && isShort ? OptionalLong.of(value.longValueExact()) : OptionalLong.empty();
    } catch (ArithmeticException | NumberFormatException beyond) {
      return OptionalLong.empty();
    }
  }
}

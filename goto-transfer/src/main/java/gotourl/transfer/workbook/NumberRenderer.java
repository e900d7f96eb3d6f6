package gotourl.transfer.workbook;

import gotourl.transfer.workbook.FormatSection.Token;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats a number using a {@link FormatSection}. Fractions and exponents are not supported. */
final class NumberRenderer {

  /** Excel keeps only 15 significant digits. */
  private static final MathContext PRECISION = new MathContext(15);

  private final FormatSection section;
  private final List<Token> tokens;

  /** The index of the decimal point, or the number of tokens if there is none. */
  private final int point;

  /** The number of placeholders before each token, and before the end. */
  private final int[] placeholdersBefore;

  /** Whether each token is a comma that follows a placeholder, or another such comma. */
  private final boolean[] isSeparator;

  private final boolean groupsThousands;
  private final int exponent;

  NumberRenderer(FormatSection section) {
    this.section = section;
    this.tokens = section.tokens();
    int index = tokens.indexOf(new Token(".", "."));
    this.point = index < 0 ? tokens.size() : index;
    placeholdersBefore = new int[tokens.size() + 1];
    isSeparator = new boolean[tokens.size()];
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      placeholdersBefore[i + 1] = placeholdersBefore[i] + (token.isDigit() ? 1 : 0);
      isSeparator[i] =
          i > 0 && token.code().equals(",") && (tokens.get(i - 1).isDigit() || isSeparator[i - 1]);
    }
    groupsThousands =
        IntStream.range(0, point).anyMatch(i -> isSeparator[i] && placeholders(i, point) > 0);
    exponent = exponent();
  }

  FormatSection section() {
    return section;
  }

  /** Returns the number without formatting, and never with an exponent. */
  static String general(BigDecimal number) {
    return number.round(PRECISION).stripTrailingZeros().toPlainString();
  }

  /** Returns the formatted number, or {@code null} if Excel's output cannot be reproduced. */
  @Nullable String render(BigDecimal number) {
    if (!section.isReproducible()) {
      return null;
    }
    BigDecimal rounded =
        number
            .abs()
            .round(PRECISION)
            .scaleByPowerOfTen(exponent)
            .setScale(placeholders(point, tokens.size()), RoundingMode.HALF_UP);
    String[] digits = (rounded.stripTrailingZeros().toPlainString() + ".").split("\\.", -1);
    String integer = digits[0].equals("0") ? "" : digits[0];
    StringBuilder out = new StringBuilder();
    boolean isZero = rounded.signum() == 0;
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      switch (token.code()) {
        case "", "%" -> out.append(token.text());
        case "0", "#", "?" -> {
          if (i < point) {
            appendInteger(out, i, integer);
          } else {
            int position = placeholders(point, i);
            out.append(position < digits[1].length() ? digits[1].charAt(position) : filler(token));
          }
        }
        case "." -> out.append(i == point && placeholders(0, i) == 0 ? integer + "." : ".");
        case "," -> out.append(isSeparator[i] ? "" : ",");
        case "general" -> {
          out.append(general(number.abs()));
          isZero = number.signum() == 0;
        }
        default -> {
          return null;
        }
      }
    }
    return ((number.signum() < 0 && !isZero ? "-" : "") + out).strip();
  }

  /**
   * Returns the power of ten by which the format scales the number. Each percent sign multiplies it
   * by 100, and each comma after the digits divides it by 1000.
   */
  private int exponent() {
    int power = 0;
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i).code().equals("%")) {
        power += 2;
      } else if (isSeparator[i] && placeholders(i, i < point ? point : tokens.size()) == 0) {
        power -= 3;
      }
    }
    return power;
  }

  /** Appends the digit for one placeholder. The leftmost placeholder also gets any extra digits. */
  private void appendInteger(StringBuilder out, int index, String integer) {
    int own = placeholders(index + 1, point);
    int first = placeholders(0, index) == 0 ? Math.max(own, integer.length() - 1) : own;
    for (int power = first; power >= own; power--) {
      int at = integer.length() - 1 - power;
      String digit = at >= 0 ? integer.substring(at, at + 1) : filler(tokens.get(index));
      out.append(digit);
      if (power > 0 && power % 3 == 0 && !digit.isBlank() && groupsThousands) {
        out.append(',');
      }
    }
  }

  /** Returns what a placeholder displays where the number has no digit. */
  private static String filler(Token placeholder) {
    return switch (placeholder.code()) {
      case "0" -> "0";
      case "?" -> " ";
      default -> "";
    };
  }

  private int placeholders(int from, int to) {
    return placeholdersBefore[to] - placeholdersBefore[from];
  }
}

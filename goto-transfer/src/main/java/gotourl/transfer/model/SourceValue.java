package gotourl.transfer.model;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses numbers and booleans in the formats of other programs. */
public final class SourceValue {

  /** Any number with this many digits fits into a long. */
  private static final int MAX_DIGITS = 18;

  /** A number with thousands separators. */
  private static final Pattern GROUPED =
      Pattern.compile("\\d{1,3}(?:([,. '’\\u00A0\\u202F])\\d{3})(?:\\1\\d{3})*");

  private static final Pattern WHOLE = Pattern.compile("^(\\d++)[.,]0++$");

  /** Matches a large number in Excel's scientific notation, such as {@code 1.2E+11}. */
  private static final Pattern EXPONENT = Pattern.compile("\\d(?:[.,]\\d{1,9})?[eE]\\+?\\d{1,2}");

  private static final Set<String> TRUE =
      Set.of(
          """
          true t yes y on 1 1.0 x ja oui si sí wahr vrai verdadero vero waar verdadeiro prawda pravda
          sant sand sann tosi igaz doğru истина\
          """
              .split("[ \n]"));

  private static final Set<String> FALSE =
      Set.of(
          """
          false f no n off 0 0.0 nein non nee falsch faux falso onwaar fałsz nepravda falskt falsk
          usann epätosi hamis yanliş ложь\
          """
              .split("[ \n]"));

  private SourceValue() {}

  /**
   * Parses a count, including spreadsheet formats such as {@code 1,234} and {@code 12.0}. Returns 0
   * for blank text.
   */
  public static long count(String text) throws InvalidRowException {
    String number = text.strip();
    if (number.isEmpty()) {
      return 0;
    }
    boolean isPlain = isDigits(number);
    String digits = isPlain ? number : digits(number);
    if (!(isPlain || isDigits(digits)) || digits.length() > MAX_DIGITS) {
      throw new InvalidRowException(QuotedText.of(number) + " is not a number");
    }
    return Long.parseLong(digits);
  }

  private static boolean isDigits(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  private static String digits(String number) {
    if (GROUPED.matcher(number).matches()) {
      return number.replaceAll("\\D", "");
    }
    return EXPONENT.matcher(number).matches()
        ? new BigDecimal(number.replace(',', '.')).stripTrailingZeros().toPlainString()
        : WHOLE.matcher(number).replaceFirst("$1");
  }

  /** Parses a number in the inclusive range from {@code min} to {@code max}. */
  public static int between(int min, int max, String text) throws InvalidRowException {
    long number = count(text);
    if (text.isBlank() || number < min || number > max) {
      throw new InvalidRowException(
          QuotedText.of(text.strip()) + " must be between " + min + " and " + max);
    }
    return (int) number;
  }

  /** Returns a target as Kutt sends it, which escapes a percent sign that starts no escape. */
  public static String withPercentSignsEscaped(String target) {
    return target.contains("%") ? target.replaceAll("%(?!\\p{XDigit}{2})", "%25") : target;
  }

  /** Returns whether a cell that may hold any value says "no". */
  public static boolean isFalse(String text) {
    try {
      return !flag(text);
    } catch (InvalidRowException otherValue) {
      return text.strip().matches("\\[]|\\{}");
    }
  }

  /** Parses a boolean, including PostgreSQL's format and the words of spreadsheets. */
  public static boolean flag(String text) throws InvalidRowException {
    return findFlag(text)
        .orElseThrow(
            () -> new InvalidRowException(QuotedText.of(text.strip()) + " must be true or false"));
  }

  static Optional<Boolean> findFlag(String text) {
    String word = text.strip().toLowerCase(Locale.ROOT);
    return FALSE.contains(word) || TRUE.contains(word)
        ? Optional.of(TRUE.contains(word))
        : Optional.empty();
  }
}

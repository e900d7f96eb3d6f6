package gotourl.transfer.model;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes what a spreadsheet makes of a text that it takes for a boolean, a number, a date or a
 * time. For example, it saves {@code 007} as {@code 7}, and {@code 2024-01} as {@code Jan-24}.
 */
public final class Respelling {

  /** A spreadsheet rounds only numbers with more digits than this. */
  private static final int SHOWN_DIGITS = 9;

  /** Excel replaces all further digits with zeros. */
  private static final int STORED_DIGITS = 15;

  /** Matches a number with a decimal point, whose digits may be grouped by commas. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "[-+]?(?=\\.?\\d)(?:\\d{1,3}(?:,\\d{3}){1,99}|\\d{0,300})(?:\\.\\d{0,300})?(?:[eE][-+]?\\d{1,9})?");

  private static final Pattern FRACTION = Pattern.compile("(\\d{1,9}) (\\d{1,9})/([1-9]\\d{0,8})");

  private static final Pattern UNITS = Pattern.compile("[\\p{Sc}%]");
  private static final Pattern TOKEN = Pattern.compile("\\d+|\\p{L}+|[^\\s\\p{Z}]");
  private static final Pattern DATE_NUMBER = Pattern.compile("\\d{1,2}|[1-9]\\d{2,3}");

  /** Keeps words such as "marketing" from counting as months, which are known by their start. */
  private static final Pattern MONTH = Pattern.compile(".{3,4}|march|april|.*(?:uary?|gust|ber)");

  private static final Set<String> TIME_WORDS = Set.of("am", "pm", "t");

  /** The numbers and separators of a text that may be a date or a time. */
  private record Parts(List<Integer> numbers, Set<String> separators) {}

  private Respelling() {}

  /** Returns whether a spreadsheet may have saved the text as this cell. */
  public static boolean isPossible(String text, String cell) {
    return isSameFlag(text, cell) || isSameNumber(text, cell) || isSameDate(text, cell);
  }

  private static boolean isSameFlag(String text, String cell) {
    Optional<Boolean> flag = SourceValue.findFlag(text);
    return flag.isPresent()
        && text.length() > 3
        && cell.length() > 3
        && flag.equals(SourceValue.findFlag(cell));
  }

  /** Returns whether the cell is the number with a decimal point or comma, to the digits shown. */
  static boolean isSameNumber(String text, String cell) {
    return (UNITS.matcher(text).find() || !UNITS.matcher(cell).find())
        && readings(text)
            .anyMatch(exact -> readings(cell).anyMatch(shown -> isRounded(exact, shown)));
  }

  private static Stream<BigDecimal> readings(String text) {
    String plain = UNITS.matcher(text).replaceAll("").replace('\u00A0', ' ').strip();
    Matcher fraction = FRACTION.matcher(plain);
    if (fraction.matches()) {
      return Stream.of(
          new BigDecimal(fraction.group(2))
              .divide(new BigDecimal(fraction.group(3)), MathContext.DECIMAL64)
              .add(new BigDecimal(fraction.group(1))));
    }
    return Stream.of(plain, plain.replace(',', '\0').replace('.', ',').replace('\0', '.'))
        .filter(NUMBER.asMatchPredicate())
        .map(number -> stored(number.replace(",", "")))
        .flatMap(number ->
            text.endsWith("%") ? Stream.of(number, number.movePointLeft(2)) : Stream.of(number));
  }

  /** Returns the number within the range that a spreadsheet can store. */
  private static BigDecimal stored(String number) {
    double value = Double.parseDouble(number);
    return Double.isInfinite(value)
        ? BigDecimal.valueOf(Math.copySign(Double.MAX_VALUE, value))
        : value == 0 ? BigDecimal.ZERO : new BigDecimal(number);
  }

  private static boolean isRounded(BigDecimal exact, BigDecimal shown) {
    BigDecimal unit =
        (shown.precision() > STORED_DIGITS ? shown.stripTrailingZeros() : shown).ulp();
    return exact.compareTo(shown) == 0
        || ((exact.precision() > SHOWN_DIGITS || shown.scale() < 0)
            && exact.subtract(shown).abs().compareTo(unit) < 0);
  }

  /**
   * A date keeps its numbers or gets other separators. An edit changes numbers between the same.
   */
  private static boolean isSameDate(String text, String cell) {
    Parts before = parts(text);
    Parts after = before == null ? null : parts(cell);
    if (before == null || after == null || addsOrRemovesWords(text, cell)) {
      return false;
    }
    List<Integer> left = new ArrayList<>(after.numbers);
    return !before.separators.equals(after.separators)
        || before.numbers.stream().allMatch(number -> tryTake(left, number));
  }

  /** Removes a number from the list. A year can gain or lose its century. */
  private static boolean tryTake(List<Integer> numbers, Integer number) {
    return numbers.remove(/* element */ number)
        || numbers.remove(/* element */ (Integer) (number >= 1000 ? number % 100 : number + 2000));
  }

  private static boolean addsOrRemovesWords(String text, String cell) {
    List<String> before = List.of(text.split("[\\s,;]+"));
    List<String> after = List.of(cell.split("[\\s,;]+"));
    return before.containsAll(after) || after.containsAll(before);
  }

  /**
   * Returns null unless the text mixes digits with punctuation or month names, and nothing else.
   */
  private static @Nullable Parts parts(String text) {
    List<Integer> numbers = new ArrayList<>();
    Set<String> separators = new HashSet<>();
    int months = 0;
    Matcher tokens = TOKEN.matcher(text.toLowerCase(Locale.ROOT));
    while (tokens.find()) {
      String token = tokens.group();
      if (DATE_NUMBER.matcher(token).matches()) {
        numbers.add(Integer.valueOf(token));
      } else if (TIME_WORDS.contains(token) || !Character.isLetterOrDigit(token.codePointAt(0))) {
        separators.add(token);
      } else if (MONTH.matcher(token).matches() && WrittenTime.month(token) > 0) {
        numbers.add(WrittenTime.month(token));
        months++;
      } else {
        return null;
      }
    }
    boolean isMixed = numbers.size() > months && (months > 0 || !separators.isEmpty());
    return isMixed ? new Parts(numbers, separators) : null;
  }
}

package gotourl.transfer.workbook;

import gotourl.transfer.model.QuotedText;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns a {@link StoredCell} into its value and the text that it displays. A date is stored as a
 * number of days, and only its format shows that it is a date (ECMA-376, part 1, 18.17.4).
 */
final class CellDecoder {

  /** Errors that Google Sheets and other programs may save as the text result of a formula. */
  private static final Set<String> ERRORS =
      Set.of("#NULL!", "#DIV/0!", "#VALUE!", "#REF!", "#NAME?", "#NUM!", "#N/A", "#ERROR!");

  /** The maximum length and exponent of a number in a cell. */
  private static final int MAX_DIGITS = 400;

  /** The smallest integer whose last digits a spreadsheet may have replaced with zeros. */
  private static final BigDecimal MIN_ROUNDED = BigDecimal.TEN.pow(15);

  private static final long SECONDS_PER_DAY = 86_400;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  private final SharedStrings strings;
  private final CellFormats formats;

  /** The date that day number 0 represents. */
  private final LocalDateTime epoch;

  private final boolean isUncalculated;

  /**
   * Creates a decoder.
   *
   * @param uses1904Dates whether days are counted from 1904, as in old Excel for Mac
   * @param isUncalculated whether the workbook requests recalculation when it is opened
   */
  CellDecoder(
      SharedStrings strings, CellFormats formats, boolean uses1904Dates, boolean isUncalculated) {
    this.strings = strings;
    this.formats = formats;
    // The epoch is December 30 rather than 31, because Excel wrongly treats 1900 as a leap year.
    this.epoch =
        (uses1904Dates ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30)).atStartOfDay();
    this.isUncalculated = isUncalculated;
  }

  /**
   * Returns whether the cell has a real value. Some libraries save a formula with no result, or
   * with a placeholder result of 0.
   */
  boolean hasValue(StoredCell cell) {
    String value = cell.value();
    if (value == null || cell.formula() == null) {
      return value != null;
    }
    return value.isEmpty()
        ? cell.type().equals("str") && !isUncalculated
        : !(isUncalculated && value.equals("0") && isNumber(cell));
  }

  private static boolean isNumber(StoredCell cell) {
    return cell.type().isEmpty() || cell.type().equals("n");
  }

  SheetCell decode(StoredCell cell) throws IOException {
    return decode(cell, formats.ofStyle(cell.style()));
  }

  /** Returns the cell's text as used in a formula such as {@code A1&B1}, or null if unknown. */
  @Nullable String operand(StoredCell cell) throws IOException {
    SheetCell plain = decode(cell, DisplayFormat.GENERAL);
    boolean isKnown = plain.fault().isEmpty() && !plain.isApproximate() && !cell.type().equals("d");
    return isKnown ? plain.text() : null;
  }

  private SheetCell decode(StoredCell cell, DisplayFormat format) throws IOException {
    String value = cell.value();
    if (value == null || !hasValue(cell)) {
      return SheetCell.faulty(
          "=…",
          "is a formula without a saved result (open the workbook in a spreadsheet program and"
              + " save it)");
    }
    if (cell.type().equals("e") || (cell.formula() != null && ERRORS.contains(value))) {
      return SheetCell.faulty(value, "contains the error " + QuotedText.of(value));
    }
    return switch (cell.type()) {
      case "", "n" -> number(value.strip(), format);
      case "b" -> flag(value.strip());
      case "d" -> isoDate(value, format);
      case "s" -> {
        String text = strings.get(SheetParser.index(value));
        yield text == null
            ? SheetCell.faulty("?", "refers to a shared string that is missing from the workbook")
            : displayed(format.text(text), text);
      }
      default -> {
        String text = SharedStrings.unescaped(value);
        yield displayed(format.text(text), text);
      }
    };
  }

  /**
   * Returns a cell with the formatted text, or with the raw value if that text is null or blank.
   */
  private static SheetCell displayed(@Nullable String text, String value) {
    return text == null || (text.isBlank() && !value.isBlank())
        ? SheetCell.approximate(value)
        : SheetCell.of(text, value);
  }

  private static SheetCell flag(String value) {
    return switch (value) {
      case "1", "true" -> SheetCell.of("TRUE", "true");
      case "0", "false" -> SheetCell.of("FALSE", "false");
      default -> SheetCell.of(value, value);
    };
  }

  private SheetCell number(String value, DisplayFormat format) {
    BigDecimal number = parse(value);
    if (number == null) {
      return SheetCell.of(value, value);
    }
    if (!format.isDate()) {
      String plain = NumberRenderer.general(number);
      return displayed(
          number.abs().compareTo(MIN_ROUNDED) < 0 ? format.number(number) : null, plain);
    }
    double days = number.doubleValue();
    if (days < 0
        || days >= Duration.between(epoch, LocalDateTime.of(10_000, 1, 1, 0, 0)).toDays()) {
      return SheetCell.approximate(value);
    }
    LocalDateTime time = epoch.plusSeconds(Math.round(days * SECONDS_PER_DAY));
    return displayed(
        format.date(time), isDay(time, format) ? time.toLocalDate().toString() : time.format(TIME));
  }

  /** A date is stored as its midnight, so only the format shows whether the cell has a time. */
  private static boolean isDay(LocalDateTime time, DisplayFormat format) {
    return time.toLocalTime().equals(LocalTime.MIDNIGHT) && !format.showsTime();
  }

  private static @Nullable BigDecimal parse(String value) {
    try {
      BigDecimal number = value.length() <= MAX_DIGITS ? new BigDecimal(value) : null;
      return number == null || Math.abs((long) number.precision() - number.scale()) > MAX_DIGITS
          ? null
          : number;
    } catch (NumberFormatException notANumber) {
      return null;
    }
  }

  /** Reads an ISO 8601 date, as stored in Strict Open XML workbooks. */
  private static SheetCell isoDate(String value, DisplayFormat format) {
    try {
      LocalDateTime time =
          LocalDateTime.parse(
              value.contains("T") ? value : value + "T00:00", DateTimeFormatter.ISO_DATE_TIME);
      return displayed(
          format.isDate() ? format.date(time) : null,
          isDay(time, format) ? time.toLocalDate().toString() : value);
    } catch (DateTimeException timeOfDayOrDuration) {
      return SheetCell.approximate(value);
    }
  }
}

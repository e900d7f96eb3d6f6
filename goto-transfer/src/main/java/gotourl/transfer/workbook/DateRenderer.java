package gotourl.transfer.workbook;

import gotourl.transfer.workbook.FormatSection.Token;
import java.time.LocalDateTime;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

final class DateRenderer {

  /** Spreadsheets disagree about dates before this day, as Excel treats 1900 as a leap year. */
  private static final LocalDateTime FIRST_RELIABLE_DAY = LocalDateTime.of(1900, 3, 1, 0, 0);

  private DateRenderer() {}

  /** Returns the formatted time, or {@code null} if Excel's output cannot be reproduced. */
  static @Nullable String render(FormatSection section, LocalDateTime time) {
    if (!section.isReproducible()) {
      return null;
    }
    int hour = section.count("am/pm") > 0 ? (time.getHour() + 11) % 12 + 1 : time.getHour();
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < section.tokens().size(); i++) {
      Token token = section.tokens().get(i);
      String text =
          switch (token.code()) {
            case "", ".", ",", "/" -> token.text();
            case "am/pm" -> time.getHour() < 12 ? "AM" : "PM";
            case "h", "hh" -> padded(hour, token);
            case "s", "ss" -> padded(time.getSecond(), token);
            case "m", "mm" ->
                isMinute(section.tokens(), i)
                    ? padded(time.getMinute(), token)
                    : datePart(token, time, section);
            default -> datePart(token, time, section);
          };
      if (text == null) {
        return null;
      }
      out.append(text);
    }
    return out.toString().strip();
  }

  private static @Nullable String datePart(Token token, LocalDateTime time, FormatSection section) {
    if (time.isBefore(FIRST_RELIABLE_DAY)) {
      return null;
    }
    TextStyle style = token.code().length() == 3 ? TextStyle.SHORT : TextStyle.FULL;
    return switch (token.code()) {
      case "y", "yy" -> String.valueOf(time.getYear()).substring(2);
      case "yyy", "yyyy" -> String.valueOf(time.getYear());
      case "m", "mm" -> padded(time.getMonthValue(), token);
      case "d", "dd" -> padded(time.getDayOfMonth(), token);
      case "mmm", "mmmm" ->
          section.isEnglish() ? time.getMonth().getDisplayName(style, Locale.US) : null;
      case "ddd", "dddd" ->
          section.isEnglish() ? time.getDayOfWeek().getDisplayName(style, Locale.US) : null;
      default -> null;
    };
  }

  /** Returns whether "m" means minutes rather than the month, as in "h:mm" or "mm:ss". */
  private static boolean isMinute(List<Token> tokens, int index) {
    return firstDatePart(tokens.subList(0, index).reversed()).startsWith("h")
        || firstDatePart(tokens.subList(index + 1, tokens.size())).startsWith("s");
  }

  private static String firstDatePart(List<Token> tokens) {
    return tokens.stream().filter(Token::isDatePart).map(Token::code).findFirst().orElse("");
  }

  private static String padded(int number, Token token) {
    return (number < 10 && token.code().length() == 2 ? "0" : "") + number;
  }
}

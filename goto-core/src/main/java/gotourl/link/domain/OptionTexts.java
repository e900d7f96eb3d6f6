package gotourl.link.domain;

import java.util.Locale;

/** Validates the short texts among the {@linkplain DomainOption options} of a domain. */
final class OptionTexts {

  static final int MAX_NAME_CHARS = 60;
  static final int MAX_TEXT_CHARS = 300;

  private OptionTexts() {}

  static String line(String text, int maxChars) throws InvalidOptionException {
    String line = text.strip();
    int length = line.codePointCount(0, line.length());
    if (length == 0 || length > maxChars) {
      throw new InvalidOptionException(
          "must have 1 to %d characters, but has %d".formatted(maxChars, length));
    }
    if (line.codePoints()
        .anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
      throw new InvalidOptionException("must be one line of text without control characters");
    }
    return line;
  }

  /** Returns the color as {@code #rrggbb}. */
  static String color(String text) throws InvalidOptionException {
    if (!text.matches("#(\\p{XDigit}{3}){1,2}")) {
      throw new InvalidOptionException("must be a color such as #0a66c2, not \"" + text + "\"");
    }
    return (text.length() == 4 ? text.replaceAll("[^#]", "$0$0") : text).toLowerCase(Locale.ROOT);
  }

  static String extraPath(String text) throws InvalidOptionException {
    if (!text.equals("append") && !text.equals("ignore")) {
      throw new InvalidOptionException("must be append or ignore, not \"" + text + "\"");
    }
    return text;
  }

  static String days(String text) throws InvalidOptionException {
    if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > DomainOption.MAX_DAYS) {
      throw new InvalidOptionException(
          "must be a number from 0 to " + DomainOption.MAX_DAYS + ", not \"" + text + "\"");
    }
    return Integer.valueOf(text).toString();
  }
}

package gotourl.link.service;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Guesses the intended short code when a path has stray characters. Email clients, chat apps and
 * people often include a neighboring period, bracket, quote, space, slash or invisible character.
 */
final class CodeSpellings {

  /** The maximum number of stray characters. More than this is unlikely to be accidental. */
  static final int MAX_STRAY_CHARS = 16;

  /**
   * Matches the start of text that follows a code: a query or fragment whose delimiter an app has
   * encoded once or twice, parameters that were appended with {@code &}, or the rest of a message.
   */
  private static final Pattern END =
      Pattern.compile("[?#|\\[\\]\u00A0" + UrlsInText.DELIMITERS + "]|%(23|3[Ff])|&[\\w.-]+=");

  private CodeSpellings() {}

  /**
   * Returns the path without the text that follows its code, as in {@code docs#setup} or {@code
   * docs&utm_source=x}. Returns null if it has none.
   */
  static @Nullable String beforeOtherText(String path) {
    if (isOrdinary(path)) {
      return null; // Forwarded paths come here too, and must not pay for the pattern.
    }
    Matcher end = END.matcher(path);
    return end.find() ? path.substring(0, end.start()) : null;
  }

  private static boolean isOrdinary(String path) {
    for (int i = 0; i < path.length(); i++) {
      char c = path.charAt(i);
      if (!Character.isLetterOrDigit(c) && "/-_.".indexOf(c) < 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the codes that the visitor may have meant, longest first. Trailing stray characters are
   * removed one at a time, because a real code may end with one. For example, {@code abc).} yields
   * {@code abc)} and {@code abc}. The list is empty if the path has no stray characters or too
   * many.
   */
  static List<String> of(String path) {
    int begin = 0;
    while (begin < path.length() && isLeadingStray(path.codePointAt(begin))) {
      begin += Character.charCount(path.codePointAt(begin));
    }
    int end = path.length();
    List<String> spellings = new ArrayList<>();
    if (begin > 0 && begin < end) {
      spellings.add(path.substring(begin));
    }
    while (end > begin && isTrailingStray(path.codePointBefore(end))) {
      end -= Character.charCount(path.codePointBefore(end));
      if (end > begin) {
        spellings.add(path.substring(begin, end));
      }
    }
    return spellings.size() > MAX_STRAY_CHARS ? List.of() : spellings;
  }

  /**
   * Returns whether the character may be a stray one before a code, such as a quote. A dot does not
   * count, so that the path {@code /../x} never matches the code {@code x}.
   */
  private static boolean isLeadingStray(int c) {
    return switch (Character.getType(c)) {
      case Character.START_PUNCTUATION,
          Character.INITIAL_QUOTE_PUNCTUATION,
          Character.FINAL_QUOTE_PUNCTUATION ->
          true;
      default -> isBlank(c) || "/<\"'`".indexOf(c) >= 0;
    };
  }

  /** Returns whether the character may be a stray one after a code, such as a period. */
  static boolean isTrailingStray(int c) {
    return switch (Character.getType(c)) {
      case Character.CONNECTOR_PUNCTUATION,
          Character.DASH_PUNCTUATION,
          Character.START_PUNCTUATION,
          Character.END_PUNCTUATION,
          Character.INITIAL_QUOTE_PUNCTUATION,
          Character.FINAL_QUOTE_PUNCTUATION,
          Character.OTHER_PUNCTUATION ->
          true;
      default -> isBlank(c) || "<>`|=\u00B4".indexOf(c) >= 0;
    };
  }

  private static boolean isBlank(int c) {
    return Character.isWhitespace(c)
        || Character.isSpaceChar(c)
        || Character.getType(c) == Character.FORMAT;
  }
}

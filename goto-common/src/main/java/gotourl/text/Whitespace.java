package gotourl.text;

/** Trims text that was typed, pasted or imported. */
public final class Whitespace {

  /** Invisible characters that Unicode classifies as letters, marks or symbols. */
  private static final String BLANK_GLYPHS = "\u034F\u115F\u1160\u2800\u3164\uFFA0\uFFFC";

  private Whitespace() {}

  /**
   * Removes whitespace, control characters and Unicode format characters from both ends of the
   * text. Characters that are allowed in a short code are never removed.
   */
  public static String trim(String text) {
    return trim(text, false);
  }

  /**
   * Trims a pasted URL. Unlike {@link #trim}, this method also removes the invisible characters in
   * {@link #BLANK_GLYPHS}, and it keeps Unicode format characters that are visible or that affect
   * the shape of a letter.
   */
  public static String trimUrl(String text) {
    return trim(text, true);
  }

  private static String trim(String text, boolean isUrl) {
    int start = 0;
    while (start < text.length() && isInvisible(text.codePointAt(start), isUrl)) {
      start += Character.charCount(text.codePointAt(start));
    }
    int end = text.length();
    while (end > start
        && isInvisible(text.codePointBefore(end), isUrl)
        && !(isUrl && isJoined(text, end))) {
      end -= Character.charCount(text.codePointBefore(end));
    }
    return text.substring(start, end);
  }

  private static boolean isInvisible(int c, boolean isUrl) {
    if (c < 0x7F) {
      return c <= ' ';
    }
    return switch (Character.getType(c)) {
      case Character.SPACE_SEPARATOR,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.CONTROL ->
          true;
      // Keep visible Arabic and Syriac signs, and the tag characters used in flag emoji.
      case Character.FORMAT -> isUrl ? !isSign(c) && !isTag(c) : Character.isBmpCodePoint(c);
      default -> isUrl && BLANK_GLYPHS.indexOf(c) >= 0;
    };
  }

  private static boolean isSign(int c) {
    return (c >= 0x600 && c <= 0x605)
        || c == 0x6DD
        || c == 0x70F
        || c == 0x890
        || c == 0x891
        || c == 0x8E2
        || c == 0x110BD
        || c == 0x110CD;
  }

  private static boolean isTag(int c) {
    return c >= 0xE0020 && c <= 0xE007F;
  }

  /**
   * Returns whether the text ends with a zero-width joiner or non-joiner that affects the shape of
   * the previous letter, as in Malayalam.
   */
  private static boolean isJoined(String text, int end) {
    char last = text.charAt(end - 1);
    return (last == '\u200C' || last == '\u200D')
        && end > 1
        && Character.getType(text.charAt(end - 2)) == Character.NON_SPACING_MARK
        && (text.charAt(end - 2) & 0xFFF0) != 0xFE00; // Exclude variation selectors.
  }
}

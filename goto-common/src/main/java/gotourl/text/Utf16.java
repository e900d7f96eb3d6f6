package gotourl.text;

/** Handles the surrogates in Java and JSON strings, where a character can take two units. */
public final class Utf16 {

  private Utf16() {}

  /** Returns whether the text is free of unpaired surrogates, which cannot be encoded as UTF-8. */
  public static boolean isWellFormed(CharSequence text) {
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i++);
      if (Character.isSurrogate(c)
          && (i == text.length() || !Character.isSurrogatePair(c, text.charAt(i++)))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the text has at most this many Unicode characters. */
  public static boolean fits(String text, int maxChars) {
    return text.length() <= maxChars || text.codePointCount(0, text.length()) <= maxChars;
  }

  /** Returns the first {@code maxChars} Unicode characters. */
  public static String truncate(String text, int maxChars) {
    return fits(text, maxChars) ? text : text.substring(0, text.offsetByCodePoints(0, maxChars));
  }
}

package gotourl.text;

/** Detects unpaired surrogates, which Java and JSON strings can contain. */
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
}

package gotourl.text;

/** Recognizes ASCII text, which needs no Unicode normalization and has one byte per char. */
public final class Ascii {

  private Ascii() {}

  public static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= 0x80) {
        return false;
      }
    }
    return true;
  }
}

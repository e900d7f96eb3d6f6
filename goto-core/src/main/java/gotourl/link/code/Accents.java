package gotourl.link.code;

import gotourl.text.Ascii;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Removes accents from Latin, Greek and Cyrillic letters for searching. Each character is replaced
 * on its own, so a part of a text folds to a part of the folded text.
 */
public final class Accents {

  /** The end of the block "Greek Extended". No character from here on is replaced. */
  private static final int END = 0x2000;

  /** The letters that Unicode does not decompose, as people type them on an English keyboard. */
  private static final Map<Character, String> SPELLED_OUT =
      Map.of(
          'ß', "ss", 'æ', "ae", 'œ', "oe", 'ø', "o", 'ł', "l", 'đ', "d", 'ð', "d", 'þ', "th", 'ħ',
          "h");

  private static final String[] FOLDED =
      IntStream.range(0, END).mapToObj(c -> replacement((char) c)).toArray(String[]::new);

  private Accents() {}

  private static String replacement(char c) {
    String text = String.valueOf(c);
    if (c >= 0x300 && c <= 0x36F) {
      return ""; // A combining accent.
    }
    if (!Character.isLetter(c) || (c >= 0x80 && !isAffected(c))) {
      return text;
    }
    char base = Normalizer.normalize(text, Normalizer.Form.NFD).charAt(0);
    char lower = Character.toLowerCase(Character.toUpperCase(base));
    return SPELLED_OUT.getOrDefault(lower, String.valueOf(lower));
  }

  private static boolean isAffected(int c) {
    return (c >= 0xC0 && c < 0x500) || (c >= 0x1E00 && c < END);
  }

  /**
   * Returns whether a text is so plain that normalizing it first would not affect {@link #fold}.
   */
  public static boolean isLatin(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x180 || c == 'µ') {
        return false;
      }
    }
    return true;
  }

  /** Returns false if {@link #fold} changes at most the case of ASCII letters. */
  public static boolean mayBeIn(String text) {
    return !Ascii.isAscii(text) && text.chars().anyMatch(Accents::isAffected);
  }

  /** Returns the text in lowercase and without accents. Other scripts are left unchanged. */
  public static String fold(String text) {
    if (Ascii.isAscii(text)) {
      return text.toLowerCase(Locale.ROOT);
    }
    StringBuilder folded = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        folded.append(c >= 'A' && c <= 'Z' ? (char) (c | 0x20) : c);
      } else if (c < FOLDED.length) {
        folded.append(FOLDED[c]);
      } else {
        folded.append(c);
      }
    }
    return folded.toString();
  }
}

package gotourl.visitor;

import gotourl.text.Ascii;
import gotourl.visitor.CountryLookup.Location;
import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.Locale;

/** Folds the names of places, because one GeoIP database has both "São Paulo" and "Zurich". */
final class PlaceFolding {

  private PlaceFolding() {}

  /**
   * Returns the name in lowercase, and without accents on Latin letters. Other scripts keep their
   * marks, which are often vowels or make another letter.
   */
  static String fold(String name) {
    // No place has a longer name, and normalization can take quadratic time.
    if (Ascii.isAscii(name) || name.length() > 2 * Location.MAX_NAME_CHARS) {
      return name.toLowerCase(Locale.ROOT);
    }
    StringBuilder folded = new StringBuilder(name.length());
    boolean isLatin = false;
    for (int c : Normalizer.normalize(name, Normalizer.Form.NFKD).codePoints().toArray()) {
      if (isLatin && Character.getType(c) == Character.NON_SPACING_MARK) {
        continue;
      }
      isLatin = UnicodeScript.of(c) == UnicodeScript.LATIN;
      int lower = Character.toLowerCase(Character.toUpperCase(c)); // This also turns ı into i.
      switch (lower) {
        case 'æ' -> folded.append("ae");
        case 'œ' -> folded.append("oe");
        case 'ß' -> folded.append("ss");
        case 'þ' -> folded.append("th");
        case 'ə' -> folded.append('a');
        case 'đ', 'ð' -> folded.append('d');
        case 'ħ' -> folded.append('h');
        case 'ł' -> folded.append('l');
        case 'ŋ' -> folded.append('n');
        case 'ø' -> folded.append('o');
        case 'ŧ' -> folded.append('t');
        case '‘', '’', 'ʻ', 'ʼ' -> folded.append('\'');
        default -> folded.appendCodePoint(lower);
      }
    }
    return folded.toString();
  }
}

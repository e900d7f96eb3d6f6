package gotourl.visitor;

import java.util.List;
import java.util.Locale;

public final class PreferredLanguage {

  /** ISO 639 language codes have two or three letters. Longer language subtags are ignored. */
  private static final int MIN_CHARS = 2;

  private static final int MAX_CHARS = 3;

  private PreferredLanguage() {}

  /**
   * Returns the lowercase ISO 639 code of the first language with the highest weight in an
   * Accept-Language header, or an empty string if there is none.
   */
  public static String of(String acceptLanguage) {
    AcceptedLanguages languages = new AcceptedLanguages(acceptLanguage);
    String preferred = "";
    int weight = 0;
    while (languages.next()) {
      int end = languages.start();
      while (end < languages.end() && isLetter(acceptLanguage.charAt(end))) {
        end++;
      }
      int length = end - languages.start();
      if (length >= MIN_CHARS
          && length <= MAX_CHARS
          && languages.isSubtagEnd(end)
          && languages.weight() > weight) {
        preferred = acceptLanguage.substring(languages.start(), end).toLowerCase(Locale.ROOT);
        weight = languages.weight();
      }
    }
    return preferred;
  }

  /**
   * Chooses among the offered language ranges. Returns the index of the first range that matches
   * the client's most preferred language that any range matches, or -1. Allocates nothing per
   * language.
   *
   * @param offered ranges such as {@code de}, which also matches {@code de-CH}
   */
  public static int among(List<String> offered, String acceptLanguage) {
    AcceptedLanguages languages = new AcceptedLanguages(acceptLanguage);
    int preferred = -1;
    int weight = 0;
    while (weight < AcceptedLanguages.MAX_WEIGHT && languages.next()) {
      int next = languages.weight();
      for (int i = 0; next > weight && i < offered.size(); i++) {
        if (languages.isIn(offered.get(i))) {
          preferred = i;
          weight = next;
        }
      }
    }
    return preferred;
  }

  private static boolean isLetter(char c) {
    return c < 0x80 && Character.isLetter(c);
  }
}

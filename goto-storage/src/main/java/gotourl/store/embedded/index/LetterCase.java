package gotourl.store.embedded.index;

/**
 * Encodes in 12 bits which letters of a short code are uppercase, so that the code can be rebuilt
 * from its case-folded form. Only the letters A to Z count.
 *
 * <pre>
 * 0 | one bit for each of the first eleven letters
 * 1 | first, 5 bits | last, 6 bits     the letters at these two indexes are uppercase;
 *                                      last = 63: all letters from the first onward
 * </pre>
 *
 * This covers random codes, and long ones in the usual styles: Report, REPORT, Annual-Report.
 */
public final class LetterCase {

  static final int BITS = 12;
  static final int MASK = (1 << BITS) - 1;

  /** Marks a code whose case cannot be encoded. */
  public static final int NONE = 0;

  private static final int LETTERS = 11;
  private static final int PAIR = 1 << LETTERS;
  private static final int LAST_BITS = 6;
  private static final int ALL = (1 << LAST_BITS) - 1;
  private static final int MAX_FIRST = (1 << 5) - 1;

  private LetterCase() {}

  /** Encodes the case of a code that differs from its folded form, or returns {@link #NONE}. */
  public static int of(String code, String folded) {
    if (code.length() != folded.length()) {
      return NONE;
    }
    int letters = 0;
    int bits = 0;
    int capitals = 0;
    int first = -1;
    int last = -1;
    for (int i = 0; i < code.length(); i++) {
      char c = folded.charAt(i);
      if (code.charAt(i) != c) {
        if (!isLetter(c) || code.charAt(i) != capital(c)) {
          return NONE;
        }
        bits |= letters < LETTERS ? 1 << letters : 0;
        first = first < 0 ? letters : first;
        last = letters;
        capitals++;
      }
      letters += isLetter(c) ? 1 : 0;
    }
    if (last < LETTERS) {
      return bits;
    }
    if (first <= MAX_FIRST && letters - first == capitals) {
      return PAIR | first << LAST_BITS | ALL;
    }
    return first <= MAX_FIRST && capitals <= 2 && last < ALL
        ? PAIR | first << LAST_BITS | last
        : NONE;
  }

  public static String apply(int letterCase, String folded) {
    char[] code = folded.toCharArray();
    int letter = 0;
    for (int i = 0; i < code.length; i++) {
      if (isLetter(code[i])) {
        if (isCapital(letterCase, letter)) {
          code[i] = capital(code[i]);
        }
        letter++;
      }
    }
    return new String(code);
  }

  private static boolean isCapital(int letterCase, int letter) {
    if ((letterCase & PAIR) == 0) {
      return letter < LETTERS && (letterCase >> letter & 1) != 0;
    }
    int first = (letterCase & ~PAIR) >> LAST_BITS;
    int last = letterCase & ALL;
    return letter == first || (last == ALL ? letter > first : letter == last);
  }

  private static char capital(char letter) {
    return (char) (letter - ('a' - 'A'));
  }

  private static boolean isLetter(char c) {
    return c >= 'a' && c <= 'z';
  }
}

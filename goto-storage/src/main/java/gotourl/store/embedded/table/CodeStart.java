package gotourl.store.embedded.table;

import java.util.function.LongPredicate;

/**
 * One byte that stands for the first two characters of a short code, ignoring case. With it, a
 * search for a prefix reads few of the links that lack the prefix.
 */
public final class CodeStart {
  private static final int FIRST_BITS = 5;
  private static final int SECOND_BITS = 3;

  private CodeStart() {}

  static int of(String code) {
    return bits(code, 0, FIRST_BITS) << SECOND_BITS | bits(code, 1, SECOND_BITS);
  }

  /** Accepts the start of every code that has this prefix. */
  public static LongPredicate matching(String prefix) {
    int wanted = of(prefix);
    int unknownBits = prefix.length() == 1 ? SECOND_BITS : 0;
    return start -> start >> unknownBits == wanted >> unknownBits;
  }

  /** Folds the case as {@link String#regionMatches} does. All non-ASCII characters count as one. */
  private static int bits(String code, int index, int count) {
    char c =
        index < code.length()
            ? Character.toLowerCase(Character.toUpperCase(code.charAt(index)))
            : 0;
    return c < 0x80 ? c & ((1 << count) - 1) : 0;
  }
}

package gotourl.link.code;

import gotourl.link.code.LinkKey.Fault;
import org.jspecify.annotations.Nullable;

/**
 * Checks the non-ASCII characters of a code. Only Unicode letters, marks, numbers and symbols are
 * allowed. This excludes invisible and misleading characters: controls, direction overrides,
 * spaces, private-use and unassigned characters, and lookalikes of URL punctuation. The only
 * exceptions are those that emoji and some scripts need: joiners inside a path segment, and tag
 * characters after an emoji.
 */
final class CodeSymbols {

  private static final int NON_JOINER = 0x200C;
  private static final int JOINER = 0x200D;
  private static final int REPLACEMENT = 0xFFFD;
  private static final int TAG_FIRST = 0xE0020;
  private static final int TAG_LAST = 0xE007F;
  private static final int VARIATION_EMOJI = 0xFE0F;

  private static final int ALLOWED =
      bit(Character.UPPERCASE_LETTER)
          | bit(Character.LOWERCASE_LETTER)
          | bit(Character.TITLECASE_LETTER)
          | bit(Character.MODIFIER_LETTER)
          | bit(Character.OTHER_LETTER)
          | bit(Character.NON_SPACING_MARK)
          | bit(Character.ENCLOSING_MARK)
          | bit(Character.COMBINING_SPACING_MARK)
          | bit(Character.DECIMAL_DIGIT_NUMBER)
          | bit(Character.LETTER_NUMBER)
          | bit(Character.OTHER_NUMBER)
          | bit(Character.CURRENCY_SYMBOL)
          | bit(Character.MATH_SYMBOL)
          | bit(Character.MODIFIER_SYMBOL)
          | bit(Character.OTHER_SYMBOL);

  private CodeSymbols() {}

  /** Returns why the non-ASCII character at index {@code i} is invalid, or null if it is valid. */
  static @Nullable Fault fault(String code, int i) {
    int c = code.codePointAt(i);
    if (c == JOINER || c == NON_JOINER) {
      return inside(code, i) ? null : Fault.JOINER;
    }
    if (isTag(c)) {
      return followsEmoji(code, i) ? null : Fault.JOINER;
    }
    // U+FFFD is a symbol by category, but it stands for text that was lost in decoding.
    boolean allowed = c != REPLACEMENT && (ALLOWED & bit(Character.getType(c))) != 0;
    return allowed ? null : Fault.CHARACTER;
  }

  private static int bit(int category) {
    return 1 << category;
  }

  private static boolean isTag(int c) {
    return c >= TAG_FIRST && c <= TAG_LAST;
  }

  private static boolean inside(String code, int i) {
    return i > 0 && code.charAt(i - 1) != '/' && i + 1 < code.length() && code.charAt(i + 1) != '/';
  }

  /**
   * Returns whether the character at index {@code i} follows an emoji. Checking the preceding
   * character is enough: if that is an emoji tag character, it has already passed this check.
   */
  private static boolean followsEmoji(String code, int i) {
    if (i == 0) {
      return false;
    }
    int before = code.codePointBefore(i);
    if (before == VARIATION_EMOJI && i > 1) {
      before = code.codePointBefore(i - 1);
    }
    return isTag(before)
        || Character.isEmojiModifier(before)
        || Character.isExtendedPictographic(before);
  }
}

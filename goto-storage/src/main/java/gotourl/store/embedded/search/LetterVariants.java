package gotourl.store.embedded.search;

import gotourl.link.TextFilter;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Maps each {@linkplain TextFilter#normalize normalized} character to the characters that stored
 * text may have in its place: uppercase forms, letters that share an uppercase form, and Unicode
 * equivalents. The map is built by normalizing every character once, so that no rule is duplicated.
 */
final class LetterVariants {

  /** The last code point that normalization can change. */
  private static final int LAST = 0x2FA1F;

  private static final int SHIFT = 32;

  /** The Greek iota subscript, which sorts last among combining marks in canonical order. */
  private static final int LAST_IN_ORDER = 0x345;

  /**
   * The number of characters to check at once. Checking in blocks is faster because nearly all
   * characters are already in Unicode Normalization Form C (NFC).
   */
  private static final int BLOCK = 256;

  /** The sorted pairs of a normalized character (high bits) and a variant (low bits). */
  private static final long[] VARIANTS =
      IntStream.rangeClosed(0, LAST / BLOCK)
          .mapToObj(block -> ofBlock(block * BLOCK))
          .flatMapToLong(variants -> variants)
          .sorted()
          .toArray();

  private LetterVariants() {}

  private static LongStream ofBlock(int first) {
    int[] characters =
        IntStream.range(first, first + BLOCK).filter(LetterVariants::isCharacter).toArray();
    StringBuilder apart = new StringBuilder();
    for (int character : characters) {
      apart.appendCodePoint(character).append('\n');
    }
    boolean areComposed = Normalizer.isNormalized(apart, Normalizer.Form.NFC);
    return Arrays.stream(characters)
        .filter(c -> !areComposed || Character.toLowerCase(Character.toUpperCase(c)) != c)
        .mapToObj(LetterVariants::normalized)
        .flatMapToLong(variants -> variants);
  }

  private static boolean isCharacter(int c) {
    return switch (Character.getType(c)) {
      case Character.UNASSIGNED, Character.SURROGATE, Character.PRIVATE_USE -> false;
      default -> true;
    };
  }

  private static LongStream normalized(int c) {
    String from = Character.toString(c);
    String to = TextFilter.normalize(from);
    return to.equals(from)
        ? LongStream.empty()
        : to.codePoints().mapToLong(each -> (long) each << SHIFT | c);
  }

  /** Returns all other characters whose normalized form equals or contains the given character. */
  static int[] of(int normalized) {
    int from = Arrays.binarySearch(VARIANTS, (long) normalized << SHIFT);
    int to = Arrays.binarySearch(VARIANTS, (long) (normalized + 1) << SHIFT);
    return Arrays.stream(VARIANTS, ~from, ~to).mapToInt(variant -> (int) variant).toArray();
  }

  /** Returns whether the variant normalizes to exactly this one character. */
  static boolean isAlone(int variant, int normalized) {
    return TextFilter.normalize(Character.toString(variant)).equals(Character.toString(normalized));
  }

  /** Returns the canonical decomposition of a character, without its base character. */
  static int[] marks(int c) {
    return Normalizer.normalize(Character.toString(c), Normalizer.Form.NFD)
        .codePoints()
        .skip(1)
        .toArray();
  }

  /** Returns whether a character is a combining mark or a Hangul jamo. */
  static boolean isPart(int c) {
    return switch (Character.getType(c)) {
      case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.COMBINING_SPACING_MARK ->
          true;
      default -> c >= 0x1100 && c <= 0x11FF;
    };
  }

  /** Returns whether normalization may reorder a character relative to its neighbors. */
  static boolean isReordered(int c) {
    return c == LAST_IN_ORDER
        || (isPart(c)
            && Normalizer.normalize(
                        Character.toString(LAST_IN_ORDER) + Character.toString(c),
                        Normalizer.Form.NFD)
                    .codePointAt(0)
                != LAST_IN_ORDER);
  }
}

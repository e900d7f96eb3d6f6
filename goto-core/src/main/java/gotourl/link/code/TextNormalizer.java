package gotourl.link.code;

import gotourl.text.Ascii;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Normalizes codes, tag names and search text for comparison. */
public final class TextNormalizer {

  /**
   * The maximum length of text that is normalized as a code. At best, Unicode composition turns
   * three chars into two bytes of UTF-8 (as for ΐ), so longer text cannot be a valid code. The
   * limit also keeps the time for reordering combining marks, which is quadratic, below half a
   * millisecond.
   */
  public static final int MAX_CHARS = LinkKey.MAX_CODE_BYTES * 3 / 2;

  /**
   * The maximum number of consecutive combining marks that searches consider. No language needs
   * more (Unicode Standard Annex #15), and the limit ensures that Unicode composition takes linear
   * time.
   */
  private static final int MAX_MARKS = 30;

  /**
   * The Greek iota subscript, a combining mark whose uppercase form is a full letter. Searches do
   * not case-fold the mark, so that it can still combine with the preceding letter.
   */
  private static final String IOTA_BELOW = "\u0345";

  /** Invisible selectors for the emoji or text style of a symbol, which are often omitted. */
  private static final String EMOJI_SELECTORS = "[\uFE0E\uFE0F]";

  private TextNormalizer() {}

  /** Converts text of any length to case-folded NFC for searching. The operation is idempotent. */
  public static String searchable(String text) {
    if (Ascii.isAscii(text)) {
      return text.toLowerCase(Locale.ROOT);
    }
    // Normalization splits some marks in two, so the limit is applied again.
    String composed = withFewMarks(compose(withFewMarks(text)));
    if (composed.indexOf(IOTA_BELOW) < 0) {
      return fold(composed);
    }
    return compose(
        Arrays.stream(composed.split(IOTA_BELOW, -1))
            .map(TextNormalizer::fold)
            .collect(Collectors.joining(IOTA_BELOW)));
  }

  private static String withFewMarks(String text) {
    StringBuilder kept = new StringBuilder(text.length());
    int marks = 0;
    int i = 0;
    while (i < text.length()) {
      int c = text.codePointAt(i);
      marks = isMark(c) ? marks + 1 : 0;
      if (marks <= MAX_MARKS) {
        kept.appendCodePoint(c);
      }
      i += Character.charCount(c);
    }
    return kept.toString();
  }

  private static boolean isMark(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.COMBINING_SPACING_MARK ->
          true;
      default -> false;
    };
  }

  public static String compose(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  /** Returns the code case-folded and without emoji selectors, for lenient matching. */
  static String similar(String code) {
    return Ascii.isAscii(code)
        ? code.toLowerCase(Locale.ROOT)
        : fold(code.replaceAll(EMOJI_SELECTORS, ""));
  }

  /**
   * Case-folds NFC text. It converts to upper case first, because several letters can share one
   * capital (σ and ς, for example). The result is locale-independent, and folding is idempotent.
   */
  public static String fold(String composed) {
    StringBuilder folded = new StringBuilder(composed.length());
    boolean ascii = true;
    int i = 0;
    while (i < composed.length()) {
      int c = composed.codePointAt(i);
      int lower = Character.toLowerCase(Character.toUpperCase(c));
      folded.appendCodePoint(lower);
      ascii &= lower < 0x80;
      i += Character.charCount(c);
    }
    return ascii ? folded.toString() : compose(folded.toString());
  }
}

package gotourl.store.embedded.search;

import gotourl.link.SearchTerm;
import gotourl.link.code.Accents;
import gotourl.link.code.CodeReference;
import gotourl.link.url.ReadableUrl;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The byte patterns that a link's frame must contain if its code, target, title or note matches a
 * {@link SearchTerm}.
 *
 * <p>Stored text may differ in case and Unicode composition. If all variants of a character have
 * the same length, one pattern covers them by ignoring the bits in which they differ. Other
 * variants are rare, so a frame that contains one is always decoded. Letters with additional
 * accents are left to {@code AccentSearch}, as are most variants of Latin, Greek and Cyrillic
 * words.
 *
 * @param needed a pattern that the frame must contain, or null if there is none
 * @param any patterns of which the frame must contain at least one; if empty, every frame may match
 */
record TextPatterns(@Nullable TextSearch needed, List<TextSearch> any) {

  /** Shorter strings match too many frames to be worth searching for first. */
  private static final int MIN_NEEDED_CHARS = 3;

  private enum Encoding {
    /** The encoding of codes, titles and notes. */
    UTF_8,

    /** The encoding of targets, where non-ASCII and some ASCII characters are percent-encoded. */
    PERCENT;

    byte[] of(int character) {
      return this == UTF_8 || (character < 0x80 && character != ' ')
          ? utf8(character)
          : escaped(character);
    }

    /** Encodes a character variant of unusual byte length. ASCII characters are percent-encoded. */
    byte[] ofUnusual(int variant) {
      return variant < 0x80 ? escaped(variant) : of(variant);
    }

    private static byte[] utf8(int character) {
      return Character.toString(character).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] escaped(int character) {
      StringBuilder escaped = new StringBuilder();
      for (byte b : utf8(character)) {
        escaped.append('%').append(HexFormat.of().toHexDigits(b));
      }
      return escaped.toString().getBytes(StandardCharsets.US_ASCII);
    }
  }

  /**
   * A character of a normalized search text.
   *
   * @param usual the encoded variants that have the same length as the character
   * @param unusual the other variants, and the combining marks of its decomposed form
   * @param isReordered whether it is a combining mark that normalization may reorder
   */
  private record Letter(List<byte[]> usual, Set<Integer> unusual, boolean isReordered) {}

  static TextPatterns of(TextSearch only) {
    return new TextPatterns(null, List.of(only));
  }

  static TextPatterns of(SearchTerm term, boolean coversOtherCodes) {
    List<TextSearch> any = new ArrayList<>();
    if (isFoundUnaccented(term)) {
      addUnfolded(term, any);
    } else if (!addVariants(term, any)) {
      return new TextPatterns(null, List.of());
    }
    for (String address : term.urlForms()) {
      if (!address.equals(term.text())) {
        any.add(new TextSearch(address));
      }
    }
    for (String code : term.codes()) {
      any.add(TextSearch.ofCode(code));
      if (coversOtherCodes) {
        any.add(new TextSearch(CodeReference.format("", code))); // A code in another domain.
      }
    }
    return new TextPatterns(any.size() == 1 ? null : needed(term), any);
  }

  /**
   * Returns whether {@code AccentSearch} finds the usual variants of all of the term's characters,
   * so that they need no patterns, each of which takes a pass over the bytes.
   */
  private static boolean isFoundUnaccented(SearchTerm term) {
    return (term.decodedUrl().isEmpty() || term.decodedUrl().equals(term.text()))
        && term.text()
            .codePoints()
            .allMatch(c ->
                !ReadableUrl.isEncoded(c)
                    || (Character.isLetter(c) && Accents.mayBeIn(Character.toString(c))));
  }

  /** Adds the unaccented text, and the variants that do not fold to it, such as the Kelvin sign. */
  private static void addUnfolded(SearchTerm term, List<TextSearch> to) {
    to.add(new TextSearch(term.unaccented()));
    Set<Integer> unfolded = new TreeSet<>();
    String letters = term.text() + Normalizer.normalize(term.text(), Normalizer.Form.NFD);
    for (int letter : letters.codePoints().filter(c -> !LetterVariants.isPart(c)).toArray()) {
      String folded = Accents.fold(Character.toString(letter));
      for (int variant : LetterVariants.of(letter)) {
        if (!Accents.fold(Character.toString(variant)).equals(folded)) {
          unfolded.add(variant);
        }
      }
    }
    addUnusual(unfolded, Encoding.UTF_8, to);
    if (!term.decodedUrl().isEmpty()) {
      addUnusual(unfolded, Encoding.PERCENT, to);
    }
  }

  /** Adds patterns for all variants of the term. Returns false if no such patterns exist. */
  private static boolean addVariants(SearchTerm term, List<TextSearch> to) {
    if (!term.unaccented().equals(term.text())) {
      to.add(new TextSearch(term.unaccented()));
    }
    return add(term.text(), Encoding.UTF_8, to)
        && (term.decodedUrl().isEmpty() || add(term.decodedUrl(), Encoding.PERCENT, to));
  }

  /** Returns whether a character is ASCII, is never escaped and has no unusual variants. */
  private static boolean isLiteral(int c) {
    return !ReadableUrl.isEncoded(c) && letter(c, Encoding.UTF_8).unusual.isEmpty();
  }

  /**
   * Returns the rarest substring that every matching link contains. It consists of ASCII characters
   * that are never escaped and have no unusual variants.
   */
  private static @Nullable TextSearch needed(SearchTerm term) {
    TextSearch rarest = null;
    StringBuilder part = new StringBuilder();
    String words = term.text();
    for (int i = 0; i <= words.length(); i++) {
      char c = i == words.length() ? ' ' : words.charAt(i);
      if (isLiteral(c)) {
        part.append(c);
        continue;
      }
      if (part.length() >= MIN_NEEDED_CHARS && isInAll(part, term)) {
        TextSearch other = new TextSearch(part.toString());
        rarest = rarest == null || other.rarity() > rarest.rarity() ? other : rarest;
      }
      part.setLength(0);
    }
    return rarest;
  }

  private static boolean isInAll(CharSequence part, SearchTerm term) {
    return (term.decodedUrl().isEmpty() || term.decodedUrl().contains(part))
        && term.urlForms().stream().allMatch(address -> address.contains(part))
        && term.codes().stream().allMatch(code -> code.contains(part));
  }

  /**
   * Adds a set of patterns such that every frame containing the text matches at least one of them.
   * Returns false if no such patterns exist.
   */
  private static boolean add(String normalized, Encoding encoding, List<TextSearch> to) {
    List<Letter> together =
        together(
            normalized.codePoints().mapToObj(character -> letter(character, encoding)).toList());
    if (together.isEmpty()) {
      return false;
    }
    to.add(search(together));
    Set<Integer> unusual = new TreeSet<>();
    together.forEach(letter -> unusual.addAll(letter.unusual));
    addUnusual(unusual, encoding, to);
    return true;
  }

  private static void addUnusual(Set<Integer> variants, Encoding encoding, List<TextSearch> to) {
    for (List<Integer> near : groups(variants)) {
      to.add(TextSearch.ofVariants(List.of(near.stream().map(encoding::ofUnusual).toList())));
    }
  }

  private static TextSearch search(List<Letter> letters) {
    return TextSearch.ofVariants(letters.stream().map(Letter::usual).toList());
  }

  /**
   * Returns the longest run of letters that are stored contiguously. That excludes combining marks,
   * which may be reordered or composed into a letter.
   */
  private static List<Letter> together(List<Letter> letters) {
    List<Letter> longest = List.of();
    int from = 0;
    for (int i = 0; i < letters.size(); i++) {
      if (letters.get(i).isReordered) {
        from = i + 1;
      } else if (i + 1 - from > longest.size()) {
        longest = letters.subList(from, i + 1);
      }
    }
    return longest;
  }

  private static Letter letter(int character, Encoding encoding) {
    byte[] own = encoding.of(character);
    boolean isReordered = LetterVariants.isReordered(character);
    List<byte[]> usual = new ArrayList<>(List.of(own));
    Set<Integer> unusual = new TreeSet<>();
    addMarks(character, unusual);
    for (int variant : LetterVariants.of(character)) {
      byte[] bytes = encoding.of(variant);
      boolean isAlone = LetterVariants.isAlone(variant, character);
      if (isAlone) {
        addMarks(variant, unusual);
      }
      if (isAlone && bytes.length == own.length && !LetterVariants.isReordered(variant)) {
        usual.add(bytes);
      } else {
        unusual.add(variant);
      }
    }
    if (encoding == Encoding.PERCENT && character < 0x80 && ReadableUrl.isEncoded(character)) {
      unusual.add(character);
    }
    return new Letter(usual, unusual, isReordered);
  }

  private static void addMarks(int character, Set<Integer> marks) {
    for (int mark : LetterVariants.marks(character)) {
      marks.add(mark);
      for (int variant : LetterVariants.of(mark)) {
        marks.add(variant);
      }
    }
  }

  /**
   * Groups characters that one pattern can cover: combining marks from the same range, and letters
   * whose UTF-8 differs only in the last byte. Wider groups would match too much.
   */
  private static Collection<List<Integer>> groups(Set<Integer> characters) {
    return characters.stream()
        .collect(
            Collectors.groupingBy(character ->
                LetterVariants.isPart(character) ? -1 - (character >> 8) : character >> 6))
        .values();
  }
}

package gotourl.visitor;

import java.util.Locale;

/**
 * A language range such as {@code de} or {@code de-CH}. It matches an equal language tag or a more
 * specific one, so {@code de} matches {@code de-CH} (RFC 4647, "basic filtering").
 */
public final class LanguageRange {

  private static final int MAX_SUBTAG_CHARS = 8;

  /** The maximum number of subtags, which allows for a language, script, region and two others. */
  private static final int MAX_SUBTAGS = 5;

  /** The {@linkplain #rankIn rank} of a range that the client does not accept. */
  public static final long NOT_ACCEPTED = 0;

  /** The bits for a position in the header or the length of a range, as parts of a rank. */
  private static final int OFFSET_BITS = 16;

  private final String text;

  private LanguageRange(String text) {
    this.text = text;
  }

  /**
   * Parses a language range such as {@code de-CH}, ignoring case. A range consists of alphanumeric
   * subtags separated by hyphens.
   *
   * @throws IllegalArgumentException with a message for users if the range is invalid
   */
  public static LanguageRange parse(String text) {
    String[] subtags = text.split("-", -1);
    if (subtags.length > MAX_SUBTAGS || !isLetters(subtags[0]) || subtags[0].length() < 2) {
      throw invalid(text);
    }
    StringBuilder canonical = new StringBuilder(subtags[0].toLowerCase(Locale.ROOT));
    for (int i = 1; i < subtags.length; i++) {
      canonical.append('-').append(canonical(text, subtags[i]));
    }
    return new LanguageRange(canonical.toString());
  }

  /** Applies the BCP 47 letter case: uppercase for regions and title case for scripts. */
  private static String canonical(String text, String subtag) {
    if (!isPlain(subtag)) {
      throw invalid(text);
    }
    String lower = subtag.toLowerCase(Locale.ROOT);
    return switch (subtag.length()) {
      case 2 -> subtag.toUpperCase(Locale.ROOT);
      case 4 -> lower.substring(0, 1).toUpperCase(Locale.ROOT) + lower.substring(1);
      default -> lower;
    };
  }

  private static boolean isLetters(String subtag) {
    for (int i = 0; i < subtag.length(); i++) {
      if ((subtag.charAt(i) | 0x20) < 'a') {
        return false;
      }
    }
    return isPlain(subtag);
  }

  private static boolean isPlain(String subtag) {
    for (int i = 0; i < subtag.length(); i++) {
      char c = subtag.charAt(i);
      if (c >= 0x80 || !Character.isLetterOrDigit(c)) {
        return false;
      }
    }
    return !subtag.isEmpty() && subtag.length() <= MAX_SUBTAG_CHARS;
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException(
        "\"" + text + "\" is not a valid language tag (for example, de or de-CH)");
  }

  /**
   * Returns whether an {@code Accept-Language} header lists a matching language with a weight above
   * zero. The wildcard {@code *} never matches. Allocates nothing per language.
   */
  boolean isAcceptedBy(String field) {
    return isListed(field, text, 1);
  }

  /**
   * Returns whether the header gives a matching language a weight of at least 0.9. Like Shlink,
   * this compares two subtags at most, and accepts {@code de_CH} for {@code de-CH}.
   */
  boolean isMainIn(String field) {
    int third = text.indexOf('-', text.indexOf('-') + 1);
    return isListed(
        field.replace('_', '-'),
        third < 0 ? text : text.substring(0, third),
        AcceptedLanguages.MAX_WEIGHT / 10 * 9);
  }

  /** Returns whether the first of the header's languages with the highest weight matches. */
  boolean isFirstIn(String field) {
    AcceptedLanguages languages = new AcceptedLanguages(field);
    int highest = 0;
    boolean matches = false;
    while (languages.next()) {
      if (languages.start() < languages.end() && languages.weight() > highest) {
        highest = languages.weight();
        matches = languages.isIn(text);
      }
    }
    return matches;
  }

  private static boolean isListed(String field, String range, int minWeight) {
    AcceptedLanguages languages = new AcceptedLanguages(field);
    while (languages.next()) {
      if (languages.isIn(range) && languages.weight() >= minWeight) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns a number that is higher the more the client prefers this range, or {@link
   * #NOT_ACCEPTED}. The weight in the header counts first, and then the position. Of two ranges
   * that match the same language, the more specific one ranks higher.
   */
  long rankIn(String field) {
    AcceptedLanguages languages = new AcceptedLanguages(field);
    long rank = NOT_ACCEPTED;
    while (languages.next()) {
      if (!languages.isIn(text)) {
        continue;
      }
      long weight = languages.weight();
      if (weight > 0) {
        long earliness = (long) AcceptedLanguages.MAX_FIELD_CHARS - languages.start();
        rank = Math.max(rank, (weight << OFFSET_BITS | earliness) << OFFSET_BITS | text.length());
      } else if (languages.isExactly(text)) {
        return NOT_ACCEPTED; // "de-CH, de;q=0" refuses a page that is not specifically Swiss.
      }
    }
    return rank;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LanguageRange range && range.text.equals(text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}

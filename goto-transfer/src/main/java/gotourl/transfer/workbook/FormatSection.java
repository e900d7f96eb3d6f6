package gotourl.transfer.workbook;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One semicolon-separated section of a format code (ECMA-376, part 1, 18.8.31). */
final class FormatSection {

  /**
   * A placeholder or literal in a section.
   *
   * @param code a lower-case placeholder such as {@code 0} or {@code mmm}; empty for a literal
   * @param text the token as written, without quotes or escapes
   */
  record Token(String code, String text) {

    boolean isDigit() {
      return code.equals("0") || code.equals("#") || code.equals("?");
    }

    boolean isDatePart() {
      return !code.isEmpty() && "ymdhs".indexOf(code.charAt(0)) >= 0;
    }
  }

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?is)\"(?<quoted>[^\"]*)\"|\\\\(?<escaped>.)|\\[(?<tag>[^\\]]*)]|(?<padding>[_*].)"
              + "|(?<code>General|AM/PM|A/P|y+|m+|d+|h+|s+|a{3,}|[0#?.,%@/ebg])|.");

  private static final Pattern COLOR =
      Pattern.compile("(?i)black|blue|cyan|green|magenta|red|white|yellow|color ?\\d+");
  private static final Pattern CONDITION =
      Pattern.compile("(<=|>=|<>|<|>|=) *(-?\\d+(?:\\.\\d+)?)");
  private static final Pattern ELAPSED_TIME = Pattern.compile("(?i)h+|m+|s+");

  /**
   * Matches a locale ID that uses the default calendar and digits. The IDs F800 and F400 are
   * excluded, because they select the system's date and time formats.
   */
  private static final Pattern LANGUAGE =
      Pattern.compile("(?i)(?!f[48]00)\\p{XDigit}{0,4}|[a-z]{2,3}(?:-[a-z]+)*");

  private static final Pattern ENGLISH = Pattern.compile("(?i)|\\p{XDigit}*09|en(?:-.*)?");

  private final List<Token> tokens = new ArrayList<>();
  private @Nullable Predicate<BigDecimal> condition;
  private boolean isReproducible = true;
  private boolean isEnglish = true;

  private FormatSection() {}

  static List<FormatSection> parse(String formatCode) {
    List<FormatSection> sections = new ArrayList<>(List.of(new FormatSection()));
    for (Matcher token = TOKEN.matcher(formatCode); token.find(); ) {
      if (token.group().equals(";")) {
        sections.add(new FormatSection());
      } else {
        sections.getLast().add(token);
      }
    }
    return sections;
  }

  private void add(Matcher token) {
    String text = token.group();
    if (token.group("tag") != null) {
      addTag(token.group("tag"));
    } else if (token.group("padding") != null) {
      // In a format code, "_x" only adds padding. However, "*x" repeats x to fill the column, so
      // its output depends on the column width.
      isReproducible &= text.startsWith("_") || text.equals("* ");
    } else if (token.group("code") != null) {
      tokens.add(new Token(text.toLowerCase(Locale.ROOT), text));
    } else if (token.group("quoted") != null) {
      tokens.add(new Token("", token.group("quoted")));
    } else {
      tokens.add(new Token("", token.group("escaped") == null ? text : token.group("escaped")));
    }
  }

  /** Parses a tag in square brackets, such as {@code Red}, {@code <100} or {@code $€-407}. */
  private void addTag(String tag) {
    Matcher comparison = CONDITION.matcher(tag);
    if (tag.startsWith("$")) {
      String[] parts = tag.substring(1).split("-", 2);
      String language = parts.length == 2 ? parts[1] : "";
      tokens.add(new Token("", parts[0]));
      isReproducible &= LANGUAGE.matcher(language).matches();
      isEnglish = ENGLISH.matcher(language).matches();
    } else if (comparison.matches()) {
      String operator = comparison.group(1);
      BigDecimal limit = new BigDecimal(comparison.group(2));
      condition =
          number -> {
            int order = number.compareTo(limit);
            return operator.contains(order < 0 ? "<" : order > 0 ? ">" : "=");
          };
    } else if (ELAPSED_TIME.matcher(tag).matches()) {
      tokens.add(new Token(tag.toLowerCase(Locale.ROOT), tag));
      isReproducible = false;
    } else {
      isReproducible &= COLOR.matcher(tag).matches();
    }
  }

  List<Token> tokens() {
    return tokens;
  }

  /** Returns the condition under which this section applies, or {@code null} if it has none. */
  @Nullable Predicate<BigDecimal> condition() {
    return condition;
  }

  /** Returns false if the output depends on system settings or on the column width. */
  boolean isReproducible() {
    return isReproducible;
  }

  /** Returns false if the section uses month and day names in another language. */
  boolean isEnglish() {
    return isEnglish;
  }

  long count(String code) {
    return tokens.stream().filter(token -> token.code.equals(code)).count();
  }
}

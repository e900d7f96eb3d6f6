package gotourl.link.service;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the web URLs in a message, and ends them where a chat app would. Pairs of brackets stay in
 * a URL, and punctuation at its end does not.
 */
public final class UrlsInText {

  /** The quotes and the punctuation that end a URL even if no space follows. */
  static final String DELIMITERS = "<>\"`“”„«»…、。，！？；：";

  private static final String BOUNDARIES = "\\s\\p{Z}\\p{Ps}\\p{Pe}" + DELIMITERS;

  /** Matches text that is written without a space before it, such as Japanese or an emoji. */
  private static final String UNSPACED =
      "[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}"
          + "\\p{IsMyanmar}\\p{So}（「【]";

  /** Such text ends an ASCII URL, unless it starts a part of the URL, as in {@code /wiki/東京}. */
  private static final Pattern URL =
      Pattern.compile(
          "(?i:https?)://(?:%s(?<=[\\p{Alnum},!)])(?=%s)|%s)"
              .formatted(
                  run("[!-~&&[^" + BOUNDARIES + "]]", "[(\\[{]"),
                  UNSPACED,
                  run("[^" + BOUNDARIES + "]", "\\p{Ps}")));

  /** The punctuation that is often the last character of a URL. */
  private static final String ENDINGS = "/_-=#";

  private UrlsInText() {}

  /** Returns a pattern for a run of characters, with up to two levels of brackets. */
  private static String run(String character, String opening) {
    return "(?:C|O(?:C|OC*+\\p{Pe})*+\\p{Pe})++".replace("O", opening).replace("C", character);
  }

  /** Returns the distinct URLs in their order. */
  public static List<String> find(String text) {
    return URL.matcher(text).results().map(url -> trim(url.group())).distinct().toList();
  }

  private static String trim(String url) {
    int end = url.length();
    while (isStray(url.charAt(end - 1))) {
      end--;
    }
    return url.substring(0, end);
  }

  private static boolean isStray(char c) {
    return CodeSpellings.isTrailingStray(c)
        && ENDINGS.indexOf(c) < 0
        && Character.getType(c) != Character.END_PUNCTUATION;
  }
}

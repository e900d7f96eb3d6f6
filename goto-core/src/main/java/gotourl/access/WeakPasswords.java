package gotourl.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes passwords that are easy to guess despite their length. Common long passwords consist
 * of a few predictable parts, such as {@code password} and {@code 1234}. This class therefore
 * counts parts: a common word, a keyboard run, a year, a repetition or the user's name is one part,
 * and so is any other character.
 */
final class WeakPasswords {

  private static final int MIN_PARTS = 6;

  /** Shorter runs and words occur by chance in good passwords. */
  private static final int MIN_RUN = 3;

  private static final Pattern YEAR = Pattern.compile("(19|20)[0-9]{2}");

  private static final List<String> WORDS =
      List.of(
          """
          abc123 access admin administrator baseball basketball batman changeme chocolate computer
          default dragon football forever geheim goto hallo hello iloveyou internet letmein login
          master monkey p@ssw0rd p@ssword pass passw0rd password passwort princess secret shadow
          shortener spring starwars summer sunshine superman test trustno1 user welcome whatever
          winter\
          """
              .split("\\s+", -1));

  /** Sequences that people type in either direction. */
  private static final List<String> RUNS =
      List.of(
          "abcdefghijklmnopqrstuvwxyz",
          "01234567890",
          "!@#$%^&*()",
          "qwertyuiopasdfghjklzxcvbnm",
          "qwertzuiopasdfghjklyxcvbnm",
          "azertyuiopqsdfghjklmwxcvbn",
          "1q2w3e4r5t6y7u8i9o0p",
          "q1w2e3r4t5y6u7i8o9p0",
          "1qaz2wsx3edc4rfv5tgb6yhn",
          "qazwsxedcrfvtgbyhnujm",
          "qweasdzxc");

  private WeakPasswords() {}

  static boolean isWeak(String password, UserProfile user) {
    String text = password.toLowerCase(Locale.ROOT);
    List<String> words = new ArrayList<>(WORDS);
    for (String personal : List.of(user.name(), user.email())) {
      String lower = personal.toLowerCase(Locale.ROOT);
      words.add(lower);
      words.addAll(List.of(lower.split("[^\\p{L}\\p{N}]+", -1)));
    }
    int at = 0;
    for (int parts = 1; parts < MIN_PARTS && at < text.length(); parts++) {
      at += partLength(text, at, words);
    }
    return at == text.length();
  }

  private static int partLength(String text, int start, List<String> words) {
    Matcher year = YEAR.matcher(text).region(start, text.length());
    int longest = year.lookingAt() ? year.end() - start : 0;
    for (String word : words) {
      longest = Math.max(longest, text.startsWith(word, start) ? word.length() : 0);
    }
    for (String run : RUNS) {
      String reversed = new StringBuilder(run).reverse().toString();
      longest = Math.max(longest, longestMatch(text, start, run, run.length()));
      longest = Math.max(longest, longestMatch(text, start, reversed, run.length()));
    }
    longest = Math.max(longest, longestMatch(text, start, text, start)); // A repetition.
    return longest >= MIN_RUN ? longest : Character.charCount(text.codePointAt(start));
  }

  /** Returns how many characters from {@code start} also appear at an index below {@code end}. */
  private static int longestMatch(String text, int start, String source, int end) {
    int longest = 0;
    for (int from = 0; from < end; from++) {
      while (text.regionMatches(start, source, from, longest + 1)) {
        longest++;
      }
    }
    return longest;
  }
}

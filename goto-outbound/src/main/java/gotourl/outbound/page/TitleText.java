package gotourl.outbound.page;

import gotourl.link.LinkMetadata;
import gotourl.text.Whitespace;
import java.util.regex.Pattern;

/** Turns text from a web page into a link title. */
final class TitleText {

  /** The maximum length in code points. Longer titles are keyword lists or whole posts. */
  static final int MAX_LENGTH = 200;

  private static final Pattern SPACES = Pattern.compile("[\\p{Z}\\p{Cc}]+");

  /** Unpaired surrogates, and the controls that could reverse the text around a title. */
  private static final Pattern REMOVED =
      Pattern.compile("[\\p{Cs}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  private static final char REPLACEMENT_CHARACTER = 0xFFFD;

  private TitleText() {}

  /** Returns a single line, or an empty string if the text is blank or was decoded incorrectly. */
  static String clean(String text) {
    String line =
        Whitespace.trim(SPACES.matcher(REMOVED.matcher(text).replaceAll("")).replaceAll(" "));
    if (line.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      return "";
    }
    return LinkMetadata.length(line) <= MAX_LENGTH
        ? line
        : line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH - 1)).stripTrailing() + "…";
  }
}

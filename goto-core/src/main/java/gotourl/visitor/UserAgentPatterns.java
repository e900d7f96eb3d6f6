package gotourl.visitor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A set of patterns to search for in a user agent. The patterns are hashed by their first three
 * characters, so one table lookup per position finds the patterns that could start there (usually
 * none).
 *
 * <pre>
 *   [ "^" | "&lt;" ] PART *( "*" PART ) [ "$" | "&gt;" ]
 *
 *   ^   start of the text          &lt;   start of a word          *   any characters
 *   $   end of the text            &gt;   end of a word
 * </pre>
 *
 * <p>A word consists of letters, so {@code <java>} matches "Java/17" and "Java1.1" but not
 * "JavaScript". The worst-case cost is the length of the user agent times the number of patterns in
 * one table row. Both are limited.
 */
final class UserAgentPatterns {

  /** The number of leading characters used to index a pattern, and the minimum pattern length. */
  private static final int HEAD = 3;

  /** Several rows per pattern keep most rows empty. */
  private static final int ROWS_PER_PATTERN = 8;

  private final int rowBits;
  private final Pattern[][] rows;

  UserAgentPatterns(List<String> lines) {
    rowBits = Integer.SIZE - Integer.numberOfLeadingZeros(ROWS_PER_PATTERN * lines.size());
    rows = new Pattern[1 << rowBits][];
    for (String line : lines) {
      Pattern pattern = Pattern.parse(line);
      int row = row(pattern.parts().getFirst(), 0);
      Pattern[] before = rows[row] == null ? new Pattern[0] : rows[row];
      rows[row] = Arrays.copyOf(before, before.length + 1);
      rows[row][before.length] = pattern;
    }
  }

  /** Reads a resource of this package with one pattern per line. A "#" starts a comment line. */
  static UserAgentPatterns load(String file) {
    try (InputStream in = UserAgentPatterns.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IllegalStateException(file + " is not in the jar");
      }
      BufferedReader reader =
          new BufferedReader(new InputStreamReader(in, StandardCharsets.US_ASCII));
      return new UserAgentPatterns(
          reader.lines().filter(line -> !line.isEmpty() && !line.startsWith("#")).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int row(String text, int at) {
    int head = text.charAt(at) << 16 ^ text.charAt(at + 1) << 8 ^ text.charAt(at + 2);
    return (head * 0x9E37_79B1) >>> (Integer.SIZE - rowBits);
  }

  /** Returns whether a text, which must be in lower case, contains one of the patterns. */
  boolean matches(String text) {
    int last = text.length() - HEAD;
    for (int at = 0; at <= last; at++) {
      Pattern[] row = rows[row(text, at)];
      if (row != null) {
        for (Pattern pattern : row) {
          if (pattern.isAt(text, at)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** What must be next to one end of a match. */
  private enum Boundary {
    NONE,
    WORD,
    TEXT;

    /** Tests the position just outside the match, which may also be outside the text. */
    boolean isAt(String text, int position) {
      if (this == NONE || position < 0 || position >= text.length()) {
        return true;
      }
      return this == WORD && !Character.isLetter(text.charAt(position));
    }
  }

  private record Pattern(Boundary start, List<String> parts, Boundary end) {

    static Pattern parse(String line) {
      Boundary start =
          line.startsWith("^")
              ? Boundary.TEXT
              : line.startsWith("<") ? Boundary.WORD : Boundary.NONE;
      Boundary end =
          line.endsWith("$") ? Boundary.TEXT : line.endsWith(">") ? Boundary.WORD : Boundary.NONE;
      String inside =
          line.substring(
              start == Boundary.NONE ? 0 : 1, line.length() - (end == Boundary.NONE ? 0 : 1));
      List<String> parts = List.of(inside.toLowerCase(Locale.ROOT).split("\\*", -1));
      if (parts.getFirst().length() < HEAD) {
        throw new IllegalArgumentException(
            "The pattern \"" + line + "\" must start with at least " + HEAD + " characters");
      }
      return new Pattern(start, parts, end);
    }

    boolean isAt(String text, int at) {
      if (!text.startsWith(parts.getFirst(), at) || !start.isAt(text, at - 1)) {
        return false;
      }
      int after = at + parts.getFirst().length();
      for (int i = 1; i < parts.size(); i++) {
        String part = parts.get(i);
        int next = i == parts.size() - 1 ? text.lastIndexOf(part) : text.indexOf(part, after);
        if (next < after) {
          return false;
        }
        after = next + part.length();
      }
      return end.isAt(text, after);
    }
  }
}

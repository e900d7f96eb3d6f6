package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.model.QuotedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tomlj.Toml;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseOptions;
import org.tomlj.TomlParseResult;

/**
 * Parses a TOML file in sections, each from one {@code [[name]]} header to the next. The parser
 * needs about a hundred bytes of heap per character, so a large file would not fit as a whole.
 */
final class TomlSections {

  /** Lets the parser work in a heap of 40 MB even if every second character is an error. */
  static final int MAX_CHARS = 1 << 15;

  /** Limits the lines in multiline strings that look like headers, as each takes another parse. */
  private static final int MAX_FALSE_HEADERS = 8;

  private static final int MAX_DEPTH = 16;

  private static final Pattern HEADER =
      Pattern.compile("(?<=\\n)[ \\t]*+\\[\\[ *+[\"']?[A-Za-z][\\w-]*+[\"']? *+]]");

  /** A section, in which line numbers start at 1. It may have errors. */
  record Section(long firstLine, long lastLine, TomlParseResult toml) {

    long lineInFile(int line) {
      return firstLine + line - 1;
    }
  }

  private final Reader in;
  private final StringBuilder ahead = new StringBuilder();
  private long line = 1;
  private boolean isAfterReturn;
  private boolean hasEnded;

  TomlSections(InputStream toml) {
    this.in = new BufferedReader(new InputStreamReader(toml, UTF_8));
  }

  /** Returns the next section, or null at the end of the file. */
  @Nullable Section next() throws IOException {
    fill();
    if (ahead.isEmpty()) {
      return null;
    }
    Matcher header = HEADER.matcher(ahead);
    for (int i = 0; i <= MAX_FALSE_HEADERS; i++) {
      boolean isLast = !header.find();
      if (isLast && !hasEnded) {
        throw new IOException(
            "the TOML at line %d continues for more than %d characters without a [[table]] header"
                .formatted(line, MAX_CHARS));
      }
      String text = ahead.substring(0, isLast ? ahead.length() : header.start());
      TomlParseResult toml =
          Toml.parse(text, TomlParseOptions.sourceless().withMaxNestingDepth(MAX_DEPTH));
      boolean mayEndInString = text.contains("\"\"\"") || text.contains("'''");
      if (!toml.hasErrors() || !mayEndInString || isLast) {
        return take(text, toml);
      }
    }
    throw new IOException("invalid TOML in the table at line " + line + " or soon after it");
  }

  /** Quotes an error without its position, which counts from the start of the section. */
  static String describe(TomlParseError error) {
    return QuotedText.of(
        String.valueOf(error.getMessage()).replaceAll(" at line \\d+, column \\d+", ""));
  }

  private Section take(String text, TomlParseResult toml) {
    long first = line;
    line += text.lines().count();
    ahead.delete(0, text.length());
    return new Section(first, line - 1, toml);
  }

  /** Reads ahead, and converts all line endings to line feeds. */
  private void fill() throws IOException {
    while (!hasEnded && ahead.length() < MAX_CHARS) {
      int c = in.read();
      hasEnded = c < 0;
      if (!hasEnded && !(c == '\n' && isAfterReturn)) {
        ahead.append(c == '\r' ? '\n' : (char) c);
      }
      isAfterReturn = c == '\r';
    }
  }
}

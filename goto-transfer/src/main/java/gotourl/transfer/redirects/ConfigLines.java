package gotourl.transfer.redirects;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.text.Whitespace;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.Row.RowPosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the lines of a UTF-8 file that are neither blank nor comments. */
final class ConfigLines {

  /** The line length limit, which is several times the maximum length of a target. */
  static final int MAX_LINE_CHARS = 1 << 16;

  /** A trimmed line. If it is too long, {@code text} is only its start. */
  record Line(RowPosition position, String text, boolean isTooLong) {

    void requireIntact() throws InvalidRowException {
      if (isTooLong) {
        throw new InvalidRowException("the line is longer than " + MAX_LINE_CHARS + " characters");
      }
    }
  }

  private final Reader in;
  private final char[] buffer = new char[1 << 13];
  private final StringBuilder line = new StringBuilder();
  private int start;
  private int end;
  private long number;

  ConfigLines(InputStream in) {
    this.in = new InputStreamReader(in, UTF_8);
  }

  /** Returns such lines from the start of a file, to detect its format. */
  static List<String> of(String head) {
    return head.lines().map(Whitespace::trim).filter(ConfigLines::hasContent).toList();
  }

  private static boolean hasContent(String line) {
    return !line.isEmpty() && !line.startsWith("#");
  }

  /** Returns the next line, or null at the end. Lines end with LF, CR or CRLF. */
  @Nullable Line next() throws IOException {
    while (peek() >= 0) {
      number++;
      line.setLength(0);
      boolean isTooLong = false;
      for (int c = peek(); c >= 0 && c != '\n' && c != '\r'; c = peek()) {
        isTooLong |= line.length() == MAX_LINE_CHARS;
        if (!isTooLong) {
          line.append((char) c);
        }
        start++;
      }
      skip('\r');
      skip('\n');
      String text = Whitespace.trim(line.toString());
      if (hasContent(text) || (isTooLong && text.isEmpty())) {
        return new Line(new RowPosition(RowPosition.Unit.LINE, number), text, isTooLong);
      }
    }
    return null;
  }

  private void skip(char c) throws IOException {
    if (peek() == c) {
      start++;
    }
  }

  private int peek() throws IOException {
    if (start == end) {
      start = 0;
      end = Math.max(0, in.read(buffer));
    }
    return start < end ? buffer[start] : -1;
  }
}

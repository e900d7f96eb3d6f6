package gotourl.transfer.file;

import gotourl.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/**
 * Iterates over the JSON values in a file, which contains either a single document or one object
 * per line (JSON Lines). In JSON Lines, a syntax error affects only its own line.
 */
final class JsonDocuments {

  private static final int MAX_LINE_BYTES = ExportSource.MAX_ROW_BYTES;

  static final String LINE_TOO_LONG = "the line is too long (" + MAX_LINE_BYTES + " bytes or more)";

  /** Matches two consecutive lines that hold JSON objects, optionally after one damaged line. */
  private static final Pattern LINES =
      Pattern.compile("\\A(?:[^\\n]*\\n)?\\s*\\{[^\\n]*}[ \\t\\r]*\\n\\s*\\{[^\\n]*");

  private final InputStream in;
  private final @Nullable LookaheadBuffer lines;
  private @Nullable JsonParser parser;
  private long line = 1;
  private int bytes;
  private boolean hasBegun;

  JsonDocuments(InputStream in, boolean isLines) {
    this.in = in;
    this.lines = isLines ? new LookaheadBuffer(in, MAX_LINE_BYTES + 1) : null;
  }

  static boolean isJsonLines(String head) {
    return LINES.matcher(head).lookingAt();
  }

  boolean isJsonLines() {
    return lines != null;
  }

  /** Advances to the next JSON value. Returns false at the end of the file. */
  boolean next() throws IOException {
    if (lines == null) {
      if (hasBegun) {
        return false;
      }
      hasBegun = true;
      parser = JsonReader.lenientParser(in);
      return true;
    }
    if (hasBegun) {
      lines.skip(bytes);
      lines.skipLine();
    }
    hasBegun = true;
    while (lines.has(1) && Character.isWhitespace(lines.at(0))) {
      line += lines.at(0) == '\n' ? 1 : 0;
      lines.skip(1);
    }
    bytes = lines.lineBytes(MAX_LINE_BYTES);
    parser =
        bytes == MAX_LINE_BYTES
            ? null
            : JsonReader.lenientParser(new ByteArrayInputStream(lines.copy(bytes)));
    return bytes > 0;
  }

  /** Returns the parser for the current value, or {@code null} if its line is too long. */
  @Nullable JsonParser parser() {
    return parser;
  }

  /** Returns the line number of the parser's last token. */
  long line() {
    return lines != null || parser == null ? line : parser.currentTokenLocation().getLineNr();
  }
}

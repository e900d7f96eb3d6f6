package gotourl.api.link;

import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Converts a JSON array into one line per element as it is read, for {@link NdjsonReader}. Only the
 * syntax of the enclosing array is validated here, so an invalid element does not affect the other
 * elements.
 */
final class JsonArrayLines extends FilterInputStream {

  /** The nesting depth: 1 directly inside the array, 0 after it. */
  private long depth = 1;

  private boolean inString;
  private boolean isEscaped;
  private boolean hasElement;
  private boolean hasComma;

  /** Whether a syntax error was found. It is thrown once the earlier lines have been read. */
  private boolean isMalformed;

  private JsonArrayLines(InputStream in) {
    super(in);
  }

  /** Reads the opening bracket, and returns the stream of lines. */
  static InputStream open(InputStream in) throws IOException {
    int first = in.read();
    while (isWhitespace(first)) {
      first = in.read();
    }
    if (first != '[') {
      throw new CallAbortedException(400, "The body must be a JSON array of objects.");
    }
    return new JsonArrayLines(in);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    int end = from;
    while (end == from && length > 0) {
      if (isMalformed) {
        throw new CallAbortedException(
            400, "The body is not a valid JSON array. Check its commas and brackets.");
      }
      int count = in.read(bytes, from, length);
      if (count < 0 && depth == 0) {
        return -1;
      }
      isMalformed = count < 0;
      for (int i = from; i < from + count && !isMalformed; i++) {
        int converted = convert(bytes[i] & 0xff);
        if (converted >= 0) {
          bytes[end++] = (byte) converted;
        }
      }
    }
    return end - from;
  }

  /** Returns the output byte for an input byte, or -1 if the input byte produces no output. */
  private int convert(int next) {
    if (inString) {
      inString = isEscaped || next != '"';
      isEscaped = !isEscaped && next == '\\';
    } else if (depth == 0 || (!hasElement && isWhitespace(next))) {
      isMalformed = !isWhitespace(next);
      return -1;
    } else if (depth == 1 && (next == ',' || next == ']' || next == '}')) {
      return endElement(next);
    } else {
      hasElement = true;
      inString = next == '"';
      depth += next == '{' || next == '[' ? 1 : next == '}' || next == ']' ? -1 : 0;
    }
    // Replace line breaks with tabs. Like a line break, a tab is valid between JSON tokens and
    // invalid inside a string, so the element's validity does not change.
    return next == '\n' ? '\t' : next;
  }

  private int endElement(int delimiter) {
    boolean endsLine = hasElement && delimiter != '}';
    boolean isEmptyArray = !hasElement && !hasComma && delimiter == ']';
    isMalformed = !endsLine && !isEmptyArray;
    hasElement = false;
    hasComma = true;
    depth = delimiter == ']' ? 0 : 1;
    return endsLine ? '\n' : -1;
  }

  private static boolean isWhitespace(int next) {
    return next == ' ' || next == '\t' || next == '\r' || next == '\n';
  }
}

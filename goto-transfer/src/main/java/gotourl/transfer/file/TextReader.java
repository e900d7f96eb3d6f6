package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.file.table.Table;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;

/**
 * Reads the characters of a text file and counts its lines, which end with LF, CR or CRLF.
 *
 * <p>Invalid bytes become {@link EncodedText#INVALID}, so that the caller can detect the damage.
 */
final class TextReader {

  /** Maximum lookahead: the longest keyword that begins an SQL statement. */
  static final int MAX_AHEAD = 32;

  private static final int BUFFER_CHARS = 1 << 14;

  private final Reader in;
  private final Charset charset;
  private final char[] buffer = new char[BUFFER_CHARS];

  private int start;
  private int end;
  private boolean inputEnded;
  private long line = 1;

  TextReader(InputStream utf8) {
    this(utf8, UTF_8);
  }

  TextReader(InputStream bytes, Charset charset) {
    this.in = EncodedText.decode(bytes, charset, EncodedText.INVALID);
    this.charset = charset;
  }

  long line() {
    return line;
  }

  /** The next character, or -1 at the end. */
  int next() throws IOException {
    if (peek(0) < 0) {
      return -1;
    }
    char c = buffer[start++];
    if (c <= '\r' && (c == '\n' || (c == '\r' && peek(0) != '\n'))) {
      line++;
    }
    return c;
  }

  /**
   * Passes the next characters to {@link CellSplitter#addOrdinary}, and returns whether it took
   * any.
   */
  boolean tryReadOrdinary(CellSplitter splitter) {
    int from = start;
    start = splitter.addOrdinary(buffer, from, end);
    return start > from;
  }

  /** Returns the character at this offset without consuming it, or -1 past the end. */
  int peek(int ahead) throws IOException {
    return start + ahead < end ? buffer[start + ahead] : peekBeyond(ahead);
  }

  private int peekBeyond(int ahead) throws IOException {
    if (ahead >= MAX_AHEAD) {
      throw new IllegalArgumentException(ahead + " characters exceed the lookahead limit");
    }
    while (end - start <= ahead && !inputEnded) {
      fill();
    }
    return end - start > ahead ? buffer[start + ahead] : -1;
  }

  private void fill() throws IOException {
    System.arraycopy(buffer, start, buffer, 0, end - start);
    end -= start;
    start = 0;
    int read = in.read(buffer, end, buffer.length - end);
    if (read < 0) {
      inputEnded = true;
    } else {
      end += read;
    }
  }

  boolean startsWith(String word) throws IOException {
    for (int i = 0; i < word.length(); i++) {
      if (peek(i) != word.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  String invalidBytes() {
    return Table.INVALID_BYTES + charset.name();
  }
}

package gotourl.transfer.file;

import gotourl.json.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import tools.jackson.core.JsonParser;

/**
 * A sliding window over a file, with a lookahead of up to {@code maxLookahead} bytes. It only moves
 * forward, and its memory use is fixed.
 */
final class LookaheadBuffer implements AutoCloseable {

  private final InputStream in;
  private final byte[] buffer;
  private final int maxLookahead;

  /** The window is {@code buffer[start, end)}, and starts at byte {@code offset} of the file. */
  private int start;

  private int end;
  private long offset;
  private boolean inputEnded;

  LookaheadBuffer(InputStream in, int maxLookahead) {
    this.in = in;
    this.maxLookahead = maxLookahead;
    // The buffer is twice as large as the lookahead, so it is compacted at most once for every
    // maxLookahead bytes consumed.
    this.buffer = new byte[2 * maxLookahead];
  }

  long offset() {
    return offset;
  }

  /** Whether at least {@code count} bytes follow. Reads them into the buffer if necessary. */
  boolean has(int count) throws IOException {
    if (count > maxLookahead) {
      throw new IllegalArgumentException(count + " bytes exceed the lookahead limit");
    }
    while (end - start < count && !inputEnded) {
      if (buffer.length - start < maxLookahead) {
        System.arraycopy(buffer, start, buffer, 0, end - start);
        end -= start;
        start = 0;
      }
      int read = in.read(buffer, end, buffer.length - end);
      if (read < 0) {
        inputEnded = true;
      } else {
        end += read;
      }
    }
    return end - start >= count;
  }

  /** Buffers up to {@code count} bytes and returns how many are available. */
  int available(int count) throws IOException {
    return has(count) ? count : end - start;
  }

  /** Returns the unsigned byte at this offset in the window. Call {@link #has} first. */
  int at(int ahead) {
    return buffer[start + ahead] & 0xFF;
  }

  int buffered() {
    return Math.min(end - start, maxLookahead);
  }

  /** Returns the offset of the first matching buffered byte, or -1 if there is none. */
  int find(char octet, int from) {
    for (int i = start + from; i < end; i++) {
      if (buffer[i] == octet) {
        return i - start;
      }
    }
    return -1;
  }

  /** Returns the length of the current line without its LF, or {@code max} if it is too long. */
  int lineBytes(int max) throws IOException {
    int searched = 0;
    while (searched < max && has(searched + 1)) {
      int end = find('\n', searched);
      if (end >= 0) {
        return Math.min(end, max);
      }
      searched = buffered();
    }
    return Math.min(searched, max);
  }

  /** Returns a parser over the next {@code count} bytes, valid until the buffer is next used. */
  JsonParser parser(int count) {
    return JsonReader.parser(buffer, start, count);
  }

  /** Returns a cursor that is valid until the buffer is next used. Call {@link #has} first. */
  GobCursor cursor(int from, int to) {
    return new GobCursor(buffer, start + from, start + to);
  }

  byte[] copy(int count) {
    byte[] bytes = new byte[count];
    System.arraycopy(buffer, start, bytes, 0, count);
    return bytes;
  }

  /** Returns a copy of the next {@code count} bytes, or of fewer at the end of the file. */
  byte[] head(int count) throws IOException {
    return copy(available(count));
  }

  void skip(int count) {
    start += count;
    offset += count;
  }

  /** Skips to the end of the line without consuming the line feed. */
  void skipLine() throws IOException {
    while (has(1) && at(0) != '\n') {
      skip(1);
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** A stream of the buffered bytes followed by the rest of the file. Closing it has no effect. */
  static final class WindowStream extends InputStream {

    private final LookaheadBuffer window;

    WindowStream(LookaheadBuffer window) {
      this.window = window;
    }

    @Override
    public int read() throws IOException {
      if (!window.has(1)) {
        return -1;
      }
      int octet = window.at(0);
      window.skip(1);
      return octet;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      if (!window.has(1)) {
        return -1;
      }
      int count = Math.min(length, window.buffered());
      System.arraycopy(window.buffer, window.start, into, offset, count);
      window.skip(count);
      return count;
    }
  }
}

package gotourl.api.link;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads the lines of a streamed body. Keeps only one buffer and one line in memory. */
final class NdjsonReader {

  /** The maximum length of a row, which is also the limit for the body of a normal request. */
  static final int MAX_ROW_BYTES = 64 * 1024;

  private static final int PART_BYTES = 32 * 1024;

  private final InputStream in;
  private final byte[] part = new byte[PART_BYTES];
  private int at;
  private int end;

  /** Holds the beginning of a line that spans more than one read buffer. */
  private byte[] begun = new byte[1024];

  private int begunBytes;
  private long number;
  private boolean isTooLong;

  NdjsonReader(InputStream in) {
    this.in = in;
  }

  /** Returns the number of the last row that was read, starting at 1. */
  long number() {
    return number;
  }

  /** Returns whether the last row was too long. Its bytes are discarded. */
  boolean isTooLong() {
    return isTooLong;
  }

  /** Returns whether the next read may block while waiting for data from the client. */
  boolean mayWait() throws IOException {
    for (int i = at; i < end; i++) {
      if (part[i] == '\n') {
        return false;
      }
    }
    return in.available() == 0;
  }

  /**
   * Returns the next row without its line break, or {@code null} at the end. A row that is too long
   * is returned as empty, and the next call skips the rest of it.
   */
  byte @Nullable [] next() throws IOException {
    if (isTooLong && !skipLine()) {
      return null;
    }
    isTooLong = false;
    begunBytes = 0;
    while (true) {
      int from = at;
      while (at < end && part[at] != '\n') {
        at++;
      }
      if (begunBytes + at - from > MAX_ROW_BYTES) {
        isTooLong = true;
        number++;
        return new byte[0];
      }
      if (at < end) {
        byte[] row = row(from);
        at++;
        number++;
        return row;
      }
      keep(from);
      if (!fill()) {
        if (begunBytes == 0) {
          return null;
        }
        number++;
        return row(at);
      }
    }
  }

  private void keep(int from) {
    int count = at - from;
    if (begunBytes + count > begun.length) {
      begun = Arrays.copyOf(begun, Math.max(2 * begun.length, begunBytes + count));
    }
    System.arraycopy(part, from, begun, begunBytes, count);
    begunBytes += count;
  }

  /**
   * Joins the saved start of a row with its end in the buffer, and removes a trailing carriage
   * return.
   */
  private byte[] row(int from) {
    byte[] row = Arrays.copyOf(begun, begunBytes + at - from);
    System.arraycopy(part, from, row, begunBytes, at - from);
    boolean hasReturn = row.length > 0 && row[row.length - 1] == '\r';
    return hasReturn ? Arrays.copyOf(row, row.length - 1) : row;
  }

  /** Fills the buffer, and returns false at the end of the body. */
  private boolean fill() throws IOException {
    at = 0;
    end = Math.max(0, in.read(part, 0, part.length));
    return end > 0;
  }

  private boolean skipLine() throws IOException {
    while (true) {
      while (at < end) {
        if (part[at++] == '\n') {
          return true;
        }
      }
      if (!fill()) {
        return false;
      }
    }
  }
}

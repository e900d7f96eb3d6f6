package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.file.CharsetDetector.Detected;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts a text file in any charset to UTF-8 without a byte order mark. If the file has a byte
 * order mark, that mark determines the charset. Otherwise the stream uses the given charset, or
 * detects one with {@link CharsetDetector}. Detection is deferred until the first non-ASCII byte,
 * because all charsets except UTF-16 encode ASCII the same way.
 *
 * <p>Invalid bytes are replaced with {@link #INVALID_MARKER}, which is also invalid in UTF-8, so
 * that the consumer can report the affected row.
 */
final class Utf8InputStream extends InputStream {

  /** A byte that never occurs in UTF-8. */
  private static final byte INVALID_MARKER = (byte) 0xFF;

  /** The buffer size, which is also the sample size for charset detection. */
  private static final int BUFFER_BYTES = 1 << 16;

  private enum State {
    BEGIN,
    /** Only ASCII has been read so far. */
    ASCII,
    /** The input is UTF-8 and is passed through unchanged. */
    SAME,
    OTHER
  }

  private final InputStream in;
  private final Optional<Charset> given;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int start;
  private int end;
  private boolean inputEnded;
  private State state = State.BEGIN;
  private Optional<Charset> declared = Optional.empty();
  private long line = 1;
  private String warning = "";

  /** The decoder for input in a charset other than UTF-8, or null if none is being converted. */
  private @Nullable CharsetDecoder decoder;

  private final CharsetEncoder encoder = UTF_8.newEncoder();
  private CharBuffer characters = CharBuffer.allocate(0);

  /** Bytes that have been converted to UTF-8 but not read yet. */
  private ByteBuffer converted = ByteBuffer.allocate(0);

  /** Creates a stream that detects the charset if {@code given} is empty. */
  Utf8InputStream(InputStream in, Optional<Charset> given) {
    this.in = in;
    this.given = given;
  }

  /** Returns and clears the pending charset warning, or returns an empty string. */
  String takeWarning() {
    String message = warning;
    warning = "";
    return message;
  }

  /** The line on which the charset was detected. */
  long line() {
    return line;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (true) {
      if (converted.hasRemaining()) {
        int count = Math.min(length, converted.remaining());
        converted.get(into, offset, count);
        return count;
      }
      if (start == end && state != State.OTHER && !fill()) {
        return -1;
      }
      switch (state) {
        case BEGIN -> begin();
        case ASCII -> {
          int count = ascii(length);
          if (count > 0) {
            return copy(into, offset, count);
          }
          lookAhead();
          use(CharsetDetector.of(buffer, start, end, declared));
        }
        case SAME -> {
          return copy(into, offset, Math.min(length, end - start));
        }
        case OTHER -> {
          if (!convert()) {
            return -1;
          }
        }
      }
    }
  }

  private int copy(byte[] into, int offset, int count) {
    System.arraycopy(buffer, start, into, offset, count);
    start += count;
    return count;
  }

  /** Reads more input into the buffer, and returns whether the buffer has any data. */
  private boolean fill() throws IOException {
    System.arraycopy(buffer, start, buffer, 0, end - start);
    end -= start;
    start = 0;
    int read = inputEnded ? -1 : in.read(buffer, end, buffer.length - end);
    inputEnded = read < 0;
    end += Math.max(0, read);
    return end > 0;
  }

  private void lookAhead() throws IOException {
    while (!inputEnded && end - start < buffer.length) {
      fill();
    }
  }

  private void begin() throws IOException {
    lookAhead();
    Optional<Detected> marked = CharsetDetector.detectAtStart(buffer, end);
    boolean isUnlikely = given.isPresent() && !given.get().equals(UTF_8);
    if (marked.isPresent() && (marked.get().markBytes() > 0 || !isUnlikely)) {
      use(marked.get());
    } else if (given.isPresent()) {
      use(new Detected(given.get(), 0, ""));
    } else {
      declared = CharsetDetector.declared(buffer, end);
      state = State.ASCII;
    }
  }

  private void use(Detected detected) {
    start += detected.markBytes();
    warning = detected.warning();
    if (detected.charset().equals(UTF_8)) {
      state = State.SAME;
      return;
    }
    state = State.OTHER;
    characters = CharBuffer.allocate(BUFFER_BYTES / 4);
    converted = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    decoder =
        detected
            .charset()
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE)
            .replaceWith(TextReader.INVALID_MARKER);
  }

  /** Counts the ASCII bytes that come next, up to {@code max}. */
  private int ascii(int max) {
    int to = Math.min(end, start + max);
    int i = start;
    while (i < to && buffer[i] >= 0) {
      line += buffer[i] == '\n' ? 1 : 0;
      i++;
    }
    return i - start;
  }

  /** Converts the next bytes. Returns whether there were any. */
  private boolean convert() throws IOException {
    CharsetDecoder from = decoder;
    if (from == null || (!fill() && inputEnded)) {
      return false;
    }
    ByteBuffer bytes = ByteBuffer.wrap(buffer, start, end - start);
    characters.clear();
    from.decode(bytes, characters, inputEnded);
    if (inputEnded && !bytes.hasRemaining()) {
      from.flush(characters);
    }
    start = bytes.position();
    characters.flip();
    converted.clear();
    encode();
    converted.flip();
    return true;
  }

  private void encode() {
    while (characters.hasRemaining()) {
      CoderResult result = encoder.encode(characters, converted, true);
      if (result.isError()) {
        characters.position(characters.position() + result.length());
        converted.put(INVALID_MARKER);
      }
    }
    encoder.reset();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}

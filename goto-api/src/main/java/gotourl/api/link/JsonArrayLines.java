package gotourl.api.link;

import gotourl.api.message.StreamingApiRequest.CallAbortedException;
import gotourl.json.JsonReader;
import gotourl.json.JsonWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;

/** Converts a JSON array into one line per element as it is read, for {@link NdjsonReader}. */
final class JsonArrayLines extends InputStream {

  /** A row with a longer string ends the request, instead of failing alone. */
  private static final int MAX_STRING_CHARS = 16 * NdjsonReader.MAX_ROW_BYTES;

  private static final String NO_ARRAY = "The body must be one JSON array of objects.";

  private final InputStream in;
  private final JsonParser parser;
  private long rows;
  private ByteBuffer line = ByteBuffer.allocate(0);

  /** Keeps enough of a line to show that it is too long. */
  private final ByteArrayOutputStream element =
      new ByteArrayOutputStream() {
        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
          super.write(bytes, from, count > NdjsonReader.MAX_ROW_BYTES ? 0 : length);
        }
      };

  private JsonArrayLines(InputStream in) {
    this.in = in;
    this.parser = JsonReader.requestParser(in, MAX_STRING_CHARS);
  }

  /** Reads the opening bracket, and returns the stream of lines. */
  static InputStream open(InputStream in) throws IOException {
    JsonArrayLines lines = new JsonArrayLines(in);
    if (lines.parsing(lines.parser::nextToken) != JsonToken.START_ARRAY) {
      throw new CallAbortedException(400, NO_ARRAY);
    }
    return lines;
  }

  @Override
  public int available() throws IOException {
    return line.remaining() + in.available();
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? line.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    if (!hasMore()) {
      return -1;
    }
    int count = Math.min(length, line.remaining());
    line.get(bytes, from, count);
    return count;
  }

  private boolean hasMore() throws IOException {
    if (!line.hasRemaining() && !parser.isClosed()) {
      line = ByteBuffer.wrap(parsing(this::nextLine));
    }
    return line.hasRemaining();
  }

  private byte[] nextLine() {
    element.reset();
    rows++;
    if (parser.nextToken() != JsonToken.END_ARRAY) {
      try (JsonGenerator out = JsonWriter.generator(element)) {
        out.copyCurrentStructureExact(parser);
      }
      element.write('\n');
    } else if (parser.nextToken() != null) {
      throw new StreamReadException(parser, "content after the array");
    }
    return element.toByteArray();
  }

  private <T> T parsing(Supplier<T> step) throws IOException {
    try {
      return step.get();
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (StreamConstraintsException e) {
      throw new CallAbortedException(
          400,
          "Row %d of the array is too large. A row can have up to %d KiB."
              .formatted(rows, NdjsonReader.MAX_ROW_BYTES >> 10));
    } catch (JacksonException e) {
      throw new CallAbortedException(
          400,
          rows == 0 || parser.streamReadContext().inRoot()
              ? NO_ARRAY
              : "Row %d of the array is not valid JSON.".formatted(rows));
    }
  }
}

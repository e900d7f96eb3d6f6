package gotourl.json;

import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.ByteArrayBuilder;

/** Writes JSON without whitespace. */
public final class JsonWriter {

  private static final JsonFactory FACTORY =
      JsonFactory.builder().rootValueSeparator((String) null).build();

  /** The initial buffer size, enough for a typical link. */
  private static final int TYPICAL_BYTES = 512;

  public interface Content {
    void to(JsonGenerator out);
  }

  private JsonWriter() {}

  /** Returns a UTF-8 generator. It writes no separator between top-level values. */
  public static JsonGenerator generator(OutputStream out) {
    return FACTORY.createGenerator(ObjectWriteContext.empty(), out, JsonEncoding.UTF8);
  }

  public static byte[] bytes(Content content) {
    // This buffer grows in blocks, so building a large document needs twice the document's size in
    // memory. A buffer that doubles would need three times its size.
    ByteArrayBuilder bytes = new ByteArrayBuilder(TYPICAL_BYTES);
    try (JsonGenerator out = generator(bytes)) {
      content.to(out);
    }
    return bytes.toByteArray();
  }

  public static String text(Content content) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
      content.to(out);
    }
    return text.toString();
  }

  public static IOException ioFailure(JacksonException e) {
    return e.getCause() instanceof IOException cause ? cause : new IOException(e);
  }
}

package gotourl.compat.yourls;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.message.ApiResponse;
import gotourl.compat.yourls.YourlsRequest.Format;
import gotourl.json.JsonTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;

/**
 * Writes a response as XML, JSON or JSONP, one field at a time. The bytes match YOURLS's output,
 * because shell scripts and some clients read them with regular expressions.
 */
final class YourlsWriter {
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  private final YourlsRequest request;
  private final Format format;
  private final OutputStream out;
  private final StringBuilder pending = new StringBuilder();
  private boolean needsComma;

  /** Starts the document. The request's format must not be {@link Format#SIMPLE}. */
  YourlsWriter(YourlsRequest request, OutputStream out) {
    this.request = request;
    this.format = request.format();
    this.out = out;
    if (format == Format.JSONP) {
      pending.append(request.callback().orElse("")).append('(');
    }
    pending.append(
        format == Format.XML ? "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<root>" : "{");
  }

  /**
   * Returns a whole response in the request's format.
   *
   * @param simple the body for {@link Format#SIMPLE}
   */
  static ApiResponse response(
      YourlsRequest request, int status, YourlsFields fields, String simple) {
    if (request.format() == Format.SIMPLE) {
      return response(request, status, simple.getBytes(UTF_8));
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try {
      new YourlsWriter(request, body).finish(fields);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return response(request, status, body.toByteArray());
  }

  static ApiResponse response(YourlsRequest request, int status, byte[] body) {
    return ApiResponse.of(status, request.format().contentType(), body).uncached();
  }

  void beginObject(String name) {
    if (format == Format.XML) {
      pending.append('<').append(name).append('>');
    } else {
      appendJsonName(name);
      pending.append('{');
      needsComma = false;
    }
  }

  void endObject(String name) {
    pending.append(format == Format.XML ? "</" + name + ">" : "}");
    needsComma = true;
  }

  /** Adds a field. Its name must need no escaping. */
  void add(String name, Object value) {
    if (value instanceof YourlsFields fields) {
      beginObject(name);
      addAll(fields);
      endObject(name);
    } else if (format == Format.XML) {
      beginObject(name);
      value.toString().codePoints().forEach(this::appendXml);
      endObject(name);
    } else {
      appendJsonName(name);
      JsonTree.write(value).chars().forEach(this::appendJson);
      needsComma = true;
    }
  }

  private void addAll(YourlsFields fields) {
    fields.entries().forEach(field -> add(field.getKey(), field.getValue()));
  }

  /** Passes the text so far to the stream. */
  void drain() throws IOException {
    out.write(pending.toString().getBytes(UTF_8));
    pending.setLength(0);
  }

  /** Adds the last fields and ends the document. YOURLS repeats the callback in every format. */
  void finish(YourlsFields last) throws IOException {
    request.callback().ifPresent(name -> last.add("callback", name));
    addAll(last);
    pending.append(format == Format.XML ? "</root>\n" : format == Format.JSONP ? "})" : "}");
    drain();
  }

  private void appendJsonName(String name) {
    pending.append(needsComma ? ",\"" : "\"").append(name).append("\":");
  }

  /** Escapes slashes and everything outside ASCII, as PHP does. Both occur only in strings. */
  private void appendJson(int c) {
    if (c == '/') {
      pending.append("\\/");
    } else if (c > 0x7F) {
      pending.append("\\u").append(HexFormat.of().toHexDigits((char) c));
    } else {
      pending.append((char) c);
    }
  }

  private void appendXml(int c) {
    switch (c) {
      case '&' -> pending.append("&amp;");
      case '<' -> pending.append("&lt;");
      case '>' -> pending.append("&gt;");
      default -> pending.appendCodePoint(isXmlCharacter(c) ? c : REPLACEMENT_CHARACTER);
    }
  }

  /** Returns whether XML 1.0 allows a character. It has no escape for the others. */
  private static boolean isXmlCharacter(int c) {
    return c == '\t'
        || c == '\n'
        || c == '\r'
        || (c >= ' ' && c < Character.MIN_SURROGATE)
        || (c > Character.MAX_SURROGATE && c <= REPLACEMENT_CHARACTER)
        || Character.isSupplementaryCodePoint(c);
  }
}

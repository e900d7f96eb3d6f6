package gotourl.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.HttpHeaderNames;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the form fields of a request that adds a link. The {@code url} and {@code code} fields are
 * read from the body, or from the query string if the body does not have them. The {@code secret}
 * field is read only from the body. If a field is repeated, the first value is used.
 */
public final class Form {

  public static final String URL = "url";

  public static final String CODE = "code";

  static final String SECRET = "secret";

  public static final String URL_ENCODED = "application/x-www-form-urlencoded";

  private static final String MULTIPART = "multipart/form-data";

  private Form() {}

  public sealed interface Read {}

  /** A field's value, which is empty if the field is missing. */
  public record Value(String text) implements Read {}

  public record Malformed() implements Read {}

  /** The URL was not form-encoded, so it would be truncated at its first ampersand. */
  public record CutOff() implements Read {}

  /** The body is not a form, or is compressed. */
  public record Unsupported() implements Read {}

  /** Reads the field {@link #URL} or {@link #CODE}. */
  public static Read read(Request request, String field) {
    Read body = readBody(request, field);
    return body instanceof Value(String text) && text.isEmpty()
        ? encoded(request.query(), field)
        : body;
  }

  /** Returns the API key without surrounding spaces, or an empty string. */
  public static String secret(Request request) {
    return readBody(request, SECRET) instanceof Value(String secret) ? secret.strip() : "";
  }

  /**
   * Returns all fields of a form in the request body, or null if the form is malformed. A body that
   * is not a form has no fields.
   *
   * @param repair is applied to a URL-encoded form before it is decoded
   */
  public static @Nullable List<Map.Entry<String, String>> bodyFields(
      Request request, UnaryOperator<String> repair) {
    String body = new String(request.body(), ISO_8859_1);
    if (body.isEmpty()) {
      return List.of();
    }
    return switch (request.contentType()) {
      case URL_ENCODED -> encodedFields(repair.apply(body));
      case MULTIPART -> Multipart.fields(body, request.header(HttpHeaderNames.CONTENT_TYPE));
      default -> List.of();
    };
  }

  private static @Nullable List<Map.Entry<String, String>> encodedFields(String body) {
    List<Map.Entry<String, String>> fields = new ArrayList<>();
    for (String field : body.split("&", -1)) {
      String[] parts = field.split("=", 2);
      String name = PercentDecoder.decodeField(parts[0]);
      String value = parts.length == 1 ? "" : PercentDecoder.decodeField(parts[1]);
      if (name == null || value == null) {
        return null;
      }
      fields.add(Map.entry(name, value));
    }
    return fields;
  }

  private static Read readBody(Request request, String field) {
    if (request.body().length == 0) {
      return new Value("");
    }
    String encoding = request.header(HttpHeaderNames.CONTENT_ENCODING);
    if (!encoding.isEmpty() && !encoding.equalsIgnoreCase("identity")) {
      return new Unsupported();
    }
    String body = new String(request.body(), ISO_8859_1);
    return switch (request.contentType()) {
      case URL_ENCODED -> encoded(body, field);
      case MULTIPART -> Multipart.read(body, request.header(HttpHeaderNames.CONTENT_TYPE), field);
      case String other -> new Unsupported();
    };
  }

  /**
   * Reads one field from text of the form {@code name=value&name=value}. Each character of the text
   * represents one byte of the request.
   */
  private static Read encoded(String text, String field) {
    UrlField.Reading reading = UrlField.ADD.read(text);
    if (field.equals(URL) && reading.mayContinue()) {
      return new CutOff();
    }
    for (String each : reading.fields().split("&", -1)) {
      String[] parts = each.split("=", 2);
      if (parts.length == 2 && field.equals(PercentDecoder.decodeField(parts[0]))) {
        return value(PercentDecoder.decodeField(parts[1]));
      }
    }
    return new Value("");
  }

  /** Decodes a multipart field as UTF-8. Each character of the argument represents one byte. */
  static Read part(String bytes) {
    return value(PercentDecoder.utf8(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1))));
  }

  private static Read value(@Nullable String text) {
    return text == null ? new Malformed() : new Value(text);
  }
}

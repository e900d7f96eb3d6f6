package gotourl.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.HttpHeaderNames;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The form fields of a request that adds a link. The {@code url} and {@code code} fields are read
 * from the body, or from the query string if the body does not have them. The {@code secret} field
 * is read only from the body. If a field is repeated, the first value is used.
 *
 * @param secret the API key without surrounding spaces, or an empty string
 * @param isAmbiguous whether the end of the URL is a guess
 */
public record Form(Read url, Read code, String secret, boolean isAmbiguous) {

  public static final String URL = "url";

  public static final String CODE = "code";

  static final String SECRET = "secret";

  public static final String URL_ENCODED = "application/x-www-form-urlencoded";

  private static final String MULTIPART = "multipart/form-data";

  static final Read MISSING = new Value("");

  public sealed interface Read {}

  /** A field's value, which is empty if the field is missing. */
  public record Value(String text) implements Read {}

  public record Malformed() implements Read {}

  /** The URL was not form-encoded, so it would be truncated at its first ampersand. */
  public record CutOff() implements Read {}

  /** The body is not a form, or is compressed. */
  public record Unsupported() implements Read {}

  /** The parsed body or query string. */
  private record Source(Function<String, Read> fields, boolean isAmbiguous) {

    private static final Source EMPTY = new Source(_ -> MISSING, false);
    private static final Source UNSUPPORTED = new Source(_ -> new Unsupported(), false);

    private Read read(String field, Source fallback) {
      Read read = fields.apply(field);
      return read.equals(MISSING) ? fallback.fields.apply(field) : read;
    }
  }

  static Form of(Request request) {
    Source body = request.body().length == 0 ? Source.EMPTY : body(request);
    Source query = request.query().isEmpty() ? Source.EMPTY : encoded(request.query());
    return new Form(
        body.read(URL, query),
        body.read(CODE, query),
        body.fields.apply(SECRET) instanceof Value(String secret) ? secret.strip() : "",
        body.isAmbiguous || query.isAmbiguous);
  }

  /** Omits the API key. */
  @Override
  public String toString() {
    return "Form[url=" + url + ", code=" + code + "]";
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
      case MULTIPART -> multipart(request, body).fields();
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

  private static Source body(Request request) {
    String encoding = request.header(HttpHeaderNames.CONTENT_ENCODING);
    if (!encoding.isEmpty() && !encoding.equalsIgnoreCase("identity")) {
      return Source.UNSUPPORTED;
    }
    String body = new String(request.body(), ISO_8859_1);
    return switch (request.contentType()) {
      case URL_ENCODED -> encoded(body);
      case MULTIPART -> new Source(multipart(request, body)::read, false);
      default -> Source.UNSUPPORTED;
    };
  }

  private static Multipart multipart(Request request, String body) {
    return Multipart.parse(body, request.header(HttpHeaderNames.CONTENT_TYPE));
  }

  /** Parses text of the form {@code name=value&name=value}, in which each char is one byte. */
  private static Source encoded(String text) {
    UrlField.Reading reading = UrlField.ADD.read(text);
    Map<String, Read> fields = new HashMap<>();
    if (reading.mayContinue()) {
      fields.put(URL, new CutOff());
    }
    for (String field : reading.fields().split("&", -1)) {
      fields.putIfAbsent(
          UrlField.nameOf(field), value(PercentDecoder.decodeField(UrlField.valueOf(field))));
    }
    return new Source(name -> fields.getOrDefault(name, MISSING), reading.isAmbiguous());
  }

  /** Decodes a multipart field as UTF-8. Each character of the argument represents one byte. */
  static Read part(String bytes) {
    return value(PercentDecoder.utf8(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1))));
  }

  private static Read value(@Nullable String text) {
    return text == null ? new Malformed() : new Value(text);
  }
}

package gotourl.http.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.HttpHeaderNames;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the form fields of a request that adds a link. The {@code url} and {@code code} fields are
 * read from the body, or from the query string if the body does not have them. The {@code secret}
 * field is read only from the body. If a field is repeated, the first value is used.
 */
public final class Form {

  public static final String URL = "url";

  public static final String CODE = "code";

  public static final String URL_ENCODED = "application/x-www-form-urlencoded";

  private static final String MULTIPART = "multipart/form-data";
  private static final String SECRET = "secret";

  /** Matches a plausible form field name, which contains no slash, question mark or hash sign. */
  private static final Pattern FIELD_NAME = Pattern.compile("[^/?#]+");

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
   */
  public static @Nullable List<Map.Entry<String, String>> bodyFields(Request request) {
    String body = new String(request.body(), ISO_8859_1);
    if (body.isEmpty()) {
      return List.of();
    }
    return switch (request.contentType()) {
      case URL_ENCODED -> encodedFields(body);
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
  private static Read encoded(String fields, String field) {
    for (int start = 0; start <= fields.length(); ) {
      int next = fields.indexOf('&', start);
      int end = next < 0 ? fields.length() : next;
      int equals = fields.indexOf('=', start, end);
      if (equals > 0 && field.equals(PercentDecoder.decodeField(fields.substring(start, equals)))) {
        String raw = fields.substring(equals + 1, end);
        return field.equals(URL)
            ? url(raw, fields.substring(end))
            : value(PercentDecoder.decodeField(raw));
      }
      start = end + 1;
    }
    return new Value("");
  }

  /**
   * Decodes a submitted URL. The first delimiter in the URL shows whether the client form-encoded
   * it, as in {@code https%3A} rather than {@code https:}. In an unencoded URL, a plus sign does
   * not mean a space, and what look like further form fields may be the rest of the URL.
   */
  private static Read url(String raw, String following) {
    int delimiter = firstDelimiter(raw);
    boolean hasDelimiter = delimiter >= 0;
    boolean isEncoded = hasDelimiter && raw.charAt(delimiter) == '%';
    if (!isEncoded && !raw.isEmpty() && mayContinue(raw, following)) {
      return new CutOff();
    }
    return value(
        hasDelimiter && !isEncoded
            ? PercentDecoder.decode(raw, 0, raw.length())
            : PercentDecoder.decodeField(raw));
  }

  /** Returns the index of the first literal or percent-encoded URL delimiter, or -1. */
  private static int firstDelimiter(String raw) {
    for (int i = 0; i < raw.length(); i++) {
      char c = raw.charAt(i);
      int decoded = c == '%' && i + 2 < raw.length() ? PercentDecoder.hex(raw, i + 1) : c;
      if (decoded == ':' || decoded == '/' || decoded == '?') {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns whether the text after an ampersand may be part of the unencoded URL before it. If the
   * URL has a query or fragment, any unknown field could be part of the URL. Otherwise, the text is
   * treated as part of the URL only if it does not look like a form field, as in {@code /wiki/Q&A}.
   */
  private static boolean mayContinue(String url, String following) {
    boolean hasParameters = url.indexOf('?') >= 0 || url.indexOf('#') >= 0;
    for (String each : following.split("&", -1)) {
      int equals = each.indexOf('=');
      String name = PercentDecoder.decodeField(each.substring(0, Math.max(0, equals)));
      if (each.isEmpty() || CODE.equals(name) || SECRET.equals(name)) {
        continue;
      }
      if (hasParameters || name == null || !FIELD_NAME.matcher(name).matches()) {
        return true;
      }
    }
    return false;
  }

  /** Decodes a multipart field as UTF-8. Each character of the argument represents one byte. */
  static Read part(String bytes) {
    return value(PercentDecoder.utf8(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1))));
  }

  private static Read value(@Nullable String text) {
    return text == null ? new Malformed() : new Value(text);
  }
}

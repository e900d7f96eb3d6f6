package gotourl.api.message;

import gotourl.json.JsonType;
import gotourl.link.Warning;
import java.util.ArrayList;
import java.util.List;

/**
 * An API response. {@code fields} holds its headers, which must be ASCII. The headers that the
 * server adds to every response are not included.
 */
@SuppressWarnings("ArrayRecordComponent") // Responses are never compared.
public record ApiResponse(int status, List<Field> fields, byte[] body) {

  public record Field(String name, String value) {}

  public static final String JSON = "application/json";

  /** The header that describes a side effect of a successful request. It can be repeated. */
  public static final String WARNING = "Goto-Warning";

  private static final byte[] NO_BODY = {};

  public ApiResponse {
    fields = List.copyOf(fields);
  }

  public static ApiResponse json(int status, byte[] body) {
    return of(status, JSON, body);
  }

  /** Creates an {@linkplain #uncached uncached} response with a value as its body. */
  public static <V> ApiResponse json(int status, JsonType<V> type, V value) {
    return json(status, type.toBytes(value)).uncached();
  }

  public static ApiResponse of(int status, String type, byte[] body) {
    return new ApiResponse(status, List.of(new Field("Content-Type", type)), body);
  }

  /** Creates the status and headers of a streamed response. */
  public static ApiResponse streamed(int status, String type) {
    return new ApiResponse(status, List.of(new Field("Content-Type", type)), NO_BODY).uncached();
  }

  /** Creates the head of a streamed file that a browser saves under this ASCII name. */
  public static ApiResponse download(String type, String fileName) {
    return streamed(200, type)
        .with("Content-Disposition", "attachment; filename=\"" + fileName + "\"");
  }

  public static ApiResponse empty(int status) {
    return new ApiResponse(status, List.of(), NO_BODY);
  }

  /** Returns whether the body is JSON, NDJSON or other text. */
  public boolean isText() {
    return fields.stream()
        .filter(field -> field.name().equals("Content-Type"))
        .anyMatch(type -> type.value().startsWith("text/") || type.value().endsWith("json"));
  }

  public ApiResponse with(String name, String value) {
    List<Field> more = new ArrayList<>(fields);
    more.add(new Field(name, value));
    return new ApiResponse(status, more, body);
  }

  /** Adds a {@link #WARNING}. The message must be ASCII without quotation marks. */
  public ApiResponse withWarning(String code, String message) {
    return with(WARNING, warning(code, message));
  }

  /** Returns the value of a {@link #WARNING} header. */
  public static String warning(String code, String message) {
    return code + "=\"" + message + '"';
  }

  /** Disables caching, because the response may change soon and is specific to one client. */
  public ApiResponse uncached() {
    return with("Cache-Control", "no-store");
  }

  public ApiResponse withWarnings(List<Warning> warnings) {
    ApiResponse warned = this;
    for (Warning warning : warnings) {
      warned = warned.withWarning(warning.code(), warning.message());
    }
    return warned;
  }
}

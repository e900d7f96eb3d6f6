package gotourl.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A response of the native API.
 *
 * @param json the body as a {@link JsonTree}, which is empty if there is no body
 */
public record NativeReply(ApiResponse response, Map<String, @Nullable Object> json) {
  public static NativeReply of(ApiResponse response) {
    Object body =
        response.body().length == 0 ? null : JsonReader.read(new String(response.body(), UTF_8));
    return new NativeReply(
        response, body instanceof Map<?, ?> object ? JsonTree.members(object) : Map.of());
  }

  public int status() {
    return response.status();
  }

  /** Returns the body of a successful response, and throws any other response. */
  public Map<String, @Nullable Object> orThrow() throws ApiException {
    if (status() >= 400) {
      throw new ApiException(response);
    }
    return json;
  }

  public boolean is(Problem problem) {
    return status() == problem.status() && problem.type().equals(json.get("type"));
  }

  /** Returns the sentence that describes an error. */
  public String detail() {
    return JsonTree.text(json, "detail");
  }

  /** Returns the errors of single fields, each with a {@code field} and a {@code reason}. */
  public List<Map<String, @Nullable Object>> fieldErrors() {
    return JsonTree.objects(json.get("errors"));
  }

  public Optional<String> header(String name) {
    return headers(name).stream().findFirst();
  }

  public List<String> headers(String name) {
    return response.fields().stream()
        .filter(field -> field.name().equals(name))
        .map(ApiResponse.Field::value)
        .toList();
  }
}

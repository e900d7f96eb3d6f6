package gotourl.api.endpoint;

import gotourl.access.Credential;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to a route that the audit log records.
 *
 * @param caller empty for an anonymous route
 * @param usesApiKey whether the caller has sent an API key, and not a session or a proxy's header
 * @param variables the variables of the path
 */
record AuditedCall(
    ApiRequest request,
    Optional<Credential> caller,
    boolean usesApiKey,
    Map<String, String> variables,
    Reader reader) {

  /** Calls GET routes as the same caller. They never return secrets, so they are safe to record. */
  interface Reader {
    ApiResponse get(List<String> path) throws IOException;

    /** Returns the JSON object at a path, or an empty map if there is none. */
    default Map<String, @Nullable Object> read(String... path) throws IOException {
      ApiResponse response = get(List.of(path));
      return response.status() == 200 ? object(response.body()) : Map.of();
    }
  }

  /** Parses a body. The result is empty unless it is a JSON object. */
  static Map<String, @Nullable Object> object(byte[] body) {
    String text = new String(body, StandardCharsets.UTF_8);
    return JsonReader.syntaxError(text).isEmpty() && JsonReader.read(text) instanceof Map<?, ?> map
        ? JsonTree.members(map)
        : Map.of();
  }
}

package gotourl.api.endpoint;

import gotourl.json.JsonTree;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The kind of resource that a route changes, and how to read its state through the API. */
public enum AuditSubject {
  /** The user with the path's {@code number}, or the one in the response. */
  USER,
  /** The caller's own user. */
  ACCOUNT,
  /** The API key with the path's {@code number}, or the one in the response. */
  KEY,
  /** The domain with the path's {@code name}, or the one in the response. */
  DOMAIN,
  /** The session with the path's {@code id}. */
  SESSION,
  /** The webhook with the path's {@code id}, or the one in the response. */
  WEBHOOK;

  /** Returns the name of the path variable and response field that identify a resource. */
  String identifier() {
    return switch (this) {
      case USER, ACCOUNT, KEY -> "number";
      case DOMAIN -> "name";
      case SESSION, WEBHOOK -> "id";
    };
  }

  /** Returns the resource as JSON, or an empty map if it does not exist. */
  Map<String, @Nullable Object> read(AuditedCall call, String id) throws IOException {
    return switch (this) {
      case USER -> call.reader().read("users", id);
      case ACCOUNT -> call.reader().read("account");
      case KEY -> findIn(call, "secrets", id);
      case DOMAIN -> call.reader().read("domains", id);
      case SESSION -> findIn(call, "sessions", id);
      case WEBHOOK -> AuditedWebhook.settings(call.reader().read("webhooks", id));
    };
  }

  private Map<String, @Nullable Object> findIn(AuditedCall call, String list, String id)
      throws IOException {
    return JsonTree.objects(call.reader().read(list).get(list)).stream()
        .filter(each -> JsonTree.text(each, identifier()).equals(id))
        .findAny()
        .orElse(Map.of());
  }
}

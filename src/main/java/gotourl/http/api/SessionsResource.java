package gotourl.http.api;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.access.SessionStore;
import gotourl.access.UserException;
import gotourl.access.UserSessions;
import gotourl.http.api.message.ApiException;
import gotourl.http.api.message.ApiRequest;
import gotourl.http.api.message.ApiResponse;
import gotourl.http.api.message.Problem;
import gotourl.http.api.user.UserProblems;
import gotourl.json.JsonWriter;
import gotourl.json.Timestamp;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/**
 * Serves {@code sessions}: lists and ends browser sessions. A caller can access the sessions of its
 * own API key or account. An admin can access every session that is not remembered.
 */
final class SessionsResource {

  static final String SCHEMA =
      """
      {"type": "object", "required": ["sessions"], "properties": {
        "sessions": {"type": "array", "description": "The sessions, most recently used first.", "items": {"type": "object",
          "required": ["id", "number", "name", "createdAt", "lastUsedAt", "browser", "system", "current"], "properties": {
          "id": {"type": "string", "description": "The ID used to end the session. It cannot be used to sign in."},
          "number": {"type": "integer", "description": "The number of the API key or user that the session belongs to."},
          "name": {"type": "string", "description": "The name of that API key or user."},
          "createdAt": {"type": "string", "format": "date-time", "description": "When the session started."},
          "lastUsedAt": {"type": "string", "format": "date-time"},
          "browser": {"type": "string", "description": "The browser as statistics name it, such as chrome, firefox, brave or other. Empty if unknown."},
          "system": {"type": "string", "description": "One of android, ios, windows, macos, linux, chromeos or other. Empty if unknown."},
          "current": {"type": "boolean", "description": "Whether this is the caller's own session."}}}}}}
      """;

  private final UserSessions sessions;

  SessionsResource(UserSessions sessions) {
    this.sessions = sessions;
  }

  private List<SessionStore.SessionInfo> visible(ApiRequest call, Credential credential) {
    Stream<SessionStore.SessionInfo> ordinary =
        sessions.list(call.session()).stream().filter(session -> mayAccess(credential, session));
    return Stream.concat(ordinary, remembered(call, credential).stream())
        .sorted(Comparator.comparing(SessionStore.SessionInfo::lastUsed).reversed())
        .toList();
  }

  /** A personal API key has its user's number, but must not end the user's own sessions. */
  private static boolean mayAccess(Credential caller, SessionStore.SessionInfo session) {
    Credential holder = session.credential();
    return caller.allows(Scope.ADMIN)
        || (holder.number() == caller.number()
            && (caller.isSignedInUser() || !holder.isSignedInUser()));
  }

  private List<SessionStore.SessionInfo> remembered(ApiRequest call, Credential credential) {
    return credential.isSignedInUser()
        ? sessions.remembered(credential.number(), call.session())
        : List.of();
  }

  ApiResponse list(RoutedCall call) {
    byte[] body =
        JsonWriter.bytes(out -> {
          out.writeStartObject();
          out.writeArrayPropertyStart("sessions");
          visible(call, call.credential()).forEach(session -> write(out, session));
          out.writeEndArray();
          out.writeEndObject();
        });
    return ApiResponse.json(200, body).uncached();
  }

  private static void write(JsonGenerator out, SessionStore.SessionInfo session) {
    out.writeStartObject();
    out.writeStringProperty("id", session.id());
    out.writeNumberProperty("number", session.credential().number());
    out.writeStringProperty("name", session.credential().name());
    out.writeStringProperty("createdAt", Timestamp.of(session.started()));
    out.writeStringProperty("lastUsedAt", Timestamp.of(session.lastUsed()));
    out.writeStringProperty("browser", session.browser().browser());
    out.writeStringProperty("system", session.browser().system());
    out.writeBooleanProperty("current", session.isCurrent());
    out.writeEndObject();
  }

  ApiResponse end(RoutedCall call) throws ApiException {
    String id = call.variable("id");
    if (visible(call, call.credential()).stream().noneMatch(session -> session.id().equals(id))) {
      throw new ApiException(Problem.NOT_FOUND, "The session does not exist or has already ended.");
    }
    if (remembered(call, call.credential()).stream()
        .noneMatch(session -> session.id().equals(id))) {
      sessions.endById(id);
    } else {
      try {
        sessions.endRemembered(call.credential().number(), id);
      } catch (UserException e) {
        return UserProblems.response(e);
      }
    }
    return ApiResponse.empty(204).uncached();
  }
}

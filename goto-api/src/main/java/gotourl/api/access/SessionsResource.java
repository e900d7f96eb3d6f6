package gotourl.api.access;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.access.SessionStore;
import gotourl.access.UserException;
import gotourl.access.UserSessions;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiRequest;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Serves {@code sessions}: lists and ends browser sessions. A caller can access the sessions of its
 * own API key or account. An admin can access every session that is not remembered.
 */
final class SessionsResource {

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
    return ApiResponse.json(200, SessionJson.LIST, visible(call, call.credential()));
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

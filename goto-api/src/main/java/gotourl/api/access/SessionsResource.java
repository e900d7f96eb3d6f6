package gotourl.api.access;

import gotourl.access.Credential;
import gotourl.access.Scope;
import gotourl.access.SessionStore.SessionInfo;
import gotourl.access.UserSessions;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField.Spec;
import gotourl.json.JsonType;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * Serves {@code sessions}: lists and ends browser sessions. A caller can access the sessions of its
 * own API key or account. An admin can access every session.
 */
final class SessionsResource {

  /** This is not the default, because a released client may end every session that it lists. */
  static final Spec ALL =
      new Spec(
          "all",
          "If true, an admin also sees other users' sessions with \"Stay signed in\".",
          JsonType.FLAG.withDefault(false));

  /** The limit on other users' remembered sessions in a list, which take about 200 kB. */
  private static final int MAX_OF_OTHERS = 1_000;

  private static final Comparator<SessionInfo> BY_USE = Comparator.comparing(SessionInfo::lastUsed);

  private final UserSessions sessions;

  SessionsResource(UserSessions sessions) {
    this.sessions = sessions;
  }

  private Stream<SessionInfo> ordinary(RoutedCall call) {
    return sessions.list(call.session()).stream()
        .filter(session -> mayAccess(call.credential(), session));
  }

  /** A personal API key has its user's number, but must not end the user's own sessions. */
  private static boolean mayAccess(Credential caller, SessionInfo session) {
    Credential holder = session.credential();
    return caller.allows(Scope.ADMIN)
        || (holder.number() == caller.number()
            && (caller.isSignedInUser() || !holder.isSignedInUser()));
  }

  private Stream<SessionInfo> ownRemembered(RoutedCall call) {
    return call.credential().isSignedInUser()
        ? sessions.remembered(call.credential().number(), call.session()).stream()
        : Stream.empty();
  }

  private Stream<SessionInfo> otherRemembered(Credential caller) {
    return caller.allows(Scope.ADMIN)
        ? sessions
            .allRemembered()
            .filter(session ->
                !caller.isSignedInUser() || session.credential().number() != caller.number())
        : Stream.empty();
  }

  ApiResponse list(RoutedCall call) throws ApiException {
    Stream<SessionInfo> wanted =
        call.flag(ALL) ? otherRemembered(call.credential()) : Stream.empty();
    // The queue holds one session too many, which shows that the list is incomplete.
    PriorityQueue<SessionInfo> others = new PriorityQueue<>(BY_USE);
    wanted.forEach(session -> {
      others.add(session);
      if (others.size() > MAX_OF_OTHERS + 1) {
        others.remove();
      }
    });
    boolean isTruncated = others.size() > MAX_OF_OTHERS;
    if (isTruncated) {
      others.remove();
    }
    Stream<SessionInfo> all =
        Stream.concat(ordinary(call), Stream.concat(ownRemembered(call), others.stream()));
    return ApiResponse.json(
        200,
        SessionJson.LIST,
        new SessionJson.Listing(all.sorted(BY_USE.reversed()).toList(), isTruncated));
  }

  ApiResponse end(RoutedCall call) throws ApiException {
    String id = call.variable("id");
    if (ordinary(call).anyMatch(session -> session.id().equals(id))) {
      sessions.endById(id);
      return ApiResponse.empty(204).uncached();
    }
    SessionInfo remembered =
        Stream.concat(ownRemembered(call), otherRemembered(call.credential()))
            .filter(session -> session.id().equals(id))
            .findFirst()
            .orElseThrow(() ->
                new ApiException(
                    Problem.NOT_FOUND, "The session does not exist or has already ended."));
    return UserProblems.attempt(() -> {
      sessions.endRemembered(remembered.credential().number(), id);
      return ApiResponse.empty(204).uncached();
    });
  }

  ApiResponse endAllOf(String number) throws ApiException {
    return UserProblems.attempt(() -> {
      sessions.endAllOf(UsersResource.number(number));
      return ApiResponse.empty(204).uncached();
    });
  }
}

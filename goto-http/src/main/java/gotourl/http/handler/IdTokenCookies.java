package gotourl.http.handler;

import gotourl.crypto.Sha256;
import gotourl.http.message.Header;
import gotourl.http.message.Request;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a session's ID token in the browser until the sign-out, where the provider expects it. The
 * value starts with a hash of the session's token, so it applies to no other session.
 */
record IdTokenCookies(SessionCookies cookies) {

  private static final String FIRST = "-oidc.1";
  private static final String SECOND = "-oidc.2";

  /**
   * Keeps each cookie below the 4,096 bytes that browsers store. A token that does not fit into two
   * is left out, because it would exceed the usual limit of 8 KB on the provider's URL.
   */
  private static final int PART_LENGTH = 3_600;

  List<Header> store(Request request, String session, String idToken) {
    String prefix = prefix(session);
    String value = prefix.length() + idToken.length() > 2 * PART_LENGTH ? prefix : prefix + idToken;
    int split = Math.min(value.length(), PART_LENGTH);
    return List.of(
        cookies.setSignOutCookie(request, FIRST, value.substring(0, split), session),
        cookies.setSignOutCookie(request, SECOND, value.substring(split), session));
  }

  /**
   * Returns empty unless the request's session came from the provider. The text is empty if the
   * token was too long.
   */
  Optional<String> find(Request request) {
    String prefix = prefix(cookies.token(request));
    String value = cookies.signOutCookie(request, FIRST) + cookies.signOutCookie(request, SECOND);
    return value.startsWith(prefix)
        ? Optional.of(value.substring(prefix.length()))
        : Optional.empty();
  }

  List<Header> remove(Request request) {
    return List.of(
        cookies.setSignOutCookie(request, FIRST, "", ""),
        cookies.setSignOutCookie(request, SECOND, "", ""));
  }

  private static String prefix(String session) {
    return Long.toHexString(Sha256.prefixOf("id-token " + session)) + "~";
  }
}

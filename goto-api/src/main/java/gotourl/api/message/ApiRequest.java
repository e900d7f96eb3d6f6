package gotourl.api.message;

import gotourl.access.RemoteUser;
import gotourl.link.ReuseRule;
import gotourl.link.redirect.SimulatedVisit;
import gotourl.link.url.RequestUrl;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An HTTP request to the API, independent of the HTTP server implementation. */
public interface ApiRequest {

  /** The path of the API, without the leading slash. */
  String ROOT = "-/api/v1";

  /** Returns the case-sensitive HTTP method, exactly as the client sent it. */
  String method();

  /**
   * Returns the path segments after {@link #ROOT}, or {@code null} if the path cannot be decoded.
   * Each segment is decoded separately, so it can contain an encoded slash.
   */
  @Nullable List<String> segments();

  /** Returns the decoded query parameters in order, or {@code null} if they cannot be decoded. */
  @Nullable List<Parameter> parameters();

  /** Returns the values of a header joined by commas, or an empty string if there are none. */
  String header(String name);

  /**
   * Returns the session token ({@link gotourl.access.SessionStore}). It is empty if there is none,
   * or if the request may be cross-site.
   */
  default String session() {
    return "";
  }

  /**
   * Returns the user whom a trusted proxy has signed in. It is empty if there is none, or if the
   * request may be cross-site.
   */
  default Optional<RemoteUser> user() {
    return Optional.empty();
  }

  /**
   * Returns the header that sets or clears the session cookie.
   *
   * @param token the session token, or an empty string to clear the cookie
   * @return empty unless the request comes from a page of this server
   */
  default Optional<ApiResponse.Field> sessionCookie(String token) {
    return Optional.empty();
  }

  /** Returns the header that stores a single sign-on flow in the browser, if this is a browser. */
  default Optional<ApiResponse.Field> flowCookie(String value) {
    return Optional.empty();
  }

  /** Returns the client's IP address, or an empty string if it has none. */
  default String clientIp() {
    return "";
  }

  PasswordAttempts passwordAttempts();

  /** Returns how the server that received this request would respond to a visitor. May block. */
  default SimulatedVisit simulate(RequestUrl url) {
    throw new UnsupportedOperationException("this request did not arrive over HTTP");
  }

  /** Returns the request body, which is empty if there is none. */
  byte[] body();

  /**
   * Registers an action that runs when the client stops waiting for the response. If the client has
   * already stopped waiting, the action runs immediately. The action must not block.
   */
  void whenGivenUp(Runnable giveUp);

  /**
   * Cancels the request as soon as its caller loses access. A non-streamed request then gets a 401
   * response, but only if its handler has registered an action with {@link #whenGivenUp}.
   *
   * @param hasAccess polled on another thread; may block
   */
  default void watchAccess(BooleanSupplier hasAccess) {}

  /** Records the rank of the authenticated caller. Throws 503 if the server has no room for it. */
  default void admit(Privilege privilege) throws ApiException {}

  /** Returns the rank that was passed to {@link #admit}, or else the lowest one. */
  default Privilege privilege() {
    return Privilege.READER;
  }

  /**
   * Returns the rule by which a compatibility API wants a link to be reused. Unlike the parameter
   * {@code reuse}, it lets a link be created while the index is not ready.
   */
  default Optional<ReuseRule> reuse() {
    return Optional.empty();
  }

  record Parameter(String name, String value) {}
}

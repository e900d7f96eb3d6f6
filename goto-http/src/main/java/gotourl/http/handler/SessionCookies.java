package gotourl.http.handler;

import gotourl.access.ApiKey.SecretHash;
import gotourl.access.RemoteUser;
import gotourl.access.SessionStore;
import gotourl.access.User;
import gotourl.access.UserSessions;
import gotourl.api.message.ApiResponse;
import gotourl.http.message.Header;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.link.url.BaseUrl;
import gotourl.outbound.oidc.SignInFlow;
import gotourl.visitor.UserAgent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the session cookie. Scripts cannot read the cookie, and browsers should not send
 * it with cross-site requests. If a cross-site request carries the cookie anyway, the server
 * ignores it ({@link CrossSite#mayUseSession}).
 *
 * <p>The cookie's name contains the port that the browser uses, unless that is the default HTTPS
 * port. Browsers send a host's cookies to all of its ports, so two servers on one host would
 * otherwise overwrite each other's cookies.
 */
final class SessionCookies {

  static final String SIGN_OUT = "-/sign-out";

  /** Browsers accept a {@code __Host-} cookie only over TLS, and scope it to exactly this host. */
  private static final String HOST_NAME = "__Host-goto";

  /**
   * A {@code __Host-} cookie must have the path {@code /}, so below a base path it would be sent to
   * the host's other applications too.
   */
  private static final String BASE_PATH_NAME = "__Secure-goto";

  private static final String PLAIN_NAME = "goto";

  /**
   * The name suffix of a second cookie, which tests whether the browser accepts cookies. The server
   * sets this cookie when it sends the form that asks for an API key.
   */
  private static final String TRIAL = "-trial";

  /** The start of the name suffixes of the {@link FlowCookies}. */
  static final String FLOW = "-oidc";

  private static final String EXPIRED = "; Max-Age=0";

  private static final String HTTP_PORT = "80";
  private static final String HTTPS_PORT = "443";

  private static final Response NOT_FROM_HERE =
      Response.plain(Status.FORBIDDEN, "You can only sign out from a page on this server.")
          .with("Cache-Control", "no-store");

  private static final Response NOT_SIGNED_OUT =
      Response.plain(
              Status.SERVICE_UNAVAILABLE,
              "You are still signed in, because the server cannot save changes right now. Try again in a moment.")
          .with("Cache-Control", "no-store");

  private final SessionStore sessions;
  private final BaseUrl base;

  SessionCookies(SessionStore sessions, BaseUrl base) {
    this.sessions = sessions;
    this.base = base;
  }

  /** Returns the session token that a request may use, or an empty string. */
  String token(Request request) {
    return CrossSite.mayUseSession(request, base) ? cookie(request) : "";
  }

  /**
   * Returns the user signed in by a trusted proxy, unless the request is cross-site. Browsers
   * attach the proxy's credentials to cross-site requests too.
   */
  Optional<RemoteUser> user(Request request) {
    return CrossSite.mayUseSession(request, base) ? request.user() : Optional.empty();
  }

  /**
   * Returns the header that sets the test cookie, or {@code null} if the browser already sent it.
   */
  @Nullable Header trialCookie(Request request) {
    String name = name(request) + TRIAL;
    return cookie(request, name).isEmpty() ? setCookie(request, name, "1", "") : null;
  }

  /** Returns whether this is a same-site POST from a browser that accepts cookies. */
  boolean canBegin(Request request) {
    return HttpMethod.POST.equals(request.method())
        && CrossSite.mayUseSession(request, base)
        && trialCookie(request) == null;
  }

  /**
   * Starts a session for a valid API key and ends the browser's current session. Returns the
   * Set-Cookie header.
   */
  Header begin(Request request, String secret) {
    sessions.end(cookie(request));
    UserAgent browser = UserAgent.of(request.header(HttpHeaderNames.USER_AGENT));
    String token = sessions.create(SecretHash.ofText(secret), browser);
    return setCookie(request, name(request), token, "");
  }

  /**
   * Returns the header that sets the session cookie, or that clears the cookie if the token is
   * empty. Returns an empty result for a cross-site request.
   */
  Optional<ApiResponse.Field> field(Request request, String token) {
    if (!CrossSite.mayUseSession(request, base)) {
      return Optional.empty();
    }
    Header cookie = setCookie(request, name(request), token, age(token));
    return Optional.of(new ApiResponse.Field(cookie.name(), cookie.value()));
  }

  /** Returns the header for a session that single sign-on has started, and ends the current one. */
  Header adopt(Request request, String token) {
    sessions.end(cookie(request));
    return setCookie(request, name(request), token, age(token));
  }

  /**
   * Returns the header that stores the flow that connects an account. It replaces an earlier one,
   * because only one of them could succeed.
   */
  Header flowCookie(Request request, String value) {
    return setLaxCookie(request, FLOW, value, SignInFlow.LIFE);
  }

  private static String age(String token) {
    if (token.isEmpty()) {
      return EXPIRED;
    }
    return UserSessions.isRemembered(token)
        ? "; Max-Age=" + User.RememberedSession.LIFE.toSeconds()
        : "";
  }

  /**
   * Signs the browser out, unless the request is cross-site. It then opens {@code /add}, or the
   * dashboard if the query is {@code dashboard}.
   */
  Response signOut(Request request) {
    if (!HttpMethod.POST.equals(request.method())) {
      return StandardResponses.POST_ONLY;
    }
    if (!CrossSite.mayUseSession(request, base)) {
      return NOT_FROM_HERE;
    }
    try {
      sessions.signOut(cookie(request));
    } catch (UserSessions.NotEndedException e) {
      return NOT_SIGNED_OUT;
    }
    Header gone = remove(request);
    String next = request.query().equals("dashboard") ? Dashboard.PATH : AddPage.PATH;
    return Response.empty(Status.SEE_OTHER)
        .with("Location", base.path().resolve(next))
        .with("Cache-Control", "no-store")
        .with(gone.name(), gone.value());
  }

  /** Returns the header that removes the session cookie. */
  Header remove(Request request) {
    return setCookie(request, name(request), "", EXPIRED);
  }

  /**
   * Builds a Set-Cookie header. Without Max-Age the cookie lasts until the browser closes, though
   * the session may expire earlier.
   */
  private Header setCookie(Request request, String name, String value, String age) {
    return setCookie(request, name, value, "Strict", age);
  }

  /** Returns the value of a cookie that {@link #setLaxCookie} has set, or an empty string. */
  String laxCookie(Request request, String suffix) {
    return cookie(request, name(request) + suffix);
  }

  /**
   * Sets another cookie of this host, which browsers also send when they follow a link from another
   * site. Without a lifetime, it lasts until the browser closes.
   */
  Header setLaxCookie(Request request, String suffix, String value, @Nullable Duration life) {
    String age = life == null ? "" : "; Max-Age=" + life.toSeconds();
    return setCookie(request, name(request) + suffix, value, "Lax", age);
  }

  /** Returns the value of a cookie that {@link #setSignOutCookie} has set, or an empty string. */
  String signOutCookie(Request request, String suffix) {
    return cookie(request, signOutName(request) + suffix);
  }

  /**
   * Sets a cookie that lasts as long as a session's cookie, and that browsers send only when they
   * sign out. An empty value removes it.
   */
  Header setSignOutCookie(Request request, String suffix, String value, String session) {
    String age = value.isEmpty() ? EXPIRED : age(session);
    String path = base.path().resolve(SIGN_OUT);
    return setCookie(request, signOutName(request) + suffix, value, path, "Strict", age);
  }

  /** A {@code __Host-} cookie cannot be limited to a path. */
  private String signOutName(Request request) {
    return name(request).replace(HOST_NAME, BASE_PATH_NAME);
  }

  private Header setCookie(
      Request request, String name, String value, String sameSite, String age) {
    String path = base.path().isEmpty() ? "/" : base.path().text();
    return setCookie(request, name, value, path, sameSite, age);
  }

  private static Header setCookie(
      Request request, String name, String value, String path, String sameSite, String age) {
    return new Header(
        "Set-Cookie",
        name
            + ("=" + value + "; Path=" + path + "; HttpOnly; SameSite=" + sameSite)
            + (request.client().secure() ? "; Secure" : "")
            + age);
  }

  /** Returns the session token, even for a cross-site request, or an empty string if absent. */
  private String cookie(Request request) {
    return cookie(request, name(request));
  }

  private static String cookie(Request request, String name) {
    return startingWith(request, name).getOrDefault("", "");
  }

  /** Returns the values of this server's cookies by the suffixes of their names. */
  Map<String, String> bySuffix(Request request) {
    return startingWith(request, name(request));
  }

  /**
   * Returns the first value of each cookie with this prefix, by the rest of its name. Over HTTP/2,
   * each cookie may arrive in its own header field. Those fields are joined with commas, so this
   * splits on commas too.
   */
  private static Map<String, String> startingWith(Request request, String prefix) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String cookie : request.header(HttpHeaderNames.COOKIE).split("[;,]", -1)) {
      String[] parts = cookie.strip().split("=", 2);
      if (parts.length == 2 && parts[0].startsWith(prefix)) {
        values.putIfAbsent(parts[0].substring(prefix.length()), parts[1]);
      }
    }
    return values;
  }

  private String name(Request request) {
    String port = port(request.host());
    if (request.client().secure()) {
      String name = base.path().isEmpty() ? HOST_NAME : BASE_PATH_NAME;
      return port.isEmpty() || port.equals(HTTPS_PORT) ? name : name + "-" + port;
    }
    return PLAIN_NAME + "-" + (port.isEmpty() ? HTTP_PORT : port);
  }

  /** Returns the numeric port in a Host header, or an empty string. */
  private static String port(String host) {
    String port = host.substring(host.lastIndexOf(':') + 1);
    boolean isPort =
        port.length() < host.length() && port.chars().allMatch(c -> c >= '0' && c <= '9');
    return isPort ? port : "";
  }
}

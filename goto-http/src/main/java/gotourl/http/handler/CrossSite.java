package gotourl.http.handler;

import gotourl.http.message.Request;
import gotourl.link.url.BaseUrl;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;

/**
 * Detects cross-site request forgery (CSRF). Browsers report a request's origin in the
 * Sec-Fetch-Site header (on secure origins and localhost) and in the Origin header (on every POST).
 * A client that sends neither header is not a modern browser. Such a client may add links with an
 * API key, but not with a cookie.
 */
final class CrossSite {

  private static final String SEC_FETCH_SITE = "Sec-Fetch-Site";

  /** The Sec-Fetch-Site value of a request from a page of the same origin. */
  private static final String SAME_ORIGIN = "same-origin";

  /** The Sec-Fetch-Site value of a URL that was typed or bookmarked. */
  private static final String NONE = "none";

  private CrossSite() {}

  /**
   * Returns whether a browser may be following a link from another site. This cannot be ruled out
   * over plain HTTP, where browsers omit the Sec-Fetch-Site header.
   */
  static boolean mayBeCrossSiteNavigation(Request request) {
    String site = request.header(SEC_FETCH_SITE);
    return request.isGetOrHead() && (site.isEmpty() || site.equals("cross-site"));
  }

  /** Returns whether this is a cross-site attempt to add a link, which must be rejected. */
  static boolean isForged(Request request, BaseUrl base) {
    String site = request.header(SEC_FETCH_SITE);
    if (!site.isEmpty()) {
      return !site.equals(SAME_ORIGIN) && !site.equals(NONE);
    }
    String origin = request.header(HttpHeaderNames.ORIGIN);
    boolean posts = HttpMethod.POST.equals(request.method());
    return posts && !origin.isEmpty() && !isOurs(origin, request, base);
  }

  /**
   * Returns whether a request may use the browser's session. GET and HEAD requests may use the
   * session unless they are cross-site. Any other request must be shown to come from a page on this
   * server.
   */
  static boolean mayUseSession(Request request, BaseUrl base) {
    String site = request.header(SEC_FETCH_SITE);
    if (site.equals(SAME_ORIGIN)) {
      return true;
    }
    if (!site.isEmpty() && !site.equals(NONE)) {
      return false;
    }
    String origin = request.header(HttpHeaderNames.ORIGIN);
    return request.isGetOrHead()
        ? origin.isEmpty() || isOurs(origin, request, base)
        : isOurs(origin, request, base) && isAsSecure(origin, request);
  }

  /**
   * Returns whether another site may have caused a request. This is stricter than {@link
   * #mayUseSession}. A browser that omits Sec-Fetch-Site also omits Origin when it loads an image,
   * and any page can hide the Referer, so the credentials that a browser adds by itself are suspect
   * unless the request names a page of this server.
   */
  static boolean mayBeCrossSite(Request request, BaseUrl base) {
    String site = request.header(SEC_FETCH_SITE);
    if (!site.isEmpty()) {
      return !site.equals(SAME_ORIGIN) && !site.equals(NONE);
    }
    String page = request.header(HttpHeaderNames.ORIGIN);
    if (page.isEmpty()) {
      page = request.header(HttpHeaderNames.REFERER);
    }
    if (page.isEmpty()) {
      return !request.header(HttpHeaderNames.COOKIE).isEmpty() || request.user().isPresent();
    }
    int path = page.indexOf('/', "https://".length());
    String origin = path < 0 ? page : page.substring(0, path);
    return !isOurs(origin, request, base) || !isAsSecure(origin, request);
  }

  /**
   * Keeps a page loaded over plain HTTP, which may have been tampered with, from using an HTTPS
   * session.
   */
  private static boolean isAsSecure(String origin, Request request) {
    return !request.client().secure() || origin.startsWith("https://");
  }

  /**
   * Returns whether the origin matches this server's configured name or the Host header. The Host
   * header is used only for this comparison and is never sent back in a response.
   */
  private static boolean isOurs(String origin, Request request, BaseUrl base) {
    int start = origin.indexOf("://");
    if (start < 0) {
      return false;
    }
    String authority = origin.substring(start + 3);
    return authority.equalsIgnoreCase(base.authority())
        || authority.equalsIgnoreCase(request.header(HttpHeaderNames.HOST));
  }
}

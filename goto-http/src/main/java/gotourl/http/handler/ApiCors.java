package gotourl.http.handler;

import gotourl.api.message.ApiResponse;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets the pages of the configured origins call the API. Its responses never allow credentials, and
 * {@link CrossSite} ignores cookies and proxy users from other origins.
 */
record ApiCors(Set<String> origins) {

  /** The longest time for which Chromium caches a preflight. */
  private static final String PREFLIGHT_SECONDS = "7200";

  boolean isPreflight(ApiCall call) {
    return call.method().equals("OPTIONS")
        && !call.header("Access-Control-Request-Method").isEmpty()
        && allows(call);
  }

  boolean allows(ApiCall call) {
    return allowedOrigin(call) != null;
  }

  /** Returns the same response for every path, so that it does not reveal which paths exist. */
  static ApiResponse preflight() {
    return ApiResponse.empty(204)
        .with("Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, PATCH, DELETE")
        // The wildcard does not cover Authorization.
        .with(
            "Access-Control-Allow-Headers",
            "Authorization, Content-Type, Idempotency-Key, If-Match, If-None-Match, *")
        .with("Access-Control-Max-Age", PREFLIGHT_SECONDS);
  }

  ApiResponse finish(ApiCall call, ApiResponse response) {
    if (origins.isEmpty()) {
      return response;
    }
    String origin = allowedOrigin(call);
    ApiResponse varying = response.with("Vary", "Origin");
    return origin == null
        ? varying
        : varying
            .with("Access-Control-Allow-Origin", origin)
            .with(
                "Access-Control-Expose-Headers",
                "Content-Disposition, ETag, Goto-Warning, Idempotent-Replayed, Location, Retry-After, WWW-Authenticate");
  }

  /** Returns the value of Access-Control-Allow-Origin, or null if the origin is not allowed. */
  private @Nullable String allowedOrigin(ApiCall call) {
    String origin = call.header("Origin");
    if (origins.contains(origin)) {
      return origin;
    }
    return !origin.isEmpty() && origins.contains(ApiOptions.ANY_ORIGIN)
        ? ApiOptions.ANY_ORIGIN
        : null;
  }
}

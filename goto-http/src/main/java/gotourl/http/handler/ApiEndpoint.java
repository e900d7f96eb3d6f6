package gotourl.http.handler;

import gotourl.api.message.ApiRequest.Parameter;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.PasswordAttempts;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One of the APIs that {@link ApiHandler} serves. Only the two handle methods may block. */
interface ApiEndpoint {
  /** Returns the path below this API's root, or null if it is malformed. */
  @Nullable List<String> segments(Request request);

  /** Returns the request's parameters, or null if they are malformed. */
  default @Nullable List<Parameter> parameters(Request request) {
    return QueryString.parameters(request.query());
  }

  /** Returns the session cookies, or null if neither sessions nor proxy users count here. */
  @Nullable SessionCookies cookies();

  PasswordAttempts attempts(Request request);

  boolean isStreamed(ApiCall call);

  /** Returns whether a streamed call is long-lived but mostly idle. */
  default boolean isLive(ApiCall call) {
    return false;
  }

  /** Returns whether a streamed response is aborted after an error, instead of reporting it. */
  default boolean isDownload(ApiCall call) {
    return true;
  }

  /** Returns whether a successful text response to this call may be compressed. */
  default boolean mayCompress(ApiCall call) {
    return false;
  }

  HandlerResult.Now handle(ApiCall call);

  /** Handles a streamed call. Returns null if the response has already been streamed. */
  @Nullable ApiResponse handleStreamed(StreamedApiCall call) throws IOException;

  /** Converts an error of the native API to this API's format. */
  default ApiResponse translate(ApiCall call, ApiResponse problem) {
    return problem;
  }

  /** Adds the headers that every response of this API has. */
  ApiResponse finish(ApiCall call, ApiResponse response);
}

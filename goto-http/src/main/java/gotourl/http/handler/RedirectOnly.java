package gotourl.http.handler;

import gotourl.api.Api;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import org.jspecify.annotations.Nullable;

/** The responses of a redirect-only server to requests for the API, dashboard and {@code /add}. */
final class RedirectOnly {

  private static final String MESSAGE =
      "This server only redirects short links. To create or manage links, use a server that runs"
          + " without -redirect-only.";

  private static final Response FOR_PAGES =
      Response.plain(Status.NOT_IMPLEMENTED, MESSAGE).with("Cache-Control", "no-store");

  private RedirectOnly() {}

  /** Returns the response, or {@code null} if a redirect-only server handles the request. */
  static @Nullable Response refusal(Request request) {
    if (ApiTarget.isApiRequest(request)
        || ApiTarget.isMcpRequest(request)
        || ApiTarget.isShlinkRequest(request)
        || ApiTarget.isYourlsRequest(request)) {
      return ApiHandler.reply(Api.notSupported(MESSAGE));
    }
    String path = request.path();
    return path != null && (Dashboard.has(path) || path.equals(AddPage.PATH)) ? FOR_PAGES : null;
  }
}

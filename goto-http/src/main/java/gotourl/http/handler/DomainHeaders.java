package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.Redirect;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.link.domain.DomainOptions;

/** Adds the headers of the domain options {@code noReferrer} and {@code noIndex} to redirects. */
record DomainHeaders(Status defaultStatus) {

  HandlerResult add(HandlerResult result, DomainOptions options) {
    return switch (result) {
      case HandlerResult.Later<?> later ->
          options.hasRedirectHeaders() ? later.map(next -> add(next, options)) : later;
      case HandlerResult.Now now -> addNow(now, options);
    };
  }

  HandlerResult.Now addNow(HandlerResult.Now result, DomainOptions options) {
    if (!options.hasRedirectHeaders()) {
      return result;
    }
    return switch (result) {
      case Redirect redirect -> redirect.map(defaultStatus, each -> withHeaders(each, options));
      case Response response -> redirects(response) ? withHeaders(response, options) : response;
    };
  }

  /** The page after a form redirects with a Refresh header. */
  private static boolean redirects(Response response) {
    return response
        .header(response.status().code() / 100 == 3 ? "Location" : "Refresh")
        .isPresent();
  }

  private static Response withHeaders(Response redirect, DomainOptions options) {
    Response response =
        options.noReferrer() ? redirect.replacing("Referrer-Policy", "no-referrer") : redirect;
    return options.noIndex() ? response.replacing("X-Robots-Tag", "noindex") : response;
  }
}

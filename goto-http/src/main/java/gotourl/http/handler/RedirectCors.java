package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.Redirect;
import gotourl.http.message.HeaderLookup;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.link.Link;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets pages from the origins in {@code -cors} follow the redirects of public links, without
 * credentials. Browsers check every response in a chain of redirects.
 */
record RedirectCors(Set<String> origins, Status defaultStatus) {

  private static final String ALLOW = "Access-Control-Allow-Origin";

  HandlerResult allow(HandlerResult result, HeaderLookup request) {
    return switch (result) {
      case HandlerResult.Later<?> later ->
          origins.isEmpty() ? later : later.map(next -> allow(next, request));
      case HandlerResult.Now now -> allowNow(now, request);
    };
  }

  /** Returns the response itself unless it is the redirect of a public link. */
  HandlerResult.Now allowNow(HandlerResult.Now response, HeaderLookup request) {
    if (origins.isEmpty() || !isPublicLink(response.clicked())) {
      return response;
    }
    return switch (response) {
      case Redirect redirect -> redirect.map(defaultStatus, each -> withHeaders(each, request));
      case Response other ->
          other.header("Location").isPresent() ? withHeaders(other, request) : other;
    };
  }

  private static boolean isPublicLink(HandlerResult.@Nullable ClickedLink clicked) {
    Link link = clicked == null || clicked.isOrphan() ? null : clicked.link();
    return link != null && !link.settings().isPrivate() && link.settings().password().isEmpty();
  }

  /**
   * A cache may reuse a redirect, so it is either the same for all origins or says that it varies.
   */
  private Response withHeaders(Response redirect, HeaderLookup request) {
    if (origins.contains(ApiOptions.ANY_ORIGIN)) {
      return redirect.with(ALLOW, ApiOptions.ANY_ORIGIN);
    }
    String origin = request.header(HttpHeaderNames.ORIGIN);
    Response varying = redirect.with("Vary", "Origin");
    return origins.contains(origin) ? varying.with(ALLOW, origin) : varying;
  }
}

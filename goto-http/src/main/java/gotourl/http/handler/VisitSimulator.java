package gotourl.http.handler;

import static gotourl.concurrent.Blocking.await;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.Status;
import gotourl.http.proxy.Peer;
import gotourl.http.proxy.TrustedProxies;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.NamedDomain;
import gotourl.link.redirect.SimulatedVisit;
import gotourl.link.service.CodeResolver;
import gotourl.link.service.SeparatorRules;
import gotourl.link.url.RequestUrl;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes a made-up request through the router, so that it gets the response of a real one. It
 * leaves no trace: only connections record clicks, a simulated request uses no visit, and a client
 * without an IP address has no rate limit.
 */
record VisitSimulator(LinkStore store, CodeResolver codeResolver, Status defaultStatus) {

  /** Simulates an anonymous visit. Blocks while the store is queried. */
  SimulatedVisit visit(Router router, RequestUrl url) {
    Request request =
        Request.of(
                HttpMethod.GET,
                url.pathAndQuery(),
                new DefaultHttpHeaders().add("Host", url.authority()),
                "HTTP/1.1",
                Peer.of(null, url.isSecure(), TrustedProxies.NONE))
            .relativeTo(router.basePath());
    request.markSimulated();
    NamedDomain domain = router.domainResolver().of(request);
    // The server's own paths are not requested, because some of them change data.
    Response response = router.isOwnPath(request) ? null : responseOf(router.route(request));
    String path = response == null || router.isOutsideBasePath(request) ? null : request.path();
    Optional<LinkKey> key = key(domain, path);
    return new SimulatedVisit(
        response == null ? 0 : response.status().code(),
        response == null ? Optional.empty() : response.header("Location"),
        domain,
        key,
        key.filter(this::isAvailable).isPresent(),
        path == null ? Optional.empty() : find(request, domain, path));
  }

  /** Returns the link that a request matches, in any state. */
  private Optional<Link> find(Request request, NamedDomain domain, String path) {
    CodeResolver.Result result =
        await(
            codeResolver.complete(codeResolver.resolve(domain.domain(), path, request::segments)));
    return result instanceof CodeResolver.Match match
        ? Optional.of(match.link())
        : Optional.empty();
  }

  private static Optional<LinkKey> key(NamedDomain domain, @Nullable String path) {
    return path != null
            && LinkKey.parse(domain.domain(), path.replaceFirst("/$", ""))
                instanceof LinkKey.Valid(LinkKey key)
        ? Optional.of(key)
        : Optional.empty();
  }

  private boolean isAvailable(LinkKey key) {
    return await(store.find(key)).isEmpty()
        && await(SeparatorRules.holder(store, key, LinkContent.to(""))).isEmpty();
  }

  private Response responseOf(HandlerResult result) {
    return switch (result) {
      case Response response -> response;
      case HandlerResult.Redirect redirect -> redirect.toResponse(defaultStatus);
      case HandlerResult.Later<?> later -> responseOf(finish(later));
    };
  }

  private static <T> HandlerResult finish(HandlerResult.Later<T> later) {
    return later.then().apply(await(later.stage()));
  }
}

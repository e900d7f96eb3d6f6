package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.Request;
import gotourl.http.message.RequestHandler;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.message.StreamingExchange;
import gotourl.link.SingleLabelHosts;
import gotourl.link.domain.NamedDomain;
import gotourl.link.url.BasePath;
import gotourl.link.url.BaseUrl;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Redirects plain HTTP requests to HTTPS. A request that a trusted proxy has received over HTTPS is
 * served as on any other listener.
 *
 * <p>Every GET and HEAD gets a permanent redirect to the same path and query. The target host comes
 * only from the configuration, and the Host header merely selects a configured domain. Bytes that a
 * header or a browser could misinterpret are escaped.
 *
 * <p>While a domain has no valid certificate, a redirect would cause a browser warning. Its links
 * are then served over plain HTTP, and anything that involves a credential or password is rejected.
 */
public final class HttpsRedirectHandler extends RequestHandler {

  private static final Logger LOG = System.getLogger(HttpsRedirectHandler.class.getName());

  /** Printable ASCII characters that a browser would not take literally in a path or query. */
  private static final String ESCAPED = "\"#<>[\\]^`{|}";

  /** Limits how long caches keep a redirect that was caused by a configuration mistake. */
  private static final String AGE = "max-age=3600";

  private final BaseUrl https;
  private final String host;
  private final Router router;
  private final Predicate<String> hasCertificate;

  /** The warning about a loop is logged only once, so that clients cannot fill the log. */
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /**
   * Creates a handler.
   *
   * @param https the HTTPS URL of the default domain
   * @param hasCertificate tests whether the server has a valid certificate for a host
   */
  public HttpsRedirectHandler(BaseUrl https, Router router, Predicate<String> hasCertificate) {
    this.https = https;
    this.host = https.host();
    this.router = router;
    this.hasCertificate = hasCertificate;
  }

  private String origin(NamedDomain domain) {
    return (domain.isDefault() ? https : https.at(domain.name())).origin();
  }

  @Override
  public BasePath basePath() {
    return router.basePath();
  }

  @Override
  public boolean readsBody(Request request) {
    return request.client().secure() && router.readsBody(request);
  }

  @Override
  public boolean isStreamed(Request request) {
    return request.client().secure() && router.isStreamed(request);
  }

  @Override
  public void stream(Request request, StreamingExchange exchange) {
    router.stream(request, exchange);
  }

  @Override
  public Response refusal(Request request, Response refusal) {
    return request.client().secure() ? router.refusal(request, refusal) : refusal;
  }

  @Override
  public HandlerResult route(Request request) {
    if (request.client().secure()) {
      return router.route(request);
    }
    HandlerResult challenge = router.challenge(request);
    if (challenge != null) {
      return challenge;
    }
    if (router.domainResolver().isContradictory(request)) {
      return StandardResponses.MALFORMED;
    }
    NamedDomain domain = router.domainResolver().of(request);
    if (!hasCertificate.test(domain.isDefault() ? host : domain.name())) {
      return !domain.isDefault() && SingleLabelHosts.isSingleLabel(domain.name())
          ? serveSingleLabel(request)
          : servePlain(request, StandardResponses.NO_CERTIFICATE_YET, false);
    }
    return request.isGetOrHead()
        ? redirect(request, origin(domain))
        : StandardResponses.httpsRequired(origin(domain));
  }

  /** Serves a domain that will never get a certificate. Its users sign in on the main host. */
  private HandlerResult serveSingleLabel(Request request) {
    String path = request.path();
    if (PrivateVisits.has(path)) {
      return router.route(request);
    }
    return request.isGetOrHead() && path != null && !isPublic(path)
        ? redirect(request, https.origin())
        : servePlain(request, StandardResponses.PLAIN_HTTP_ONLY, request.prefersHtml());
  }

  /**
   * Serves only links and health probes, because other pages are unsafe over plain HTTP.
   *
   * @param maySignIn whether a private link may send the browser to the main host to sign in. That
   *     is the only page with status 401.
   */
  private HandlerResult servePlain(Request request, Response refusal, boolean maySignIn) {
    String path = request.path();
    // A POST is the button of a limited link. Its body is not read, so it cannot send a password.
    if (!(request.isGetOrHead() || HttpMethod.POST.equals(request.method()))
        || path == null
        || !isPublic(path)
        || !request.header(HttpHeaderNames.AUTHORIZATION).isEmpty()) {
      return refusal;
    }
    return withoutForms(router.route(request), refusal, maySignIn);
  }

  private boolean isPublic(String path) {
    return router.isForVisitors(path)
        || path.equals(HealthProbes.LIVE)
        || path.equals(HealthProbes.READY);
  }

  /** Replaces a link's password prompt with an error, to keep passwords off plain HTTP. */
  private static HandlerResult withoutForms(
      HandlerResult answer, Response refusal, boolean maySignIn) {
    return switch (answer) {
      case Response reply when reply.status() == Status.FORBIDDEN -> refusal;
      case Response reply when reply.status() == Status.UNAUTHORIZED && !maySignIn -> refusal;
      case HandlerResult.Now now -> now;
      case HandlerResult.Later<?> later ->
          later.map(next -> withoutForms(next, refusal, maySignIn));
    };
  }

  private Response redirect(Request request, String origin) {
    boolean mayLoop = request.peer().claimsHttps(request::header);
    if (mayLoop && hasWarned.compareAndSet(false, true)) {
      LOG.log(
          Level.WARNING,
          "a proxy that is not trusted has forwarded an HTTPS request to the port that redirects"
              + " to HTTPS, which causes a redirect loop; add your proxy or CDN to -trust-proxy");
    }
    String target =
        request.absolutePath() + (request.query().isEmpty() ? "" : "?" + request.query());
    return Response.empty(Status.MOVED_PERMANENTLY)
        .with("Location", origin + Request.escape(target, ESCAPED))
        .with("Cache-Control", mayLoop ? "no-store" : AGE);
  }
}

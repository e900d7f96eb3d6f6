package gotourl.http.handler;

import gotourl.access.SessionStore;
import gotourl.access.User;
import gotourl.access.VisitPasses;
import gotourl.api.Api;
import gotourl.api.access.Presented;
import gotourl.http.message.HandlerResult;
import gotourl.http.message.Header;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.OfficeCheck;
import gotourl.http.page.Page;
import gotourl.http.page.Site;
import gotourl.http.redirect.Admission;
import gotourl.link.Link;
import gotourl.link.ShortUrls;
import gotourl.link.UnreachableException;
import gotourl.link.domain.NamedDomain;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits signed-in visitors to private links, and serves the domain's side of the handoff that
 * gives a browser its {@linkplain VisitPasses pass}:
 *
 * <ol>
 *   <li>The link responds with status 401 and a page, whose script remembers the URL.
 *   <li>{@code /-/visit/start} sets the verifier's cookie, and redirects to the dashboard.
 *   <li>The dashboard signs the user in, and opens {@code /-/visit#TOKEN} on the domain.
 *   <li>That page posts the token, gets the pass as a cookie, and returns to the remembered URL.
 * </ol>
 *
 * <p>The pass's cookie is host-only, {@code HttpOnly} and {@code SameSite=Lax}, and {@code Secure}
 * over HTTPS. The token is in the URL's fragment, so that it reaches no log and no {@code Referer}
 * header. An alias of a domain, such as its {@code www.}, sends browsers to the domain's own name.
 */
final class PrivateVisits implements Admission {
  private static final String FINISH = "-/visit";
  private static final String START = "-/visit/start";
  private static final String TOKEN_HEADER = "Visit-Token";
  private static final String PASS_COOKIE = "-visit";
  private static final String VERIFIER_COOKIE = "-handoff";

  /** How long a user may take to sign in. */
  private static final Duration VERIFIER_LIFE = Duration.ofHours(1);

  /** The limit on concurrent checks, each of which holds a request and a virtual thread. */
  private static final int MAX_TASKS = 256;

  private static final Response SIGN_IN_REQUIRED =
      plain(
          Status.UNAUTHORIZED,
          "Sign in to open this link, or send an API key that can read all links of its domain.");
  private static final Response NO_SIGN_IN =
      plain(
          Status.FORBIDDEN,
          "This link requires signing in, which a server with -redirect-only does not support.");
  private static final Response UNREACHABLE =
      plain(
              Status.SERVICE_UNAVAILABLE,
              "The server cannot check who is signed in right now. Try again in a moment.")
          .with("Retry-After", "1");
  private static final Response INVALID_TOKEN =
      plain(Status.FORBIDDEN, "The token has expired, or was issued to another browser.");

  private final ShortUrls urls;
  private final Page page;
  private final @Nullable SignIn signIn;
  private final BlockingTasks tasks =
      new BlockingTasks("goto-visit", MAX_TASKS, StandardResponses.BUSY);

  private record SignIn(Api api, SessionCookies cookies) {}

  /** Creates an instance. If {@code api} is {@code null}, no visitor is admitted. */
  PrivateVisits(@Nullable Api api, ShortUrls urls, Site site) {
    this.urls = urls;
    this.page = Page.of("private", site);
    this.signIn =
        api == null
            ? null
            : new SignIn(api, new SessionCookies(api.callers().sessions(), urls.base()));
  }

  private static Response plain(Status status, String text) {
    return Response.plain(status, text).with("Cache-Control", "no-store");
  }

  static boolean has(@Nullable String path) {
    return FINISH.equals(path) || START.equals(path);
  }

  @Override
  public HandlerResult admit(
      Request request, NamedDomain domain, Supplier<HandlerResult> admitted) {
    return admit(request, domain, domain.name(), admitted);
  }

  @Override
  public HandlerResult admit(
      Request request, NamedDomain domain, Link link, Supplier<HandlerResult> admitted) {
    return admit(request, domain, urls.domainName(link.key()), admitted);
  }

  private HandlerResult admit(
      Request request, NamedDomain domain, String required, Supplier<HandlerResult> admitted) {
    if (signIn == null) {
      return NO_SIGN_IN;
    }
    String pass = signIn.cookies.laxCookie(request, PASS_COOKIE);
    String session = signIn.cookies.token(request);
    String authorization = request.header(HttpHeaderNames.AUTHORIZATION);
    // Following a link changes nothing, so the proxy's user counts even after a cross-site click.
    var user = request.user();
    if (pass.isEmpty() && session.isEmpty() && authorization.isEmpty() && user.isEmpty()) {
      return prompt(request, domain);
    }
    Api api = signIn.api;
    return offLoop(
        api,
        () -> {
          boolean mayVisit =
              api.visitPasses()
                  .authenticate(pass, domain.number())
                  .filter(visitor -> VisitPasses.mayVisit(visitor, required))
                  .or(() ->
                      api.callers()
                          .identify(new Presented(Presented.keyIn(authorization), session, user))
                          .reader())
                  .filter(visitor -> VisitPasses.mayVisit(visitor, required))
                  .isPresent();
          return new HandlerResult.Later<>(
              CompletableFuture.completedFuture(mayVisit),
              isAdmitted -> isAdmitted ? admitted.get() : prompt(request, domain));
        });
  }

  private HandlerResult offLoop(Api api, Supplier<HandlerResult> check) {
    return tasks.start(() -> {
      try {
        api.visitPasses().refresh();
        return check.get();
      } catch (UnreachableException _) {
        return UNREACHABLE;
      }
    });
  }

  /** Returns the response for an anonymous visitor, which is the same for every path. */
  private Response prompt(Request request, NamedDomain domain) {
    if (OfficeCheck.matches(request)) {
      return OfficeCheck.answer(request);
    }
    Response prompt =
        request.prefersHtml() ? page(request, domain, Status.UNAUTHORIZED) : SIGN_IN_REQUIRED;
    return prompt.with("WWW-Authenticate", "Bearer realm=\"Goto\"");
  }

  private Response page(Request request, NamedDomain domain, Status status) {
    String start = urls.baseOf(domain, request.client().secure()).url() + "/" + START;
    return page.translated(request, status, Map.of("start", start));
  }

  /** Serves a path for which {@link #has} is true. */
  HandlerResult answer(Request request, NamedDomain domain) {
    if (signIn == null) {
      return NO_SIGN_IN;
    }
    if (START.equals(request.path())) {
      return request.isGetOrHead()
          ? start(signIn.cookies, request, domain)
          : StandardResponses.READ_ONLY;
    }
    if (HttpMethod.POST.equals(request.method())) {
      return finish(signIn, request, domain);
    }
    return request.isGetOrHead() ? page(request, domain, Status.OK) : StandardResponses.ADD_METHODS;
  }

  /** Keeps the browser's verifier if it has one, so that several tabs can sign in at once. */
  private Response start(SessionCookies cookies, Request request, NamedDomain domain) {
    String known = cookies.laxCookie(request, VERIFIER_COOKIE);
    String verifier =
        known.matches("[0-9a-f]{32}") ? known : SessionStore.randomToken(new SecureRandom());
    Header cookie = cookies.setLaxCookie(request, VERIFIER_COOKIE, verifier, VERIFIER_LIFE);
    String dashboard =
        (urls.base().url()
                + "/"
                + Dashboard.PATH
                + ShortUrls.brandQuery(domain)
                + "#/visit?domain="
                + domain.name())
            + ("&challenge=" + VisitPasses.challenge(verifier))
            + (request.client().secure() ? "&secure" : "")
            + QueryString.parameter(request.query(), "path")
                .map(path -> "&path=" + URLEncoder.encode(path, StandardCharsets.UTF_8))
                .orElse("");
    return Response.redirectTo(dashboard).with(cookie.name(), cookie.value());
  }

  private HandlerResult finish(SignIn signIn, Request request, NamedDomain domain) {
    String token = request.header(TOKEN_HEADER);
    String verifier = signIn.cookies.laxCookie(request, VERIFIER_COOKIE);
    return offLoop(
        signIn.api,
        () ->
            signIn
                .api
                .visitPasses()
                .redeem(token, domain.number(), verifier)
                .map(pass -> withPass(signIn.cookies, request, pass))
                .orElse(INVALID_TOKEN));
  }

  private static Response withPass(SessionCookies cookies, Request request, VisitPasses.Pass pass) {
    Duration life = pass.isRemembered() ? User.RememberedSession.LIFE : null;
    Header cookie = cookies.setLaxCookie(request, PASS_COOKIE, pass.text(), life);
    return Response.empty(Status.NO_CONTENT)
        .with("Cache-Control", "no-store")
        .with(cookie.name(), cookie.value());
  }
}

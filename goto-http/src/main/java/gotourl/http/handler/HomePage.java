package gotourl.http.handler;

import gotourl.http.message.HandlerResult;
import gotourl.http.message.HandlerResult.ClickedLink;
import gotourl.http.message.QueryString;
import gotourl.http.message.Request;
import gotourl.http.message.Response;
import gotourl.http.message.StandardResponses;
import gotourl.http.message.Status;
import gotourl.http.page.Page;
import gotourl.http.page.Site;
import gotourl.http.redirect.RedirectHandler;
import gotourl.link.ShortUrls;
import gotourl.link.domain.NamedDomain;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Serves the root of a domain that has no root redirect. Signed-in users go to the dashboard's
 * search, programs and those who may use it go to {@code /add}, and others get a neutral page.
 *
 * <p>Like {@link MissingLinkPage}, it is also served below {@code /-/} for the requests that do not
 * identify their user. A host such as {@code go} redirects there, and the neutral page's script
 * asks there whether the visitor is signed in after all.
 */
final class HomePage implements RedirectHandler.RootPage {

  static final String PATH = "-/home";

  private static final Response SIGNED_IN =
      Response.empty(Status.NO_CONTENT).with("Cache-Control", "no-store");

  private final ShortUrls urls;
  private final Site site;
  private final SignedInUsers users;
  private final Predicate<Request> isAddOpen;
  private final Page page;
  private final Response toAdd;

  HomePage(ShortUrls urls, Site site, SignedInUsers users, Predicate<Request> isAddOpen) {
    this.urls = urls;
    this.site = site;
    this.users = users;
    this.isAddOpen = isAddOpen;
    this.page = Page.of("home", site);
    this.toAdd = Response.redirectTo(site.basePath().resolve(AddPage.PATH));
  }

  /** Responds to a request for the root, which counts as the given visit. */
  @Override
  public HandlerResult answerRoot(Request request, NamedDomain domain, ClickedLink visit) {
    if (!request.prefersHtml() && site.allowsManagement(request)) {
      return toAdd.clicked(visit);
    }
    if (site.hasDashboard(request) && site.isSignedInElsewhere(request, domain)) {
      return Response.redirectTo(urls.base().url() + "/" + PATH + query(domain)).clicked(visit);
    }
    return forBrowser(request, domain, response -> response.clicked(visit));
  }

  /** Serves {@code /-/home}. The parameter {@code domain} overrides the Host header. */
  HandlerResult answer(Request request) {
    if (!request.isGetOrHead()) {
      return StandardResponses.READ_ONLY;
    }
    NamedDomain domain =
        urls.domains()
            .current()
            .forHost(QueryString.parameter(request.query(), "domain").orElse(request.host()));
    return request.prefersHtml()
        ? forBrowser(request, domain, UnaryOperator.identity())
        : users.answer(request, domain, _ -> SIGNED_IN, StandardResponses.NOT_FOUND);
  }

  private HandlerResult forBrowser(
      Request request, NamedDomain domain, UnaryOperator<Response> count) {
    String view = "/" + Dashboard.PATH + ShortUrls.brandQuery(domain) + "#/home" + query(domain);
    String here = site.basePath().text() + view;
    // Passkeys and single sign-on work only on the main host.
    String signIn = domain.isDefault() ? here : urls.base().url() + view;
    Response anonymous =
        isAddOpen.test(request)
            ? toAdd
            : page.translated(
                request,
                site.brand(domain),
                Status.OK,
                Map.of(
                    "signIn",
                    site.hasDashboard(request) ? signIn : "",
                    "signedIn",
                    here,
                    "query",
                    query(domain)));
    return users.answer(
        request, domain, _ -> count.apply(Response.redirectTo(here)), count.apply(anonymous));
  }

  private static String query(NamedDomain domain) {
    return domain.isDefault() ? "" : "?domain=" + domain.name();
  }
}
